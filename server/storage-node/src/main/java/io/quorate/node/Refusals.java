package io.quorate.node;

import org.jspecify.annotations.Nullable;

/** Takes the refusal of a request. */
public interface Refusals {

    /**
     * Fails the request.
     *
     * @param fate as in {@link io.quorate.transport.ReplicaListener#onFailure}
     * @param code as in {@link io.quorate.transport.ReplicaListener#onFailure}
     * @param detail as in {@link io.quorate.transport.ReplicaListener#onFailure}
     */
    void fail(int fate, int code, @Nullable String detail);
}
