package io.quorate.rocksdb.internal.read;

import org.jspecify.annotations.Nullable;

/** Misses in their order. They are linked through themselves, so that nothing can fail for lack of memory while they change hands. One thread. */
final class MissList {
    private @Nullable Miss first;
    private @Nullable Miss last;
    private int size;

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    void add(final Miss miss) {
        miss.next = null;
        if (last == null) {
            first = miss;
        } else {
            last.next = miss;
        }
        last = miss;
        size++;
    }

    /** Null if it is empty. */
    @Nullable
    Miss poll() {
        final Miss miss = first;
        if (miss != null) {
            first = miss.next;
            last = first == null ? null : last;
            size--;
        }
        return miss;
    }

    /** Empties it, and returns the first miss, from which {@link Miss#next} leads to the others. */
    @Nullable
    Miss removeAll() {
        final Miss all = first;
        first = null;
        last = null;
        size = 0;
        return all;
    }
}
