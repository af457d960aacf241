package io.quorate.ycsb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.RingConfig;
import io.quorate.server.NodeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** YCSB's own client, in a process of its own because it ends its JVM. */
@Tag("slow")
@Tag("full")
class YcsbClientTest {

    private static final int OPERATIONS = 300;

    @TempDir
    private Path folder;

    @Test
    void shouldVerifyEveryReadWhenItRunsTheWorkloadsOfTheManual() throws Exception {
        final List<String> workloads = Pattern.compile("(?m)^- [A-F]: `(.*)`")
                .matcher(Files.readString(Path.of("../../docs/workloads.md")))
                .results()
                .map(row -> row.group(1))
                .toList();
        assertEquals(5, workloads.size());

        try (NodeServer node = NodeServer.builder()
                .listen("127.0.0.1:0")
                .placement(new RingConfig(RingConfig.DEFAULT.hash(), 1, 1))
                .start()) {
            node.awaitReady(Duration.ofMinutes(1));
            assertTrue(ycsb(node, "-load").contains("[INSERT], Return=OK, " + OPERATIONS));
            for (final String workload : workloads) {
                assertTrue(ycsb(node, "-t " + workload).contains("[VERIFY], Return=OK"), workload);
            }
        }
    }

    private String ycsb(final NodeServer node, final String arguments) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path")));
        Collections.addAll(command, """
                -XX:TieredStopAtLevel=1 site.ycsb.Client -db io.quorate.ycsb.QuorateDB -threads 4
                -p workload=site.ycsb.workloads.CoreWorkload -p dataintegrity=true -p requestdistribution=zipfian
                -p quorate.url=quorate://%s?timeout=60s&dial-timeout=60s -p recordcount=%d -p operationcount=%d %s
                """.formatted(node.name(), OPERATIONS, OPERATIONS, arguments)
                .split("\\s+"));
        final Path log = folder.resolve("ycsb.log");
        final Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertTrue(process.waitFor(2, TimeUnit.MINUTES));
        } finally {
            process.destroyForcibly();
        }
        final String output = Files.readString(log);
        assertFalse(Pattern.compile("Return=(?!OK)|Exception").matcher(output).find(), output);
        return output;
    }
}
