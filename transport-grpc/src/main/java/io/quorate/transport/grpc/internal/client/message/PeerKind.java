package io.quorate.transport.grpc.internal.client.message;

import io.quorate.transport.Capabilities;

/**
 * The kind of server at the other end of a connection.
 *
 * @param older whether it is an older server, not a Quorate node
 * @param capabilities its capabilities, bits of {@link Capabilities}
 */
public record PeerKind(boolean older, long capabilities) {
    public static final PeerKind HONOURING = new PeerKind(true, 0);
    public static final PeerKind STAMPING = new PeerKind(true, Capabilities.OWN_TIMESTAMPS);

    /** Creates the kind of a Quorate node. Ignores capability bits that this client does not know. */
    public static PeerKind quorate(final long told) {
        return new PeerKind(false, told & Capabilities.QUORATE_NODE);
    }

    public boolean stamping() {
        return Capabilities.has(capabilities, Capabilities.OWN_TIMESTAMPS);
    }

    public boolean can(final long wanted) {
        return Capabilities.has(capabilities, wanted);
    }

    @Override
    public String toString() {
        if (!older) {
            return "a Quorate node";
        }
        return stamping() ? "an older server that stamps on its own clock" : "an older server that keeps timestamps";
    }
}
