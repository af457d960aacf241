package io.quorate.cache;

import java.util.concurrent.atomic.LongAdder;

/** What one instance has done with a cache. {@code dropped} counts puts that have removed the entry instead. */
record CacheCounts(LongAdder hits, LongAdder misses, LongAdder puts, LongAdder dropped, LongAdder removals) {
    CacheCounts() {
        this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
    }

    void countPut(final boolean isStored) {
        (isStored ? puts : dropped).increment();
    }
}
