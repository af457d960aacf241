package io.quorate.server.grpc.internal.server;

import io.quorate.node.NodeConfig;
import io.quorate.ring.internal.HostPort;
import io.quorate.serving.internal.access.MemberCertificate;
import io.quorate.serving.internal.access.PeerIdentity;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.internal.netty.GrpcCredentials;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that a node can log in to the other members with its certificate, before the node has a server. */
public final class OwnCertificate {
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";

    private OwnCertificate() {}

    /** Throws an {@link IllegalArgumentException} if the other members would not take the node for one of them. */
    public static void check(final @Nullable GrpcTls tls, final @Nullable Path access, final NodeConfig config) {
        final List<String> members = Stream.concat(config.members().stream(), config.former().stream())
                .map(member -> HostPort.parse(member.name()).host())
                .toList();
        if (tls == null || members.size() == 1) {
            return;
        }
        try (GrpcCredentials credentials = new GrpcCredentials(tls)) {
            final X509Certificate own = credentials.files().chain()[0];
            if (tls.ca() != null
                    && isOnlyForServers(own)
                    && !credentials.files().isAuthority(own)) {
                throw new IllegalArgumentException("the other members would refuse this node, since it logs in to them"
                        + " with " + tls.certificate() + ", whose extended key usage lacks clientAuth: use a"
                        + " certificate with both serverAuth and clientAuth");
            }
            if (access != null) {
                MemberCertificate.check(access, PeerIdentity.of(own), members);
            }
        }
    }

    /** A self-signed certificate is its own authority, and Java does not check an authority's usage. */
    private static boolean isOnlyForServers(final X509Certificate certificate) {
        try {
            final List<String> usages = certificate.getExtendedKeyUsage();
            return usages != null
                    && Collections.disjoint(usages, List.of(CLIENT_AUTH, ANY_USAGE))
                    && !certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal());
        } catch (final CertificateParsingException e) {
            throw new IllegalArgumentException("the extended key usage of the node's certificate is malformed", e);
        }
    }
}
