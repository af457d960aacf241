package io.quorate.call.internal;

import io.quorate.engine.internal.atomic.AtomicCall;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.error.QuorateException;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.transport.internal.fields.SpaceShare;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A batch of atomic keys. Each is an ordinary call, since each has its own rounds.
 *
 * @param <T> result of one key
 * @param <R> result of the whole batch
 */
public final class AtomicBatch<T, R> extends Batch<T, R> {

    /** What the values of a batch are. */
    public enum Content {
        NONE,
        DATA,
        CACHE
    }

    /**
     * What a batch does to each key.
     *
     * @param change makes a key's change from its value
     * @param <T> result of one key
     */
    public record Action<T>(
            String name,
            OperationKind kind,
            Content content,
            Function<byte[], Change> change,
            Function<Verdict, T> reader) {}

    private final AtomicEngine atomic;
    private final Action<T> action;

    /** The engine keeps the arrays of the entries. */
    public AtomicBatch(
            final Calls calls,
            final Action<T> action,
            final BatchEntries<T, R> entries,
            final BatchTimeout timeout,
            final @Nullable Executor executor) {
        super(calls, action.kind(), action.name(), entries, timeout, executor);
        this.atomic = calls.engine().parts().atomic();
        this.action = action;
    }

    @Override
    Single newSingle(final int index) {
        return new Item(index);
    }

    /** The prepare of a delete brings the value. */
    @Override
    boolean beginsNarrow() {
        return !onlyReads() && action.content() == Content.NONE;
    }

    @Override
    boolean bringsUnknownValues() {
        return action.content() == Content.NONE;
    }

    @Override
    boolean isSafeToRepeat() {
        return onlyReads();
    }

    private final class Item extends Single implements AtomicCall.Handler {

        private @Nullable AtomicCall call;

        Item(final int index) {
            super(index);
        }

        @Override
        void begin(final byte[] key, final byte[] value, final long leftNs) {
            call = atomic.change(
                    key,
                    action.content() == Content.NONE ? null : value,
                    action.change().apply(value),
                    leftNs,
                    this);
        }

        @Override
        void cancel() {
            atomic.cancel(Objects.requireNonNull(call));
        }

        @Override
        public WaitingCaller caller() {
            return this;
        }

        @Override
        public boolean isOfBatch() {
            return true;
        }

        @Override
        public @Nullable SpaceShare share() {
            return action.content() == Content.CACHE ? SpaceShare.CACHE : null;
        }

        @Override
        public void onVerdict(final Verdict verdict) {
            final Entry found = verdict.before();
            onReply(index, found == null ? 0 : found.value().length);
            Throwable fault = verdict.fault();
            if (fault instanceof QuorateException refusal) {
                onError(refusal);
                return;
            }
            try {
                if (fault == null) {
                    entries.succeeded(index, action.reader().apply(verdict));
                }
            } catch (final Throwable e) {
                fault = e;
            }
            onEnded(1, 1, fault);
        }

        @Override
        public void onError(final QuorateException error) {
            Throwable fault = null;
            try {
                keyFailed(this, index, error);
            } catch (final Throwable e) {
                fault = e;
            }
            onEnded(1, 0, fault);
        }
    }
}
