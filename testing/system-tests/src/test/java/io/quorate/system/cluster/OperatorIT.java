package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.system.NodeProcesses;
import io.quorate.system.cluster.SlippingCluster.Members;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * An operator slips with node processes on RocksDB, and undoes it. No get may answer absent or older for an acknowledged write, and afterwards
 * every key is back. {@code -Dquorate.operator.sequences} sets how often, and {@code -Dquorate.operator.seed} repeats a run.
 */
@Tag("slow")
@Timeout(value = 2, unit = TimeUnit.HOURS)
@Tag("full")
class OperatorIT {

    private static final int SEQUENCES = Integer.getInteger("quorate.operator.sequences", 2);
    private static final int SEQUENCES_PER_CLUSTER = 25;

    private enum Slip {
        EMPTY_FOLDERS,
        OLD_BACKUPS,
        FOREIGN_FOLDERS,
        NO_RING,
        STALE_SOURCE,
        OTHER_PLACEMENT
    }

    @TempDir
    private Path temp;

    private final long seed = Long.getLong("quorate.operator.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final ExpectedValues expected = new ExpectedValues(random);

    @Test
    void shouldLoseNothingWhenAnOperatorSlipsAndUndoesIt() throws Exception {
        System.out.println("seed " + seed);
        final Map<Slip, Integer> counts = new EnumMap<>(Slip.class);
        for (int first = 0; first < SEQUENCES; first += SEQUENCES_PER_CLUSTER) {
            final Members members =
                    Math.floorMod(seed + first / SEQUENCES_PER_CLUSTER, 4) == 0 ? Members.PEERS : Members.RING;
            try (SlippingCluster cluster =
                            new SlippingCluster(Files.createDirectory(temp.resolve("from-" + first)), members);
                    QuorateClient client = found(cluster)) {
                for (int sequence = first; sequence < Math.min(SEQUENCES, first + SEQUENCES_PER_CLUSTER); sequence++) {
                    final Slip slip = Slip.values()[random.nextInt(members == Members.RING ? 6 : 4)];
                    final List<Integer> some =
                            slip == Slip.NO_RING ? some(cluster).subList(0, 1) : some(cluster);
                    System.out.println("sequence " + sequence + ": " + slip + " on " + some + " with " + members);
                    run(slip, some, cluster, client);
                    counts.merge(slip, 1, Integer::sum);
                }
            }
        }
        System.out.println(SEQUENCES + " sequences " + counts + ": " + expected);
    }

    /** Founds another cluster first, whose folders stay, and then the one under test. Returns a client that lives through all slips. */
    private QuorateClient found(final SlippingCluster cluster) throws Exception {
        cluster.found();
        try (QuorateClient foreign = cluster.connect()) {
            expected.putAll(foreign);
        }
        cluster.putAsideAsForeign();
        cluster.found();
        final QuorateClient client = cluster.connect();
        expected.clear();
        expected.putAll(client);
        cluster.backUp();
        if (cluster.hasRing()) {
            Files.copy(cluster.ringFile(), cluster.file("snapshot"));
            cluster.command("reweight", cluster.name(0), "2");
        }
        return client;
    }

    private List<Integer> some(final SlippingCluster cluster) {
        final List<Integer> all = new ArrayList<>(cluster.numbers());
        Collections.shuffle(all, random);
        return all.subList(0, List.of(1, 1, 2, all.size()).get(random.nextInt(4)));
    }

    private void run(
            final Slip slip, final List<Integer> some, final SlippingCluster cluster, final QuorateClient client)
            throws Exception {
        // Without a source of the ring, nothing remembers the cluster when none of its folders is there.
        final boolean isForgotten =
                !cluster.hasRing() && some.size() == cluster.numbers().size() && slip != Slip.OLD_BACKUPS;
        final long epoch = cluster.epoch();
        cluster.kill(some);
        // The others alone get these, so that not every replica has every write.
        expected.write(client);
        if (slip == Slip.STALE_SOURCE) {
            Files.copy(cluster.file("snapshot"), cluster.file("restored"));
            Files.move(cluster.file("restored"), cluster.ringFile(), StandardCopyOption.ATOMIC_MOVE);
        } else if (slip == Slip.OTHER_PLACEMENT) {
            cluster.createRingAgain(epoch + 10, "1,1,1,8");
        }
        for (final int number : some) {
            switch (slip) {
                case EMPTY_FOLDERS -> cluster.start(number, cluster.emptyFolder());
                case OLD_BACKUPS -> cluster.start(number, cluster.copyOfBackup(number), "--sync=none");
                case FOREIGN_FOLDERS -> cluster.start(number, cluster.foreignFolder(number));
                case NO_RING ->
                    cluster.startAlone(
                            number, random.nextInt(4) == 0 ? cluster.ownFolder(number) : cluster.emptyFolder());
                case STALE_SOURCE, OTHER_PLACEMENT ->
                    cluster.start(number, random.nextBoolean() ? cluster.ownFolder(number) : cluster.emptyFolder());
            }
        }
        cluster.awaitVerdicts(some);
        if (!isForgotten) {
            try (QuorateClient fresh = cluster.connectIfPossible()) {
                expected.readSome(fresh == null ? client : fresh);
            }
            expected.write(client);
            expected.readSome(client);
        }

        if (slip == Slip.STALE_SOURCE || slip == Slip.OTHER_PLACEMENT) {
            // As the nodes advise.
            cluster.createRingAgain(epoch + 11, "2,1,1,1");
        }
        cluster.kill(some);
        for (final int number : some) {
            cluster.start(number, cluster.ownFolder(number));
        }
        cluster.awaitHealthy();
        expected.readAll(client);
    }

    @Test
    void shouldGetEveryKeyBackWhenAllDisksAreLostAndTheOperatorFollowsTheAdvice() throws Exception {
        try (SlippingCluster cluster = new SlippingCluster(temp, Members.RING)) {
            cluster.found();
            try (QuorateClient client = cluster.connect()) {
                expected.putAll(client);
                cluster.backUp();
                cluster.kill(cluster.numbers());
                final List<Path> folders = new ArrayList<>();
                for (final int number : cluster.numbers()) {
                    // Every key is on two of the three backups at least.
                    folders.add(number == 0 ? cluster.emptyFolder() : cluster.copyOfBackup(number));
                    cluster.start(number, folders.get(number));
                }
                cluster.node(0).awaitErr("quorate: waiting: .* restart the waiting nodes with --accept-loss");
                final Cli.Result status = Cli.run(
                        "ring",
                        "--target=" + NodeProcesses.url(cluster.name(0)),
                        "--wait-healthy=1ms",
                        "--dial-timeout=60s");
                assertEquals(ExitCode.FAILED, status.exitCode(), status::toString);
                assertTrue(status.out().contains("too few members have their data"), status::toString);

                cluster.kill(cluster.numbers());
                for (final int number : cluster.numbers()) {
                    cluster.start(number, folders.get(number), "--accept-loss");
                }
                cluster.awaitHealthy();
                expected.readAll(client);
            }
        }
    }
}
