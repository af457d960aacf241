package io.quorate.etcd;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/** Finds the size from which etcd takes no more writes. Up to 3.5, only its metrics tell that, on the port of its clients. */
public final class EtcdQuota {
    private static final Pattern GAUGE =
            Pattern.compile("(?m)^etcd_server_quota_backend_bytes ([1-9][0-9]*(\\.[0-9]+)?(e\\+[0-9]+)?)$");
    private static final int TIMEOUT_MS = 2_000;
    private static final int MAX_BYTES = 4 << 20;

    private EtcdQuota() {}

    /** {@return the lowest quota of the members that tell one, in bytes} It blocks for a few seconds at most for each. */
    public static OptionalLong of(final EtcdOptions options) {
        return options.servers().stream()
                .flatMapToLong(server -> of(Endpoint.parse(server), options.tls()).stream())
                .min();
    }

    private static OptionalLong of(final Endpoint member, final EtcdOptions.@Nullable Tls tls) {
        try {
            final HttpURLConnection request = (HttpURLConnection)
                    URI.create((tls == null ? "http://" : "https://") + member.authority() + "/metrics")
                            .toURL()
                            .openConnection(Proxy.NO_PROXY);
            if (request instanceof HttpsURLConnection encrypted) {
                encrypted.setSSLSocketFactory(new EtcdCredentials(tls).ofHttp().getSocketFactory());
            }
            request.setInstanceFollowRedirects(false);
            request.setConnectTimeout(TIMEOUT_MS);
            request.setReadTimeout(TIMEOUT_MS);
            try (InputStream in = request.getInputStream()) {
                final Matcher gauge = GAUGE.matcher(new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8));
                return gauge.find() ? OptionalLong.of((long) Double.parseDouble(gauge.group(1))) : OptionalLong.empty();
            } finally {
                request.disconnect();
            }
        } catch (final IOException | GeneralSecurityException e) {
            return OptionalLong.empty();
        }
    }
}
