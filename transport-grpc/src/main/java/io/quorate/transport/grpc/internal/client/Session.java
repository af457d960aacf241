package io.quorate.transport.grpc.internal.client;

import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.internal.client.message.PeerKind;
import io.quorate.transport.grpc.internal.wire.Failure;

/**
 * Sends requests on an established connection to a server of known kind. There is one implementation for streams and one for unary calls.
 *
 * <p>Thread-safe; never blocks. A session ends once; its connection then creates a new one.
 */
interface Session {
    /**
     * Sends a request for which the caller has reserved a place. If it returns {@link io.quorate.transport.ReplicaConnection#ACCEPTED}, exactly
     * one callback follows, possibly before this method returns, and the reservation is released by then. Otherwise, or if it throws, the caller
     * keeps the reservation. No session throws once it has registered the call.
     */
    int send(long correlationId, ReplicaRequest request, long deadlineNs);

    /** Ends a burst of sends. */
    void flush();

    /**
     * Called after a request was refused because too many are waiting. Makes sure that those make progress or end, even if an earlier attempt
     * failed for lack of memory.
     */
    void full();

    /** Hints that the result of a read is no longer needed. */
    void cancel(long correlationId);

    /** Fails all calls in flight at once. Those that were surely not sent are reported as such. */
    void abandon(Failure failure);

    /**
     * Lets calls in flight finish, then ends the session, because the peer accepts nothing new. Returns true if
     * {@link GrpcConnection#sessionEnded} will be called. Otherwise the connection itself knows all remaining calls.
     */
    boolean retire();

    /** The kind of server at the other end. */
    PeerKind peer();
}
