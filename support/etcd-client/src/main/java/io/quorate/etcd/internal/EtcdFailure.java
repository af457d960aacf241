package io.quorate.etcd.internal;

/**
 * Why a request failed, by what it means for a write.
 *
 * <p><b>Threads.</b> Immutable.
 */
public enum EtcdFailure {
    /** No voting member was connected, or the connection broke before the request was sent. Nothing was applied. */
    NOT_SENT,
    /** A member refused it, for example for want of rights or of a leader. Nothing was applied. */
    REFUSED,
    /** A member has too much to do. Nothing was applied. */
    OVERLOADED,
    /** There was no answer in time. A write may have been applied. */
    TIMEOUT,
    /** The connection was lost, the cluster changed its leader, or it is full. A write may have been applied. */
    IN_DOUBT,
    /** The client was closed. A write may have been applied. */
    CLOSED
}
