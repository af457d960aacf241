package io.quorate.metrics;

/**
 * The counters of a client. They never decrease.
 *
 * <p><b>Threads.</b> Immutable.
 */
public enum Counter {
    /** Gets accepted. Those refused at once count only as failures. */
    GETS,
    /** Puts accepted. Those refused at once count only as failures. */
    PUTS,
    /** Deletes accepted. Those refused at once count only as failures. */
    DELETES,

    /** Operations that failed because too many replicas failed. */
    FAILED_REPLICAS,
    /** Operations that failed because their deadline passed. */
    FAILED_DEADLINE,
    /** Gets that failed because their result could not be confirmed. */
    FAILED_CONFIRM,
    /** Operations with a key, value or option that this client or a node rejected as invalid. */
    FAILED_VALIDATION,
    /** Operations refused by a limit of this client, or of too many nodes. */
    FAILED_OVERLOADED,
    /** Operations that a replica of the key does not support. */
    FAILED_UNSUPPORTED,
    /** Operations that failed because the ring has fewer members than the quorum. */
    FAILED_NO_NODES,
    /** Operations cancelled by their caller or by an interrupt. */
    FAILED_CANCELLED,
    /** Operations that failed because the client was closed. */
    FAILED_CLOSED,
    /** Puts and deletes that failed because the clocks of client and nodes differ too much. */
    FAILED_CLOCK,

    /** Sends of operations that the transport accepted, retries included. */
    SENDS,
    /** Sends that retried an earlier one to the same replica. */
    RETRIES,
    /** Sends refused by backpressure: too many were in flight to the node. */
    BACK_PRESSURED,
    /** Sends refused because the node was not connected. */
    NOT_CONNECTED,
    /** Replies that reached an operation, late ones included. */
    REPLIES,
    /** Sends that failed. */
    SEND_FAILURES,

    /** Gets that had to write their result back to a replica before they could return it. */
    CONFIRMING_GETS,
    /** Write-backs that gets sent. */
    WRITE_BACKS,
    /** Gets that returned an unconfirmed value, as {@code EVENTUAL} and older servers allow. */
    UNCONFIRMED_GETS,
    /** Puts and deletes that met a newer version. */
    SUPERSEDED_WRITES,
    /** Gets that found different values with the same timestamp. */
    TIES,

    /** Read repairs queued. */
    REPAIRS_QUEUED,
    /** Read repairs sent. */
    REPAIRS_SENT,
    /** Read repairs dropped before they were sent: queue full, key already queued, node unhealthy, or client closed. */
    REPAIRS_DROPPED,
    /** Read repairs that were sent but failed. */
    REPAIRS_FAILED,

    /** Replies that arrived after their operation was decided. */
    LATE_REPLIES,
    /** Replies whose operation was no longer known. */
    STRAY_REPLIES,
    /** Replies ignored because they came from another member's store, or from one that several members share. */
    FOREIGN_REPLIES,
    /** Decided operations that stopped waiting for late replies because too many were waiting. */
    DISOWNED,
    /** Operations refused because too many operations or bytes were in flight. */
    OVERLOADED,

    /** Dials requested, one at a time per node. */
    DIALS,
    /** Connections established. */
    CONNECTS,
    /** Connections lost and dials failed. */
    DISCONNECTS,
    /** Times that a node became unhealthy. */
    NODES_SICK,
    /** Times that an unhealthy node recovered. */
    NODES_RECOVERED,
    /** Probes sent to unhealthy nodes. */
    PROBES,

    /** Ring refreshes started. */
    RING_REFRESHES,
    /** Ring refreshes without a usable answer. */
    RING_REFRESH_FAILURES,
    /** New rings adopted. */
    RING_CHANGES,
    /** Replies and failures that reported a stale ring epoch. */
    STALE_EPOCHS,
    /** Operations restarted on a newer ring, after a refusal for a stale epoch, or failures at all replicas. */
    EPOCH_RESTARTS,
    /** Ring states rejected because they contradict the current ring, for example other members with the same epoch. */
    RING_CONFLICTS,

    /** Versions from nodes too far ahead of this machine's clock, and stores that a node refused as too far ahead of its own. */
    CLOCK_DRIFTS,
    /** Exceptions thrown by callbacks and their executors. */
    HANDLER_FAULTS,
    /** Exceptions thrown by listeners. */
    LISTENER_FAULTS,
    /** Transport calls that broke the SPI's contract, for example by throwing. */
    TRANSPORT_FAULTS,

    /** Gets that asked the remaining replicas, or for further values, because a reply was late. */
    HEDGES,
    /** Times that a late get had to wait, because the hedge budget was used up or a hedge would have come too late. */
    HEDGES_DENIED,
    /** Values that gets asked a replica for after it had sent only its version. */
    VALUE_FETCHES,
    /** Gets of atomic keys accepted. Those refused at once count only as failures. */
    ATOMIC_GETS,
    /** Other operations on atomic keys accepted. Those refused at once count only as failures. */
    ATOMIC_WRITES,
    /** Round trips to the replicas of atomic keys: reads, prepares and accepts. */
    ATOMIC_PHASES,
    /** Prepares and accepts that lost against another client. */
    ATOMIC_CONFLICTS,
    /** Operations on atomic keys that failed, and may have been applied. */
    FAILED_IN_DOUBT,
    /**
     * Questions to the change feeds of nodes.
     *
     * @since 0.7.0
     */
    FEED_REQUESTS,
    /**
     * Gaps in a change feed, after which copies are read again.
     *
     * @since 0.7.0
     */
    FEED_GAPS,
    /**
     * Operations that failed without being sent, because the cluster was overloaded or did not answer.
     *
     * @since 0.8.0
     */
    NOT_SENT,
    /**
     * Calls that a rate limiter allowed by its count.
     *
     * @since 0.8.0
     */
    LIMITER_ALLOWED,
    /**
     * Calls of a rate limiter that its fallback decided.
     *
     * @since 0.8.0
     */
    LIMITER_FALLBACKS,
    /**
     * Calls that a rate limiter refused by its count.
     *
     * @since 0.8.0
     */
    LIMITER_REFUSED,
    /**
     * Transactions that committed, or only read and were confirmed.
     *
     * @since 0.11.0
     */
    TRANSACTION_COMMITS,
    /**
     * Attempts of transactions that lost to another transaction.
     *
     * @since 0.11.0
     */
    TRANSACTION_RETRIES,
    /**
     * Transactions that ended with an exception, of their function or of the client.
     *
     * @since 0.11.0
     */
    TRANSACTION_ABORTS
}
