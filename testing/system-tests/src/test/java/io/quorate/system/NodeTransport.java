package io.quorate.system;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.transport.Transport;
import io.quorate.transport.direct.DirectTls;
import io.quorate.transport.direct.DirectTransport;
import io.quorate.transport.direct.DirectTransportOptions;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The transports that reach Quorate nodes, so that one test can use both on one cluster. */
public enum NodeTransport {
    GRPC("quorate+grpc://") {
        @Override
        public Transport create(final Duration dialTimeout, final @Nullable GrpcTls tls, final @Nullable Path token) {
            final GrpcTransportOptions.Builder options =
                    GrpcTransportOptions.builder().dialTimeout(dialTimeout);
            if (tls != null) {
                options.tls(tls);
            }
            if (token != null) {
                options.tokenFile(token);
            }
            return GrpcTransport.create(options.build());
        }

        @Override
        Transport create(final int loops) {
            return GrpcTransport.create(GrpcTransportOptions.builder()
                    .dialTimeout(PATIENT)
                    .eventLoopThreads(loops)
                    .build());
        }
    },
    DIRECT("quorate://") {
        @Override
        public Transport create(final Duration dialTimeout, final @Nullable GrpcTls tls, final @Nullable Path token) {
            final DirectTransportOptions.Builder options =
                    DirectTransportOptions.builder().dialTimeout(dialTimeout);
            if (tls != null) {
                options.tls(new DirectTls(tls.ca(), tls.certificate(), tls.key(), tls.passwordFile()));
            }
            if (token != null) {
                options.tokenFile(token);
            }
            return DirectTransport.create(options.build());
        }

        @Override
        Transport create(final int loops) {
            return DirectTransport.create(DirectTransportOptions.builder()
                    .dialTimeout(PATIENT)
                    .eventLoopThreads(loops)
                    .build());
        }
    };

    private static final Duration PATIENT = Duration.ofSeconds(60);
    private static final String PROPERTY = "quorate.test.transport";

    private final String scheme;

    NodeTransport(final String scheme) {
        this.scheme = scheme;
    }

    /** For tests that are not about a transport: direct, as users are told, unless {@value #PROPERTY} says otherwise. */
    public static NodeTransport chosen() {
        return named(System.getProperty(PROPERTY, "direct"));
    }

    static NodeTransport named(final String name) {
        return switch (name) {
            case "direct" -> DIRECT;
            case "grpc" -> GRPC;
            default -> throw new IllegalArgumentException("-D" + PROPERTY + "=" + name + " must be direct or grpc");
        };
    }

    /** The URL of servers that are separated by commas. */
    public String url(final String target) {
        return scheme + target;
    }

    /** Creates the transport; without TLS files, it sends plaintext. */
    public abstract Transport create(Duration dialTimeout, @Nullable GrpcTls tls, @Nullable Path token);

    abstract Transport create(int loops);

    /** Settings of a client without a URL, which a busy machine does not keep from connecting. */
    public QuorateClientBuilder client(final String target) {
        return client(target, null, null);
    }

    /** The same with so many event loops. */
    public QuorateClientBuilder client(final String target, final int loops) {
        return QuorateClient.builder().target(target).transport(create(loops)).dialTimeout(PATIENT);
    }

    /** The same with TLS, and perhaps a token. */
    public QuorateClientBuilder client(final String target, final @Nullable GrpcTls tls, final @Nullable Path token) {
        return QuorateClient.builder()
                .target(target)
                .transport(create(PATIENT, tls, token))
                .dialTimeout(PATIENT);
    }

    /** The argument that selects it on the command line. */
    public String option() {
        return "--transport=" + name().toLowerCase(Locale.ROOT);
    }
}
