package io.quorate.engine.internal.feed;

import io.quorate.engine.internal.node.Topology;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.FeedFields;
import java.nio.ByteBuffer;

/** One {@link ReplicaRequest#CHANGES}, with what its answer needs. Its timestamp is the position, and its writer the subscription. */
record FeedQuestion(
        long requestId,
        Feed feed,
        FeedSource source,
        Moment askedAt,
        Topology placedBy,
        int roster,
        long timestamp,
        long writerId,
        FeedFields.Terms terms,
        ByteBuffer bytes,
        int keyLength)
        implements ReplicaRequest {

    @Override
    public byte kind() {
        return CHANGES;
    }

    @Override
    public int flags() {
        return 0;
    }

    @Override
    public long ringEpoch() {
        return placedBy.ring().epoch();
    }

    @Override
    public int keyOffset() {
        return 0;
    }

    @Override
    public int valueOffset() {
        return keyLength;
    }

    @Override
    public int valueLength() {
        return bytes.limit() - keyLength;
    }
}
