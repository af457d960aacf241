package io.quorate;

import io.quorate.call.internal.Calls;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.local.CopyReads;
import io.quorate.engine.internal.local.KeyState;
import io.quorate.engine.internal.local.KeyWatches;
import io.quorate.error.ErrorDetails;
import io.quorate.error.Outcome;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.validation.internal.KeyText;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells a listener what differs from what it has last heard. Only the latest state waits for it. */
final class WatchDelivery<T> implements Watch, CopyReads.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(Watch.class);

    /** What is watched. Two states are the same to the listener if they have an equal {@code identity}. */
    record Subject<T>(boolean isAtomic, Function<KeyState, T> result, Function<KeyState, Optional<?>> identity) {
        static final Subject<GetResult> PLAIN = new Subject<>(
                false,
                state ->
                        new GetResult(state.value() != null, state.copyOfValue(), state.version(), state.isConfirmed()),
                Subject::versionOf);
        static final Subject<AtomicValue> ATOMIC = new Subject<>(
                true,
                state -> new AtomicValue(state.copyOfValue(), state.version(), state.expiresAt()),
                Subject::versionOf);

        /** A renewal has another version, but the same bytes. */
        static final Subject<Optional<LeaseInfo>> HOLDER = new Subject<>(
                true,
                state -> Optional.ofNullable(state.value()).map(AtomicCalls::infoOf),
                state -> Optional.ofNullable(state.value()).map(ByteBuffer::wrap));

        private static Optional<?> versionOf(final KeyState state) {
            return Optional.ofNullable(state.versionOfValue());
        }
    }

    private final Subject<T> subject;
    private final WatchListener<? super T> listener;
    private final Executor executor;
    private final BooleanSupplier isRunning;
    private final String keyText;
    private volatile Runnable stop = () -> {};
    private volatile boolean isClosed;

    private @Nullable KeyState latest;
    private @Nullable KeyState told;
    private @Nullable QuorateException error;
    private @Nullable QuorateException toldError;
    private boolean isDelivering;

    private WatchDelivery(
            final Subject<T> subject,
            final WatchListener<? super T> listener,
            final Executor executor,
            final BooleanSupplier isRunning,
            final String keyText) {
        this.subject = subject;
        this.listener = Objects.requireNonNull(listener, "listener");
        this.executor = executor;
        this.isRunning = isRunning;
        this.keyText = keyText;
    }

    static <T> Watch start(
            final Calls calls,
            final byte[] key,
            final long timeoutNs,
            final Subject<T> subject,
            final WatchListener<? super T> listener) {
        final AtomicEngine engine = calls.engine().parts().atomic();
        final KeyWatches watches = calls.engine().parts().watches();
        engine.checkKey(key);
        final WatchDelivery<T> watch =
                new WatchDelivery<>(subject, listener, watches.listeners(), engine::isRunning, KeyText.of(key));
        watch.stop = watches.add(key, subject.isAtomic(), timeoutNs, watch);
        return watch;
    }

    @Override
    public synchronized void onState(final KeyState state) {
        latest = state;
        error = null;
        deliverSoon();
    }

    @Override
    public synchronized void onError(final Throwable cause) {
        error = cause instanceof QuorateException failure
                ? failure
                : new OverloadedException(
                        "the get could not continue, for example for lack of memory: " + cause,
                        new ErrorDetails(Outcome.NOT_APPLIED, null, true, List.of(), cause));
        deliverSoon();
    }

    private void deliverSoon() {
        if (!isDelivering && (hasNewValue() || hasNewStatus())) {
            executor.execute(this::deliver);
            isDelivering = true;
        }
    }

    /** An outage must not hide a permanent error that follows it. */
    private boolean hasNewStatus() {
        if (error == null) {
            return toldError != null;
        }
        return toldError == null || (toldError.retryable() && !error.retryable());
    }

    private boolean hasNewValue() {
        return latest != null
                && (told == null
                        || !subject.identity()
                                .apply(latest)
                                .equals(subject.identity().apply(told)));
    }

    /** One call per task, so that a busy key shares the thread. */
    private void deliver() {
        try {
            final Runnable call = nextCall();
            if (!isClosed && isRunning.getAsBoolean()) {
                call.run();
            }
        } catch (final Throwable fault) {
            LOG.warn("the listener of key \"{}\" threw; its watch goes on", keyText, fault);
        } finally {
            synchronized (this) {
                isDelivering = false;
                deliverSoon();
            }
        }
    }

    private synchronized Runnable nextCall() {
        final KeyState state = latest;
        final QuorateException cause = error;
        if (state != null && hasNewValue()) {
            told = state;
            return () -> listener.onValue(subject.result().apply(state));
        }
        if (!hasNewStatus()) {
            return () -> {};
        }
        toldError = cause;
        return cause == null ? listener::onResumed : () -> tellError(cause);
    }

    private void tellError(final QuorateException cause) {
        if (!cause.retryable()) {
            // A lambda would never hear of a missing permission.
            LOG.warn("key \"{}\" cannot be watched: {}", keyText, cause.getMessage());
        }
        listener.onOutOfTouch(cause);
    }

    @Override
    public void close() {
        isClosed = true;
        stop.run();
    }
}
