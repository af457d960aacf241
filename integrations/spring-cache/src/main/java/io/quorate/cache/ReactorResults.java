package io.quorate.cache;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The part of {@link AsyncResults} that needs Reactor. A result moves only if it ends on a thread that must not block. */
final class ReactorResults {
    private ReactorResults() {}

    static boolean isOnNonBlockingThread() {
        return Schedulers.isInNonBlockingThread();
    }

    static boolean isPublisher(final Class<?> type) {
        return type == Mono.class || type == Flux.class || type == Publisher.class;
    }

    static @Nullable Object moved(final @Nullable Object result, final CacheThreads executor) {
        if (result instanceof Mono<?> mono) {
            return mono.<Object>flatMap(value -> offEventLoop(Mono.just(value), executor))
                    .switchIfEmpty(offEventLoop(Mono.empty(), executor));
        }
        // Spring evicts at the first element, and puts at the end.
        return result instanceof Flux<?> flux
                ? flux.<Object>concatMapDelayError(value -> offEventLoop(Mono.just(value), executor))
                        .concatWith(offEventLoop(Mono.empty(), executor))
                : result;
    }

    private static <T> Mono<T> offEventLoop(final Mono<T> end, final CacheThreads executor) {
        return Mono.defer(() -> executor.isOnEventLoop() ? end.publishOn(Schedulers.fromExecutor(executor)) : end);
    }
}
