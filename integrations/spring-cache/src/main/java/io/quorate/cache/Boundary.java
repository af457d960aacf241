package io.quorate.cache;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

/**
 * Stands before or behind Spring's operators in one subscription, so that only they run within the {@link AsyncCall}.
 *
 * <p>A signal is <em>late</em> if the method sends it after the cancellation. A late value goes only as far as an evict needs it, since the
 * caller may have written a newer one.
 */
abstract sealed class Boundary implements CoreSubscriber<Object> {

    /** A key of the context: an annotated method downstream evicts when it gets the result. */
    private enum Mark {
        EVICT_WAITS
    }

    private final @Nullable AsyncCall downstreamCall = AsyncCall.current();
    private final @Nullable AsyncCall upstreamCall;
    private final CoreSubscriber<? super Object> actual;
    private boolean hasDropped;

    private Boundary(final CoreSubscriber<? super Object> actual, final @Nullable AsyncCall upstreamCall) {
        this.actual = actual;
        this.upstreamCall = upstreamCall;
    }

    static boolean isEvictWaitingAt(final CoreSubscriber<?> subscriber) {
        return subscriber.currentContext().hasKey(Mark.EVICT_WAITS);
    }

    abstract boolean isLate();

    abstract void passSignal(Runnable signal);

    abstract void passCancel(Runnable cancel);

    void passError(final Runnable signal) {
        passSignal(signal);
    }

    void subscribeTo(final Publisher<?> source) {
        AsyncCall.runIn(upstreamCall, () -> source.subscribe(this));
    }

    @Override
    public Context currentContext() {
        return actual.currentContext();
    }

    @Override
    public void onSubscribe(final Subscription subscription) {
        AsyncCall.runIn(
                downstreamCall,
                () -> actual.onSubscribe(new Subscription() {
                    @Override
                    public void request(final long count) {
                        AsyncCall.runIn(upstreamCall, () -> subscription.request(count));
                    }

                    @Override
                    public void cancel() {
                        passCancel(subscription::cancel);
                    }
                }));
    }

    @Override
    public void onNext(final Object value) {
        if (isLate() && !isEvictWaitingAt(actual)) {
            hasDropped = true;
            Operators.onDiscard(value, actual.currentContext());
        } else {
            passSignal(() -> actual.onNext(value));
        }
    }

    @Override
    public void onError(final Throwable error) {
        passError(() -> actual.onError(error));
    }

    @Override
    public void onComplete() {
        // Without its value, the result would look empty.
        if (!hasDropped) {
            passSignal(actual::onComplete);
        }
    }

    /** Between the method and Spring. */
    static final class AtMethod extends Boundary {
        private final AsyncCall.Results results;
        private volatile boolean isCancelled;

        AtMethod(final CoreSubscriber<? super Object> spring, final AsyncCall call) {
            super(spring, null);
            this.results = call.new Results(Schedulers::onSchedule);
        }

        @Override
        boolean isLate() {
            return isCancelled;
        }

        @Override
        void passSignal(final Runnable signal) {
            results.execute(isCancelled ? () -> AsyncCall.runLate(signal) : signal);
        }

        @Override
        void passError(final Runnable signal) {
            results.executeWithoutWrite(signal);
        }

        @Override
        void passCancel(final Runnable cancel) {
            isCancelled = true;
            AsyncCall.runIn(null, cancel);
        }
    }

    /** Between Spring and the caller. */
    static final class AtCaller extends Boundary {
        private final AsyncCall call;
        private final boolean evictsAfterwards;
        private final boolean isFlux;
        private volatile boolean isCancelled;

        AtCaller(
                final CoreSubscriber<? super Object> caller,
                final AsyncCall call,
                final boolean evictsAfterwards,
                final boolean isFlux) {
            super(caller, call);
            this.call = call;
            this.evictsAfterwards = evictsAfterwards;
            this.isFlux = isFlux;
        }

        @Override
        public Context currentContext() {
            return evictsAfterwards ? super.currentContext().put(Mark.EVICT_WAITS, true) : super.currentContext();
        }

        @Override
        boolean isLate() {
            // Spring still gets the elements that are on their way, but the caller wants no more.
            return AsyncCall.isLate() || (isFlux && isCancelled);
        }

        @Override
        void passSignal(final Runnable signal) {
            AsyncCall.runIn(null, signal);
        }

        @Override
        void passCancel(final Runnable cancel) {
            isCancelled = true;
            // Spring puts a Mono's value despite a cancellation, so that need not wait for the results of other
            // subscribers.
            if (isFlux || isEvictWaitingAt(this)) {
                call.afterMoves(cancel);
            } else {
                AsyncCall.runIn(call, cancel);
            }
        }
    }
}
