package io.quorate.node;

/**
 * The timer that a server lends to its {@link StorageNode}, which has no thread of its own.
 *
 * @since 0.7.0
 */
@FunctionalInterface
public interface NodeTimer {

    /**
     * Runs a short task once, on any thread but never within this call. Must not block.
     *
     * @param delayNs the delay, by the node's monotonic clock
     * @param task the task
     */
    void after(long delayNs, Runnable task);
}
