package io.quorate.transport.direct.internal.calls;

import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;

/** A reusable copy of a send. A new one asks for the ring state. Not thread-safe. */
public final class RequestCopy implements ReplicaRequest {
    long correlationId;
    long deadlineNs;

    private byte kind = RING_STATE;
    private int flags;
    private long ringEpoch;
    private int roster;
    private long timestamp;
    private long writerId;
    private long requestId;
    private int keyLength;
    private int valueLength;
    private long silenceNs;
    private long finalDeadlineNs;
    private ByteBuffer bytes = ByteBuffer.allocate(0);

    void copy(final ReplicaRequest request) {
        kind = request.kind();
        flags = request.flags();
        ringEpoch = request.ringEpoch();
        roster = request.roster();
        timestamp = request.timestamp();
        writerId = request.writerId();
        requestId = request.requestId();
        keyLength = request.keyLength();
        valueLength = request.valueLength();
        silenceNs = request.silenceNs();
        finalDeadlineNs = request.finalDeadlineNs();
        if (bytes.capacity() < keyLength + valueLength) {
            bytes = ByteBuffer.allocate(keyLength + valueLength);
        }
        if (keyLength > 0) {
            bytes.put(0, request.bytes(), request.keyOffset(), keyLength);
        }
        if (valueLength > 0) {
            bytes.put(keyLength, request.bytes(), request.valueOffset(), valueLength);
        }
    }

    @Override
    public byte kind() {
        return kind;
    }

    @Override
    public int flags() {
        return flags;
    }

    @Override
    public long ringEpoch() {
        return ringEpoch;
    }

    @Override
    public int roster() {
        return roster;
    }

    @Override
    public long timestamp() {
        return timestamp;
    }

    @Override
    public long writerId() {
        return writerId;
    }

    @Override
    public long requestId() {
        return requestId;
    }

    @Override
    public int keyLength() {
        return keyLength;
    }

    @Override
    public int valueLength() {
        return valueLength;
    }

    @Override
    public long silenceNs() {
        return silenceNs;
    }

    @Override
    public long finalDeadlineNs() {
        return finalDeadlineNs;
    }

    @Override
    public ByteBuffer bytes() {
        return bytes;
    }

    @Override
    public int keyOffset() {
        return 0;
    }

    @Override
    public int valueOffset() {
        return keyLength;
    }
}
