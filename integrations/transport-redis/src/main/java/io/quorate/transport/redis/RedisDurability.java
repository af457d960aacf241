package io.quorate.transport.redis;

/** How far to trust servers to keep the writes that they acknowledge. */
public enum RedisDurability {
    /**
     * Goes by each server's settings. With {@code appendonly yes} and {@code appendfsync always}, a server keeps its vote when it restarts. Any other
     * server loses it, until it is rebuilt, and cannot be a member of a ring with LINEARIZABLE puts.
     */
    CHECKED,
    /** The servers keep every acknowledged write through a crash, whatever their settings say: for managed services that guarantee it. */
    ASSUMED,
    /**
     * As {@link #CHECKED}, but LINEARIZABLE puts may use servers that lose acknowledged writes in a crash. If more than
     * a minority of them crash at once, writes are lost.
     */
    FORGETFUL
}
