package io.quorate.load.internal.workload;

/** A cursor over the puts of a preload. <b>Threads.</b> One. */
public interface FirstValues extends AutoCloseable {

    /** {@return how far it is among the keys of all generators; of drawn keys, the index of the next one} */
    int position();

    /**
     * Fills in the next put.
     *
     * @param into from {@link Workload#newOperation}
     * @return false if there is none
     */
    boolean next(PlannedOperation into);

    /** Frees what it reads from. */
    @Override
    default void close() {}
}
