package io.quorate.transport.direct.internal.dial;

import io.quorate.internal.net.PeerText;
import io.quorate.internal.tls.TlsCauses;
import io.quorate.transport.internal.frame.FrameFormatException;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.util.Locale;
import javax.net.ssl.SSLException;

/** Says in words why a dial has failed or a connection has broken. */
public final class Causes {

    public static final String CLOSED = "connection closed by the peer";

    private Causes() {}

    public static String of(final Throwable cause) {
        final String message = PeerText.clean(cause.getMessage());
        final String lower = message.toLowerCase(Locale.ROOT);
        if (cause instanceof ProtocolException) {
            return String.valueOf(cause.getMessage());
        }
        if (cause instanceof final SSLException failure) {
            return TlsCauses.of(failure);
        }
        if (cause instanceof FrameFormatException) {
            return "a malformed frame: " + message;
        }
        if (cause instanceof UnknownHostException) {
            return "unknown host: " + message;
        }
        if (cause instanceof NoRouteToHostException) {
            return "no route to host";
        }
        if (cause instanceof EOFException) {
            return CLOSED;
        }
        if (lower.contains("connection refused")) {
            return "connection refused";
        }
        if (lower.contains("connection reset") || lower.contains("broken pipe")) {
            return "connection reset by the peer";
        }
        if (cause instanceof ConnectException) {
            return "cannot connect: " + message;
        }
        return cause instanceof IOException && !message.isEmpty() ? message : PeerText.clean(cause.toString());
    }
}
