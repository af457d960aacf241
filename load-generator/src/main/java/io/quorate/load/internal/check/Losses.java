package io.quorate.load.internal.check;

import org.jspecify.annotations.Nullable;

/** Counts {@link LostWrites}. Threads: thread-safe. Allocation: 8 bytes per key at the first loss. */
final class Losses {

    private final int keys;

    /** By key: when the newest write began that has been counted. */
    private long @Nullable [] counted;

    private long missing;
    private long old;

    Losses(final int keys) {
        this.keys = keys;
    }

    /** A read is too old for the write that it was compared with. */
    synchronized void add(final int key, final long against, final boolean isAbsent) {
        if (NewestWrites.how(against) == NewestWrites.READ) {
            // Nobody has acknowledged it.
            return;
        }
        if (counted == null) {
            counted = new long[keys];
        }
        if (NewestWrites.began(against) > counted[key]) {
            counted[key] = NewestWrites.began(against);
            missing += isAbsent ? 1 : 0;
            old += isAbsent ? 0 : 1;
        }
    }

    synchronized LostWrites sum() {
        return new LostWrites(missing, old, 0);
    }
}
