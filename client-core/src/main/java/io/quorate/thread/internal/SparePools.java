package io.quorate.thread.internal;

/**
 * All spare threads of a client: at most 128, as docs/options.md states. They are in separate pools, so that continuations
 * that block cannot take the threads that blocking calls and leases need.
 *
 * @param callbacks for continuations, callbacks and listeners
 * @param functions for the functions and codecs of updates
 * @param losses for the notices of lost leases
 * @param standIns for the client's own work. Only the owner of a shard runs callbacks there, and there are fewer shards than threads
 */
public record SparePools(SpareThreads callbacks, SpareThreads functions, SpareThreads losses, SpareThreads standIns) {

    private static final int CALLBACK_THREADS = 64;
    private static final int FUNCTION_THREADS = 20;
    private static final int LOSS_THREADS = 8;
    private static final int STAND_IN_THREADS = 36;

    public SparePools() {
        this(
                new SpareThreads(CALLBACK_THREADS),
                new SpareThreads(FUNCTION_THREADS),
                new SpareThreads(LOSS_THREADS),
                new SpareThreads(STAND_IN_THREADS));
    }

    /** Returns whether any pool is stalled. */
    @SuppressWarnings("ShortCircuitBoolean") // each must be checked
    public boolean growIfStalled() {
        return callbacks.growIfStalled()
                | functions.growIfStalled()
                | losses.growIfStalled()
                | standIns.growIfStalled();
    }

    public boolean hasWaitingTasks() {
        return callbacks.hasWaitingTasks()
                || functions.hasWaitingTasks()
                || losses.hasWaitingTasks()
                || standIns.hasWaitingTasks();
    }

    public void endWatch() {
        callbacks.endWatch();
        functions.endWatch();
        losses.endWatch();
        standIns.endWatch();
    }
}
