package io.quorate.internal.tls;

import io.quorate.internal.net.PeerText;
import java.util.Locale;
import javax.net.ssl.SSLException;

/** Describes a failed TLS handshake: what is wrong, instead of what the TLS library could not do. */
public final class TlsCauses {
    private static final int MAX_DEPTH = 16;

    private TlsCauses() {}

    /**
     * The cause in words. What is wrong with a certificate stands in one of the last exceptions of the chain.
     *
     * @param failure what the TLS library threw
     * @return text that is safe to show
     */
    public static String of(final SSLException failure) {
        final StringBuilder all = new StringBuilder();
        String last = "";
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++) {
            last = cause.getMessage() == null ? last : cause.getMessage();
            all.append(last).append('\n');
            cause = cause.getCause();
        }
        return of(all.toString().toLowerCase(Locale.ROOT), PeerText.clean(last));
    }

    private static String of(final String lower, final String message) {
        if (lower.contains("not an ssl/tls record")) {
            return "the server does not speak TLS";
        }
        if (lower.contains("alert")) {
            // The server sends one of several alerts for this, some of them vague.
            return "the server refused this client's certificate, or requires one: " + message;
        }
        if (lower.contains("subject alternative") || lower.contains("no name matching")) {
            return "the server's certificate is not for this node: " + message;
        }
        if (lower.contains("notafter") || lower.contains("expired")) {
            return "the server's certificate has expired: " + message;
        }
        if (lower.contains("notbefore")) {
            return "the server's certificate is not valid yet: " + message;
        }
        if (lower.contains("certification path") || lower.contains("path does not chain")) {
            return "the server's certificate is not from a trusted CA: " + message;
        }
        return "the TLS handshake failed: " + message;
    }
}
