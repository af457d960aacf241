package io.quorate.engine.internal.local;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.atomic.AtomicCall;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.feed.Copy;
import io.quorate.engine.internal.operation.DecisionView;
import io.quorate.engine.internal.operation.OperationStart;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.time.Env;
import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the quorum get of a {@link Copy}.
 *
 * <p><b>Threads.</b> Thread-safe. It never blocks.
 */
public final class CopyReads {

    /** Any later expiry could overflow in nanoseconds. */
    private static final long LONGEST_LIFE_MS = TimeUnit.DAYS.toMillis(365);

    /** Takes the end of a get, once, on a thread that the client needs. */
    public interface Handler {
        void onState(KeyState state);

        void onError(Throwable error);

        /** Null for an ordinary get. If a blocked caller has waited for its capacity, the handler must run no user code. */
        default @Nullable WaitingCaller caller() {
            return null;
        }
    }

    private final Env env;
    private final OperationStart plain;
    private final AtomicEngine atomic;

    public CopyReads(final Env env, final OperationStart plain, final AtomicEngine atomic) {
        this.env = env;
        this.plain = plain;
        this.atomic = atomic;
    }

    /** A failure drops the copy. */
    public void read(
            final Copy copy, final byte[] key, final boolean isAtomic, final long timeoutNs, final Handler handler) {
        final Read read = new Read(copy, handler);
        try {
            if (isAtomic) {
                atomic.change(key, null, Changes.GET, timeoutNs, read);
            } else {
                plain.get(
                        OperationStart.Intent.NEW,
                        key,
                        0,
                        key.length,
                        timeoutNs,
                        (view, unused) -> read.end(() -> read.stateOf(view)),
                        Objects.requireNonNullElse(handler.caller(), read));
            }
        } catch (final RuntimeException | Error fault) {
            read.fail(fault);
        }
    }

    private final class Read implements AtomicCall.Handler {
        private final Copy copy;
        private final Handler handler;

        Read(final Copy copy, final Handler handler) {
            this.copy = copy;
            this.handler = handler;
        }

        @Override
        public void onVerdict(final Verdict verdict) {
            end(() -> stateOf(verdict));
        }

        @Override
        public void onError(final QuorateException error) {
            fail(error);
        }

        @Override
        public @Nullable WaitingCaller caller() {
            return handler.caller();
        }

        void end(final Supplier<KeyState> result) {
            final KeyState state;
            try {
                state = result.get();
            } catch (final RuntimeException | Error error) {
                fail(error);
                return;
            }
            handler.onState(state);
        }

        void fail(final Throwable error) {
            try {
                copy.drop();
            } finally {
                handler.onError(error);
            }
        }

        KeyState stateOf(final OperationView view) {
            final QuorateException error = view.error();
            if (error != null) {
                throw error;
            }
            final byte[] value = new byte[view.valueLength()];
            view.bytes().get(view.valueOffset(), value);
            final Version version = new Version(view.timestamp(), view.writerId());
            copy.onResult(version, ((DecisionView) view).replicasNotAhead(), OptionalLong.empty());
            return new KeyState(
                    view.exists() ? value : null,
                    view.exists() || !version.equals(Version.NONE) ? version : null,
                    view.confirmed(),
                    AtomicStates.NEVER);
        }

        KeyState stateOf(final Verdict verdict) {
            final Entry entry = verdict.after();
            final KeyState state = entry == null
                    ? new KeyState(null, null, true, AtomicStates.NEVER)
                    : new KeyState(entry.value(), entry.version(), true, entry.expiresAtMs());
            final long nowNs = env.nowNs();
            final long leftMs = state.expiresAtMs() - verdict.found().clocks().latestMs(nowNs, env.wallMs());
            copy.onResult(
                    verdict.found().version(),
                    verdict.found().replicas(),
                    state.expiresAtMs() == AtomicStates.NEVER
                            ? OptionalLong.empty()
                            : OptionalLong.of(
                                    nowNs + TimeUnit.MILLISECONDS.toNanos(Math.min(leftMs, LONGEST_LIFE_MS))));
            return state;
        }
    }
}
