package io.quorate.engine.internal.local;

import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.atomic.AtomicCall;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.feed.Copy;
import io.quorate.engine.internal.node.ReadObserver;
import io.quorate.engine.internal.operation.OperationStart;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.engine.internal.window.Progress;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.time.Env;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the quorum get of a {@link Copy}.
 *
 * <p><b>Threads.</b> Thread-safe. It never blocks.
 */
public final class CopyReads {

    /** A slot keeps its last handler, so that must refer to no value. */
    private static final DecisionHandler HANDLER = (view, read) -> ((Read) read).end(() -> Reading.of(view));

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
                plain.get(OperationStart.Intent.NEW, key, 0, key.length, timeoutNs, HANDLER, read);
            }
        } catch (final RuntimeException | Error fault) {
            read.fail(fault);
        }
    }

    private final class Read extends WaitingCaller implements AtomicCall.Handler {
        private final Copy copy;
        private final @Nullable WaitingCaller waiting;

        /** Null after its end, since an operation that awaits late replies must keep no value. */
        private @Nullable Handler handler;

        Read(final Copy copy, final Handler handler) {
            this.copy = copy;
            this.handler = handler;
            this.waiting = handler.caller();
            admissionState(waiting == null ? AdmissionState.GAVE_UP : waiting.admissionState());
        }

        @Override
        public void onVerdict(final Verdict verdict) {
            end(() -> Reading.of(verdict, env));
        }

        @Override
        public void onError(final QuorateException error) {
            fail(error);
        }

        @Override
        public WaitingCaller caller() {
            return this;
        }

        @Override
        public boolean hasBlockedCaller() {
            return isBlocked(waiting);
        }

        @Override
        public @Nullable Progress progress() {
            return progressOf(waiting);
        }

        @Override
        public ReadObserver observer() {
            return copy;
        }

        void end(final Supplier<Reading> result) {
            final KeyState state;
            try {
                state = result.get().applyTo(copy);
            } catch (final RuntimeException | Error error) {
                fail(error);
                return;
            }
            tell(to -> to.onState(state));
        }

        void fail(final Throwable error) {
            try {
                copy.drop();
            } finally {
                tell(to -> to.onError(error));
            }
        }

        private void tell(final Consumer<Handler> end) {
            final Handler to = handler;
            handler = null;
            if (to != null) {
                end.accept(to);
            }
        }
    }
}
