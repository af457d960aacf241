package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.Chunk;
import io.quorate.engine.internal.node.ReadObserver;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.observe.SlowBatch;
import io.quorate.engine.internal.observe.SlowCalls;
import io.quorate.engine.internal.observe.TimeAccount;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.transport.ReplicaRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Those who follow the keys of a chunk: spans and the listener, the batch's account of its time, and local copies.
 *
 * <p><b>Threads.</b> As its slot. <b>Allocation.</b> None in steady state.
 */
final class ChunkReports {
    final PhaseTimes times = new PhaseTimes();

    private final ChunkKeys keys;
    private final ChunkAnswer answer;
    private final SlowCalls slow;
    private final GuardedListener listener;
    private final boolean isTraced;

    /** One for each key if {@link #isTraced}. Otherwise all share the first. */
    private CallReport[] reports = {};

    /** For each key, if they make local copies. Otherwise empty. */
    private final List<ReadObserver> observers = new ArrayList<>();

    private @Nullable SlowBatch batch;

    ChunkReports(final ChunkKeys keys, final ChunkAnswer answer, final SlowCalls slow, final GuardedListener listener) {
        this.keys = keys;
        this.answer = answer;
        this.slow = slow;
        this.listener = listener;
        this.isTraced = listener.hearsReplies();
    }

    void begin(final Chunk chunk) {
        batch = WaitingCaller.slowBatchOf(chunk);
        times.clear();
        final int count = isTraced ? keys.count() : 1;
        if (reports.length < count) {
            reports = Stream.generate(() -> new CallReport(slow, listener))
                    .limit(count)
                    .toArray(CallReport[]::new);
        }
        for (int key = 0; key < count; key++) {
            reports[key].begin(keys.operation(), chunk);
        }
        for (int key = 0; key < keys.count() && chunk.observerOf(key) != null; key++) {
            observers.add(chunk.observerOf(key));
        }
    }

    boolean isTraced() {
        return isTraced;
    }

    CallReport of(final int key) {
        return reports[isTraced ? key : 0];
    }

    @Nullable
    ReadObserver observerOf(final int key) {
        return observers.isEmpty() ? null : observers.get(key);
    }

    void decided(final int key, final int decision) {
        if (isTraced) {
            of(key).decided(decision, Objects.requireNonNull(answer.resultOf(key)));
        }
    }

    /** Makes the account of a key that a replica has just decided, if it was slow. {@code silent} is a bit mask of the replicas. */
    void tryExplain(final int key, final int decider, final int silent, final long latencyNs) {
        try {
            if (of(key).isAccountWanted(latencyNs, batch)) {
                final long nowNs = keys.calledNs() + latencyNs;
                final TimeAccount booked = new TimeAccount(keys.calledNs());
                times.endLast(
                        keys.areGets() ? ReplicaRequest.READ : ReplicaRequest.STORE, decider, silent, nowNs, 0, nowNs);
                times.bookTo(booked, replica -> keys.node(key, replica).name());
                answer.explain(
                        key, of(key).account(keys.operation(), keys.copyOfKey(key), latencyNs, false, booked, batch));
            }
        } catch (final OutOfMemoryError e) {
            // The decision must still be recorded.
            listener.onFault(SendingSlot.EVENT, e);
        }
    }

    void clear() {
        observers.clear();
        batch = null;
    }
}
