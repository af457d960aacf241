package io.quorate.engine.internal.slot;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the number of decided operations with outstanding sends. A ring buffer: each new entry evicts the one {@code capacity} entries before
 * it, or nearly so if threads overtake each other. Each entry is evicted at most once.
 *
 * <p><b>Threads.</b> Thread-safe and wait-free.
 *
 * <p>An evicted operation may have ended long ago. Its id has a generation, so disowning it then does nothing.
 */
public final class LingeringTable {

    /** Nothing was evicted. */
    static final long NONE = -1;

    private static final VarHandle ENTRY = MethodHandles.arrayElementVarHandle(long[].class);

    private final long[] entries;
    private final AtomicLong entered = new AtomicLong();

    public LingeringTable(final int capacity) {
        entries = new long[capacity];
        Arrays.fill(entries, NONE);
    }

    public int capacity() {
        return entries.length;
    }

    /** Adds an operation; returns the evicted one, or {@link #NONE}. */
    long enter(final long operation) {
        final int index = (int) (entered.getAndIncrement() % entries.length);
        return (long) ENTRY.getAndSet(entries, index, operation);
    }
}
