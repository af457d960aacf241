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
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaReply;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;

/** A batch of two puts in one chunk of the {@link StressCluster}. Both have read their versions. The first key is decided, and the second needs one more reply. */
final class StressBatch implements BatchEntries<Boolean, Boolean> {

    private static final int KEYS = 2;
    private static final int DECIDING = StressCluster.REPLICAS + 1;
    private static final long PATIENCE_S = 20;
    private static final AtomicLong BATCHES = new AtomicLong();
    private static final Calls CALLS = new Calls(
            StressCluster.ENGINE,
            new StillEnv(() -> {}),
            new Faults(StressCluster.ENGINE.metrics(), ClientListener.NONE),
            StressCluster.TIMEOUT_NS,
            KEYS,
            new Pacing(0));

    private final AtomicIntegerArray results = new AtomicIntegerArray(KEYS);
    /** Writes of one key would wait for each other. */
    private final String name = "batch" + BATCHES.incrementAndGet();

    private final StressCluster.Send[] sends = new StressCluster.Send[StressCluster.MAX_SENDS];
    private final CompletableFuture<Boolean> future;
    private volatile String last = "open";

    StressBatch() {
        final BlockingQueue<StressCluster.Send> queue = new LinkedBlockingQueue<>();
        StressCluster.BATCH_SENDS.put(name, queue);
        future = new PlainBatch<>(
                        CALLS,
                        OperationKind.PUT,
                        this,
                        view -> true,
                        new BatchTimeout(StressCluster.TIMEOUT_NS, BatchTimeout.Scope.WHOLE_CALL),
                        null)
                .start();
        StressCluster.playTimer();
        takeSends(queue);
        for (final StressCluster.Send read : sends) {
            read.listener().onReply(read.id(), TestReply.of(ReplicaReply.ABSENT, Version.NONE));
            StressCluster.playTimer();
        }
        takeSends(queue);
        StressCluster.BATCH_SENDS.remove(name);
        for (int send = 0; send < DECIDING; send++) {
            reply(send, ReplicaReply.STORED);
        }
    }

    private void takeSends(final BlockingQueue<StressCluster.Send> queue) {
        try {
            for (int send = 0; send < sends.length; send++) {
                sends[send] = Objects.requireNonNull(queue.poll(PATIENCE_S, TimeUnit.SECONDS), "a send is missing");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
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
        OutsideAnswer.give(StressCluster.ENGINE.slots(), sends[DECIDING].id());
        StressCluster.playTimer();
    }

    /** How many results each key has got, whether the future has ended, and the end of the second key. */
    String end() {
        reply(DECIDING + 1, ReplicaReply.STORED);
        return results.get(0) + " " + results.get(1) + " " + future.isDone() + " " + last;
    }

    private void reply(final int send, final int result) {
        sends[send].listener().onReply(sends[send].id(), TestReply.of(result, new Version(1, 1)));
        StressCluster.playTimer();
    }

    @Override
    public int size() {
        return KEYS;
    }

    @Override
    public long length(final int index) {
        return 2L * (name.length() + 1);
    }

    @Override
    public byte[] key(final int index) {
        return (name + index).getBytes(StandardCharsets.US_ASCII);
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
