package io.quorate.testkit.internal;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Forwards to another listener, then throws an undeclared checked exception, as Kotlin and Scala code may. A transport must lose nothing
 * because of that.
 *
 * <p><b>Threads.</b> As the other listener.
 */
public final class ThrowingListener implements ReplicaListener {
    private final ReplicaListener told;

    /**
     * Creates a listener that always throws.
     *
     * @param told is told everything first
     */
    public ThrowingListener(final ReplicaListener told) {
        this.told = told;
    }

    @Override
    public void onReply(final long correlationId, final ReplicaReply reply) {
        told.onReply(correlationId, reply);
        throwUndeclared(new IOException("thrown on a reply"));
    }

    @Override
    public void onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
        told.onFailure(correlationId, fate, code, detail);
        throwUndeclared(new IOException("thrown on a failure"));
    }

    @Override
    public void onState(final NodeDescriptor node, final int state, final @Nullable String detail) {
        told.onState(node, state, detail);
        throwUndeclared(new IOException("thrown on a change of state"));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the compiler takes T for an unchecked exception
    private static <T extends Throwable> void throwUndeclared(final Throwable thrown) throws T {
        throw (T) thrown;
    }
}
