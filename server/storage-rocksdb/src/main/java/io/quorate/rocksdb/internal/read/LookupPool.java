package io.quorate.rocksdb.internal.read;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;

/** Lends lookups to threads. Thread-safe and bounded; thread locals would pile up with virtual threads. */
public final class LookupPool {
    private static final int SLOTS = 64;
    private static final int MAX_DIRECT_BYTES = 1 << 16;

    private final AtomicReferenceArray<Lookup> free = new AtomicReferenceArray<>(SLOTS);
    private final IntFunction<ByteBuffer> allocator;

    public LookupPool(final IntFunction<ByteBuffer> allocator) {
        this.allocator = allocator;
    }

    Lookup take() {
        final Lookup kept = free.getAndSet(slot(), null);
        return kept == null ? new Lookup(allocator, MAX_DIRECT_BYTES) : kept;
    }

    void giveBack(final Lookup lookup) {
        free.set(slot(), lookup);
    }

    private static int slot() {
        return (int) Thread.currentThread().getId() & (SLOTS - 1);
    }
}
