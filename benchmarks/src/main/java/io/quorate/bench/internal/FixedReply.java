package io.quorate.bench.internal;

import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplyFields;
import java.nio.ByteBuffer;

/**
 * A constant reply, returned repeatedly.
 *
 * <p><b>Threads.</b> Any, as long as nobody modifies it. <b>Allocation.</b> None after construction.
 */
public final class FixedReply extends ReplyFields {

    /**
     * Makes a reply.
     *
     * @param result one of the constants of {@link ReplicaReply}
     * @param timestamp first half of the version held
     * @param writerId second half of the version held
     * @param value all of it is the value
     */
    public FixedReply(final int result, final long timestamp, final long writerId, final ByteBuffer value) {
        setHeld(result, timestamp, writerId);
        setPrevious(ABSENT, 0, 0);
        setNode(0, 0, 1);
        wrapValue(value, 0, value.limit());
    }
}
