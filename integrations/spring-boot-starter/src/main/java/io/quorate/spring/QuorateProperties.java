package io.quorate.spring;

import io.quorate.micrometer.MetricsDetail;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.ReadFanOut;
import io.quorate.quorum.WriteOrder;
import io.quorate.transport.IdleStrategy;
import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.DurationText;
import io.quorate.url.internal.Parameter;
import io.quorate.url.internal.Scheme;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.unit.DataSize;

/**
 * The properties below {@code quorate}. But for the first two, each is the URL's parameter of the same name. What is not set is null.
 *
 * @param url URL of the cluster, for example quorate://a:7001,b:7001. The other properties override its parameters.
 * @param metrics Which meters the client publishes. Default: basic.
 * @param dialTimeout How long a dial may take. Default: 5s.
 * @param connectInBackground Whether the application starts without waiting for its cluster. Default: true.
 * @param followNewHistory Whether the client changes to a cluster that has replaced its own, and so lost its data. Default: false.
 * @param replicationFactor N, the copies of each key. Default: the cluster's.
 * @param readQuorum R, the replicas that must answer a get. Default: a majority of N.
 * @param writeQuorum W, the replicas that must acknowledge a write. Default: a majority of N.
 * @param consistency Consistency level. Default: linearizable if the cluster is, otherwise quorum.
 * @param writeOrder What decides which of two writes of a key wins. Default: real-time.
 * @param readFanOut How many replicas a get asks. Default: all.
 * @param clientZone Zone of this client, whose replicas gets prefer.
 * @param largeValueBytes Size from which only one replica sends the value. Default: 512B.
 * @param hash Hash that places keys: xxh3-64, murmur3-32 or siphash-2-4. Default: the cluster's.
 * @param hashKeyFile File with the secret key of siphash-2-4.
 * @param vnodes Tokens per node on the ring. Default: the cluster's.
 * @param binary Whether keys and values may be any bytes, not only short ASCII. Default: true.
 * @param maxKeyBytes Longest key. Default: 256B.
 * @param maxValueBytes Longest value. Default: 1MB.
 * @param timeout Deadline of an operation, retries included. Default: 2s.
 * @param attemptTimeout Time without an answer after which a replica counts as silent. Default: a quarter of the timeout, at most 500ms.
 * @param maxRetries Retries per replica and phase. Default: 3.
 * @param retryBackoff Bound of the pause before the first retry. Default: 10ms.
 * @param maxRetryBackoff Bound of the pause before any retry. Default: 250ms.
 * @param ringRefreshInterval How often the client reads the ring. Default: 30s.
 * @param ringRefreshGap Shortest time between two readings of the ring. Default: 500ms.
 * @param probeDelay First pause before a lost node is dialled again. Default: 100ms.
 * @param maxProbeDelay Longest pause before a lost node is dialled again. Default: 2s.
 * @param failuresUntilSick Failures in a row that make a node unhealthy. Default: 3.
 * @param maxInFlight Most operations in flight. Default: 10000.
 * @param maxInFlightBytes Most bytes of keys and values in flight. Default: 64MB.
 * @param maxLingering Most decided operations that wait for late replies. Default: 4096.
 * @param maxPendingRepairs Most queued read repairs. Default: 1024.
 * @param repairsPerSecond Most read repairs per second. Default: 1000.
 * @param batchConcurrency Operations of one batch that run at a time. Default: 128.
 * @param clientName Name under which quorate top shows this client. Default: spring.application.name, or else the process and host.
 * @param slowCallThreshold Time from which a call is slow, and tells where its time went. Default: 100ms.
 * @param slowCallKeys Whether logs, spans and flight recordings show the key of a slow call. Default: false.
 * @param adaptiveWindow Whether the send window shrinks while the cluster is overloaded. Default: true.
 * @param eventLoopThreads Event loops of the transport. Default: half the processors, 1 to 4.
 * @param keepAliveTime How long a connection may be silent before a ping. Default: 20s.
 * @param keepAliveTimeout How long a ping may go unanswered before its connection counts as broken. Default: 5s.
 * @param tls Whether to encrypt connections. Any file for TLS implies it.
 * @param tlsCa File with the trusted CAs. Default: those that Java trusts.
 * @param tlsCert File with this client's certificate.
 * @param tlsKey File with the private key of the certificate.
 * @param tlsPasswordFile File with the password of PKCS #12 files.
 * @param tokenFile File with this client's token.
 * @param idle How the direct transport waits for replies. Default: sleep.
 * @param legacy What older gRPC servers do with timestamps: probe, honouring or stamping. Default: probe.
 * @param redisUser ACL user of Redis servers.
 * @param redisPasswordFile File with the password of Redis servers.
 * @param redisPrefix Prefix of the keys on Redis servers. Default: the cluster's.
 * @param nodes Nodes of an embedded cluster. Default: 3.
 */
@ConfigurationProperties(prefix = "quorate", ignoreUnknownFields = false)
record QuorateProperties(
        @Nullable String url,
        @Nullable MetricsDetail metrics,
        @Nullable Duration dialTimeout,
        @Nullable Boolean connectInBackground,
        @Nullable Boolean followNewHistory,
        @Nullable Integer replicationFactor,
        @Nullable Integer readQuorum,
        @Nullable Integer writeQuorum,
        @Nullable Consistency consistency,
        @Nullable WriteOrder writeOrder,
        @Nullable ReadFanOut readFanOut,
        @Nullable String clientZone,
        @Nullable DataSize largeValueBytes,
        @Nullable String hash,
        @Nullable Path hashKeyFile,
        @Nullable Integer vnodes,
        @Nullable Boolean binary,
        @Nullable DataSize maxKeyBytes,
        @Nullable DataSize maxValueBytes,
        @Nullable Duration timeout,
        @Nullable Duration attemptTimeout,
        @Nullable Integer maxRetries,
        @Nullable Duration retryBackoff,
        @Nullable Duration maxRetryBackoff,
        @Nullable Duration ringRefreshInterval,
        @Nullable Duration ringRefreshGap,
        @Nullable Duration probeDelay,
        @Nullable Duration maxProbeDelay,
        @Nullable Integer failuresUntilSick,
        @Nullable Integer maxInFlight,
        @Nullable DataSize maxInFlightBytes,
        @Nullable Integer maxLingering,
        @Nullable Integer maxPendingRepairs,
        @Nullable Integer repairsPerSecond,
        @Nullable Integer batchConcurrency,
        @Nullable String clientName,
        @Nullable Duration slowCallThreshold,
        @Nullable Boolean slowCallKeys,
        @Nullable Boolean adaptiveWindow,
        @Nullable Integer eventLoopThreads,
        @Nullable Duration keepAliveTime,
        @Nullable Duration keepAliveTimeout,
        @Nullable Boolean tls,
        @Nullable Path tlsCa,
        @Nullable Path tlsCert,
        @Nullable Path tlsKey,
        @Nullable Path tlsPasswordFile,
        @Nullable Path tokenFile,
        @Nullable IdleStrategy idle,
        @Nullable String legacy,
        @Nullable String redisUser,
        @Nullable Path redisPasswordFile,
        @Nullable String redisPrefix,
        @Nullable Integer nodes) {

    /** The URL with every property that is set as a parameter. */
    ClientUrl completeUrl(final String base) {
        ClientUrl complete = ClientUrl.parse(base);
        if (!complete.parameters().containsKey(Parameter.CONNECT_IN_BACKGROUND)) {
            complete = complete.with(Parameter.CONNECT_IN_BACKGROUND, "true");
        }
        for (final RecordComponent property : QuorateProperties.class.getRecordComponents()) {
            final Parameter parameter = Parameter.named(DataObjectPropertyName.toDashedForm(property.getName()));
            final Method accessor = property.getAccessor();
            ReflectionUtils.makeAccessible(accessor);
            final Object value = ReflectionUtils.invokeMethod(accessor, this);
            if (parameter != null) {
                complete = with(complete, parameter, value);
            }
        }
        return complete;
    }

    /** The URL with one property, if that is set. */
    private static ClientUrl with(final ClientUrl url, final Parameter parameter, final @Nullable Object value) {
        // An empty value is how a placeholder or a profile says "none".
        return value == null || value.toString().isEmpty() || isIgnored(parameter, url.scheme())
                ? url
                : url.with(parameter, text(value));
    }

    /** A test replaces only the URL, and inherits the properties for the application's real connections. */
    private static boolean isIgnored(final Parameter parameter, final Scheme scheme) {
        return scheme == Scheme.EMBEDDED && !parameter.schemes().contains(scheme);
    }

    private static String text(final Object value) {
        if (value instanceof Duration time) {
            return DurationText.of(time);
        }
        if (value instanceof Enum<?> choice) {
            return choice.name().replace('_', '-');
        }
        return value instanceof DataSize size ? Long.toString(size.toBytes()) : value.toString();
    }
}
