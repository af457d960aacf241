package io.quorate.transport.grpc.internal.url;

import io.quorate.engine.Replication;
import io.quorate.transport.Transport;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.LegacyServers;
import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.Parameter;
import io.quorate.url.internal.Scheme;
import io.quorate.url.internal.TransportProvider;
import io.quorate.validation.KeyValuePolicy;
import java.nio.file.Path;
import java.time.Duration;

/** The transport of {@code quorate+grpc://}. */
public final class GrpcProvider implements TransportProvider {

    @Override
    public Scheme scheme() {
        return Scheme.GRPC;
    }

    @Override
    public Transport create(final ClientUrl url, final Replication replication, final KeyValuePolicy policy) {
        final int messageBytes =
                TransportProvider.messageBytes(policy, GrpcTransportOptions.DEFAULT.maxInboundMessageBytes());
        final GrpcTransportOptions.Builder options = GrpcTransportOptions.builder()
                .legacyServers(url.choice(Parameter.LEGACY, LegacyServers.PROBE))
                .maxInboundMessageBytes(messageBytes)
                .maxOutboundMessageBytes(messageBytes);
        url.ifSet(Parameter.EVENT_LOOP_THREADS, Integer.class, options::eventLoopThreads);
        url.ifSet(Parameter.KEEP_ALIVE_TIME, Duration.class, options::keepAliveTime);
        url.ifSet(Parameter.KEEP_ALIVE_TIMEOUT, Duration.class, options::keepAliveTimeout);
        if (url.wantsTls()) {
            options.tls(new GrpcTls(
                    url.file(Parameter.TLS_CA),
                    url.file(Parameter.TLS_CERT),
                    url.file(Parameter.TLS_KEY),
                    url.file(Parameter.TLS_PASSWORD_FILE)));
        }
        final Path token = url.file(Parameter.TOKEN_FILE);
        if (token != null) {
            options.tokenFile(token);
        }
        return GrpcTransport.create(options.build());
    }
}
