package io.quorate.system.cluster;

import io.quorate.QuorateClient;
import io.quorate.quorum.Consistency;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeTransport;
import io.quorate.testkit.internal.SeededRandom;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Atomic keys on RocksDB nodes that are killed, paused, wiped and replaced. Each fault comes at least once;
 * {@code quorate.atomic.seconds} repeats them for so long, and {@code quorate.atomic.seed} chooses them.
 * Clients are behind a {@link DelayingRelay}.
 */
@Tag("loops")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs signals")
final class AtomicKeysIT {

    private static final long SECONDS = Long.getLong("quorate.atomic.seconds", 0);
    private static final long SEED = Long.getLong("quorate.atomic.seed", System.nanoTime() & Integer.MAX_VALUE);
    private static final Logger OWN_LOG = Logger.getLogger("io.quorate");
    private static final String[] NODE = {"--repair-every=15s", "--tombstone-grace=1m", "--warmup=0s"};

    private final SeededRandom random = new SeededRandom(SEED);
    private final List<Integer> members = new ArrayList<>(List.of(0, 1, 2));
    private final Map<String, Integer> faults = new TreeMap<>();

    @TempDir
    private Path temp;

    @Test
    void shouldApplyEachChangeOnceWhenNodesFailAndMembersChange() throws Exception {
        OWN_LOG.setLevel(Level.OFF);
        try (NodeProcesses cluster = NodeProcesses.withRing(temp, OptimizedNodes.ENVIRONMENT)) {
            cluster.init(3, NODE);
            try (QuorateClient grpc = connect(NodeTransport.GRPC, cluster, 2_000);
                    QuorateClient direct = connect(NodeTransport.DIRECT, cluster, 2_000);
                    QuorateClient hasty = connect(NodeTransport.DIRECT, cluster, 400);
                    AtomicLoad load = new AtomicLoad(List.of(grpc, direct, hasty), SEED)) {
                load.awaitProgress();
                final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
                replace(cluster, load);
                do {
                    pause(cluster, load, 1);
                    kill(cluster, load, false);
                    pause(cluster, load, 2);
                    kill(cluster, load, true);
                    if (SECONDS > 0) {
                        killAll(cluster, load);
                        load.runFor(Duration.ofSeconds(10));
                    }
                } while (System.nanoTime() - endNs < 0);
                System.out.println("faults: " + faults);
                load.judge("atomic-rocksdb");
            }
        } finally {
            OWN_LOG.setLevel(null);
        }
    }

    private static QuorateClient connect(
            final NodeTransport transport, final NodeProcesses cluster, final long timeoutMs) {
        final Duration patient = Duration.ofSeconds(60);
        return QuorateClient.builder()
                .target(cluster.address(0) + "," + cluster.address(1))
                .transport(DelayingRelay.around(transport.create(patient, null, null), SEED))
                .dialTimeout(patient)
                .consistency(Consistency.LINEARIZABLE)
                .attemptTimeout(Duration.ofMillis(timeoutMs / 4))
                .requestTimeout(Duration.ofMillis(timeoutMs))
                .connect();
    }

    private void replace(final NodeProcesses cluster, final AtomicLoad load) throws Exception {
        final int leaving = members.remove(random.below(members.size()));
        members.add(3);
        cluster.launch(3, NODE);
        cluster.succeed("replace", cluster.address(leaving), cluster.address(3));
        cluster.node(leaving).kill();
        ended("change of members", load);
    }

    /** With two paused, accepts reach only a minority, and so are in doubt. */
    private void pause(final NodeProcesses cluster, final AtomicLoad load, final int count) throws Exception {
        Collections.rotate(members, random.below(members.size()));
        try {
            for (final int number : members.subList(0, count)) {
                cluster.node(number).signal("STOP");
            }
            load.runFor(Duration.ofMillis(random.between(300, 3_000)));
        } finally {
            for (final int number : members.subList(0, count)) {
                cluster.node(number).signal("CONT");
            }
        }
        ended("pause of " + count, load);
    }

    private void kill(final NodeProcesses cluster, final AtomicLoad load, final boolean wipes) throws Exception {
        final int number = members.get(random.below(members.size()));
        cluster.node(number).kill();
        if (wipes) {
            Files.move(cluster.data(number), temp.resolve("lost-" + random.next()));
        }
        cluster.launch(number, NODE);
        cluster.awaitVote(number);
        ended(wipes ? "wiped store" : "kill", load);
    }

    private void killAll(final NodeProcesses cluster, final AtomicLoad load) throws Exception {
        for (final int number : members) {
            cluster.node(number).kill();
        }
        for (final int number : members) {
            cluster.launch(number, NODE);
        }
        for (final int number : members) {
            cluster.awaitVote(number);
        }
        ended("kill of all", load);
    }

    private void ended(final String fault, final AtomicLoad load) throws InterruptedException {
        faults.merge(fault, 1, Integer::sum);
        load.awaitProgress();
    }
}
