package io.quorate.serving.internal.limits;

import io.quorate.node.internal.FileBudget;

/**
 * How many connections a node's server may have open. Together they fit into its part of the {@link FileBudget}.
 *
 * @param max those that it serves
 * @param maxPerClient those of them that one address or principal may have
 */
public record ConnectionBudget(int max, int maxPerClient) {

    /** Half of it, the part of one address, carries 1,000 clients with four connections each. */
    private static final int USUAL = 8_192;

    /** A node needs its peers and a few clients, whatever its limit. */
    private static final int LEAST = 16;

    private static final int LEAST_BEYOND = 8;
    private static final int MOST_LEAVING = 256;
    private static final int MOST_HELD = 64;

    /** Its poller, its wake-up and its timer, and the same for a loop that calls peers. */
    private static final int FILES_PER_LOOP = 6;

    public static int defaultMax(final FileBudget files) {
        return (int) Math.max(LEAST, Math.min(USUAL, files.limit() / 2));
    }

    /** Lowers both limits in proportion if the descriptors do not suffice. */
    public ConnectionBudget within(final FileBudget files, final int eventLoops) {
        final long room = files.serverFiles() - (long) FILES_PER_LOOP * eventLoops;
        int fitting = (int) Math.min(max, Math.max(LEAST, room));
        while (fitting > LEAST && new ConnectionBudget(fitting, fitting).mostOpen() > room) {
            fitting--;
        }
        return new ConnectionBudget(fitting, (int) Math.max(1, (long) maxPerClient * fitting / max));
    }

    /** So many evicted connections may finish their requests at a time, beyond the limits. */
    public int maxLeaving() {
        return Math.max(LEAST_BEYOND, Math.min(MOST_LEAVING, max / 8));
    }

    /** So many refused connections of blocked addresses may be held open, beyond the limits. */
    public int maxHeld() {
        return Math.min(MOST_HELD, maxLeaving());
    }

    long mostOpen() {
        return (long) max + maxLeaving() + maxHeld();
    }
}
