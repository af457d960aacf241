package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.feed.KeyFollower;

/**
 * Wakes the next waiter of a lease when the lease's key changes. It is only a hint: an expiry gives none, so the waiter still polls.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}, but for the methods of a follower.
 */
final class ReleaseHint implements KeyFollower {
    private final LeaseCalls calls;
    private final byte[] key;
    private final Runnable wake;
    private boolean isDue;

    ReleaseHint(final LeaseCalls calls, final byte[] key, final Runnable wake) {
        this.calls = calls;
        this.key = key;
        this.wake = wake;
    }

    void start() {
        calls.feeds().tryFollow(key, true, this);
    }

    void stop() {
        calls.feeds().unfollow(key, true, this);
    }

    /** Whether a hint has come since the last call. One amid a read counts, since that read may be too early. */
    boolean take() {
        final boolean wasDue = isDue;
        isDue = false;
        return wasDue;
    }

    @Override
    public void onNotice() {
        calls.post(() -> {
            isDue = true;
            wake.run();
        });
    }

    @Override
    public void onGap() {
        onNotice();
    }
}
