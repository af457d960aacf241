package io.quorate.transport.grpc.internal.client.message;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.proto.kvstore.GetRequest;
import io.quorate.proto.kvstore.PutRequest;
import io.quorate.proto.v1.AtomicRequest;
import io.quorate.proto.v1.ReadVersionRequest;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;

/**
 * Converts SPI requests into gRPC messages.
 *
 * <p>Short text uses the contract's fields, anything else the raw fields of Quorate nodes; never both. Older servers get only the contract's own fields,
 * and the caller must check that the request fits them.
 */
public final class Requests {
    /** Longer values go to Quorate nodes as bytes: text is checked here, and decoded and encoded again there. */
    private static final int MAX_TEXT_BYTES = 4 << 10;

    private Requests() {}

    static ByteString keyOf(final ReplicaRequest request) {
        return string(copy(request.bytes(), request.keyOffset(), request.keyLength()));
    }

    public static ByteString valueOf(final ReplicaRequest request) {
        return string(copy(request.bytes(), request.valueOffset(), request.valueLength()));
    }

    static GetRequest get(final ReplicaRequest request, final ByteString key, final boolean older) {
        final GetRequest.Builder out =
                GetRequest.newBuilder().setClientId(request.writerId()).setRequestId(request.requestId());
        if (key.isValidUtf8()) {
            out.setKeyBytes(key);
        } else {
            out.setRawKey(key);
        }
        if (!older) {
            out.setRingEpoch(request.ringEpoch()).setRoster(request.roster()).setRawReply(true);
        }
        return out.build();
    }

    static PutRequest put(
            final ReplicaRequest request, final ByteString key, final ByteString value, final boolean older) {
        final PutRequest.Builder out =
                PutRequest.newBuilder().setRequestId(request.requestId()).setTimestamp(request.timestamp());
        if (key.isValidUtf8()) {
            out.setKeyBytes(key);
        } else {
            out.setRawKey(key);
        }
        if ((older || value.size() <= MAX_TEXT_BYTES) && value.isValidUtf8()) {
            out.setValueBytes(value);
        } else {
            out.setRawValue(value);
        }
        if (older) {
            return out.setClientId(request.writerId()).build();
        }
        if (request.kind() == ReplicaRequest.REPAIR) {
            // The sender is not the writer here, so the writer id needs a field of its own.
            out.setRepair(true).setWriterId(request.writerId());
        } else {
            out.setClientId(request.writerId());
        }
        return out.setRingEpoch(request.ringEpoch())
                .setRoster(request.roster())
                .setTombstone(isTombstone(request))
                .setPurge((request.flags() & ReplicaRequest.FLAG_PURGE) != 0)
                .setWantPrevious((request.flags() & ReplicaRequest.FLAG_WANT_PREVIOUS) != 0)
                .setRawReply(true)
                .build();
    }

    static ReadVersionRequest readVersion(final ReplicaRequest request, final ByteString key) {
        return ReadVersionRequest.newBuilder()
                .setKey(key)
                .setClientId(request.writerId())
                .setRequestId(request.requestId())
                .setRingEpoch(request.ringEpoch())
                .setRoster(request.roster())
                .build();
    }

    static AtomicRequest atomic(final ReplicaRequest request, final ByteString key, final ByteString state) {
        return AtomicRequest.newBuilder()
                .setKind(request.kind() | (request.flags() & ~ReplicaRequest.FLAG_TOMBSTONE) << Byte.SIZE)
                .setKey(key)
                .setTimestamp(request.timestamp())
                .setWriterId(request.writerId())
                .setState(state)
                .setTombstone(isTombstone(request))
                .setRequestId(request.requestId())
                .setRingEpoch(request.ringEpoch())
                .setRoster(request.roster())
                .build();
    }

    public static boolean isTombstone(final ReplicaRequest request) {
        return (request.flags() & ReplicaRequest.FLAG_TOMBSTONE) != 0;
    }

    /** Makes a private copy of the bytes. */
    static byte[] copy(final ByteBuffer source, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        source.get(offset, bytes);
        return bytes;
    }

    private static ByteString string(final byte[] bytes) {
        return bytes.length == 0 ? ByteString.EMPTY : UnsafeByteOperations.unsafeWrap(bytes);
    }
}
