package io.quorate.transport.grpc.internal.wire;

import io.quorate.transport.ReplicaListener;
import org.jspecify.annotations.Nullable;

/**
 * The failure of a send.
 *
 * @param fate one of the fates of {@link ReplicaListener}
 * @param code one of the {@code CODE_} constants of {@link ReplicaListener}
 * @param detail human-readable cause, safe to show
 */
public record Failure(int fate, int code, @Nullable String detail) {
    public static Failure notSent(final int code, final String detail) {
        return new Failure(ReplicaListener.NOT_SENT, code, detail);
    }

    public static Failure refused(final int code, final String detail) {
        return new Failure(ReplicaListener.REFUSED, code, detail);
    }

    public static Failure maybeApplied(final int code, final String detail) {
        return new Failure(ReplicaListener.MAYBE_APPLIED, code, detail);
    }

    /** The same failure, for a request that was surely not sent. */
    public Failure unsent() {
        return fate == ReplicaListener.NOT_SENT ? this : new Failure(ReplicaListener.NOT_SENT, code, detail);
    }

    /** The same failure, for a request that may have been sent. */
    public Failure inDoubt() {
        return fate == ReplicaListener.NOT_SENT ? new Failure(ReplicaListener.MAYBE_APPLIED, code, detail) : this;
    }
}
