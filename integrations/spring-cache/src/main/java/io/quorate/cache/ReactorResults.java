package io.quorate.cache;

import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Schedulers;
import reactor.util.concurrent.Queues;
import reactor.util.context.Context;

/** The part of {@link AsyncResults} that needs Reactor. */
final class ReactorResults {
    private static final Executor OUTSIDE = signal -> AsyncCall.runIn(null, signal);

    private ReactorResults() {}

    static boolean isOnNonBlockingThread() {
        return Schedulers.isInNonBlockingThread();
    }

    static boolean isPublisher(final Class<?> type) {
        return type == Mono.class || type == Flux.class || type == Publisher.class;
    }

    static @Nullable Object forSpring(final @Nullable Object result, final AsyncCall call) {
        final Object moving = across(result, OUTSIDE, OUTSIDE, () -> call.new Results(Schedulers::onSchedule));
        // It bounds the elements that are on their way.
        return moving instanceof Flux<?> flux ? flux.limitRate(Queues.SMALL_BUFFER_SIZE) : moving;
    }

    static @Nullable Object forCaller(final @Nullable Object result, final AsyncCall call) {
        return across(result, signal -> AsyncCall.runIn(call, signal), call::afterMoves, () -> OUTSIDE);
    }

    private static @Nullable Object across(
            final @Nullable Object result,
            final Executor requests,
            final Executor cancels,
            final Supplier<Executor> signals) {
        if (!(result instanceof Mono<?> || result instanceof Flux<?>)) {
            return result;
        }
        final Publisher<Object> crossing = subscriber -> {
            final Boundary boundary =
                    new Boundary(Operators.toCoreSubscriber(subscriber), requests, cancels, signals.get());
            requests.execute(() -> ((Publisher<?>) result).subscribe(boundary));
        };
        return result instanceof Mono<?> ? Mono.fromDirect(crossing) : Flux.from(crossing);
    }

    /** Stands before and behind Spring's operators, and passes each signal on by the executor for its direction. */
    private static final class Boundary implements CoreSubscriber<Object> {
        private final @Nullable AsyncCall subscribersCall = AsyncCall.current();
        private final CoreSubscriber<? super Object> actual;
        private final Executor requests;
        private final Executor cancels;
        private final Executor signals;
        private volatile boolean isCancelled;

        Boundary(
                final CoreSubscriber<? super Object> actual,
                final Executor requests,
                final Executor cancels,
                final Executor signals) {
            this.actual = actual;
            this.requests = requests;
            this.cancels = cancels;
            this.signals = signals;
        }

        @Override
        public Context currentContext() {
            return actual.currentContext();
        }

        @Override
        public void onSubscribe(final Subscription subscription) {
            AsyncCall.runIn(
                    subscribersCall,
                    () -> actual.onSubscribe(new Subscription() {
                        @Override
                        public void request(final long count) {
                            requests.execute(() -> subscription.request(count));
                        }

                        @Override
                        public void cancel() {
                            isCancelled = true;
                            cancels.execute(subscription::cancel);
                        }
                    }));
        }

        @Override
        public void onNext(final Object value) {
            pass(() -> actual.onNext(value));
        }

        @Override
        public void onError(final Throwable error) {
            pass(() -> actual.onError(error));
        }

        @Override
        public void onComplete() {
            pass(actual::onComplete);
        }

        /** Also after a cancellation, since an evict may wait for it. */
        private void pass(final Runnable signal) {
            signals.execute(isCancelled ? () -> AsyncCall.runLate(signal) : signal);
        }
    }
}
