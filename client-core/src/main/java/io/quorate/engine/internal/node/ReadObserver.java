package io.quorate.engine.internal.node;

import io.quorate.transport.ReplicaReply;

/** Hears what each replica answers to one get, also after its decision. */
public interface ReadObserver {

    /** Runs on the get's shard, and must not block. {@code kind} is that of the request. */
    void onReply(Node node, byte kind, ReplicaReply reply);
}
