package io.quorate.thread.internal;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;

/**
 * A thread-local value that ends with its owner. A plain {@link ThreadLocal} leaves its values in the application's threads, with all that they
 * refer to and their class loader. Here, threads hold only weak references.
 *
 * <p>A value that nobody refers to may be replaced by a new one, so it must have no state between uses.
 *
 * <p><b>Threads.</b> Thread-safe, without a lock. <b>Allocation.</b> Once per thread; with more than {@value #KEPT} threads, again after a garbage
 * collection.
 *
 * @param <T> the values
 */
public final class PerThread<T> {

    private static final int KEPT = 256;

    @SuppressWarnings("ThreadLocalUsage") // each owner has its own values
    private final ThreadLocal<WeakReference<T>> references = new ThreadLocal<>();
    /** Keeps the latest values alive. Bounded, because threads come and go. */
    private final AtomicReferenceArray<T> kept = new AtomicReferenceArray<>(KEPT);

    private final AtomicInteger created = new AtomicInteger();
    private final Supplier<T> create;

    public PerThread(final Supplier<T> create) {
        this.create = create;
    }

    /** The current thread's value. */
    public T get() {
        final WeakReference<T> reference = references.get();
        final T value = reference == null ? null : reference.get();
        return value == null ? renew() : value;
    }

    private T renew() {
        final T value = create.get();
        references.set(new WeakReference<>(value));
        kept.set(Math.floorMod(created.getAndIncrement(), KEPT), value);
        return value;
    }
}
