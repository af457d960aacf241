package io.quorate.load.internal.workload;

/**
 * A cursor over the operations of an open-loop load, with their times. It starts before the first.
 *
 * <p><b>Threads.</b> One. <b>Units.</b> Nanoseconds from the start of the load. <b>Allocation.</b> None per operation.
 */
public interface Operations extends AutoCloseable {

    /** {@link #nextNs}: there are no more operations. */
    long END = Long.MAX_VALUE;

    /** {@return when the next operation is due, never before the one before; or {@link #END}} It becomes the current one. */
    long nextNs();

    /** {@return whether this generator sends the current operation: whether it owns its first key} */
    boolean isOwn();

    /** {@return the type of the current operation} */
    OperationType type();

    /**
     * Fills in the current operation. Its value is valid until the next call.
     *
     * @param into from {@link Workload#newOperation}
     */
    void plan(PlannedOperation into);

    /** Frees what it reads from. */
    @Override
    default void close() {}
}
