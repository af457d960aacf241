package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.limit.Allowance;
import io.quorate.engine.internal.limit.PermitReturn;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.transport.internal.fields.SpaceShare;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Gives back the blocks of permits that a client's rate limiters have not used for some seconds. Otherwise an instance that gets no more calls for a
 * key would keep a part of its quota from the others for the whole window.
 *
 * <p><b>Threads.</b> Any may call {@link #watch}; the rest runs within the {@link Mailbox}.
 */
public final class IdleBlocks {
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long LOOK_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_IN_FLIGHT = 256;

    /** A further block is watched only once its key has asked the cluster again. */
    private static final int MAX_WATCHED = 65_536;

    private record Watched(Allowance allowance, long timeoutNs) {}

    private final AtomicEngine engine;
    private final KeyDrivers drivers;
    private final Queue<Watched> watched = new ArrayDeque<>();
    private final AtomicInteger inFlight = new AtomicInteger();
    private boolean hasTimer;

    IdleBlocks(final AtomicEngine engine, final KeyDrivers drivers) {
        this.engine = engine;
        this.drivers = drivers;
    }

    /** Call it when an allowance may have got a block. {@code timeoutNs} is for the return. */
    public void watch(final Allowance allowance, final long timeoutNs) {
        if (allowance.beginWatch()) {
            drivers.mailbox.postAsCaller(this, () -> {
                if (watched.size() < MAX_WATCHED) {
                    watched.add(new Watched(allowance, timeoutNs));
                } else {
                    allowance.endWatch();
                }
                lookLater();
            });
        }
    }

    private void lookLater() {
        if (!hasTimer && !watched.isEmpty() && engine.isRunning()) {
            hasTimer = true;
            drivers.mailbox.schedule(drivers.env.nowNs() + LOOK_NS, () -> {
                hasTimer = false;
                look();
                lookLater();
            });
        }
    }

    private void look() {
        for (int left = watched.size(); left > 0 && mayReturn(); left--) {
            final Watched next = watched.remove();
            final PermitReturn idle = next.allowance.takeIdleBlock(IDLE_NS);
            if (next.allowance.staysWatched()) {
                watched.add(next);
            }
            if (idle != null) {
                inFlight.incrementAndGet();
                // As a task of its own, since a refusal at the start runs the user's listener.
                drivers.mailbox.tell(
                        this,
                        Mailbox.TaskKind.CONTINUATION,
                        () -> engine.beginWhileClosing(idle.counter(), idle, next.timeoutNs, new Return(next, idle)));
            }
        }
    }

    private boolean mayReturn() {
        return engine.isRunning()
                && inFlight.get() < MAX_IN_FLIGHT
                && !engine.pressure().holdsCallsBack();
    }

    private final class Return implements AtomicCall.Handler {
        private final Watched from;
        private final PermitReturn block;

        Return(final Watched from, final PermitReturn block) {
            this.from = from;
            this.block = block;
        }

        @Override
        public SpaceShare share() {
            return SpaceShare.LIMITER;
        }

        @Override
        public void onVerdict(final Verdict verdict) {
            inFlight.decrementAndGet();
        }

        /** In doubt the permits are lost, since a second return would admit too much. */
        @Override
        public void onError(final QuorateException error) {
            inFlight.decrementAndGet();
            if (error.outcome() == Outcome.NOT_APPLIED) {
                from.allowance.keep(block);
                watch(from.allowance, from.timeoutNs);
            }
        }
    }
}
