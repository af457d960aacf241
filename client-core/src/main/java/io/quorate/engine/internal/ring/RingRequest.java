package io.quorate.engine.internal.ring;

import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;

/** The request for a node's ring state. It has no content, so one instance is enough. */
final class RingRequest implements ReplicaRequest {

    static final RingRequest INSTANCE = new RingRequest();

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private RingRequest() {}

    @Override
    public byte kind() {
        return RING_STATE;
    }

    @Override
    public int flags() {
        return FLAG_WANT_CLUSTER | FLAG_WANT_SPACE | FLAG_WANT_FEATURES;
    }

    @Override
    public long ringEpoch() {
        return 0;
    }

    @Override
    public long timestamp() {
        return 0;
    }

    @Override
    public long writerId() {
        return 0;
    }

    @Override
    public long requestId() {
        return 0;
    }

    @Override
    public ByteBuffer bytes() {
        return NOTHING;
    }

    @Override
    public int keyOffset() {
        return 0;
    }

    @Override
    public int keyLength() {
        return 0;
    }

    @Override
    public int valueOffset() {
        return 0;
    }

    @Override
    public int valueLength() {
        return 0;
    }
}
