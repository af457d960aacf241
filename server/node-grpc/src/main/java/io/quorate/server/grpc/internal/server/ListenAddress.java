package io.quorate.server.grpc.internal.server;

import io.quorate.internal.net.PeerText;
import io.quorate.ring.internal.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

/**
 * The address that a server listens on: an unresolved host, and a port (0 picks a free one).
 *
 * @param at host and port
 */
public record ListenAddress(HostPort at) {
    public static ListenAddress parse(final String text) {
        try {
            return new ListenAddress(HostPort.parseListen(text));
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "listen=" + PeerText.clean(text)
                            + " must be host:port, or [address]:port for IPv6, with a port of 0 to 65535: for example 127.0.0.1:7000",
                    e);
        }
    }

    /**
     * Resolves the host.
     *
     * @throws IOException if the host is unknown
     * @throws IllegalArgumentException if other machines can reach it and that is not allowed
     */
    public InetSocketAddress resolve(final boolean allowNonLoopback) throws IOException {
        final InetAddress[] addresses = lookUp();
        if (!allowNonLoopback && isBeyondLoopback(addresses)) {
            throw new IllegalArgumentException("listen=" + at + " can be reached from other machines, and nothing is "
                    + "encrypted or authenticated: listen on 127.0.0.1, use TLS, or allow it with allowNonLoopback(true), on the "
                    + "command line --insecure-plaintext");
        }
        return new InetSocketAddress(addresses[0], at.port());
    }

    /**
     * Whether other machines can reach it.
     *
     * @throws IOException if the host is unknown
     */
    public boolean isBeyondLoopback() throws IOException {
        return isBeyondLoopback(lookUp());
    }

    private static boolean isBeyondLoopback(final InetAddress[] addresses) {
        return !Arrays.stream(addresses).allMatch(InetAddress::isLoopbackAddress);
    }

    private InetAddress[] lookUp() throws IOException {
        try {
            return InetAddress.getAllByName(at.host());
        } catch (final UnknownHostException e) {
            throw new IOException("cannot listen on " + at + ": the host is unknown", e);
        }
    }

    @Override
    public String toString() {
        return at.toString();
    }
}
