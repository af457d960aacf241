package io.quorate.quorum.internal;

import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplyFields;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The replies for many keys, for as long as those of each key are all the same. It keeps one reply per key, and who has
 * given it. That is enough to decide the key as its machine would, and to replay the replies to that machine.
 *
 * <p><b>Threads.</b> One writer. The result of a decided key never changes, so a thread that has learnt of the decision may read it.
 * <b>Allocation.</b> None once its arrays have grown.
 */
public final class Agreement {

    /** A larger value is left to the machine, which counts it against the client's limits on memory. */
    public static final int MAX_VALUE_BYTES = 2 * 1024;

    // The longs of a key.
    private static final int TIMESTAMP = 0;
    private static final int WRITER_ID = 1;
    private static final int PREVIOUS_TIMESTAMP = 2;
    private static final int PREVIOUS_WRITER_ID = 3;
    private static final int LONGS = 4;

    // The ints of a key.
    private static final int VOTERS = 0;
    private static final int RESULT = 1;
    private static final int PREVIOUS = 2;
    private static final int HAS_VALUE = 3;
    private static final int VALUE_OFFSET = 4;
    private static final int VALUE_LENGTH = 5;
    private static final int DECIDERS = 6;
    private static final int INTS = 7;

    private final OperationState rules;
    private final ValueBuffer values = new ValueBuffer();
    private final ReplyFields copy = new ReplyFields();
    private volatile ByteBuffer published = values.view();
    private long[] longs = {};
    private int[] ints = {};
    private boolean isGet;

    /** {@code rules} is prepared like the state of one of the keys. It supplies the quorums, and never runs. */
    public Agreement(final OperationState rules) {
        this.rules = rules;
    }

    public void reset(final int keyCount, final boolean areGets) {
        if (ints.length < keyCount * INTS) {
            longs = new long[keyCount * LONGS];
            ints = new int[keyCount * INTS];
        }
        Arrays.fill(ints, 0, keyCount * INTS, 0);
        values.clear();
        isGet = areGets;
    }

    /** Counts a reply. If it returns false or throws, nothing has changed, and the key needs its machine. */
    public boolean add(final int key, final int replica, final boolean isVersionOnly, final ReplicaReply reply) {
        final boolean isFirst = voters(key) == 0;
        if (!isFirst && !isSame(key, reply)) {
            return false;
        }
        if (!isVersionOnly && !hasValue(key) && !tryKeepValue(key, reply)) {
            return false;
        }
        if (isFirst) {
            keep(key, reply);
        }
        ints[key * INTS + VOTERS] |= 1 << replica;
        return true;
    }

    private boolean isSame(final int key, final ReplicaReply reply) {
        return reply.result() == result(key)
                && reply.timestamp() == timestamp(key)
                && reply.writerId() == writerId(key)
                && (isGet || hasSamePrevious(key, reply));
    }

    private boolean hasSamePrevious(final int key, final ReplicaReply reply) {
        return reply.previous() == previous(key)
                && reply.previousTimestamp() == previousTimestamp(key)
                && reply.previousWriterId() == previousWriterId(key);
    }

    private boolean tryKeepValue(final int key, final ReplicaReply reply) {
        final int length = reply.valueLength();
        if (length > MAX_VALUE_BYTES) {
            return false;
        }
        final int offset = values.length();
        if (length > 0) {
            reply.bytes().get(reply.valueOffset(), values.extend(length), offset, length);
            publishValues();
            ints[key * INTS + VALUE_OFFSET] = offset;
            ints[key * INTS + VALUE_LENGTH] = length;
        }
        ints[key * INTS + HAS_VALUE] = 1;
        return true;
    }

    @SuppressWarnings("ReferenceEquality") // equal buffers are not the same memory
    private void publishValues() {
        if (published != values.view()) {
            published = values.view();
        }
    }

    private void keep(final int key, final ReplicaReply reply) {
        ints[key * INTS + RESULT] = reply.result();
        ints[key * INTS + PREVIOUS] = reply.previous();
        longs[key * LONGS + TIMESTAMP] = reply.timestamp();
        longs[key * LONGS + WRITER_ID] = reply.writerId();
        longs[key * LONGS + PREVIOUS_TIMESTAMP] = reply.previousTimestamp();
        longs[key * LONGS + PREVIOUS_WRITER_ID] = reply.previousWriterId();
    }

    /** For an undecided key: true if its machine would succeed now. A version votes only with its value. */
    public boolean tryDecide(final int key) {
        ints[key * INTS + DECIDERS] = voters(key);
        return suffice(voters(key), result(key)) && (hasValue(key) || result(key) != ReplicaReply.VALUE);
    }

    /** Whether these replicas can decide any key, if they agree. */
    public boolean isPossibleAmong(final int replicas) {
        return suffice(replicas, ReplicaReply.VALUE);
    }

    private boolean suffice(final int replicas, final int result) {
        return rules.sender.quorums.areMet(replicas, rules.required)
                && (!isGet || rules.needsNoWriteBack(rules.isConfirmed(result, replicas)));
    }

    /** Bit mask of the replicas that have given the key's reply. */
    public int voters(final int key) {
        return ints[key * INTS + VOTERS];
    }

    /** The key's reply, apart from who has sent it: a flyweight, valid until the next call of this or of {@link #add}. */
    public ReplyFields replyOf(final int key) {
        copy.setHeld(result(key), timestamp(key), writerId(key));
        copy.setPrevious(previous(key), previousTimestamp(key), previousWriterId(key));
        copy.wrapValue(values(), valueOffset(key), valueLength(key));
        return copy;
    }

    public void release(final int largestKeptBytes) {
        values.release(largestKeptBytes);
        publishValues();
        copy.wrapValue(values(), 0, 0);
    }

    // ---- the result of a key

    /** Whether a get has found a value, or a write has replaced one. */
    public boolean exists(final int key) {
        return isGet ? result(key) == ReplicaReply.VALUE : isPreviousKnown(key) && previous(key) == ReplicaReply.VALUE;
    }

    public boolean isConfirmed(final int key) {
        return isGet && rules.isConfirmed(result(key), ints[key * INTS + DECIDERS]);
    }

    public boolean isPreviousKnown(final int key) {
        return PutMachine.tellsPrevious(result(key), previous(key));
    }

    public boolean isSuperseded(final int key) {
        return PutMachine.isSuperseded(result(key));
    }

    public long timestamp(final int key) {
        return longs[key * LONGS + TIMESTAMP];
    }

    public long writerId(final int key) {
        return longs[key * LONGS + WRITER_ID];
    }

    public long previousTimestamp(final int key) {
        return longs[key * LONGS + PREVIOUS_TIMESTAMP];
    }

    public long previousWriterId(final int key) {
        return longs[key * LONGS + PREVIOUS_WRITER_ID];
    }

    public int valueOffset(final int key) {
        return ints[key * INTS + VALUE_OFFSET];
    }

    public int valueLength(final int key) {
        return ints[key * INTS + VALUE_LENGTH];
    }

    private int result(final int key) {
        return ints[key * INTS + RESULT];
    }

    private int previous(final int key) {
        return ints[key * INTS + PREVIOUS];
    }

    private boolean hasValue(final int key) {
        return ints[key * INTS + HAS_VALUE] != 0;
    }

    /** The buffer with the values of all keys. */
    public ByteBuffer values() {
        return published;
    }
}
