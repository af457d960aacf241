package io.quorate.transport.direct.internal.loop;

import org.jspecify.annotations.Nullable;

/** The place of a connection among those of several loops to one node. Called on the connection's loop. */
interface Role {
    /** Whether the client can do without the connection. */
    boolean isOptional();

    void pingPrimary();

    /** The present link of the node's primary connection. */
    @Nullable
    Link primaryLink();

    /** Called at least once per {@link EventLoop#TICK_NS}. */
    void onSweep();
}
