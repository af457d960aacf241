package io.quorate.transport.grpc.internal.requests;

import java.util.ArrayDeque;

/**
 * One connection's share of its event loop. The connection is served as its requests arrive, until it has moved
 * {@value #TURN_BYTES} bytes at a stretch. Then it waits for a turn of the {@link ServerLoop}.
 *
 * <p>Bytes stand for time, because a small request can cause a large answer, and because counting them needs no clock.
 *
 * <p><b>Threads.</b> That of the loop. <b>Allocation.</b> None in steady state.
 */
public final class Share {

    /** Room for a few hundred small requests, so that a busy client of those seldom waits. */
    public static final int TURN_BYTES = 64 << 10;

    private final ServerLoop loop;
    private final ArrayDeque<Runnable> deferred = new ArrayDeque<>(1);
    private long spentBytes;
    private boolean isUsedUp;

    public Share(final ServerLoop loop) {
        this.loop = loop;
    }

    public ServerLoop loop() {
        return loop;
    }

    public void spend(final int bytes) {
        spentBytes += bytes;
        if (spentBytes >= TURN_BYTES && !isUsedUp) {
            loop.lineUp(this);
            isUsedUp = true;
        }
    }

    /** The connection has done all that it had to do, so that its next work begins a new stretch. */
    public void rest() {
        spentBytes = 0;
    }

    public boolean isUsedUp() {
        return isUsedUp;
    }

    /** Runs work in a later turn. Only while the share is used up. */
    public void defer(final Runnable work) {
        deferred.addLast(work);
    }

    void onTurn() {
        isUsedUp = false;
        spentBytes = 0;
        try {
            while (!isUsedUp && !deferred.isEmpty()) {
                deferred.removeFirst().run();
            }
        } finally {
            if (!isUsedUp && !deferred.isEmpty()) {
                // One has thrown.
                spend(TURN_BYTES);
            }
        }
    }
}
