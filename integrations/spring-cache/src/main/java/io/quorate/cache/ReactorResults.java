package io.quorate.cache;

import java.util.concurrent.Callable;
import java.util.function.Function;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Schedulers;

/** The part of {@link AsyncResults} that needs Reactor. */
final class ReactorResults {
    private ReactorResults() {}

    static boolean isOnNonBlockingThread() {
        return Schedulers.isInNonBlockingThread();
    }

    static boolean isPublisher(final Class<?> type) {
        return type == Mono.class || type == Flux.class || type == Publisher.class;
    }

    static @Nullable Object forSpring(final @Nullable Object result, final AsyncCall call) {
        return result instanceof Mono<?> mono
                ? across(forBlockingSource(mono), spring -> new Boundary.AtMethod(spring, call))
                : across(result, spring -> new Boundary.AtMethod(new BoundedDemand(spring), call));
    }

    private static <T> Mono<T> forBlockingSource(final Mono<T> mono) {
        // A cancelled fromCallable signals no empty end, which would lose an evict. flatMap calls it directly.
        final Mono<T> ending = mono instanceof Callable<?> ? mono.flatMap(Mono::just) : mono;
        // This signals onSubscribe before the source runs. The caller's timeout starts only after that.
        return ending.switchIfEmpty(Mono.empty());
    }

    static @Nullable Object forCaller(
            final @Nullable Object result, final AsyncCall call, final boolean evictsAfterwards) {
        return across(result, caller -> {
            call.subscribeIn(transactionOf(caller, call));
            return new Boundary.AtCaller(caller, call, evictsAfterwards, result instanceof Flux<?>);
        });
    }

    /** With {@code sync = true}, a suspend function runs in its caller's transaction, and may end before anybody subscribes. */
    static void joinCoroutine(final MethodInvocation method, final AsyncCall call) {
        final @Nullable Object[] arguments = method.getArguments();
        final Object continuation = arguments[arguments.length - 1];
        if (Transaction.IS_POSSIBLE && continuation != null) {
            call.joinTransaction(ReactiveTransactions.in(
                    SuspendingCalls.contextOf(method.getMethod(), continuation), call.executor()));
        }
    }

    private static @Nullable Transaction transactionOf(final CoreSubscriber<?> caller, final AsyncCall call) {
        final Transaction reactive =
                Transaction.IS_POSSIBLE ? ReactiveTransactions.in(caller.currentContext(), call.executor()) : null;
        return reactive == null ? Transaction.current() : reactive;
    }

    private static @Nullable Object across(
            final @Nullable Object result, final Function<CoreSubscriber<? super Object>, Boundary> newBoundary) {
        if (!(result instanceof Mono<?> || result instanceof Flux<?>)) {
            return result;
        }
        final Publisher<Object> crossing = subscriber ->
                newBoundary.apply(Operators.toCoreSubscriber(subscriber)).subscribeTo((Publisher<?>) result);
        return result instanceof Mono<?> ? Mono.fromDirect(crossing) : Flux.from(crossing);
    }
}
