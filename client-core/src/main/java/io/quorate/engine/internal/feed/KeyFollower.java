package io.quorate.engine.internal.feed;

/** Gets hints for one key, on a thread that the client needs. Must not block. */
public interface KeyFollower {

    /** The key may have changed. */
    void onNotice();

    /** A node has begun to tell of the key, at first or after a gap. It may have changed before that. */
    void onGap();
}
