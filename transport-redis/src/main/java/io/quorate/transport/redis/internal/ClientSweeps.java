package io.quorate.transport.redis.internal;

import io.quorate.engine.internal.Upkeep;
import io.quorate.ring.NodeDescriptor;
import io.quorate.time.Env;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a client sweep in the background while the servers have atomic keys that die, since they free nothing by themselves. The client that has
 * the {@link SweepTurn} keeps it as long as it lives, and the others ask seldom.
 *
 * <p><b>Threads.</b> One of its own, and a second one during a sweep, so that the turn is renewed however long that takes.
 */
public final class ClientSweeps {
    private static final Logger LOG = LoggerFactory.getLogger(ClientSweeps.class);

    /** A command that ends sooner begins no sweep. */
    private static final long LOOK_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long SHORTEST_PAUSE_NS = TimeUnit.SECONDS.toNanos(5);

    /** A sweep that has waited for a silent member says little of the next one. */
    private static final long LONGEST_PAUSE_NS = TimeUnit.MINUTES.toNanos(2);

    /** Between these limits, sweeps take a twentieth of the time. */
    private static final int PAUSE_PER_SWEEP = 19;

    private static final long RENEWAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long TURN_NS = 3 * RENEWAL_NS;
    private static final long LONGEST_RETRY_NS = TimeUnit.SECONDS.toNanos(30);

    /** The records of a key are deleted only a minute after its death, when the servers no longer count it. */
    private static final long AFTER_LAST_DEATH_NS = TimeUnit.MINUTES.toNanos(2);

    private static final long END_MS = 1_000;

    /** One sweep of all members. */
    public interface Sweep {
        void run(List<NodeDescriptor> members) throws IOException, InterruptedException;
    }

    private final RedisRuntime runtime;
    private final Upkeep.Client client;
    private final Env env;
    private final Sweep sweep;
    private final SweepTurn turn;
    private boolean hasToldOfFailure;

    private ClientSweeps(final RedisRuntime runtime, final Upkeep.Client client, final Env env, final Sweep sweep) {
        this.runtime = runtime;
        this.client = client;
        this.env = env;
        this.sweep = sweep;
        this.turn = new SweepTurn(client::warn);
    }

    /** Returns what ends them. */
    public static Runnable begin(
            final RedisRuntime runtime, final Upkeep.Client client, final Env env, final Sweep sweep) {
        final Thread thread = start(new ClientSweeps(runtime, client, env, sweep)::run);
        return () -> end(thread);
    }

    private static Thread start(final Runnable work) {
        final Thread thread = new Thread(work, "quorate-redis-sweep");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void end(final Thread thread) {
        thread.interrupt();
        try {
            thread.join(END_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        long dueUntilNs = env.nowNs();
        long pauseNs = LOOK_NS;
        try {
            while (true) {
                TimeUnit.NANOSECONDS.sleep(pauseNs);
                dueUntilNs = runtime.hasDyingKeys() ? env.nowNs() + AFTER_LAST_DEATH_NS : dueUntilNs;
                pauseNs = env.nowNs() - dueUntilNs < 0 ? sweepInTurn() : LOOK_NS;
            }
        } catch (final InterruptedException closed) {
            LOG.debug("the client has closed, and sweeps no more");
        }
    }

    /** Returns how long to pause. */
    private long sweepInTurn() throws InterruptedException {
        try (Operator operator = new Operator(runtime.options())) {
            final List<NodeDescriptor> members = client.members();
            final long beganNs = env.nowNs();
            if (turn.hold(operator, members, TURN_NS) && sweepWhileHeld(operator, members)) {
                final long pacedNs = PAUSE_PER_SWEEP * (env.nowNs() - beganNs);
                final long pauseNs = Math.max(SHORTEST_PAUSE_NS, Math.min(LONGEST_PAUSE_NS, pacedNs));
                turn.hold(operator, members, pauseNs + TURN_NS);
                return pauseNs;
            }
        } catch (final IOException | RuntimeException e) {
            tellOfFailure(e);
        }
        return SHORTEST_PAUSE_NS + Math.floorMod(env.random(), LONGEST_RETRY_NS - SHORTEST_PAUSE_NS);
    }

    /** False if the turn was lost meanwhile. A sweep that fails counts, since it may have swept the members that vote. */
    private boolean sweepWhileHeld(final Operator operator, final List<NodeDescriptor> members)
            throws IOException, InterruptedException {
        final FutureTask<Boolean> task = new FutureTask<>(() -> {
            sweep.run(members);
            return true;
        });
        final Thread worker = start(task);
        try {
            do {
                if (awaitEnd(task)) {
                    return true;
                }
            } while (turn.hold(operator, members, TURN_NS));
            return false;
        } finally {
            end(worker);
        }
    }

    private boolean awaitEnd(final FutureTask<Boolean> task) throws InterruptedException {
        try {
            task.get(RENEWAL_NS, TimeUnit.NANOSECONDS);
            hasToldOfFailure = false;
        } catch (final ExecutionException e) {
            tellOfFailure(e.getCause() == null ? e : e.getCause());
        } catch (final TimeoutException stillRuns) {
            return false;
        }
        return true;
    }

    private void tellOfFailure(final Throwable cause) {
        if (!hasToldOfFailure) {
            LOG.info("a sweep of dead atomic keys has failed, and will be repeated: {}", cause.getMessage());
        }
        hasToldOfFailure = true;
    }
}
