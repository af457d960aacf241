package io.quorate.transport.redis.internal;

import static io.quorate.transport.redis.internal.Deployment.USUAL;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.QuorateClient;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.testkit.server.internal.RedisServers;
import io.quorate.transport.redis.RedisTransportOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/**
 * An operator who makes slips and undoes them, between writes and deletes. Nobody accepts a loss, so no get may give a wrong answer, and every key
 * must be back after each slip.
 *
 * <p>{@code -Dquorate.redis.sequences} sets the number of sequences, and {@code -Dquorate.redis.seed} the seed of the first.
 */
@Timeout(value = 1, unit = TimeUnit.HOURS)
@Tag("slow")
@Tag("full")
class RedisOperatorTest {
    private static final int SEQUENCES = Integer.getInteger("quorate.redis.sequences", 2);
    private static final long FIRST_SEED = Long.getLong("quorate.redis.seed", System.nanoTime());
    private static final int MEMBERS = 3;
    private static final int SLIPS = 3;
    private static final int KEYS = 6;
    private static final int WRITES = 4;

    private enum Slip {
        EMPTY_FOLDER,
        ALL_FOLDERS_EMPTY,
        OLD_LOG,
        OLD_SNAPSHOT,
        OLD_SNAPSHOT_THEN_LOG_SWITCHED_ON,
        PERSISTENCE_FLAGS_MISSING,
        FOLDER_OF_ANOTHER_CLUSTER,
        FOLDER_OF_ANOTHER_MEMBER,
        REPLACED_SERVER_RETURNS
    }

    @Test
    void shouldLoseNoWriteWhenAnOperatorSlips() throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        System.out.println(SEQUENCES + " sequences of slips from seed " + FIRST_SEED);
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEQUENCES; seed++) {
            final List<String> steps = new ArrayList<>();
            try (Deployment cluster = new Deployment(MEMBERS + 1)) {
                new Sequence(cluster, new SeededRandom(seed), steps).run();
            } catch (final IOException | RuntimeException | AssertionError e) {
                throw new AssertionError("-Dquorate.redis.seed=" + seed + " fails after " + steps + ": " + e, e);
            }
        }
    }

    /** Clients and commands keep the first list of members throughout, and never name the key prefix. */
    private static final class Sequence {
        private final Deployment cluster;
        private final SeededRandom random;
        private final List<String> steps;
        private final List<Integer> members = new ArrayList<>(List.of(0, 1, 2));
        private final List<Path> foreignFolders = new ArrayList<>();
        private int spare = MEMBERS;

        Sequence(final Deployment cluster, final SeededRandom random, final List<String> steps) {
            this.cluster = cluster;
            this.random = random;
            this.steps = steps;
        }

        void run() throws Exception {
            final RedisTransportOptions options = random.chance(0.5) ? USUAL : USUAL.withKeyPrefix("app:");
            cluster.init(options, 0, 1, 2);
            write();
            for (final int server : members) {
                foreignFolders.add(cluster.copyOf(cluster.folder(server)));
                cluster.run(server, "FLUSHALL");
            }
            cluster.forgetWrites();
            cluster.init(options, 0, 1, 2);
            write();
            try (QuorateClient longLived = cluster.client(USUAL)
                    .maxRetries(0)
                    .probeDelay(Duration.ofMillis(10), Duration.ofMillis(50))
                    .connect()) {
                for (int i = 0; i < SLIPS; i++) {
                    slipAndUndo(Slip.values()[random.below(Slip.values().length)], longLived);
                }
            }
        }

        /** The last writes are only on the victim and the holder. So a read from the victim and the third server shows what the victim lacks. */
        private void slipAndUndo(final Slip slip, final QuorateClient longLived) throws Exception {
            final int victim = members.get(random.below(MEMBERS));
            final List<Integer> others = new ArrayList<>(members);
            others.remove(Integer.valueOf(victim));
            final int holder = others.remove(random.below(others.size()));
            final int third = others.get(0);
            steps.add(slip + " on " + victim + " beside " + holder);
            final List<Path> own = members.stream().map(cluster::folder).toList();
            final Path oldLog = cluster.copyOf(cluster.folder(victim));
            final Path oldSnapshot = cluster.snapshotOf(victim);
            cluster.stop(third);
            write();
            cluster.restart(third);
            // A slip goes unnoticed if all who know better are down. So the third server hears of it first.
            cluster.visit();

            switch (slip) {
                case EMPTY_FOLDER -> cluster.restartOn(victim, cluster.emptyFolder());
                case ALL_FOLDERS_EMPTY -> {
                    emptyAllAndGoBack(own, longLived);
                    return;
                }
                case OLD_LOG -> cluster.restartOn(victim, oldLog);
                case OLD_SNAPSHOT -> cluster.restartWithoutLog(victim, oldSnapshot);
                case OLD_SNAPSHOT_THEN_LOG_SWITCHED_ON -> {
                    cluster.restartWithoutLog(victim, oldSnapshot);
                    cluster.switchLogOn(victim);
                }
                case PERSISTENCE_FLAGS_MISSING -> cluster.restartWithoutLog(victim, cluster.folder(victim));
                case FOLDER_OF_ANOTHER_CLUSTER ->
                    cluster.restartOn(victim, cluster.copyOf(foreignFolders.get(victim % MEMBERS)));
                case FOLDER_OF_ANOTHER_MEMBER -> cluster.restartOn(victim, cluster.copyOf(cluster.folder(third)));
                case REPLACED_SERVER_RETURNS -> {
                    replaceAndReturn(victim, holder, third, longLived);
                    return;
                }
            }
            readWithout(holder, longLived);
            write();
            final boolean mayBeRebuilt = tryCommands();
            if (mayBeRebuilt) {
                cluster.stop(third);
                write();
                cluster.restart(third);
                cluster.visit();
            }

            steps.add("undone");
            cluster.restartOn(victim, own.get(members.indexOf(victim)));
            if (mayBeRebuilt) {
                readWithout(holder, longLived);
                cluster.rebuild();
            }
            cluster.assertEveryKeyWithout(holder);
        }

        private void emptyAllAndGoBack(final List<Path> own, final QuorateClient longLived) throws Exception {
            for (final int server : members) {
                cluster.restartOn(server, cluster.emptyFolder());
            }
            for (int i = 0; i < MEMBERS; i++) {
                cluster.assertNoWrongAnswer();
                cluster.assertNoWrongAnswer(longLived);
                cluster.restartOn(members.get(i), own.get(i));
            }
            cluster.assertEveryKey();
        }

        private void replaceAndReturn(final int old, final int holder, final int third, final QuorateClient longLived)
                throws Exception {
            final int fresh = spare;
            cluster.restartOn(fresh, cluster.emptyFolder());
            if (random.chance(0.7)) {
                cluster.stop(old);
            }
            cluster.replace(old, fresh);
            members.set(members.indexOf(old), fresh);
            spare = old;
            cluster.restart(old);
            cluster.stop(third);
            write();
            cluster.restart(third);
            readWithout(holder, longLived);
            cluster.assertEveryKeyWithout(holder);
        }

        /** The operator tries what error messages mention, in the hope that it helps. Returns whether a rebuild has succeeded. */
        private boolean tryCommands() {
            if (random.chance(0.5)) {
                succeeds("init", () -> cluster.init(USUAL, 0, 1, 2));
            }
            return random.chance(0.5) && succeeds("rebuild", cluster::rebuild);
        }

        private boolean succeeds(final String name, final Executable command) {
            try {
                command.execute();
                steps.add(name);
                return true;
            } catch (final IOException e) {
                steps.add(name + " refused");
                return false;
            } catch (final Throwable e) {
                throw new AssertionError(name, e);
            }
        }

        private void readWithout(final int server, final QuorateClient longLived) {
            cluster.stop(server);
            cluster.assertNoWrongAnswer();
            cluster.assertNoWrongAnswer(longLived);
            cluster.restart(server);
        }

        private void write() {
            try (QuorateClient client = cluster.client(USUAL).connect()) {
                for (int i = 0; i < WRITES; i++) {
                    final String key = "key-" + random.below(KEYS);
                    if (random.chance(0.25)) {
                        cluster.delete(client, key);
                    } else {
                        cluster.put(client, key);
                    }
                }
            }
        }
    }
}
