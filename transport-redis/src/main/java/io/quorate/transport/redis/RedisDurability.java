package io.quorate.transport.redis;

/** How far to trust servers to keep the writes that they acknowledge. */
public enum RedisDurability {
    /**
     * Goes by each server's settings. With {@code appendonly yes} and {@code appendfsync always}, a server keeps its vote when it restarts. A server
     * that can lose writes joins only a cluster that has such a member already, and no ring with LINEARIZABLE puts.
     */
    CHECKED,
    /** The servers keep every acknowledged write through a crash, whatever their settings say: for managed services that guarantee it. */
    ASSUMED,
    /**
     * As {@link #CHECKED}, but allows servers that lose acknowledged writes in a crash. Such a server has no vote after a restart, until it is
     * rebuilt. If more than a minority of them crash at once, writes are lost.
     */
    FORGETFUL
}
