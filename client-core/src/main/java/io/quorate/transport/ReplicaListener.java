package io.quorate.transport;

import io.quorate.ring.NodeDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * Receives replies, failures and connection states from a transport. The engine implements it.
 *
 * <p><b>Threads.</b> Called on any thread, including one that is inside {@link ReplicaConnection#send}. Implementations never block and never
 * throw.
 *
 * <p><b>Guarantee required of the transport.</b> Exactly one of {@link #onReply} and {@link #onFailure} per accepted send. The fates
 * {@link #NOT_SENT}, {@link #REFUSED}, {@link #OVERLOADED} and {@link #STALE_EPOCH} promise that no copy of the send was or will be applied. A
 * transport that may deliver a send twice reports {@link #MAYBE_APPLIED} unless it knows the fate of every copy.
 */
public interface ReplicaListener {

    /** Fate of a send: it never left this process. */
    int NOT_SENT = 1;

    /** Fate of a send: the node refused it for good, so a retry cannot help; nothing was applied. */
    int REFUSED = 2;

    /** Fate of a send: the node was overloaded and refused it; nothing was applied. */
    int OVERLOADED = 3;

    /** Fate of a send: the node refused it because it knows a newer ring; nothing was applied. */
    int STALE_EPOCH = 4;

    /** Fate of a send: in doubt; a store may have been applied, or may still be. */
    int MAYBE_APPLIED = 5;

    /** State: not connected, and the last dial failed or the connection broke. */
    int DISCONNECTED = 0;

    /** State: connected, and {@link ReplicaConnection#capabilities()} is known. */
    int CONNECTED = 1;

    /** State: closed for good. */
    int CLOSED = 2;

    /**
     * State: as {@link #DISCONNECTED}, but the node has answered, and must not be used as it is, for example because it has lost its data. The ring's
     * health names it.
     */
    int UNFIT = 3;

    /** Failure code: the cause is unknown. */
    int CODE_UNKNOWN = 0;

    /** Failure code: the deadline of the send passed. */
    int CODE_DEADLINE = 1;

    /** Failure code: the connection broke or is missing. */
    int CODE_DISCONNECTED = 2;

    /** Failure code: key, value or request is invalid to the node. */
    int CODE_INVALID = 3;

    /** Failure code: the request or its reply is larger than a limit. */
    int CODE_TOO_LARGE = 4;

    /** Failure code: the node does not support this kind of request. */
    int CODE_UNSUPPORTED = 5;

    /** Failure code: the node or its transport is overloaded. */
    int CODE_OVERLOADED = 6;

    /** Failure code: the caller cancelled the send. */
    int CODE_CANCELLED = 7;

    /** Failure code: internal error of the node. */
    int CODE_NODE_FAULT = 8;

    /** Failure code: the connection was closed on this side. */
    int CODE_CLOSED = 9;

    /** Failure code: the peer does not speak the protocol, or its answer is invalid. */
    int CODE_PROTOCOL = 10;

    /** Failure code: the ring epoch of the request is older than the node's. */
    int CODE_STALE_EPOCH = 11;

    /** Failure code: the timestamp to store is too far ahead of the node's clock. */
    int CODE_CLOCK_AHEAD = 12;

    /** Failure code: the node does not know who sent the request. */
    int CODE_UNAUTHENTICATED = 13;

    /** Failure code: the sender has no right to the request. */
    int CODE_PERMISSION_DENIED = 14;

    /** Failure code: the roster number of the request is not the node's. */
    int CODE_STALE_ROSTER = 15;

    /** Failure code: the node lacks data, so that it cannot serve this request yet. */
    int CODE_NO_VOTE = 16;

    /**
     * Called when a replica has answered.
     *
     * @param correlationId id of the send
     * @param reply flyweight, valid only during this call
     */
    void onReply(long correlationId, ReplicaReply reply);

    /**
     * Called when a send has ended without an answer.
     *
     * @param correlationId id of the send
     * @param fate one of {@link #NOT_SENT}, {@link #REFUSED}, {@link #OVERLOADED}, {@link #STALE_EPOCH}, {@link #MAYBE_APPLIED}
     * @param code one of the {@code CODE_} constants
     * @param detail human-readable cause, for example the server's message; never contains a value
     */
    void onFailure(long correlationId, int fate, int code, @Nullable String detail);

    /**
     * Called when the connection has changed its state.
     *
     * @param node the node that was given to {@link Transport#open}
     * @param state {@link #DISCONNECTED}, {@link #CONNECTED}, {@link #CLOSED} or {@link #UNFIT}
     * @param detail human-readable cause of a disconnect or a failed dial; when connected, what operators should know of the node, or null
     */
    void onState(NodeDescriptor node, int state, @Nullable String detail);

    /**
     * Called when what operators should know of a connected node has changed.
     *
     * @param warning replaces the detail of {@link #CONNECTED}; null for none
     */
    default void onWarning(final @Nullable String warning) {}
}
