package io.quorate.transport.grpc.internal.client.message;

import io.grpc.Attributes;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * Traces one gRPC call: how far the request got, and whether the status came from the server.
 *
 * <p>Written by the thread that performs each step, read after the call has closed.
 *
 * <p>gRPC gets the trace from a factory in the call options, on the thread that starts the call. One factory serves all calls and finds the
 * trace in a thread-local. So calls can share their options, which are more expensive to create than the trace.
 */
public final class CallTrace extends ClientStreamTracer {
    private static final ThreadLocal<@Nullable CallTrace> STARTING = new ThreadLocal<>();

    /** Returns the trace of the call that the current thread is starting. */
    public static final ClientStreamTracer.Factory FACTORY = new ClientStreamTracer.Factory() {
        @Override
        public ClientStreamTracer newClientStreamTracer(final StreamInfo info, final Metadata headers) {
            final CallTrace starting = STARTING.get();
            if (starting == null) {
                // The call then finds its own trace unattached, and knows that there is no information.
                return new CallTrace();
            }
            starting.attached = true;
            return starting;
        }
    };

    private volatile boolean attached;
    private volatile boolean streamCreated;
    private volatile boolean headersSent;
    private volatile boolean trailersReceived;

    /** Call before starting the call, on the same thread. */
    public void starting() {
        STARTING.set(this);
    }

    /** Call after the start, to undo {@link #starting}. */
    public static void started() {
        // Keep the thread-local entry for the next call on this thread.
        STARTING.set(null);
    }

    /** False if the request never reached a connection. */
    boolean streamCreated() {
        return streamCreated || !attached;
    }

    /** False if no byte of the request had been passed to the operating system by now. */
    boolean headersSent() {
        return headersSent || !attached;
    }

    /** False if the status was created on the client side. */
    public boolean trailersReceived() {
        return trailersReceived;
    }

    @Override
    public void streamCreated(final Attributes transportAttributes, final Metadata headers) {
        streamCreated = true;
    }

    @Override
    public void outboundHeaders() {
        headersSent = true;
    }

    @Override
    public void inboundTrailers(final Metadata trailers) {
        trailersReceived = true;
    }
}
