package io.quorate.server.grpc.internal.server;

import io.quorate.node.NodeConfig;
import io.quorate.ring.internal.HostPort;
import io.quorate.serving.internal.access.MemberCertificate;
import io.quorate.serving.internal.access.PeerIdentity;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.internal.netty.GrpcCredentials;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a node's certificate for {@link MemberCertificate}, before the node has a server. */
public final class OwnCertificate {
    private OwnCertificate() {}

    /** Throws an {@link IllegalArgumentException} if the other members would not take the node for one of them. */
    public static void check(final @Nullable GrpcTls tls, final @Nullable Path access, final NodeConfig config) {
        final List<String> members = Stream.concat(config.members().stream(), config.former().stream())
                .map(member -> HostPort.parse(member.name()).host())
                .toList();
        if (tls != null && access != null && members.size() > 1) {
            try (GrpcCredentials credentials = new GrpcCredentials(tls)) {
                MemberCertificate.check(
                        access, PeerIdentity.of(credentials.files().chain()[0]), members);
            }
        }
    }
}
