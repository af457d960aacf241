package io.quorate.testkit.server.internal;

import io.quorate.target.TargetConfig;
import io.quorate.target.TargetEvents;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Configurations of targets for tests.
 *
 * <p><b>Threads.</b> Any.
 */
public final class TargetConfigs {

    /** The deadline of operations: far more than a server needs on a busy machine, even for its first one. */
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(60);
    private static final int IN_FLIGHT = 128;

    private TargetConfigs() {}

    /**
     * Creates a configuration.
     *
     * @param scheme the URL's scheme
     * @param servers the servers
     * @param options the options of the URL
     * @param user the user, who is their own password; or null
     * @param certificate the certificate to trust, or null for plaintext
     * @return the configuration
     */
    public static TargetConfig of(
            final String scheme,
            final List<String> servers,
            final Map<String, String> options,
            final @Nullable String user,
            final @Nullable TestCertificate certificate) {
        return of(scheme, servers, options, user, certificate, TIMEOUT);
    }

    /**
     * Creates a configuration with a deadline of its own.
     *
     * @param scheme the URL's scheme
     * @param servers the servers
     * @param options the options of the URL
     * @param user the user, who is their own password; or null
     * @param certificate the certificate to trust, or null for plaintext
     * @param timeout the deadline of operations
     * @return the configuration
     */
    public static TargetConfig of(
            final String scheme,
            final List<String> servers,
            final Map<String, String> options,
            final @Nullable String user,
            final @Nullable TestCertificate certificate,
            final Duration timeout) {
        return new TargetConfig(
                scheme,
                servers,
                "",
                options,
                user,
                user,
                certificate == null ? null : new TargetConfig.Tls(certificate.certificate(), null, null),
                timeout,
                CONNECT_TIMEOUT,
                IN_FLIGHT,
                TargetEvents.NONE,
                null);
    }
}
