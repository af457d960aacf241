package io.quorate.load.internal.workload;

import io.quorate.load.internal.trace.TraceKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One planned operation of a load: a mutable object that a {@link Workload} refills.
 *
 * <p><b>Threads.</b> One at a time; whoever hands it over publishes it. <b>Ownership.</b> The arrays belong to this object: they are read
 * during the call that is given it, and copied if they are needed for longer.
 */
public final class PlannedOperation {

    /** The index of a key that the check does not follow. */
    static final int UNCHECKED = TraceKeys.NOT_SAMPLED;

    /** Arrays for longer keys are not kept: all their lengths together would fill the heap. */
    private static final int LONGEST_KEPT_KEY = 512;

    private final List<PlannedOperation> parts = new ArrayList<>();
    private final int keyBytes;
    private byte[] key;
    private byte[][] keysByLength = new byte[0][];
    private byte[] value;
    private final byte[] keptValue;
    private final ValueStamp stamp = new ValueStamp();
    private long index;
    private long draw;
    private OperationType type = OperationType.GET;
    private OperationType action = OperationType.GET;
    private int keyIndex;
    private int valueLength;
    private long ttlMs;
    private long owner;
    private UnaryOperator<byte @Nullable []> change = present -> present;

    /** What follows the present request, or null. */
    private @Nullable OperationType next;

    private int partCount;

    PlannedOperation(final int keyBytes, final int valueBytes) {
        this.keyBytes = keyBytes;
        this.key = new byte[keyBytes];
        this.keptValue = new byte[valueBytes];
        this.value = keptValue;
    }

    void set(
            final long newIndex,
            final long newDraw,
            final OperationType newType,
            final int newKeyIndex,
            final int newValueLength) {
        index = newIndex;
        draw = newDraw;
        type = newType;
        action = newType == OperationType.RMW ? OperationType.GET : newType;
        next = newType == OperationType.RMW ? OperationType.PUT : null;
        keyIndex = newKeyIndex;
        valueLength = newValueLength;
        ttlMs = 0;
        partCount = 0;
    }

    void renumber(final long newIndex) {
        index = newIndex;
        for (int i = 0; i < partCount; i++) {
            part(i).renumber(newIndex);
        }
    }

    void ownBy(final long newOwner) {
        owner = newOwner;
    }

    /** {@return the number by which a lock knows its holder} */
    public long owner() {
        return owner;
    }

    void changeBy(final UnaryOperator<byte @Nullable []> newChange) {
        change = newChange;
    }

    /** {@return what an update makes of the present value} */
    public UnaryOperator<byte @Nullable []> change() {
        return change;
    }

    /** Makes the next step free the lock that it has won. */
    public void unlockNext() {
        next = OperationType.DELETE;
    }

    void expireAfter(final long newTtlMs) {
        ttlMs = newTtlMs;
    }

    /** Adds the get of a key to a multi-get, and returns it for its key to be written. */
    PlannedOperation addPart(final int partKeyIndex) {
        if (partCount == parts.size()) {
            parts.add(new PlannedOperation(keyBytes, 0));
        }
        final PlannedOperation part = parts.get(partCount++);
        part.set(index, draw, OperationType.GET, partKeyIndex, 0);
        return part;
    }

    /** Makes the key so long, and returns it to be filled. A target takes all of an array as the key. */
    byte[] keyOfLength(final int length) {
        if (length > LONGEST_KEPT_KEY) {
            key = key.length == length ? key : new byte[length];
            return key;
        }
        if (length >= keysByLength.length) {
            keysByLength = Arrays.copyOf(keysByLength, length + 1);
        }
        if (keysByLength[length] == null) {
            keysByLength[length] = new byte[length];
        }
        key = keysByLength[length];
        return key;
    }

    /** A value that does not fit into the kept array gets one of its own, until the next value. */
    void makeRoomForValue() {
        value = valueLength <= keptValue.length ? keptValue : new byte[valueLength];
    }

    void useValue(final byte[] newValue) {
        value = newValue;
    }

    void leaveUnchecked() {
        keyIndex = UNCHECKED;
    }

    /** Only the shard that owns a key knows its writes, and can check a read of it. */
    public void leaveOthersPartsUnchecked(final int shard, final int shards) {
        for (int i = 0; i < partCount; i++) {
            if (Workload.owner(part(i).keyIndex(), shards) != shard) {
                part(i).leaveUnchecked();
            }
        }
    }

    /** Which of the seed's random numbers are its own. */
    long draw() {
        return draw;
    }

    /** To stamp the value with. */
    ValueStamp stamp() {
        return stamp;
    }

    /** {@return its write id: its index among all operations of the run, from 0; negative during the preload} */
    public long index() {
        return index;
    }

    /** {@return the operation type} */
    public OperationType type() {
        return type;
    }

    /** {@return what to send now: a read-modify-write is first a get, then a put} */
    public OperationType action() {
        return action;
    }

    /**
     * Moves from the get of a read-modify-write to its put, or from a lock to its delete.
     *
     * @return false if the operation has no further step
     */
    public boolean nextStep() {
        if (next == null) {
            return false;
        }
        action = next;
        next = null;
        return true;
    }

    /** {@return the index of its key; an insert takes the next free one} */
    public int keyIndex() {
        return keyIndex;
    }

    /** {@return whether the check follows its key; if not, {@link #keyIndex} is negative} */
    public boolean isChecked() {
        return keyIndex != UNCHECKED;
    }

    /** {@return how long its value lives, in milliseconds; 0 if it does not expire} */
    public long ttlMs() {
        return ttlMs;
    }

    /** {@return how many keys a multi-get reads; 0 for any other operation} */
    public int parts() {
        return partCount;
    }

    /**
     * {@return the get of one key of a multi-get}
     *
     * @param position 0 to {@link #parts}, exclusive
     */
    public PlannedOperation part(final int position) {
        return parts.get(position);
    }

    /** {@return the key, which fills the array} */
    public byte[] key() {
        return key;
    }

    /** {@return the value, in the first {@link #valueLength()} bytes} */
    public byte[] value() {
        return value;
    }

    /** {@return the length of the value in bytes, 0 unless it writes} */
    public int valueLength() {
        return valueLength;
    }
}
