package io.quorate.cli.support.internal.option;

import io.quorate.error.ConnectionFailedException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Keeps a command's own start from counting against the servers. On a busy machine, a new JVM can spend the whole dial
 * timeout on loading the classes that connect. One that only waits for a server loads none.
 */
final class ColdStart {

    static final int MAX_ATTEMPTS = 3;

    /** Even a JVM that only waits loads a few classes, for a timer or a log line. */
    private static final int CLASSES_WHILE_WAITING = 20;

    private ColdStart() {}

    /** Connects, and again if the time ran out while this JVM was still loading classes. */
    static <T> T connect(final Duration dialTimeout, final Supplier<T> attempt) {
        return connect(() -> watch(dialTimeout), attempt);
    }

    /** {@code watch} is called before each attempt. Its result tells afterwards whether the JVM was still loading classes. */
    static <T> T connect(final Supplier<BooleanSupplier> watch, final Supplier<T> attempt) {
        for (int number = 1; ; number++) {
            final BooleanSupplier wasStarting = watch.get();
            try {
                return attempt.get();
            } catch (final ConnectionFailedException e) {
                if (number == MAX_ATTEMPTS || !wasStarting.getAsBoolean()) {
                    throw e;
                }
            }
        }
    }

    /** Looks at the second half of the timeout, without its end, where the failure itself loads classes. */
    private static BooleanSupplier watch(final Duration dialTimeout) {
        final long timeoutNs = dialTimeout.toNanos();
        final long startNs = System.nanoTime();
        final CompletableFuture<Long> halfway = loadedClassesAfter(timeoutNs / 2);
        final CompletableFuture<Long> late = loadedClassesAfter(timeoutNs - timeoutNs / 10);
        return () -> System.nanoTime() - startNs >= timeoutNs && late.join() - halfway.join() > CLASSES_WHILE_WAITING;
    }

    private static CompletableFuture<Long> loadedClassesAfter(final long delayNs) {
        return CompletableFuture.supplyAsync(
                () -> ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount(),
                CompletableFuture.delayedExecutor(delayNs, TimeUnit.NANOSECONDS, Runnable::run));
    }
}
