package io.quorate.load.workload;

/**
 * One planned operation of a load: a mutable object that a {@link Workload} refills.
 *
 * <p><b>Threads.</b> One at a time; whoever hands it over publishes it. <b>Ownership.</b> The arrays belong to this object: they are read
 * during the call that is given it, and copied if they are needed for longer.
 */
public final class PlannedOperation {

    private final byte[] key;
    private final byte[] value;
    private final ValueStamp stamp = new ValueStamp();
    private long index;
    private long draw;
    private OperationType type = OperationType.GET;
    private OperationType action = OperationType.GET;
    private int keyIndex;
    private int valueLength;

    PlannedOperation(final int keyBytes, final int valueBytes) {
        this.key = new byte[keyBytes];
        this.value = new byte[valueBytes];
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
        keyIndex = newKeyIndex;
        valueLength = newValueLength;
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
     * Moves from the get of a read-modify-write to its put.
     *
     * @return false if the operation has no further step
     */
    public boolean nextStep() {
        if (type != OperationType.RMW || action == OperationType.PUT) {
            return false;
        }
        action = OperationType.PUT;
        return true;
    }

    /** {@return the index of its key; an insert takes the next free one} */
    public int keyIndex() {
        return keyIndex;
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
