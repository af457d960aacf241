package io.quorate.etcd.internal;

/**
 * Hears of connections.
 *
 * <p><b>Threads.</b> Called on any thread. Must not block.
 */
@FunctionalInterface
public interface EtcdListener {

    /** Ignores everything. */
    EtcdListener NONE = (server, connected) -> {};

    /**
     * A connection was made or lost.
     *
     * @param server the member, as it was given
     * @param connected whether it is connected now
     */
    void onConnection(String server, boolean connected);
}
