package io.quorate.metrics;

import io.quorate.error.QuorateException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ClientListener} that follows single operations, for distributed traces. Set it as the client's listener.
 *
 * <p><b>Threads.</b> {@link #onStart} runs on the caller's thread, so it sees the caller's context. Calls for the same operation never overlap.
 *
 * <p><b>Allocation.</b> The client allocates nothing for an operation that is not followed. Other listeners do not pay for these events.
 */
public interface TracingListener extends ClientListener {
    /**
     * An operation starts, or is refused at once.
     *
     * @param operation kind of operation
     * @return who follows this operation; null if nobody does
     */
    @Nullable
    OperationTrace onStart(OperationKind operation);

    /**
     * A batch starts. This runs on the caller's thread, but most of its keys start later, on threads of the client.
     *
     * <p>This default calls {@link #onStart} now, for up to 10,000 keys, so that it sees the caller's context. Override it to capture that
     * context instead: each trace then begins with its key, and a batch of any size keeps the context.
     *
     * @param operation what each key does
     * @param keyCount the number of keys
     * @return what takes the place of {@link #onStart} for each key. Its calls never overlap
     * @since 0.7.0
     */
    default Supplier<@Nullable OperationTrace> onBatchStart(final OperationKind operation, final int keyCount) {
        return new EarlyTraces(this, operation, keyCount);
    }

    /** Follows one operation. Read repairs, ring refreshes and probes are not part of it. */
    interface OperationTrace {
        /**
         * The id that each request of the operation carries to its node.
         *
         * @return 64 bits, unique enough to find the operation by them
         */
        long requestId();

        /**
         * A node answered a send, in time or late.
         *
         * @param node member name
         * @param request kind of request, one of the constants of {@link io.quorate.transport.ReplicaRequest}
         * @param latencyNs time since the send
         */
        void onReply(String node, byte request, long latencyNs);

        /**
         * A send ended without a valid reply, or the transport did not accept it.
         *
         * @param node member name
         * @param request kind of request, one of the constants of {@link io.quorate.transport.ReplicaRequest}
         * @param latencyNs time since the send
         * @param code failure code, one of the constants of {@link io.quorate.transport.ReplicaListener}
         */
        void onNoReply(String node, byte request, long latencyNs, int code);

        /**
         * The operation was slow. {@link #onEnd} follows.
         *
         * @param call where its time went; for a key of a batch, that of this key
         * @since 0.10.0
         */
        default void onSlow(final SlowCall call) {}

        /**
         * The caller has its answer. Late replies may follow.
         *
         * @param error the error that the caller gets, or null if the operation succeeded
         */
        void onEnd(@Nullable QuorateException error);
    }
}
