package io.quorate.serving.internal.access;

import java.nio.file.Path;
import java.util.List;

/** Tells before a node starts whether the other members will know it by its certificate. They are taken to have the same access file. */
public final class MemberCertificate {
    private MemberCertificate() {}

    /**
     * Throws an {@link IllegalArgumentException} if they will not, or if the file seems to restrict a member.
     *
     * @param own what the node's certificate says
     * @param hosts those of all members
     */
    public static void check(final Path access, final PeerIdentity own, final List<String> hosts) {
        try (AccessFile file = new AccessFile(access)) {
            for (final String host : hosts) {
                final Principal named = file.ofCertificate(host);
                if (named != null && !named.grant().includes(Role.ADMIN)) {
                    throw new IllegalArgumentException(
                            access + " restricts " + host + ", but that is a member's host, so"
                                    + " its certificate has the role admin: give that client a certificate with another first name");
                }
            }
            final String name = own.name();
            final Principal listed = name == null ? null : file.ofCertificate(name);
            // One that covers all members is taken to be the one that they share.
            if (name != null
                    && hosts.stream().noneMatch(own::belongsTo)
                    && !hosts.stream().allMatch(own::covers)
                    && (listed == null || !listed.grant().includes(Role.ADMIN))) {
                throw new IllegalArgumentException(
                        "the other members would refuse this node, since the principal of its"
                                + " certificate, " + name + ", is no member's host: add the line \"" + name
                                + " admin\" to " + access
                                + " on all nodes, or use a certificate whose first name is the node's advertised host");
            }
        }
    }
}
