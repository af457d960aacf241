package io.quorate.node.internal.store;

/**
 * Tells whether a store has taken writes lately.
 *
 * <p><b>Threads.</b> Any thread may {@link #note}, and one may {@link #poll}. <b>Allocation.</b> None.
 */
public final class RecentWrites {
    private volatile boolean hasBegun;
    private boolean hadBegun;

    /** A write begins. Nearly all calls only read, so the threads that serve requests do not contend here. */
    public void note() {
        if (!hasBegun) {
            hasBegun = true;
        }
    }

    /** Whether a write has begun since the poll before the last. One that the last poll saw may have ended after it. */
    public boolean poll() {
        final boolean before = hadBegun;
        hadBegun = hasBegun;
        if (hadBegun) {
            hasBegun = false;
        }
        return hadBegun || before;
    }
}
