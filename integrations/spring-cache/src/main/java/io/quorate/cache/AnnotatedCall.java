package io.quorate.cache;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The misses of one call of an annotated method. Spring calls the same {@code put} for a load and for a {@code @CachePut}, and this tells them apart. */
final class AnnotatedCall {
    private static final ThreadLocal<@Nullable AnnotatedCall> BLOCKING = new ThreadLocal<>();

    private final Map<String, OpenMisses.Miss> misses = new ConcurrentHashMap<>();
    private final BooleanSupplier onlyLoads;

    AnnotatedCall(final BooleanSupplier onlyLoads) {
        this.onlyLoads = onlyLoads;
    }

    /** Null unless Spring's part of a call runs on this thread. The method and its caller run outside. */
    static @Nullable AnnotatedCall current() {
        final AsyncCall async = AsyncCall.current();
        return async == null ? BLOCKING.get() : async.annotated();
    }

    /** Runs a step of a blocking call. With null, the step runs outside every call. */
    static <E extends Throwable> @Nullable Object callIn(
            final @Nullable AnnotatedCall call, final AsyncCall.Step<E> step) throws E {
        final AnnotatedCall before = BLOCKING.get();
        BLOCKING.set(call);
        try {
            // A key expression of an asynchronous method may make this call.
            return AsyncCall.callIn(null, step);
        } finally {
            BLOCKING.set(before);
        }
    }

    /** Whether the method has a {@code @Cacheable} and no {@code @CachePut}. */
    boolean onlyLoads() {
        return onlyLoads.getAsBoolean();
    }

    void addMiss(final String name, final OpenMisses.Miss miss) {
        misses.put(name, miss);
    }

    OpenMisses.@Nullable Miss takeMiss(final String name) {
        return misses.remove(name);
    }
}
