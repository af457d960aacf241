package io.quorate.comparison.internal.jobs;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/** Does a {@link QuorumJob} on a store, and checks the answer. Any thread may use it. */
final class QuorumInputs {
    private final QuorumStore store;
    private final int keyCount;
    private final AtomicLong claimCount = new AtomicLong();

    /** Writes the keys that the gets read, and that the puts replace. */
    QuorumInputs(final QuorumStore store, final int keyCount) throws InterruptedException {
        this.store = store;
        this.keyCount = keyCount;
        Lanes.forEach(keyCount, key -> store.create("user-" + key, JobInputs.VALUE));
    }

    /** Takes a random key. No other lane uses that key, so no lock has a rival. */
    void run(final QuorumJob job, final int lane, final int laneCount) {
        final int key = ThreadLocalRandom.current().nextInt(keyCount / laneCount) * laneCount + lane;
        final boolean isRight =
                switch (job) {
                    case GET -> JobInputs.VALUE.equals(store.get("user-" + key));
                    case PUT -> {
                        store.put("user-" + key, JobInputs.VALUE);
                        yield true;
                    }
                    case CLAIM -> store.claim("claim-" + claimCount.incrementAndGet(), JobInputs.VALUE);
                    case LOCK -> store.lockAndUnlock("user-" + key);
                };
        if (!isRight) {
            throw new IllegalStateException(job.title() + " got a wrong answer");
        }
    }
}
