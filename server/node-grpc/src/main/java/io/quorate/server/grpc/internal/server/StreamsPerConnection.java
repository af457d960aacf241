package io.quorate.server.grpc.internal.server;

import io.grpc.Attributes;
import io.grpc.ServerTransportFilter;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the streams of each connection. Their limit bounds how much one client can request at a time. */
public final class StreamsPerConnection extends ServerTransportFilter {
    /** A client normally has one; a few more do no harm. */
    static final int MAX = 4;

    private static final Attributes.Key<AtomicInteger> COUNT = Attributes.Key.create("io.quorate.streams");

    @Override
    public Attributes transportReady(final Attributes attributes) {
        return attributes.toBuilder().set(COUNT, new AtomicInteger()).build();
    }

    /** The stream count of a call's connection. */
    static AtomicInteger of(final Attributes attributes) {
        final AtomicInteger count = attributes.get(COUNT);
        if (count == null) {
            throw new IllegalStateException("the server was built without this filter");
        }
        return count;
    }
}
