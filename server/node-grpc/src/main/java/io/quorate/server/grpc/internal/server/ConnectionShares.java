package io.quorate.server.grpc.internal.server;

import io.grpc.Attributes;
import io.grpc.ServerTransportFilter;
import io.quorate.serving.internal.requests.ServerLoops;
import io.quorate.serving.internal.requests.Share;
import java.util.Objects;

/** Gives each gRPC connection its share of the event loop, for its streams and single calls together. */
public final class ConnectionShares extends ServerTransportFilter {

    private static final Attributes.Key<Share> SHARE = Attributes.Key.create("io.quorate.share");

    private final ServerLoops loops;

    public ConnectionShares(final ServerLoops loops) {
        this.loops = loops;
    }

    @Override
    public Attributes transportReady(final Attributes attributes) {
        return attributes.toBuilder().set(SHARE, new Share(loops.current())).build();
    }

    static Share of(final Attributes attributes) {
        return Objects.requireNonNull(attributes.get(SHARE), "the server was built without this filter");
    }
}
