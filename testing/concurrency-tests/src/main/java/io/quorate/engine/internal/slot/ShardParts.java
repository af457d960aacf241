package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.SizeClass;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.Gauges;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.time.Env;
import io.quorate.transport.internal.LentLoop;
import java.util.List;

/** What shards need and the races do not use. All states share it, since metrics are large. */
final class ShardParts {
    static final Env ENV = new StillEnv(() -> {});
    static final AdmissionGate IN_FLIGHT = new AdmissionGate(1, 1, ENV);
    static final SendWindow WINDOW =
            new SendWindows(() -> 1, new AdaptiveLimit.Settings(1, false), 0).of(SizeClass.SMALL);
    static final ClientMetrics METRICS = new ClientMetrics(new NoGauges());
    static final GuardedListener LISTENER = new GuardedListener(ClientListener.NONE, METRICS);

    private ShardParts() {}

    static Shard shard() {
        final SlotPool<IdleSlot> slots = new SlotPool<>(1);
        return new Shard(0, Reserves.none(slots, IN_FLIGHT, WINDOW), slots, ENV, METRICS, LISTENER);
    }

    static Shards shards(final LentLoop loop, final SlotPool<?> slots) {
        return new Shards(List.of(loop), slots, new AdmissionGate(1, 1, ENV), WINDOW, 1, ENV, METRICS, LISTENER);
    }

    private record NoGauges(
            int inFlight,
            long inFlightBytes,
            int lingering,
            int pendingRepairs,
            int stuckThreads,
            int sendWindow,
            int atomicSendWindow)
            implements Gauges {
        NoGauges() {
            this(0, 0, 0, 0, 0, 0, 0);
        }
    }
}
