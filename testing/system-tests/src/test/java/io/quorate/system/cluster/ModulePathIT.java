package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.dynatrace.hash4j.hashing.Hashing;
import io.quorate.QuorateClient;
import io.quorate.internal.modules.NoContentHandlers;
import io.quorate.internal.tls.TlsFiles;
import io.quorate.system.NodeServers;
import io.quorate.testkit.internal.Jvm;
import io.quorate.transport.direct.DirectTransport;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.StringJoiner;
import org.HdrHistogram.Histogram;
import org.agrona.BitUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;

/** Modular programs compile against our jars, and reach real nodes without a JVM flag. */
@Tag("slow")
@Tag("full")
class ModulePathIT {
    private static final String PROGRAM = """
            package app;

            import io.quorate.QuorateClient;
            import io.quorate.transport.direct.DirectTransport;

            public class Main {
                public static void main(String[] args) {
                    DirectTransport.create().close();
                    try (QuorateClient client = QuorateClient.connect(args[0])) {
                        client.put("greeting", "hello");
                        System.out.print(client.get("greeting").text() + " " + QuorateClient.class.getModule());
                    }
                }
            }
            """;

    private static NodeServers nodes;

    @TempDir
    private Path folder;

    @BeforeAll
    static void startNodes() throws Exception {
        nodes = NodeServers.inMemory();
    }

    @AfterAll
    static void stopNodes() {
        nodes.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"io.quorate", "io.quorate.transport.direct"})
    void shouldRunWhenAProgramRequiresOnlyOneModule(final String module) throws Exception {
        assertRuns(module, jars(BitUtil.class, Histogram.class), ".");
    }

    /** Gradle puts it there, since it has no module name. */
    @Test
    void shouldRunWhenHdrHistogramIsOnTheClassPath() throws Exception {
        assertRuns("io.quorate", jars(BitUtil.class), jars(Histogram.class));
    }

    @Test
    void shouldRunWhenAgronaHasItsOlderModuleName() throws Exception {
        final Path older = Path.of(getClass().getResource("/older/agrona.jar").toURI());

        assertRuns("io.quorate", older + File.pathSeparator + jars(Histogram.class), ".");
    }

    private void assertRuns(final String required, final String libraries, final String classPath) throws Exception {
        final Path descriptor = folder.resolve("module-info.java");
        Files.writeString(descriptor, "module app { requires " + required + "; }");
        final Path main = Files.writeString(folder.resolve("Main.java"), PROGRAM);
        final String classes = Files.createDirectory(folder.resolve("classes")).toString();
        final String ours = jars(QuorateClient.class, DirectTransport.class, TlsFiles.class, NoContentHandlers.class);
        final String path = String.join(File.pathSeparator, ours, jars(Hashing.class, Logger.class), libraries);
        final String url = "quorate://" + nodes.address(0) + "?timeout=30s&dial-timeout=30s";

        run(Jvm.tool("javac"), "-p", path, "-d", classes, descriptor.toString(), main.toString());
        final String withProgram = path + File.pathSeparator + classes;
        final String out = run(Jvm.tool("java"), "-p", withProgram, "-cp", classPath, "-m", "app/app.Main", url);

        assertEquals("hello module io.quorate", out);
    }

    private String run(final String... command) throws Exception {
        final Jvm.Result result = Jvm.run(new ProcessBuilder(command), folder, Duration.ofMinutes(2));
        assertEquals(0, result.exitCode(), () -> result.out() + result.err());
        return result.out();
    }

    private static String jars(final Class<?>... types) throws Exception {
        final StringJoiner path = new StringJoiner(File.pathSeparator);
        for (final Class<?> type : types) {
            final var location = type.getProtectionDomain().getCodeSource().getLocation();
            path.add(Path.of(location.toURI()).toString());
        }
        return path.toString();
    }
}
