package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.node.Node;
import io.quorate.quorum.internal.OperationState;
import io.quorate.quorum.internal.ValueBuffer;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.internal.SoftDeadline;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import java.nio.ByteBuffer;

/**
 * The reusable request of a slot: key and value in one buffer, and a kind that changes from send to send.
 *
 * <p><b>Threads.</b> Not thread-safe; confined to the shard of its slot. <b>Allocation.</b> Only if a value is larger than all before it.
 */
final class OutgoingRequest extends RequestFrameWriter.Encoded {

    private final OperationState state;
    private final ValueBuffer buffer = new ValueBuffer();
    private byte kind;

    /** Whether the entry has all fields for a send of this {@link #kind}. */
    private boolean isEncoded;

    private boolean isGet;
    private boolean tombstone;
    private boolean wantPrevious;
    private boolean purge;
    private int furtherFlags;
    private boolean writeBackReady;
    private long epoch;
    private int roster;
    private long requestId;
    private long nextOwnId;
    private long readerId;
    private int keyLength;
    private int valueLength;
    private long attemptTimeoutNs;
    private long silenceNs;
    private long finalDeadlineNs;

    OutgoingRequest(final OperationState state) {
        this.state = state;
    }

    /** Sets how long a node may be silent before a retry, and the final deadline. */
    void limits(final long newAttemptTimeoutNs, final long newFinalDeadlineNs) {
        attemptTimeoutNs = newAttemptTimeoutNs;
        finalDeadlineNs = newFinalDeadlineNs;
    }

    /** Prepares a send that the machine awaits until {@code endNs}, and returns the deadline for its connection. */
    long deadlineOn(final Node node, final long nowNs, final long endNs) {
        if (!node.isReliable()) {
            silenceNs = attemptTimeoutNs;
            return endNs;
        }
        // A request expires in the connection's queue after an attempt timeout, and is sent again only if the operation
        // still needs it. That keeps a slow node's queue short.
        silenceNs = SoftDeadline.ANY_SILENCE_NS;
        return nowNs + Math.min(attemptTimeoutNs, endNs - nowNs);
    }

    void key(final byte[] key, final int offset, final int length) {
        keyLength = length;
        valueLength = 0;
        System.arraycopy(key, offset, buffer.resize(KEY_OFFSET + length), KEY_OFFSET, length);
        isEncoded = false;
        isGet = true;
        tombstone = false;
        wantPrevious = false;
        purge = false;
        furtherFlags = 0;
        writeBackReady = false;
    }

    /** Adds a value to the request that {@link #key} has started, which makes it a store. */
    void value(final byte[] value, final int offset, final int length, final boolean isTombstone) {
        System.arraycopy(value, offset, withSpaceForValue(length), valueOffset(), length);
        isGet = false;
        tombstone = isTombstone;
    }

    void identity(final long newEpoch, final long newRequestId, final long newReaderId) {
        epoch = newEpoch;
        requestId = newRequestId;
        nextOwnId = newRequestId + 1;
        readerId = newReaderId;
    }

    /** The number after the last id from {@link #identity}; 0 before the first. */
    long nextOwnId() {
        return nextOwnId;
    }

    /** Replaces the request id with one that a tracing listener has chosen. */
    void requestId(final long newRequestId) {
        requestId = newRequestId;
    }

    /** Prepares the request for another ring. Drops the value that a get was writing back. */
    void restart(final long newEpoch) {
        isEncoded = false;
        epoch = newEpoch;
        if (isGet) {
            valueLength = 0;
            tombstone = false;
            writeBackReady = false;
        }
    }

    void wantPrevious(final boolean wanted) {
        wantPrevious = wanted;
    }

    /** Turns the store of a version into its purge. */
    void purge() {
        purge = true;
    }

    void furtherFlags(final int flags) {
        furtherFlags = flags;
    }

    boolean isGet() {
        return isGet;
    }

    boolean isPurge() {
        return purge;
    }

    /** Sets the roster number of the replica that the next send goes to. */
    void roster(final int newRoster) {
        roster = newRoster;
    }

    /** Sets the kind of the next send. A get's write-back includes its candidate. */
    void kind(final byte newKind) {
        // The two kinds of read differ in nothing else.
        final boolean isAlike = newKind == kind || Math.max(kind, newKind) <= READ_VERSION;
        kind = newKind;
        if (!isEncoded || !isAlike) {
            encodeKind();
        }
    }

    private void encodeKind() {
        isEncoded = false;
        if (isGet && kind == REPAIR && !writeBackReady) {
            final ValueBuffer candidate = state.candidateValue();
            final int length = candidate.length();
            candidate.view().get(0, withSpaceForValue(length), valueOffset(), length);
            tombstone = state.writtenBack().result() == ReplicaReply.TOMBSTONE;
            writeBackReady = true;
        }
        encode(buffer.resize(buffer.length()));
        isEncoded = true;
    }

    /** After the last send: frees a large value, and keeps the key. */
    void releaseValue(final int largestKeptBytes) {
        if (valueLength > largestKeptBytes) {
            final byte[] key = copyOfKey();
            release(largestKeptBytes);
            valueLength = 0;
            System.arraycopy(key, 0, buffer.resize(valueOffset()), KEY_OFFSET, keyLength);
        }
    }

    void release(final int largestKeptBytes) {
        if (buffer.capacity() > largestKeptBytes) {
            buffer.release(largestKeptBytes);
            releaseEntry();
        }
    }

    void dropCopies(final OperationType operation, final OperationAccounting accounting) {
        if (!operation.isPhase()) {
            accounting.dropCopies(operation, buffer.array(), KEY_OFFSET, keyLength);
        }
    }

    /** Its value must be set, since that may move the key. */
    void showKey(final long keyHash, final PendingWrite write) {
        write.key(keyHash, buffer.array(), KEY_OFFSET, keyLength);
    }

    byte[] copyOfKey() {
        final byte[] key = new byte[keyLength];
        buffer.view().get(KEY_OFFSET, key);
        return key;
    }

    byte[] copyOfValue() {
        final byte[] value = new byte[valueLength];
        buffer.view().get(valueOffset(), value);
        return value;
    }

    private byte[] withSpaceForValue(final int length) {
        final byte[] before = buffer.resize(valueOffset());
        final byte[] bytes = buffer.resize(valueOffset() + length);
        if (bytes != before) {
            System.arraycopy(before, 0, bytes, 0, valueOffset());
        }
        valueLength = length;
        return bytes;
    }

    @Override
    public byte kind() {
        return kind;
    }

    @Override
    public int flags() {
        if (purge) {
            return FLAG_PURGE;
        }
        final int tombstoneFlag = isStore() && tombstone ? FLAG_TOMBSTONE : 0;
        return kind == STORE && wantPrevious ? tombstoneFlag | FLAG_WANT_PREVIOUS : tombstoneFlag | furtherFlags;
    }

    @Override
    public long ringEpoch() {
        return epoch;
    }

    @Override
    public int roster() {
        return roster;
    }

    @Override
    public long timestamp() {
        if (isGet) {
            return isStore() ? state.writtenBack().timestamp() : 0;
        }
        return state.write().timestamp();
    }

    @Override
    public long writerId() {
        if (isGet) {
            return isStore() ? state.writtenBack().writerId() : readerId;
        }
        return state.write().writerId();
    }

    @Override
    public long requestId() {
        return requestId;
    }

    @Override
    public ByteBuffer bytes() {
        return buffer.view();
    }

    @Override
    public int keyOffset() {
        return KEY_OFFSET;
    }

    @Override
    public int keyLength() {
        return keyLength;
    }

    @Override
    public int valueOffset() {
        return KEY_OFFSET + keyLength;
    }

    @Override
    public int valueLength() {
        return isStore() ? valueLength : 0;
    }

    @Override
    public long silenceNs() {
        return silenceNs;
    }

    @Override
    public long finalDeadlineNs() {
        return finalDeadlineNs;
    }

    private boolean isStore() {
        return kind == STORE || kind == REPAIR || kind == ACCEPT;
    }
}
