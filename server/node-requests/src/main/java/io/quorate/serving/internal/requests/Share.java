package io.quorate.serving.internal.requests;

import java.util.ArrayDeque;

/**
 * One connection's share of its event loop. The connection is served as its requests arrive, until it has moved
 * {@value #SLICE_BYTES} bytes at a stretch. Then it waits for a time slice from the {@link ServerLoop}.
 *
 * <p>Bytes stand for time, because a small request can cause a large answer, and because counting them needs no clock.
 *
 * <p><b>Threads.</b> That of the loop. <b>Allocation.</b> None in steady state.
 */
public final class Share {

    /** Enough for a few hundred small requests, so that a busy client of those seldom waits. */
    public static final int SLICE_BYTES = 64 << 10;

    /** How many times as long a time slice is for the frames of a connection that has the loop to itself. */
    static final int UNCONTESTED_FACTOR = 4;
    /** It has the loop to itself after so many stretches in which no other was served. */
    static final int UNCONTESTED_STRETCHES = 16;

    private final ServerLoop loop;
    private final ArrayDeque<Runnable> deferred = new ArrayDeque<>(1);
    private long spentBytes;
    private long stretchesAlone;
    private boolean isUsedUp;

    public Share(final ServerLoop loop) {
        this.loop = loop;
    }

    public ServerLoop loop() {
        return loop;
    }

    /** Like {@link #spend}, but cheaper while no other connection needs the loop: each time slice costs system calls. */
    void spendOnFrame(final int bytes) {
        spend(stretchesAlone >= UNCONTESTED_STRETCHES && loop.isLastServed(this) ? bytes / UNCONTESTED_FACTOR : bytes);
    }

    public void spend(final int bytes) {
        if (!loop.isLastServed(this)) {
            loop.setLastServed(this);
            stretchesAlone = 0;
        }
        spentBytes += bytes;
        if (spentBytes >= SLICE_BYTES && !isUsedUp) {
            loop.lineUp(this);
            isUsedUp = true;
        }
    }

    /** The connection has done all that it had to do, so that its next work begins a new stretch. */
    public void rest() {
        if (spentBytes > 0) {
            stretchesAlone++;
        }
        spentBytes = 0;
    }

    public boolean isUsedUp() {
        return isUsedUp;
    }

    /** Runs work in a later time slice. Only while the share is used up. */
    public void defer(final Runnable work) {
        deferred.addLast(work);
    }

    void onSlice() {
        isUsedUp = false;
        spentBytes = 0;
        try {
            while (!isUsedUp && !deferred.isEmpty()) {
                deferred.removeFirst().run();
            }
        } finally {
            if (!isUsedUp && !deferred.isEmpty()) {
                // A deferred task has thrown. Queue up again, so that the remaining ones still run.
                spend(SLICE_BYTES);
            }
        }
    }
}
