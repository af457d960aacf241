package io.quorate.cache;

import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/** Finds Reactor's context in the continuation of a suspend function. It uses reflection, since Kotlin is optional. */
final class SuspendingCalls {
    private SuspendingCalls() {}

    /** Spring needs {@code kotlinx-coroutines-reactor} for such a function, so its classes are there. */
    static ContextView contextOf(final Method function, final Object continuation) {
        final ClassLoader loader = function.getDeclaringClass().getClassLoader();
        final Class<?> reactor = ClassUtils.resolveClassName("kotlinx.coroutines.reactor.ReactorContext", loader);
        final Class<?> ofCoroutine = ClassUtils.resolveClassName("kotlin.coroutines.CoroutineContext", loader);
        final Object context =
                call(ClassUtils.resolveClassName("kotlin.coroutines.Continuation", loader), "getContext", continuation);
        final Object key =
                ReflectionUtils.getField(Objects.requireNonNull(ReflectionUtils.findField(reactor, "Key")), null);
        final Object element = call(ofCoroutine, "get", context, key);
        return element != null && call(reactor, "getContext", element) instanceof ContextView view
                ? view
                : Context.empty();
    }

    private static @Nullable Object call(
            final Class<?> type,
            final String name,
            final @Nullable Object target,
            final @Nullable Object... arguments) {
        return ReflectionUtils.invokeMethod(ClassUtils.getMethod(type, name, (Class<?>[]) null), target, arguments);
    }
}
