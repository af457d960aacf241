package io.quorate.engine.internal.node;

import io.quorate.transport.ReplicaReply;
import org.jspecify.annotations.Nullable;

/** Takes the ends of questions for changes and of requests for pages, on any thread. */
public interface FeedReceiver {

    void onReply(long correlationId, ReplicaReply reply);

    void onFailure(long correlationId, int fate, int code, @Nullable String detail);
}
