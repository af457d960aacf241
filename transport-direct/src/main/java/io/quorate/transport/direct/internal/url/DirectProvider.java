package io.quorate.transport.direct.internal.url;

import io.quorate.engine.Replication;
import io.quorate.transport.IdleStrategy;
import io.quorate.transport.Transport;
import io.quorate.transport.direct.DirectTls;
import io.quorate.transport.direct.DirectTransport;
import io.quorate.transport.direct.DirectTransportOptions;
import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.Parameter;
import io.quorate.url.internal.Scheme;
import io.quorate.url.internal.TransportProvider;
import io.quorate.validation.KeyValuePolicy;
import java.nio.file.Path;
import java.time.Duration;

/** The transport of {@code quorate://}. */
public final class DirectProvider implements TransportProvider {

    @Override
    public Scheme scheme() {
        return Scheme.DIRECT;
    }

    @Override
    public Transport create(final ClientUrl url, final Replication replication, final KeyValuePolicy policy) {
        final DirectTransportOptions.Builder options = DirectTransportOptions.builder()
                .idleStrategy(url.choice(Parameter.IDLE, IdleStrategy.SLEEP))
                .maxMessageBytes(
                        TransportProvider.messageBytes(policy, DirectTransportOptions.DEFAULT.maxMessageBytes()));
        url.ifSet(Parameter.EVENT_LOOP_THREADS, Integer.class, options::eventLoopThreads);
        url.ifSet(Parameter.KEEP_ALIVE_TIME, Duration.class, options::keepAliveTime);
        url.ifSet(Parameter.KEEP_ALIVE_TIMEOUT, Duration.class, options::keepAliveTimeout);
        if (url.wantsTls()) {
            options.tls(new DirectTls(
                    url.file(Parameter.TLS_CA),
                    url.file(Parameter.TLS_CERT),
                    url.file(Parameter.TLS_KEY),
                    url.file(Parameter.TLS_PASSWORD_FILE)));
        }
        final Path token = url.file(Parameter.TOKEN_FILE);
        if (token != null) {
            options.tokenFile(token);
        }
        return DirectTransport.create(options.build());
    }
}
