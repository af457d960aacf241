package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.error.OverloadedException;
import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node process with a small heap, which ends at its first OutOfMemoryError. */
@Tag("slow")
class MaxMemoryIT {
    @TempDir
    private Path temp;

    @Test
    void shouldSayFullAndServeOnWhenItsHeapIsAsAdvised() throws Exception {
        final String address = Ports.address();
        final Cli.Result refused;
        try (Program node = start(address, "-Xmx64m")) {
            refused = node.end(60);
        }
        assertEquals(2, refused.exitCode());
        final Matcher advice = Pattern.compile("--max-memory.*must be at most.*QUORATE_JAVA_OPTS=(-Xmx\\w+)")
                .matcher(refused.err());
        assertTrue(advice.find(), refused::err);

        try (Program node = start(address, advice.group(1))) {
            node.awaitErr(" votes: ");
            try (QuorateClient client = QuorateClient.connect("quorate://" + address + "?timeout=30s")) {
                // Just above half a region and a whole one, where G1 wastes most on an array per value.
                for (final int length : new int[] {1 << 20, 530_000, 20_000}) {
                    final String value = "v".repeat(length);
                    final AtomicInteger stored = new AtomicInteger();
                    final OverloadedException full = assertThrows(OverloadedException.class, () -> {
                        for (; stored.get() < 10_000; stored.incrementAndGet()) {
                            client.put(length + "/" + stored, value);
                        }
                    });
                    assertTrue(full.getMessage().contains("the store is full"), full::getMessage);
                    assertEquals(0.95, (double) stored.get() * length / (40 << 20), 0.05);
                    assertEquals(value, client.get(length + "/0").text());
                    IntStream.range(0, stored.get()).forEach(i -> client.delete(length + "/" + i));
                }
            }
        }
    }

    private Program start(final String address, final String heap) throws IOException {
        return Program.start(
                temp,
                Map.of("_JAVA_OPTIONS", heap + " -XX:-UseSerialGC -XX:+UseG1GC -XX:+ExitOnOutOfMemoryError"),
                "node",
                "--listen=" + address,
                "--replication-factor=1",
                "--warmup=0s",
                "--max-memory=40MiB");
    }
}
