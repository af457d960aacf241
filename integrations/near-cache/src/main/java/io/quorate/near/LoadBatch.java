package io.quorate.near;

import io.quorate.call.internal.AtomicBatch;
import io.quorate.call.internal.Batch;
import io.quorate.call.internal.BatchEntries;
import io.quorate.call.internal.BatchTimeout;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.PlainBatch;
import io.quorate.call.internal.SharedGets;
import io.quorate.engine.internal.local.Reading;
import io.quorate.engine.internal.node.ReadObserver;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Changes;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs loads as one batch of the client. Its result says whether any get has succeeded. */
final class LoadBatch<R> implements BatchEntries<Reading, Boolean>, SharedGets {
    private static final byte[] NO_VALUE = {};

    private volatile List<KeyLoad<R>> loads;
    private final int size;
    private final boolean mayBeJoined;
    private final long timeoutNs;
    private volatile boolean hasSucceeded;

    private LoadBatch(final List<KeyLoad<R>> loads, final long timeoutNs) {
        this.loads = loads;
        this.size = loads.size();
        this.mayBeJoined = !loads.stream().allMatch(KeyLoad::isRefresh);
        this.timeoutNs = timeoutNs;
    }

    /** It has not started. No user code may depend on it directly, since it can end amid the gets of other calls. */
    static <R> Batch<Reading, Boolean> of(
            final Calls calls, final LocalCopies.Options options, final List<KeyLoad<R>> loads) {
        final LoadBatch<R> entries = new LoadBatch<>(loads, options.timeoutNs());
        final BatchTimeout timeout = new BatchTimeout(options.timeoutNs(), BatchTimeout.Scope.EACH_KEY);
        if (!options.isAtomic()) {
            return new PlainBatch<>(calls, options.kind(), entries, Reading::of, timeout, null);
        }
        final AtomicBatch.Action<Reading> get = new AtomicBatch.Action<>(
                "getAll",
                options.kind(),
                AtomicBatch.Content.NONE,
                value -> Changes.GET,
                verdict -> Reading.of(verdict, calls.env()));
        return new AtomicBatch<>(calls, get, entries, timeout, null);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public long length(final int index) {
        return key(index).length;
    }

    @Override
    public byte[] key(final int index) {
        return loads.get(index).key;
    }

    @Override
    public byte[] value(final int index) {
        return NO_VALUE;
    }

    @Override
    public SharedGets shared() {
        return this;
    }

    @Override
    public void succeeded(final int index, final Reading reading) {
        hasSucceeded = true;
        loads.get(index).succeed(reading);
    }

    @Override
    public void failed(final int index, final QuorateException error) {
        loads.get(index).fail(error);
    }

    @Override
    public Boolean result() {
        // Operations that await late replies still refer to this, and must keep no values.
        loads = List.of();
        return hasSucceeded;
    }

    @Override
    public boolean mayBeJoined() {
        return mayBeJoined;
    }

    @Override
    public boolean tryClaim(final int index) {
        return loads.get(index).tryClaim();
    }

    @Override
    public ReadObserver observerOf(final int index) {
        return loads.get(index).entry().copy;
    }

    @Override
    public void release(final int index) {
        loads.get(index).release();
    }

    @Override
    public void join(final int index, final Consumer<@Nullable Throwable> onEnd) {
        final KeyLoad<R> load = loads.get(index);
        load.onEnd(true, timeoutNs, () -> onEnd.accept(load.entry().error()));
    }

    @Override
    public void failClaims(final Throwable fault) {
        loads.forEach(load -> load.fail(fault));
    }
}
