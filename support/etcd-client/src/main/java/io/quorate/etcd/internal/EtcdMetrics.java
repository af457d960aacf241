package io.quorate.etcd.internal;

import io.quorate.etcd.internal.rpc.ResponseHeader;
import io.quorate.etcd.internal.rpc.StatusResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;

/**
 * What a member tells everybody by its metrics, on the port of its clients. Up to 3.5, only they have its quota. Some releases tell their
 * status only to root, so that others learn even the size from here.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class EtcdMetrics {
    private static final Pattern ID = Pattern.compile("(?m)^etcd_server_id\\{server_id=\"([0-9a-f]{1,16})\"");
    private static final int HEX = 16;
    private static final int TIMEOUT_MS = 2_000;
    private static final int MAX_BYTES = 4 << 20;

    private final String text;

    private EtcdMetrics(final String text) {
        this.text = text;
    }

    /** {@return those of the first member of the options, which tell nothing if they cannot be read} It blocks for a few seconds at most. */
    public static EtcdMetrics read(final EtcdOptions options) {
        final EtcdOptions.Tls tls = options.tls();
        final Endpoint member = Endpoint.parse(options.servers().get(0));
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
                return new EtcdMetrics(new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8));
            } finally {
                request.disconnect();
            }
        } catch (final IOException | GeneralSecurityException e) {
            return new EtcdMetrics("");
        }
    }

    /** {@return the size from which the member takes no more writes, in bytes} */
    public OptionalLong quota() {
        final long bytes = number("etcd_server_quota_backend_bytes");
        return bytes > 0 ? OptionalLong.of(bytes) : OptionalLong.empty();
    }

    /** {@return the member's id, sizes and progress, if its size is told} There are no alarms, and the changes of leader stand for the term. */
    public Optional<StatusResponse> status() {
        final long size = number("etcd_mvcc_db_total_size_in_bytes");
        final Matcher id = ID.matcher(text);
        return size == 0
                ? Optional.empty()
                : Optional.of(StatusResponse.newBuilder()
                        .setHeader(ResponseHeader.newBuilder()
                                .setMemberId(id.find() ? Long.parseUnsignedLong(id.group(1), HEX) : 0))
                        .setDbSize(size)
                        .setDbSizeInUse(number("etcd_mvcc_db_total_size_in_use_in_bytes"))
                        .setRaftTerm(number("etcd_server_leader_changes_seen_total"))
                        .setRaftIndex(number("etcd_server_proposals_committed_total"))
                        .setRaftAppliedIndex(number("etcd_server_proposals_applied_total"))
                        .build());
    }

    /** Returns 0 if there is no such metric. */
    private long number(final String name) {
        final Matcher line = Pattern.compile("\n" + name + " ([0-9]+(\\.[0-9]+)?(e\\+[0-9]+)?)\n")
                .matcher(text);
        return line.find() ? (long) Double.parseDouble(line.group(1)) : 0;
    }
}
