package io.quorate.cache;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.interceptor.BeanFactoryCacheOperationSourceAdvisor;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.function.SingletonSupplier;

/**
 * Lets the asynchronous results of cached methods end on a thread that may block.
 *
 * <p>Spring puts and evicts wherever such a result ends, which may be an event loop or a thread of the client. A write in the background
 * would break the guarantee of evicts. So the result moves, and its caller still gets it only after the write.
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
            final MethodInterceptor moving = call -> caching.invoke(
                    isAsync(call.getMethod().getReturnType())
                            ? executor.obtain()
                                    .<MethodInvocation>map(threads -> new MovingCall(call, threads))
                                    .orElse(call)
                            : call);
            advisor.setAdvice(moving);
        }
        return bean;
    }

    private static boolean isAsync(final Class<?> type) {
        return type == CompletableFuture.class
                || type == CompletionStage.class
                || (CacheThreads.HAS_REACTOR && ReactorResults.isPublisher(type));
    }

    /** Gives a plain future, since one of the client's ties its continuations to the client's threads. */
    @SuppressWarnings("FutureReturnValueIgnored") // both stages only pass an end on
    static <T> CompletableFuture<T> moved(final CompletableFuture<T> source, final Executor executor) {
        final CompletableFuture<T> moved = new CompletableFuture<>();
        source.whenCompleteAsync(
                (value, error) -> {
                    if (error == null) {
                        moved.complete(value);
                    } else {
                        moved.completeExceptionally(error);
                    }
                },
                executor);
        moved.whenComplete((value, error) -> {
            if (moved.isCancelled()) {
                source.cancel(true);
            }
        });
        return moved;
    }

    private record MovingCall(MethodInvocation call, CacheThreads executor) implements MethodInvocation {
        @Override
        public @Nullable Object proceed() throws Throwable {
            final Object result = call.proceed();
            if (result instanceof CompletableFuture<?> stage) {
                // A minimal stage refuses isDone.
                final CompletableFuture<?> future = stage.toCompletableFuture();
                return future.isDone() ? stage : moved(future, executor::runWhereItMayBlock);
            }
            return CacheThreads.HAS_REACTOR ? ReactorResults.moved(result, executor) : result;
        }

        @Override
        public Method getMethod() {
            return call.getMethod();
        }

        @Override
        public Object[] getArguments() {
            return call.getArguments();
        }

        @Override
        public @Nullable Object getThis() {
            return call.getThis();
        }

        @Override
        public AccessibleObject getStaticPart() {
            return call.getStaticPart();
        }
    }
}
