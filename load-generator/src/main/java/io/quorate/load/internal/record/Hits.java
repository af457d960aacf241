package io.quorate.load.internal.record;

import java.util.concurrent.atomic.LongAdder;

/** Counts tries, and those that got what they wanted. <b>Threads.</b> Thread-safe. */
public final class Hits {
    private final LongAdder tries = new LongAdder();
    private final LongAdder hits = new LongAdder();

    /** Counts the tries of one operation. */
    public void add(final int tryCount, final int hitCount) {
        tries.add(tryCount);
        hits.add(hitCount);
    }

    /** {@return how many were tried} */
    public long tries() {
        return tries.sum();
    }

    /** {@return how many of those have succeeded} */
    public long hits() {
        return hits.sum();
    }
}
