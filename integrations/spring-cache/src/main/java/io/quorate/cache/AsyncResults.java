package io.quorate.cache;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.interceptor.BeanFactoryCacheOperationSourceAdvisor;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.KotlinDetector;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.function.SingletonSupplier;

/**
 * Lets the asynchronous results of cached methods end on a thread that may block, each within its {@link AsyncCall}.
 *
 * <p>Spring puts and evicts wherever such a result ends, which may be an event loop or a thread of the client. A write in the background
 * would break the guarantee of evicts. So the result moves, and its caller still gets it only after the write.
 *
 * <p>Every cached method, also one that blocks, runs as an {@link AnnotatedCall}.
 */
final class AsyncResults implements BeanPostProcessor, PriorityOrdered {

    /** Empty if the application has chosen another manager. */
    private final SingletonSupplier<Optional<CacheThreads>> executor;

    AsyncResults(final ObjectProvider<QuorateCacheManager> managers) {
        this.executor = SingletonSupplier.of(() -> managers.stream().findFirst().map(QuorateCacheManager::executor));
    }

    /** Any order will do. It is the priority that puts it before the first proxy, which creates the advisor. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(final Object bean, final String name) {
        // An advisor of its own could not be sure to come right after the cache's.
        if (bean instanceof BeanFactoryCacheOperationSourceAdvisor advisor
                && advisor.getAdvice() instanceof MethodInterceptor caching) {
            advisor.setAdvice((MethodInterceptor) method -> invoke(caching, method));
        }
        return bean;
    }

    private @Nullable Object invoke(final MethodInterceptor caching, final MethodInvocation method) throws Throwable {
        final Optional<CacheThreads> threads = isAsync(method.getMethod()) ? executor.obtain() : Optional.empty();
        final AnnotatedCall annotated = new AnnotatedCall(() -> onlyLoads(caching, method));
        if (threads.isEmpty()) {
            return AnnotatedCall.callIn(annotated, () -> caching.invoke(new Invocation(method, null)));
        }
        final AsyncCall call = new AsyncCall(threads.get(), annotated);
        if (KotlinDetector.isSuspendingFunction(method.getMethod())) {
            ReactorResults.joinCoroutine(method, call);
        }
        final Object result = AsyncCall.callIn(call, () -> caching.invoke(new Invocation(method, call)));
        if (result instanceof CompletableFuture<?> stage) {
            // A minimal stage refuses isDone.
            return stage.toCompletableFuture().isDone()
                    ? stage
                    : forCaller(stage, call, evictsAfterwards(caching, method));
        }
        return CacheThreads.HAS_REACTOR
                ? ReactorResults.forCaller(result, call, evictsAfterwards(caching, method))
                : result;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the stage only passes an end on
    private static <T> CompletableFuture<T> forCaller(
            final CompletableFuture<T> ofSpring, final AsyncCall call, final boolean evictsAfterwards) {
        // To cancel a stage of Spring's would skip its write.
        final CompletableFuture<T> result =
                ofSpring instanceof Relay<T> ? new Relay<>(ofSpring) : new CompletableFuture<>();
        if (!evictsAfterwards) {
            call.setCallerCheck(() -> {
                // A caller that has given up needs no load, and a late put could replace what it has written since.
                if (result.isDone()) {
                    ofSpring.cancel(false);
                }
            });
        }
        ofSpring.whenComplete((value, error) -> AsyncCall.runIn(null, () -> end(result, value, error)));
        return result;
    }

    private static Optional<Collection<CacheOperation>> operationsOf(
            final MethodInterceptor caching, final MethodInvocation method) {
        return Optional.ofNullable(
                        caching instanceof CacheAspectSupport aspect ? aspect.getCacheOperationSource() : null)
                .map(source -> source.getCacheOperations(
                        method.getMethod(),
                        AopProxyUtils.ultimateTargetClass(Objects.requireNonNull(method.getThis()))));
    }

    private static boolean onlyLoads(final MethodInterceptor caching, final MethodInvocation method) {
        return operationsOf(caching, method)
                .map(operations -> operations.stream().anyMatch(CacheableOperation.class::isInstance)
                        && operations.stream().noneMatch(CachePutOperation.class::isInstance))
                .orElse(false);
    }

    private static boolean evictsAfterwards(final MethodInterceptor caching, final MethodInvocation method) {
        return operationsOf(caching, method)
                .map(operations -> operations.stream()
                        .anyMatch(operation ->
                                operation instanceof CacheEvictOperation evict && !evict.isBeforeInvocation()))
                .orElse(true);
    }

    /** Within a proxy, Spring turns a suspend function of Kotlin into a {@code Mono}. */
    private static boolean isAsync(final Method method) {
        final Class<?> type = method.getReturnType();
        return type == CompletableFuture.class
                || type == CompletionStage.class
                || (CacheThreads.HAS_REACTOR
                        && (ReactorResults.isPublisher(type) || KotlinDetector.isSuspendingFunction(method)));
    }

    /** Gives a plain future, since one of the client's ties its continuations to the client's threads. */
    @SuppressWarnings("FutureReturnValueIgnored") // the stage only passes an end on
    static <T> CompletableFuture<T> moved(final CompletableFuture<T> source, final Executor executor) {
        final CompletableFuture<T> moved = new Relay<>(source);
        source.whenCompleteAsync((value, error) -> end(moved, value, error), executor);
        return moved;
    }

    private static <T> void end(final CompletableFuture<T> future, final T value, final @Nullable Throwable error) {
        if (error == null) {
            future.complete(value);
        } else {
            future.completeExceptionally(error);
        }
    }

    /** Cancels its source with itself. Its stages do not. */
    private static final class Relay<T> extends CompletableFuture<T> {
        private final CompletableFuture<T> source;

        Relay(final CompletableFuture<T> source) {
            this.source = source;
        }

        @Override
        public boolean cancel(final boolean mayInterrupt) {
            final boolean isCancelled = super.cancel(mayInterrupt);
            if (isCancelled) {
                source.cancel(mayInterrupt);
            }
            return isCancelled;
        }
    }

    /** {@code call} is null for a method that blocks. */
    private record Invocation(
            MethodInvocation method, @Nullable AsyncCall call) implements MethodInvocation {

        @Override
        public @Nullable Object proceed() throws Throwable {
            final Object result = AnnotatedCall.callIn(null, method::proceed);
            if (call == null) {
                return result;
            }
            if (result instanceof CompletableFuture<?> stage) {
                final CompletableFuture<?> future = stage.toCompletableFuture();
                return future.isDone() ? stage : moved(future, call.new Results(UnaryOperator.identity()));
            }
            return CacheThreads.HAS_REACTOR ? ReactorResults.forSpring(result, call) : result;
        }

        @Override
        public Method getMethod() {
            return method.getMethod();
        }

        @Override
        public Object[] getArguments() {
            return method.getArguments();
        }

        @Override
        public @Nullable Object getThis() {
            return method.getThis();
        }

        @Override
        public AccessibleObject getStaticPart() {
            return method.getStaticPart();
        }
    }
}
