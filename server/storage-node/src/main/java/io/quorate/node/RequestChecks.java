package io.quorate.node;

import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.RequestValidator;
import java.util.function.LongSupplier;

/**
 * Enforces the limits of a replica.
 *
 * @deprecated use {@link RequestValidator}, which does the same and needs no storage node
 */
@Deprecated
public final class RequestChecks {
    private final RequestValidator validator;

    /**
     * Creates the checks.
     *
     * @param maxKeyBytes longest key
     * @param maxValueBytes longest value
     * @param maxAheadMs as in {@link NodeConfig}
     * @param wallClock the replica's wall clock, in milliseconds since 1970
     */
    public RequestChecks(
            final int maxKeyBytes, final int maxValueBytes, final long maxAheadMs, final LongSupplier wallClock) {
        this.validator = new RequestValidator(maxKeyBytes, maxValueBytes, maxAheadMs, wallClock);
    }

    /**
     * Checks a read.
     *
     * @param request the request
     * @param reply takes the refusal
     * @param ringEpoch the replica's ring epoch
     * @return false if the request was refused
     */
    public boolean admitsRead(final ReplicaRequest request, final Refusals reply, final long ringEpoch) {
        return validator.admitsRead(request, reply, ringEpoch);
    }

    /**
     * Checks a store or repair.
     *
     * @param request the request
     * @param reply takes the refusal
     * @param ringEpoch the replica's ring epoch
     * @return false if the request was refused
     */
    public boolean admitsStore(final ReplicaRequest request, final Refusals reply, final long ringEpoch) {
        return validator.admitsStore(request, reply, ringEpoch);
    }

    /**
     * Refuses a request because of its kind.
     *
     * @param request the request
     * @param reply takes the refusal
     */
    public void refuseKind(final ReplicaRequest request, final Refusals reply) {
        validator.refuseKind(request, reply);
    }
}
