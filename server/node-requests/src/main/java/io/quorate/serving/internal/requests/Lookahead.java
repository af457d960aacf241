package io.quorate.serving.internal.requests;

import io.quorate.node.NodeFrame;
import io.quorate.transport.internal.frame.FrameFormatException;
import io.quorate.transport.internal.frame.RequestFrameReader;
import java.nio.ByteBuffer;

/**
 * Reads a frame ahead of its handling, and announces its requests to the node, a batch at a time.
 *
 * <p><b>Threads.</b> One event loop. <b>Allocation.</b> None.
 */
final class Lookahead {
    private final NodeFrame frame;
    private final RequestFrameReader reader = new RequestFrameReader();
    private boolean hasMore;
    private int entriesAhead;

    Lookahead(final NodeFrame frame) {
        this.frame = frame;
    }

    void begin(final ByteBuffer bytes, final int offset, final int length) {
        stop();
        reader.wrap(bytes, offset, length);
        hasMore = frame.prefetches();
    }

    /** The frame's bytes may change from now on. */
    void stop() {
        hasMore = false;
        entriesAhead = 0;
        frame.announceFrom(null);
    }

    /** Call it before each entry is handled. */
    void advance() {
        if (entriesAhead == 0 && hasMore) {
            announceBatch();
        }
        entriesAhead--;
    }

    private void announceBatch() {
        frame.announceFrom(reader.bytes());
        try {
            for (; entriesAhead < NodeFrame.MAX_ANNOUNCED && reader.next(); entriesAhead++) {
                if (!reader.isCancel()) {
                    frame.announce(reader);
                }
            }
        } catch (final FrameFormatException e) {
            // Not reported here: the valid entries are answered first, and the main reader then throws the same
            // exception.
            hasMore = false;
        }
        frame.prefetch();
    }
}
