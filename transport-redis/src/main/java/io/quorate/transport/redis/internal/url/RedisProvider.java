package io.quorate.transport.redis.internal.url;

import io.quorate.engine.Replication;
import io.quorate.transport.Transport;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.Parameter;
import io.quorate.url.internal.Scheme;
import io.quorate.url.internal.TransportProvider;
import io.quorate.validation.KeyValuePolicy;
import java.nio.file.Path;
import java.util.Objects;

/** The transport of {@code quorate+redis://}. */
public final class RedisProvider implements TransportProvider {

    @Override
    public Scheme scheme() {
        return Scheme.REDIS;
    }

    @Override
    public Transport create(final ClientUrl url, final Replication replication, final KeyValuePolicy policy) {
        final RedisTransportOptions usual = RedisTransportOptions.DEFAULT;
        final String user = url.get(Parameter.REDIS_USER, String.class);
        final Path password = url.file(Parameter.REDIS_PASSWORD_FILE);
        if (user != null && password == null) {
            throw new IllegalArgumentException("redis-user=" + user + " needs a password: add redis-password-file");
        }
        final RedisTransportOptions.Tls tls = url.wantsTls()
                ? new RedisTransportOptions.Tls(
                        url.file(Parameter.TLS_CA), url.file(Parameter.TLS_CERT), url.file(Parameter.TLS_KEY))
                : null;
        return RedisTransport.create(new RedisTransportOptions(
                user,
                null,
                tls,
                Objects.requireNonNullElse(url.get(Parameter.REDIS_PREFIX, String.class), usual.keyPrefix()),
                Math.max(usual.maxKeyBytes(), policy.maxKeyBytes()),
                Math.max(usual.maxValueBytes(), policy.maxValueBytes()),
                usual.maxInFlight(),
                Objects.requireNonNullElse(
                        url.get(Parameter.EVENT_LOOP_THREADS, Integer.class), usual.eventLoopThreads()),
                usual.dialTimeoutNs(),
                usual.silenceNs(),
                password));
    }
}
