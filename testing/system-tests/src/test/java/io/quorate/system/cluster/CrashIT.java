package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.quorum.Consistency;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.check.History;
import io.quorate.testkit.check.LinearizabilityCheck;
import io.quorate.testkit.check.Operation.End;
import io.quorate.testkit.check.Operation.Kind;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.SeededRandom;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills nodes that keep their data, one or all at once, at random instants under load and while they start, and checks that nothing acknowledged
 * is lost: every key is read at the end, and what clients saw must be linearizable. {@code testing/long-suite crashes} runs it for many cycles;
 * {@code quorate.crash.cycles} and {@code quorate.crash.seed} say how many, and which.
 */
@Tag("slow")
@Timeout(value = 120, unit = TimeUnit.MINUTES)
class CrashIT {
    private static final int CYCLES = Integer.getInteger("quorate.crash.cycles", 5);
    private static final long SEED = Long.getLong("quorate.crash.seed", System.nanoTime() & Integer.MAX_VALUE);
    private static final Logger OWN_LOG = Logger.getLogger("io.quorate");
    private static final int CALLERS = 6;
    private static final int FEWEST_SUCCESSES = 20;
    private static final int MOST_SUCCESSES = 300;
    private static final Duration PATIENT = Duration.ofSeconds(60);

    private final History history = new History();
    private final SeededRandom random = new SeededRandom(SEED).split("crashes");

    private double allAtOnce = 0.2;

    @TempDir
    private Path temp;

    @Test
    @Tag("full")
    void shouldLoseNothingWhenProcessesAreKilled() throws Exception {
        assertEquals(0, violations(null, "always", CYCLES), () -> "seed " + SEED);
    }

    @Test
    void shouldLoseNothingWhenThePowerFails() throws Exception {
        assertEquals(0, violations(new PowerLoss(temp), "always", CYCLES), () -> "seed " + SEED);
    }

    /** Otherwise the other tests would say nothing. */
    @Test
    @Tag("full")
    void shouldNoticeLossesWhenNothingIsSynced() throws Exception {
        allAtOnce = 1;
        assertTrue(violations(new PowerLoss(temp), "none", 2) > 0, () -> "seed " + SEED);
    }

    private int violations(final @Nullable PowerLoss power, final String sync, final int cycles) throws Exception {
        OWN_LOG.setLevel(Level.OFF);
        try (Crashes nodes = new Crashes(temp, power, sync, random, allAtOnce);
                QuorateClient client = NodeProcesses.client(nodes.target())
                        .consistency(Consistency.LINEARIZABLE)
                        .connect()) {
            final List<RecordingClient> callers = new ArrayList<>();
            for (int i = 0; i < CALLERS; i++) {
                callers.add(new RecordingClient(client, i, history, SEED));
            }
            try (Callers working = new Callers(callers)) {
                for (int cycle = 0; cycle < cycles && working.end().getCount() > 0; cycle++) {
                    awaitSuccesses(callers, random.between(FEWEST_SUCCESSES, MOST_SUCCESSES));
                    nodes.crash();
                }
            }
            readAll(callers.get(0));
            assertTrue(
                    history.operations().size() > 50 * cycles,
                    () -> "too few operations: " + history.operations().size());
            return judge(nodes);
        } finally {
            OWN_LOG.setLevel(null);
        }
    }

    /** So that there is something to lose. */
    private static void awaitSuccesses(final List<RecordingClient> callers, final long more)
            throws InterruptedException {
        final long wanted = successesOf(callers) + more;
        assertTrue(
                Poll.withinSeconds(PATIENT.toSeconds(), () -> successesOf(callers) >= wanted),
                "the cluster does not work");
    }

    private static long successesOf(final List<RecordingClient> callers) {
        return callers.stream().mapToLong(RecordingClient::successes).sum();
    }

    /** Also keys that nobody has read since they were written. */
    private void readAll(final RecordingClient caller) throws InterruptedException {
        for (final String key : history.byKey().keySet()) {
            assertTrue(
                    Poll.withinSeconds(PATIENT.toSeconds(), () -> caller.call(Kind.GET, key) == End.OK),
                    () -> key + " cannot be read");
        }
    }

    private int judge(final Crashes nodes) {
        final LinearizabilityCheck check = history.check();
        System.out.println("seed " + SEED + ": " + nodes.summary() + "; " + check.keys() + " keys, "
                + history.operations().size() + " operations, "
                + check.violations().size() + " violations");
        return check.violations().size();
    }
}
