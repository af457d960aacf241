package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AsyncAtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.quorum.Consistency;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NumberedKeys;
import io.quorate.testkit.internal.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Atomic keys expire unread, while a node process is away. The client's clock dates them before the grace, so that their
 * tombstones can go at once. {@code testing/long-suite scale} runs it; {@code quorate.expired.keys} says how many.
 */
@Tag("idle")
@Timeout(3_600)
final class ExpiredKeysIT {

    private static final int KEYS = Integer.getInteger("quorate.expired.keys", 5_000);

    /** The absent node has so many with a TTL, and as many again with an older value that never expires. */
    private static final int STALE_KEYS = KEYS / 50;

    private static final String VALUE = "session ".repeat(12);
    private static final String FAST = "--pull-rate=1000M";

    @TempDir
    private Path temp;

    @Test
    void shouldFreeTheirSpaceAndBringNoneBackWhenTheNodeHasReturned() throws Exception {
        try (NodeProcesses cluster = NodeProcesses.withRing(temp, Map.of())) {
            // Without repairs nodes keep tombstones for ever, and so take old ballots.
            cluster.init(3, "--repair-every=0s");
            try (QuorateClient past = client(cluster)
                    .env(new SkewedEnv(-Duration.ofDays(11).toMillis()))
                    .connect()) {
                final AsyncAtomicKeys lasting = past.atomic().async();
                final AsyncAtomicKeys expiring = lasting.withTtl(Duration.ofSeconds(1));
                NumberedKeys.forEach(STALE_KEYS, number -> lasting.put(NumberedKeys.key(number), "for ever"));
                NumberedKeys.forEach(STALE_KEYS, number -> expiring.put(NumberedKeys.key(KEYS - 1 - number), VALUE));
                cluster.node(2).kill();
                NumberedKeys.forEach(KEYS - STALE_KEYS, number -> expiring.put(NumberedKeys.key(number), VALUE));
            }
            final long fullBytes = cluster.bytesOnDisk(3);
            for (int number = 0; number < 2; number++) {
                cluster.node(number).kill();
                cluster.launch(number, FAST);
                cluster.awaitVote(number);
            }
            assertEquals(ExitCode.FAILED, cluster.begin("repair").end(1_200).exitCode(), "one is away");
            // Each node also pulls the other's tombstones, so one of them may have nothing left to free.
            assertTrue(Poll.withinSeconds(60 + KEYS / 2_000, () -> IntStream.range(0, 2)
                    .anyMatch(number -> cluster.node(number).hasSaid("has freed the values of"))));
            for (int number = 0; number < 2; number++) {
                assertEquals(2L * KEYS, cluster.keyCount(number), "a tombstone and a promise each");
            }

            cluster.launch(2, FAST);
            cluster.awaitVote(2);
            cluster.succeed("repair", cluster.address(2));
            int repairs = 0;
            while (!awaitNoKeys(cluster)) {
                // A node that pulls keeps its tombstones until the next time.
                assertTrue(++repairs <= 4, () -> cluster.keyCount(0) + " records stay");
                cluster.succeed("repair");
            }

            assertTrue(
                    Poll.withinSeconds(180, () -> cluster.bytesOnDisk(3) < fullBytes / 10 + NodeProcesses.EMPTY_BYTES),
                    () -> cluster.bytesOnDisk(3) + " of " + fullBytes + " bytes stay");
            System.out.println(KEYS + " keys: " + fullBytes + " bytes on three disks, " + cluster.bytesOnDisk(3)
                    + " after " + repairs + " more repairs");
            cluster.node(0).kill();
            try (QuorateClient client = client(cluster).connect()) {
                NumberedKeys.forEach(KEYS, number -> client.atomic()
                        .async()
                        .get(NumberedKeys.key(number))
                        .thenAccept(value -> assertFalse(value.found(), NumberedKeys.key(number))));
            }
        }
    }

    private static QuorateClientBuilder client(final NodeProcesses cluster) {
        return NodeProcesses.client(cluster.address(1))
                .consistency(Consistency.LINEARIZABLE)
                .requestTimeout(Duration.ofSeconds(60));
    }

    /** Waits as long as the nodes go on purging. */
    private static boolean awaitNoKeys(final NodeProcesses cluster) throws InterruptedException {
        for (long left = recordCount(cluster); left > 0; left = recordCount(cluster)) {
            final long before = left;
            if (!Poll.withinSeconds(10 + KEYS / 25_000, () -> recordCount(cluster) < before - before / 20)) {
                return false;
            }
        }
        return true;
    }

    /** Slowly, since each node writes all its metrics for it. */
    private static long recordCount(final NodeProcesses cluster) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(KEYS / 1_000));
        return IntStream.range(0, 3).mapToLong(cluster::keyCount).sum();
    }
}
