package io.quorate.load.internal.workload;

/**
 * A cursor over intended start times.
 *
 * <p><b>Threads.</b> One thread per cursor. <b>Units.</b> Nanoseconds from the start of the load. <b>Allocation.</b> None per arrival.
 */
public interface Arrivals {

    /** {@return the time of the next arrival, in nanoseconds from the start; never less than the one before} */
    long nextNs();
}
