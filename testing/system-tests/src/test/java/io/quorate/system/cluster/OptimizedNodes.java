package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Program;
import io.quorate.testkit.internal.Jvm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Lets nodes meet C2, the optimizing compiler. Those of other tests stop at C1, which hardly reorders reads and writes,
 * and so hides a missing fence in a store that reads without locks.
 */
final class OptimizedNodes {

    /** This variable overrides the command line. With the usual thresholds, a node of a test would end before C2 begins. */
    static final Map<String, String> ENVIRONMENT = Map.of(
            "_JAVA_OPTIONS",
            "-XX:TieredStopAtLevel=4 -XX:CompileCommand=quiet"
                    + " -XX:CompileCommand=CompileThresholdScaling,io.quorate.node.*::*,0.01"
                    + " -XX:CompileCommand=CompileThresholdScaling,io.quorate.rocksdb.*::*,0.01");

    /** A line of the code list has a number, the tier, a state and the method. */
    private static final Pattern STORE_BY_C2 =
            Pattern.compile("(?m)^\\d+ 4 \\d+ io\\.quorate\\.node\\.internal\\.memory\\.");

    private OptimizedNodes() {}

    static void assertMemoryStoreIsOptimized(final Program node, final Path folder)
            throws IOException, InterruptedException {
        final Jvm.Result code = Jvm.run(
                new ProcessBuilder(Jvm.tool("jcmd"), Long.toString(node.pid()), "Compiler.codelist"),
                folder,
                Duration.ofMinutes(1));
        assertTrue(STORE_BY_C2.matcher(code.out()).find(), () -> "C2 has compiled nothing of the store " + code.err());
    }
}
