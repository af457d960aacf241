package io.quorate.load.internal.cli.session;

import io.quorate.cli.support.internal.program.Version;
import io.quorate.internal.files.BuildCommit;
import io.quorate.internal.files.Secrets;
import io.quorate.load.internal.health.HostFacts;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the environment of a run. Unknown facts are left out, and so is the machine's name, which is private. */
public final class Environment {

    private static final Path ROOT = Path.of("/");

    private Environment() {}

    /** Returns the most important facts. */
    static Map<String, Object> describe() {
        final Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("java", Runtime.version().toString());
        facts.put("vm", System.getProperty("java.vm.name"));
        facts.put("os", System.getProperty("os.name") + " " + System.getProperty("os.version"));
        facts.put("arch", System.getProperty("os.arch"));
        facts.put("processors", Runtime.getRuntime().availableProcessors());
        facts.put("maxHeapBytes", Runtime.getRuntime().maxMemory());
        return facts;
    }

    /** {@return all facts, for {@code env.json}: text, numbers, booleans and lists of text} */
    public static Map<String, Object> report() {
        return report(new HostFacts(ROOT));
    }

    static Map<String, Object> report(final HostFacts host) {
        final Map<String, Object> facts = describe();
        facts.put("gc", collectors());
        facts.put(
                "jvmArguments",
                ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                        .map(Secrets::hideInArgument)
                        .toList());
        final ProcessHandle.Info process = ProcessHandle.current().info();
        // One by one, since a password may hold spaces.
        process.arguments()
                .ifPresent(arguments -> facts.put(
                        "commandLine",
                        Stream.concat(
                                        process.command().stream(),
                                        Stream.of(arguments).map(Secrets::hideInArgument))
                                .collect(Collectors.joining(" "))));
        facts.put("timeZone", ZoneId.systemDefault().getId());
        facts.put("quorate", Version.number());
        final String commit = BuildCommit.ofThisProgram();
        if (commit != null) {
            facts.put("gitCommit", commit);
        }
        facts.putAll(host.describe());
        return facts;
    }

    /** {@return the JVM's names of the garbage collectors in use} */
    public static List<String> collectors() {
        final List<String> names = new ArrayList<>();
        for (final GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            names.add(collector.getName());
        }
        return names;
    }
}
