package io.quorate.transport.grpc.internal.client.message;

import com.google.protobuf.AbstractMessage;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The gRPC message of a unary request, with its metadata. Immutable; the message caches its size. */
public final class UnaryRequest {
    private final boolean older;
    private final byte kind;
    private final int flags;
    private final long ringEpoch;
    private final int roster;
    private final long timestamp;
    private final long writerId;
    private final long requestId;
    private final byte[] keyBytes;
    private final byte[] valueBytes;
    private final ByteString value;
    private final boolean textKey;

    private final AbstractMessage message;

    /** Copies a request for a key. {@code older} selects the format for older servers. */
    UnaryRequest(final ReplicaRequest request, final boolean older) {
        this.older = older;
        this.kind = request.kind();
        this.flags = request.flags();
        this.ringEpoch = request.ringEpoch();
        this.roster = request.roster();
        this.timestamp = request.timestamp();
        this.writerId = request.writerId();
        this.requestId = request.requestId();
        this.keyBytes = Requests.copy(request.bytes(), request.keyOffset(), request.keyLength());
        this.valueBytes = Requests.copy(request.bytes(), request.valueOffset(), isStore() ? request.valueLength() : 0);
        this.value = UnsafeByteOperations.unsafeWrap(valueBytes);
        final ByteString key = UnsafeByteOperations.unsafeWrap(keyBytes);
        this.textKey = key.isValidUtf8();

        this.message = switch (kind) {
            case ReplicaRequest.READ -> Requests.get(request, key, older);
            case ReplicaRequest.READ_VERSION -> Requests.readVersion(request, key);
            case ReplicaRequest.PREPARE,
                    ReplicaRequest.ACCEPT,
                    ReplicaRequest.READ_PAIR,
                    ReplicaRequest.QUEUED_PREPARE,
                    ReplicaRequest.WITHDRAW -> Requests.atomic(request, key, value);
            default -> Requests.put(request, key, value, older);
        };
    }

    /** Whether that request would have the same message. */
    boolean isOf(final ReplicaRequest request, final boolean forOlder) {
        return request.requestId() == requestId
                && request.kind() == kind
                && request.timestamp() == timestamp
                && request.writerId() == writerId
                && request.ringEpoch() == ringEpoch
                && request.roster() == roster
                && request.flags() == flags
                && forOlder == older
                && areSame(keyBytes, request.bytes(), request.keyOffset(), request.keyLength())
                && (!isStore() || areSame(valueBytes, request.bytes(), request.valueOffset(), request.valueLength()));
    }

    public AbstractMessage message() {
        return message;
    }

    /** The value; empty for a read. */
    public ByteString value() {
        return value;
    }

    public boolean isTextKey() {
        return textKey;
    }

    private boolean isStore() {
        return ReplicaRequest.hasStoreReply(kind);
    }

    private static boolean areSame(final byte[] mine, final ByteBuffer source, final int offset, final int length) {
        if (mine.length != length) {
            return false;
        }
        if (source.hasArray()) {
            final int from = source.arrayOffset() + offset;
            return Arrays.equals(mine, 0, length, source.array(), from, from + length);
        }
        for (int i = 0; i < length; i++) {
            if (mine[i] != source.get(offset + i)) {
                return false;
            }
        }
        return true;
    }
}
