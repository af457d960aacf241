package io.quorate.node;

import io.quorate.transport.RefusalSink;
import org.jspecify.annotations.Nullable;

/**
 * Receives the refusal of a request.
 *
 * @deprecated use {@link RefusalSink}, which needs no storage node
 */
@Deprecated
public interface Refusals extends RefusalSink {

    @Override
    void fail(int fate, int code, @Nullable String detail);
}
