package io.quorate.cache;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The part of {@link AsyncResults} that needs Reactor. A result moves only if it ends on a thread that must not block. */
final class ReactorResults {
    private ReactorResults() {}

    static boolean isPublisher(final Class<?> type) {
        return type == Mono.class || type == Flux.class || type == Publisher.class;
    }

    static @Nullable Object moved(final @Nullable Object result, final Executor executor) {
        if (result instanceof Mono<?> mono) {
            return mono.<Object>flatMap(value -> offEventLoop(Mono.just(value), executor))
                    .switchIfEmpty(offEventLoop(Mono.empty(), executor));
        }
        return result instanceof Flux<?> flux ? flux.concatWith(offEventLoop(Mono.empty(), executor)) : result;
    }

    private static <T> Mono<T> offEventLoop(final Mono<T> end, final Executor executor) {
        return Mono.defer(
                () -> Schedulers.isInNonBlockingThread() ? end.publishOn(Schedulers.fromExecutor(executor)) : end);
    }
}
