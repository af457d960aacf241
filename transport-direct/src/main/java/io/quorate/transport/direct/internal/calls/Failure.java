package io.quorate.transport.direct.internal.calls;

import io.quorate.transport.ReplicaListener;

/**
 * How a request has ended without an answer.
 *
 * @param fate as in {@link ReplicaListener#onFailure}
 * @param code as in {@link ReplicaListener#onFailure}
 * @param detail as in {@link ReplicaListener#onFailure}
 */
record Failure(int fate, int code, String detail) {}
