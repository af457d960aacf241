package io.quorate.url.internal;

import io.quorate.metrics.ClientListener;
import io.quorate.transport.Encryption;
import io.quorate.transport.Transport;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a URL's parameters for TLS and login from being dropped in silence when a program brings its own transport. */
public final class UrlSecurity {
    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.QuorateClient");

    private static final Set<Parameter> CREDENTIALS = EnumSet.of(
            Parameter.TLS_CA,
            Parameter.TLS_CERT,
            Parameter.TLS_KEY,
            Parameter.TLS_PASSWORD_FILE,
            Parameter.TOKEN_FILE,
            Parameter.REDIS_USER,
            Parameter.REDIS_PASSWORD_FILE);

    private UrlSecurity() {}

    /** Throws an {@link IllegalArgumentException} if the transport contradicts the URL, and warns if it may. */
    public static void check(final ClientUrl url, final Transport own, final ClientListener listener) {
        final boolean mayLackTls = url.wantsTls() && own.encryption() != Encryption.TLS;
        // Even a transport with TLS may trust other CAs than the URL, or log in as somebody else.
        final String unused = url.parameters().keySet().stream()
                .filter(given -> CREDENTIALS.contains(given) || (given == Parameter.TLS && mayLackTls))
                .map(given -> given == Parameter.TLS ? "tls=true" : given.text())
                .collect(Collectors.joining(", "));
        final String transport = "the " + own.getClass().getName() + " given to transport(...)";
        if (mayLackTls && own.encryption() == Encryption.NONE) {
            throw new IllegalArgumentException("the URL asks for TLS (" + unused + "), but " + transport
                    + " sends plaintext: set TLS in that transport's options, or leave out transport(...)");
        }
        if (!unused.isEmpty()) {
            warn(
                    listener,
                    transport + " does not use the URL's " + unused
                            + (mayLackTls ? ", and does not say whether it has TLS" : "")
                            + ": move that from the URL to the transport's options, or leave out transport(...)");
        }
    }

    private static void warn(final ClientListener listener, final String warning) {
        LOG.warn("configuration: {}", warning);
        try {
            listener.onConfigurationWarning(warning);
        } catch (final Throwable fault) {
            LOG.warn("listener threw in onConfigurationWarning", fault);
        }
    }
}
