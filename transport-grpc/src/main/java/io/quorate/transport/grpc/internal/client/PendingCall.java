package io.quorate.transport.grpc.internal.client;

import io.quorate.transport.grpc.internal.wire.Failure;

/** An accepted send that still waits for its callback; an entry of {@link CallTable}. Thread-safe. */
interface PendingCall {
    /** Called by the table before other threads can find the call there. */
    void setSlot(int slot);

    /** The id to return with the callback. */
    long correlationId();

    /** The deadline, given that the node was last heard at {@code heardNs}. */
    long deadlineNs(long heardNs);

    /** Ends an overdue call. The callback comes from the network side, or from here if this has to be called a second time. */
    void expire();

    /** Hints that the answer is no longer needed. The callback comes from the network side. */
    void cancel();

    /** Ends the call at once with this failure, unless it has already ended. */
    void abandon(Failure failure);
}
