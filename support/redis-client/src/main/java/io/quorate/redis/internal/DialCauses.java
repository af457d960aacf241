package io.quorate.redis.internal;

import io.netty.handler.ssl.NotSslRecordException;
import io.quorate.internal.libraries.Thrown;
import io.quorate.internal.net.PeerText;
import java.net.ConnectException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;

/** Turns exceptions of a connection into words. */
final class DialCauses {
    private DialCauses() {}

    static String text(final Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof NotSslRecordException) {
                return "the server does not speak TLS on this port: use redis:// or valkey://";
            }
            if (cause instanceof SSLException) {
                return "TLS failed: " + PeerText.clean(Thrown.text(cause));
            }
            if (cause instanceof UnknownHostException) {
                return "unknown host";
            }
            if (cause instanceof ConnectException) {
                return "connection refused: is the server running?";
            }
        }
        return PeerText.clean(Thrown.text(thrown));
    }
}
