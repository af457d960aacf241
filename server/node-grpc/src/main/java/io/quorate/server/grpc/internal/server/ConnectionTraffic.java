package io.quorate.server.grpc.internal.server;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerTransportFilter;
import io.quorate.serving.internal.access.GuardedNode;
import io.quorate.serving.internal.access.NodeHandler;
import io.quorate.serving.internal.requests.ServerLoops;
import io.quorate.serving.internal.traffic.ClientConnection;
import io.quorate.transport.grpc.internal.wire.ClientHeaders;
import io.quorate.transport.internal.Introduction;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Gives each gRPC connection its counts, for its streams and single calls together. */
public final class ConnectionTraffic extends ServerTransportFilter {
    private static final Attributes.Key<ClientConnection> TRAFFIC = Attributes.Key.create("io.quorate.traffic");

    private final ServerLoops loops;

    public ConnectionTraffic(final ServerLoops loops) {
        this.loops = loops;
    }

    @Override
    public Attributes transportReady(final Attributes attributes) {
        return attributes.toBuilder()
                .set(TRAFFIC, loops.current().traffic().connect(attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)))
                .build();
    }

    @Override
    public void transportTerminated(final @Nullable Attributes attributes) {
        final ClientConnection traffic = attributes == null ? null : attributes.get(TRAFFIC);
        if (traffic != null) {
            traffic.close();
        }
    }

    /** The counts of a call's connection, which learn from the call who its client is. */
    static ClientConnection of(final ServerCall<?, ?> call, final Metadata headers, final NodeHandler node) {
        final ClientConnection traffic =
                Objects.requireNonNull(call.getAttributes().get(TRAFFIC), "the server was built without this filter");
        final Introduction client = ClientHeaders.clientIn(headers);
        if (client != null) {
            traffic.introduce(client, ClientHeaders.releaseIn(headers));
        }
        if (node instanceof GuardedNode guarded) {
            traffic.logIn(guarded.principal().name());
        }
        return traffic;
    }
}
