package io.quorate.transport.internal;

import io.quorate.transport.internal.frame.ReplyFrameReader;
import org.jspecify.annotations.Nullable;

/** A listener that checks once for a whole frame what all its replies share. A {@link LentLoop} calls it. */
public interface FrameListener {
    /** Returns null if the replies must come one by one. Never throws. */
    @Nullable
    Replies onFrame(ReplyFrameReader frame);

    /** Valid for that frame. */
    interface Replies {
        /** Takes the reader's present reply, or returns false if that must go to the listener instead. Never throws. */
        boolean take(long correlationId, ReplyFrameReader reply);
    }
}
