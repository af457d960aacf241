package io.quorate.serving.internal.traffic;

import com.dynatrace.hash4j.hashing.Hashing;
import io.quorate.serving.internal.traffic.TrafficSample.Call;
import io.quorate.serving.internal.traffic.TrafficSample.Use;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.TurnFields;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * What a sample needs to know of a request. It is copied, since only the answer tells the size and the use, and the frame may be gone by then.
 *
 * <p><b>Threads.</b> One at a time. <b>Allocation.</b> None once it has seen its longest key.
 */
public final class SeenRequest {
    private static final int MAX_KEY_BYTES = 256;

    /** So that a few large values are sampled amid many small ones. */
    private static final int BYTES_PER_WEIGHT = 1 << 10;

    /** So that a rival is sampled although it seldom wins. */
    private static final int WEIGHT_OF_RIVAL = 8;

    private byte[] key = {};
    private int keyLength;
    private int valueBytes;
    private byte kind;
    private long requestId;
    private long timestamp;
    private Use use = Use.GET;
    private long id;
    private int weight;

    public SeenRequest copyOf(final ReplicaRequest request) {
        kind = request.kind();
        if (kind == ReplicaRequest.READ_VERSION) {
            // Half of all requests of puts, and never a call.
            return this;
        }
        requestId = request.requestId();
        timestamp = request.timestamp();
        keyLength = request.keyLength();
        valueBytes = request.valueLength();
        if (key.length < keptBytes()) {
            key = new byte[keptBytes()];
        }
        request.bytes().get(request.keyOffset(), key, 0, keptBytes());
        return this;
    }

    private int keptBytes() {
        return Math.min(keyLength, MAX_KEY_BYTES);
    }

    /** Takes the reply, or null for a failure. Returns false if the request is only a step of a call, which another one stands for. */
    public boolean end(final @Nullable ReplicaReply reply) {
        final Use found = useOf(reply);
        if (found == null) {
            return false;
        }
        use = found;
        valueBytes = Math.max(valueBytes, reply == null ? 0 : reply.valueLength());
        weight = (found.competes() ? WEIGHT_OF_RIVAL : 1) + valueBytes / BYTES_PER_WEIGHT;
        // A client that is not ours may send no ids. Its calls then count once for each replica.
        id = requestId == 0
                ? ThreadLocalRandom.current().nextLong()
                : Hashing.komihash5_0().hashLongToLong(requestId);
        return true;
    }

    private @Nullable Use useOf(final @Nullable ReplicaReply reply) {
        final boolean isOutbid = reply != null && Long.compareUnsigned(reply.timestamp(), timestamp) > 0;
        return switch (kind) {
            case ReplicaRequest.READ -> Use.GET;
            case ReplicaRequest.STORE -> Use.WRITE;
            case ReplicaRequest.ACCEPT -> isOutbid ? Use.COLLISION : Use.ATOMIC_WRITE;
            case ReplicaRequest.PREPARE -> isOutbid ? Use.COLLISION : null;
            case ReplicaRequest.QUEUED_PREPARE ->
                reply != null && TurnFields.marksOf(reply) != TurnFields.PROMISED ? Use.COLLISION : null;
            case ReplicaRequest.READ_PAIR -> useOfAtomicRead(reply);
            default -> null;
        };
    }

    /** A conditional prepare that was promised is followed by an accept. So may one that this replica has failed. */
    private @Nullable Use useOfAtomicRead(final @Nullable ReplicaReply reply) {
        if (timestamp == 0) {
            return Use.ATOMIC_GET;
        }
        return reply == null || reply.timestamp() == timestamp ? null : Use.ATOMIC_CLAIM;
    }

    double priority() {
        return Call.priorityOf(id, weight);
    }

    /** Takes longer keys for equal if their lengths and their starts are. */
    boolean hasKey(final byte[] wanted) {
        return wanted.length == keyLength && Arrays.equals(key, 0, keptBytes(), wanted, 0, keptBytes());
    }

    Call asCall(final int client) {
        return new Call(
                id,
                weight,
                use,
                Arrays.copyOf(key, keptBytes()),
                keyLength > MAX_KEY_BYTES,
                keyLength + valueBytes,
                client);
    }
}
