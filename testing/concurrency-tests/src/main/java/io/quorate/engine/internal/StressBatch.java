package io.quorate.engine.internal;

import io.quorate.call.internal.BatchEntries;
import io.quorate.call.internal.BatchTimeout;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.Faults;
import io.quorate.call.internal.Pacing;
import io.quorate.call.internal.PlainBatch;
import io.quorate.engine.internal.slot.OutsideAnswer;
import io.quorate.engine.internal.slot.StillEnv;
import io.quorate.error.QuorateException;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.OperationKind;
import io.quorate.testkit.TestReply;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.version.Version;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicIntegerArray;

/** A batch of two puts in one chunk of the {@link StressCluster}. The first key is decided, and the second needs one more reply. */
final class StressBatch implements BatchEntries<Boolean, Boolean> {

    private static final int KEYS = 2;
    private static final int DECIDING = StressCluster.REPLICAS + 1;
    private static final Calls CALLS = new Calls(
            StressCluster.ENGINE,
            new StillEnv(() -> {}),
            new Faults(StressCluster.ENGINE.metrics(), ClientListener.NONE),
            StressCluster.TIMEOUT_NS,
            KEYS,
            new Pacing(0));

    private final AtomicIntegerArray results = new AtomicIntegerArray(KEYS);
    private final long[] ids;
    private final ReplicaListener[] listeners;
    private final CompletableFuture<Boolean> future;
    private volatile String last = "open";

    StressBatch() {
        final StressCluster.Sends sends = StressCluster.SENDS.get();
        sends.count = 0;
        future = new PlainBatch<>(
                        CALLS,
                        OperationKind.PUT,
                        this,
                        view -> true,
                        new BatchTimeout(StressCluster.TIMEOUT_NS, BatchTimeout.Scope.WHOLE_CALL),
                        null)
                .start();
        StressCluster.playTimer();
        if (sends.count != StressCluster.MAX_SENDS) {
            throw new IllegalStateException("the batch has made " + sends.count + " sends");
        }
        ids = sends.ids.clone();
        listeners = sends.listeners.clone();
        for (int send = 0; send < DECIDING; send++) {
            reply(send, ReplicaReply.STORED);
        }
    }

    void agree() {
        reply(DECIDING, ReplicaReply.STORED);
    }

    /** An acknowledgement of another kind, which needs a hand-over. */
    void differ() {
        reply(DECIDING, ReplicaReply.EQUAL);
    }

    void cancel() {
        future.cancel(false);
        StressCluster.playTimer();
    }

    void rescue() {
        OutsideAnswer.give(StressCluster.ENGINE.slots(), ids[DECIDING]);
        StressCluster.playTimer();
    }

    /** How many results each key has got, whether the future has ended, and the end of the second key. */
    String end() {
        reply(DECIDING + 1, ReplicaReply.STORED);
        return results.get(0) + " " + results.get(1) + " " + future.isDone() + " " + last;
    }

    private void reply(final int send, final int result) {
        listeners[send].onReply(ids[send], TestReply.of(result, new Version(1, 1)));
        StressCluster.playTimer();
    }

    @Override
    public int size() {
        return KEYS;
    }

    @Override
    public long length(final int index) {
        return 2;
    }

    @Override
    public byte[] key(final int index) {
        return new byte[] {(byte) ('a' + index)};
    }

    @Override
    public byte[] value(final int index) {
        return key(index);
    }

    @Override
    public void succeeded(final int index, final Boolean result) {
        note(index, "stored");
    }

    @Override
    public void failed(final int index, final QuorateException error) {
        note(index, error.outcome().name());
    }

    private void note(final int index, final String end) {
        results.incrementAndGet(index);
        if (index == 1) {
            last = end;
        }
    }

    @Override
    public Boolean result() {
        return true;
    }
}
