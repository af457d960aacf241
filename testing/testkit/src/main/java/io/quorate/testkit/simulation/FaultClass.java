package io.quorate.testkit.simulation;

/** Classes of simulated faults; the seed decides which are active. */
public enum FaultClass {
    /** A message takes up to 200 ms instead of a few. */
    SLOW_MESSAGE,
    /** A message is lost. */
    DROP,
    /** A message arrives twice, at nearly the same time. */
    DUPLICATE,
    /** A message arrives a second time up to a minute later. */
    LATE_DUPLICATE,
    /** Messages of one connection overtake each other. */
    REORDER,
    /** A connection breaks in the middle of its calls. */
    DISCONNECT,
    /** A node's process is killed and restarted. Unsynced writes survive, except that the last one may be torn. */
    RESTART,
    /** A node's machine loses power: each write that was not synced is kept, dropped or torn. */
    POWER_LOSS,
    /**
     * A node restarts with an empty store, as a node without a disk does. Often, writes that it has acknowledged are
     * still on their way to other replicas.
     */
    LOST_STORE,
    /** A node comes back with the store that it had before its latest start. */
    ROLLBACK,
    /** A record cannot be read, because its checksum is wrong. */
    BIT_ROT,
    /** A sync fails: the node stops, and restarts with the data that its disk kept. */
    SYNC_FAILURE,
    /** A sync takes up to 200 ms instead of a few. */
    SLOW_SYNC,
    /** A node refuses a request because it is overloaded. */
    OVERLOAD,
    /** A connection refuses a send because of back pressure. */
    BACK_PRESSURE,
    /** A send fails before it leaves the client; the failure is reported inside {@code send}. */
    NOT_SENT,
    /** The network is partitioned for a while: clients and nodes form two groups that cannot reach each other. */
    PARTITION,
    /** For a while nothing passes from some clients to some nodes, while the other direction works. */
    CUT_REQUESTS,
    /** For a while nothing passes from some nodes to some clients, while the other direction works. */
    CUT_REPLIES,
    /** For a while the routes between some clients and some nodes go down and up repeatedly. */
    FLAPPING,
    /** A node's process pauses for a while, then processes everything that arrived in the meantime. */
    NODE_PAUSE,
    /** A client's process pauses for a while, and resumes after its deadlines. */
    CLIENT_PAUSE,
    /** A node takes up to 100 ms for each request for a while. */
    SLOW_NODE,
    /** A node's wall clock is up to an hour off for a while. */
    NODE_CLOCK_JUMP,
    /** A node's wall clock is fast or slow for a while, or stands still. */
    NODE_CLOCK_DRIFT,
    /** A client's wall clock is up to an hour off for a while. */
    CLIENT_CLOCK_JUMP,
    /** A client's wall clock is fast or slow for a while, or stands still. */
    CLIENT_CLOCK_DRIFT,
    /** The ring gets a higher epoch with the same members. The nodes learn of it one after the other. */
    EPOCH_RAISE,
    /**
     * A member is added, removed, replaced or reweighted, or such a change is undone. The commands that do it may be
     * killed, or run twice.
     */
    MEMBER_CHANGE,
    /**
     * For a while another process answers at a member's address: a node of another cluster, another member, or the same
     * member with an empty disk.
     */
    STRANGER,
    /**
     * An operator makes a mistake, and undoes it later. Nodes start on empty folders, old backups or another cluster's
     * folders, or without their options; or the ring source is rolled back or gets another placement.
     */
    OPERATOR;

    /** {@return whether it makes any clock wrong} */
    public boolean setsClocksApart() {
        return setsClientClocksApart() || this == NODE_CLOCK_JUMP || this == NODE_CLOCK_DRIFT;
    }

    /** {@return whether it sets clients' clocks apart, which writes in clock order exclude} */
    public boolean setsClientClocksApart() {
        return this == CLIENT_CLOCK_JUMP || this == CLIENT_CLOCK_DRIFT;
    }
}
