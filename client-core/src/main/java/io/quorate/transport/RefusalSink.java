package io.quorate.transport;

import org.jspecify.annotations.Nullable;

/** Receives the refusal of a request, for example from a {@link RequestValidator}. */
public interface RefusalSink {

    /**
     * Fails the request.
     *
     * @param fate as in {@link ReplicaListener#onFailure}
     * @param code as in {@link ReplicaListener#onFailure}
     * @param detail as in {@link ReplicaListener#onFailure}
     */
    void fail(int fate, int code, @Nullable String detail);
}
