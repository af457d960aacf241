package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.Chunk;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.quorum.internal.OperationState;
import io.quorate.quorum.internal.ValueBuffer;
import io.quorate.ring.RingSnapshot;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a chunk asks for: its keys, values and versions in flat arrays, with their ring and deadline.
 *
 * <p><b>Threads.</b> The caller fills it, and then the shard owns it. <b>Allocation.</b> None once its arrays have grown.
 */
final class ChunkKeys {

    private static final int EVERY_REPLICA = -1;

    // The longs of a key.
    private static final int HASH = 0;
    private static final int TIMESTAMP = 1;
    private static final int WRITER_ID = 2;
    private static final int LONGS = 3;

    // The ints of a key. Its value follows it in the buffer.
    private static final int OFFSET = 0;
    private static final int KEY_LENGTH = 1;
    private static final int VALUE_LENGTH = 2;
    private static final int RING_SLOT = 3;
    private static final int VALUE_REPLICA = 4;
    private static final int INTS = 5;

    private final ValueBuffer buffer = new ValueBuffer();
    private long[] longs = {};
    private int[] ints = {};
    private int count;
    private OperationType operation = OperationType.GET;
    private boolean wantsPrevious;
    private boolean hasPlans;
    private long calledNs;
    private long deadlineNs;
    private @Nullable Topology topology;

    void reset(final Chunk chunk, final Topology current, final long nowNs, final long timeoutNs) {
        if (ints.length < chunk.offeredCount() * INTS) {
            longs = new long[chunk.offeredCount() * LONGS];
            ints = new int[chunk.offeredCount() * INTS];
        }
        buffer.clear();
        count = 0;
        operation = OperationType.of(chunk.kind());
        wantsPrevious = chunk.wantsPrevious();
        hasPlans = false;
        calledNs = nowNs;
        deadlineNs = nowNs + timeoutNs;
        topology = current;
    }

    void add(final byte[] key, final byte[] value) {
        final int offset = buffer.length();
        final byte[] bytes = buffer.extend(key.length + value.length);
        System.arraycopy(key, 0, bytes, offset, key.length);
        System.arraycopy(value, 0, bytes, offset + key.length, value.length);
        final long hash = ring().hash(key, 0, key.length);
        longs[count * LONGS + HASH] = hash;
        longs[count * LONGS + TIMESTAMP] = 0;
        ints[count * INTS + OFFSET] = offset;
        ints[count * INTS + KEY_LENGTH] = key.length;
        ints[count * INTS + VALUE_LENGTH] = value.length;
        ints[count * INTS + RING_SLOT] = ring().slotOf(hash);
        ints[count * INTS + VALUE_REPLICA] = EVERY_REPLICA;
        count++;
    }

    /** Gives each write a version of its own, since a key may appear twice. {@code first} is from that clock. */
    void stamp(final long first, final HybridLogicalClock clock) {
        for (int key = 0; key < count; key++) {
            // The first has brought the clock up to the present, so the others need not read the time.
            version(key, key == 0 ? first : clock.next(0), clock.writerId());
        }
    }

    void version(final int key, final long timestamp, final long writerId) {
        longs[key * LONGS + TIMESTAMP] = timestamp;
        longs[key * LONGS + WRITER_ID] = writerId;
    }

    /** Lets a get ask the other replicas only for the version. */
    void askValueOf(final int key, final int replica) {
        ints[key * INTS + VALUE_REPLICA] = replica;
        hasPlans = true;
    }

    /** Gives a request, and the state that it reads its version from, what they need to know of a key. */
    void copyTo(final int key, final OutgoingRequest request, final OperationState state) {
        final int offset = ints[key * INTS + OFFSET];
        final int keyLength = ints[key * INTS + KEY_LENGTH];
        copyKeyTo(key, request);
        if (!areGets()) {
            request.value(
                    buffer.array(),
                    offset + keyLength,
                    ints[key * INTS + VALUE_LENGTH],
                    operation == OperationType.DELETE);
            request.wantPrevious(wantsPrevious);
            state.write().version(timestamp(key), writerId(key));
        }
    }

    byte[] copyOfKey(final int key) {
        final int offset = ints[key * INTS + OFFSET];
        return Arrays.copyOfRange(buffer.array(), offset, offset + ints[key * INTS + KEY_LENGTH]);
    }

    void copyKeyTo(final int key, final OutgoingRequest request) {
        request.key(buffer.array(), ints[key * INTS + OFFSET], ints[key * INTS + KEY_LENGTH]);
    }

    /** Prepares a state and a request like those of a single operation with so many replicas. */
    void prepare(
            final OperationSetup setup,
            final OperationState state,
            final OutgoingRequest request,
            final int replicaCount,
            final boolean hasVersion) {
        setup.prepare(
                state,
                request,
                replicaCount,
                setup.required(operation, hasVersion, ring()),
                setup.confirmCount(operation, ring()),
                deadlineNs);
    }

    void release(final int largestKeptBytes) {
        buffer.release(largestKeptBytes);
        topology = null;
    }

    // ---- of all keys

    int count() {
        return count;
    }

    int bytes() {
        return buffer.length();
    }

    OperationType operation() {
        return operation;
    }

    boolean areGets() {
        return operation == OperationType.GET;
    }

    boolean hasPlans() {
        return hasPlans;
    }

    long calledNs() {
        return calledNs;
    }

    long deadlineNs() {
        return deadlineNs;
    }

    void deadlineNs(final long laterNs) {
        deadlineNs = laterNs;
    }

    Topology topology() {
        return Objects.requireNonNull(topology);
    }

    RingSnapshot ring() {
        return topology().ring();
    }

    void dropCopies(final OperationAccounting accounting) {
        for (int key = 0; key < count && !areGets(); key++) {
            accounting.dropCopies(operation, buffer.array(), ints[key * INTS + OFFSET], ints[key * INTS + KEY_LENGTH]);
        }
    }

    // ---- of one key

    int bytesOf(final int key) {
        return ints[key * INTS + KEY_LENGTH] + ints[key * INTS + VALUE_LENGTH];
    }

    long hash(final int key) {
        return longs[key * LONGS + HASH];
    }

    long timestamp(final int key) {
        return longs[key * LONGS + TIMESTAMP];
    }

    long writerId(final int key) {
        return longs[key * LONGS + WRITER_ID];
    }

    /** Whether it is a write that has yet to read its key's newest version. */
    boolean lacksVersion(final int key) {
        return !areGets() && timestamp(key) == 0;
    }

    int ringSlot(final int key) {
        return ints[key * INTS + RING_SLOT];
    }

    int nodeIndex(final int key, final int replica) {
        return ring().replica(ringSlot(key), replica);
    }

    Node node(final int key, final int replica) {
        return topology().node(nodeIndex(key, replica));
    }

    boolean isPlanned(final int key) {
        return hasPlans && valueReplica(key) != EVERY_REPLICA;
    }

    int valueReplica(final int key) {
        return ints[key * INTS + VALUE_REPLICA];
    }

    boolean asksVersion(final int key, final int replica) {
        return isPlanned(key) && valueReplica(key) != replica;
    }

    byte requestKind(final int key, final int replica) {
        return !areGets()
                ? ReplicaRequest.STORE
                : asksVersion(key, replica) ? ReplicaRequest.READ_VERSION : ReplicaRequest.READ;
    }
}
