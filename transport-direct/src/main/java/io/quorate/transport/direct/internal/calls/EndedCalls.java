package io.quorate.transport.direct.internal.calls;

import io.quorate.transport.ReplicaListener;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Calls that have failed, kept until their queues are consistent, since a callback may send. For one thread. */
final class EndedCalls {

    private long[] correlationIds = new long[0];
    private @Nullable Failure[] failures = new Failure[0];
    private int count;

    /** Before any call is ended: running out of memory in the middle would lose callbacks. */
    void makeSpace(final int more) {
        if (count + more > correlationIds.length) {
            final int size = 2 * (count + more);
            failures = Arrays.copyOf(failures, size);
            correlationIds = Arrays.copyOf(correlationIds, size);
        }
    }

    void add(final long correlationId, final Failure failure) {
        correlationIds[count] = correlationId;
        failures[count++] = failure;
    }

    /** The listener must not throw. */
    void tell(final ReplicaListener listener) {
        for (int i = 0; i < count; i++) {
            final Failure failure = Objects.requireNonNull(failures[i]);
            failures[i] = null;
            listener.onFailure(correlationIds[i], failure.fate(), failure.code(), failure.detail());
        }
        count = 0;
    }
}
