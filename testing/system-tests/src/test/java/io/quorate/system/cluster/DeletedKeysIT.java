package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NumberedKeys;
import io.quorate.testkit.internal.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Keys are deleted while a node process is away. The client's clock dates that before the grace. {@code testing/long-suite scale} runs it. */
@Tag("idle")
@Timeout(1_800)
class DeletedKeysIT {
    private static final int KEYS = Integer.getInteger("quorate.scale.keys", 25_000) / 5;
    private static final String WITHOUT_GRACE = "--repair-every=0s";

    @TempDir
    private Path temp;

    @Test
    void shouldFreeTheirSpaceAndBringNoneBackWhenTheNodeHasReturned() throws Exception {
        try (NodeProcesses cluster = NodeProcesses.withRing(temp, Map.of())) {
            cluster.init(3, WITHOUT_GRACE);
            final long fullBytes;
            try (QuorateClient past = cluster.client()
                    .env(new SkewedEnv(-Duration.ofDays(11).toMillis()))
                    .connect()) {
                NumberedKeys.put(past, KEYS);
                cluster.node(2).kill();
                fullBytes = cluster.bytesOnDisk(3);
                NumberedKeys.forEach(KEYS, number -> past.async().delete(NumberedKeys.key(number)));
            }
            for (int number = 0; number < 2; number++) {
                cluster.node(number).kill();
                cluster.launch(number);
                cluster.awaitVote(number);
            }
            assertEquals(ExitCode.FAILED, cluster.begin("repair").end(600).exitCode(), "one is away");
            assertEquals(KEYS, cluster.keyCount(0));

            final long backNs = System.nanoTime();
            cluster.launch(2);
            cluster.awaitVote(2);
            cluster.succeed("repair", cluster.address(2));
            int repairs = 0;
            do {
                // A node that pulls keeps its tombstones until the next time.
                assertTrue(++repairs <= 3, () -> cluster.keyCount(0) + " tombstones stay");
                cluster.succeed("repair");
            } while (!Poll.withinSeconds(
                    20 + KEYS / 2_500, () -> IntStream.range(0, 3).allMatch(number -> cluster.keyCount(number) == 0)));
            assertTrue(
                    Poll.withinSeconds(60, () -> cluster.bytesOnDisk(3) < fullBytes / 10 + NodeProcesses.EMPTY_BYTES),
                    () -> cluster.bytesOnDisk(3) + " of " + fullBytes + " bytes stay");
            System.out.println(KEYS + " keys: " + fullBytes + " bytes on three disks, " + cluster.bytesOnDisk(3)
                    + " after " + repairs + " repairs and " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - backNs)
                    + " s");

            try (QuorateClient client = cluster.client().connect()) {
                NumberedKeys.check(client, KEYS, number -> null);
            }
        }
    }
}
