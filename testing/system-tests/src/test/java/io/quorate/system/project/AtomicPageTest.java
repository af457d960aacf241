package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.QuorateClient;
import io.quorate.system.Project;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of docs/atomic.md and docs/locks.md as they stand, twice, on an embedded cluster. */
final class AtomicPageTest {

    private static final Pattern BLOCK = Pattern.compile("(?s)```java\\n(.*?)```");

    @TempDir
    private Path folder;

    @Test
    void shouldPrintWhatThePageImpliesWhenItsExamplesRunTwice() throws Exception {
        final String examples = BLOCK.matcher(Files.readString(Project.file("docs/atomic.md"))
                        + Files.readString(Project.file("docs/rate-limits.md"))
                        + Files.readString(Project.file("docs/locks.md")))
                .results()
                .map(block -> block.group(1).replaceAll("(?m)^import .*", ""))
                .map(code -> "{" + code.replace("System.out.println", "lines.add") + "}")
                .collect(Collectors.joining());
        final Path source = Files.writeString(
                folder.resolve("Page.java"),
                "import io.quorate.*; import io.quorate.error.*; import io.quorate.jackson.*; import java.time.*; import java.util.*;"
                        + " import java.util.concurrent.*; public class Page { public static void run(QuorateClient client, List<String> lines) {"
                        + examples + "}}");
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                source.toString()));
        final List<String> lines = new ArrayList<>();

        try (URLClassLoader loader = new URLClassLoader(
                        new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
                EmbeddedCluster cluster = EmbeddedCluster.start(3);
                QuorateClient client = QuorateClient.builder()
                        .seeds(cluster.addresses())
                        .transport(cluster.transport())
                        .requestTimeout(Duration.ofSeconds(30))
                        .connect()) {
            for (int i = 0; i < 2; i++) {
                loader.loadClass("Page")
                        .getMethod("run", QuorateClient.class, List.class)
                        .invoke(null, client, lines);
            }
            assertEquals(2, client.atomic().get("orders").number());
        }

        assertEquals(
                List.of(
                        "the code was 4711",
                        "the name is yours",
                        "visit number 1",
                        "replaced",
                        "hello, user-17",
                        "go on, 99 left",
                        "receipt for order 17",
                        "the leader is 10.0.0.4:8080",
                        "the job runs here",
                        "written by the leader",
                        "the lock is mine, for at most five minutes",
                        "the code was 4711",
                        "taken by user-17",
                        "visit number 2",
                        "replaced",
                        "hello, user-17",
                        "go on, 98 left",
                        "receipt for order 17",
                        "the leader is 10.0.0.4:8080",
                        "written by the leader",
                        "the lock is mine, for at most five minutes"),
                lines);
    }
}
