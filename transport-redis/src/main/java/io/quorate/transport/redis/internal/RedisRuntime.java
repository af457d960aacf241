package io.quorate.transport.redis.internal;

import io.quorate.internal.files.Secrets;
import io.quorate.redis.internal.RedisServer;
import io.quorate.redis.internal.RedisThreads;
import io.quorate.redis.internal.RedisTls;
import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.DialTimeout;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.internal.Backlog;
import io.quorate.transport.internal.SilenceWatch;
import io.quorate.transport.redis.RedisTransportOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What the connections of one transport share. Thread-safe. */
public final class RedisRuntime implements AutoCloseable {
    /** As in the other transports, but with space for a few of the largest values. */
    private static final long BACKLOG_BYTES = 64 << 20;

    private static final long BACKLOG_VALUES = 4;

    private final RedisTransportOptions options;
    private final @Nullable RedisTls tls;
    private final RedisThreads threads;
    private final Set<RedisReplica> replicas = ConcurrentHashMap.newKeySet();
    private final Witnesses witnesses = new Witnesses();
    private final ServerClocks clocks = new ServerClocks();
    private final SilenceWatch.Alarm alarm = new SilenceWatch.Alarm();
    private final Backlog backlog;
    private final DialTimeout dialTimeout;
    private volatile boolean closed;

    public RedisRuntime(final RedisTransportOptions options) {
        this.options = options;
        this.dialTimeout = new DialTimeout(options.dialTimeoutNs(), RedisTransportOptions.DEFAULT.dialTimeoutNs());
        this.backlog = new Backlog(Math.max(BACKLOG_BYTES, BACKLOG_VALUES * options.maxValueBytes()), System::nanoTime);
        checkPasswordFile(options);
        this.tls = tls(options);
        this.threads = new RedisThreads("quorate-redis", options.eventLoopThreads());
    }

    /** So that a wrong path fails at once, not as a server that cannot be reached. */
    static void checkPasswordFile(final RedisTransportOptions options) {
        final Path file = options.passwordFile();
        if (file != null) {
            try {
                Secrets.read(file);
            } catch (final IOException e) {
                throw new IllegalArgumentException(e.getMessage(), e);
            }
        }
    }

    static @Nullable RedisTls tls(final RedisTransportOptions options) {
        final RedisTransportOptions.Tls files = options.tls();
        return files == null ? null : RedisTls.of(files.ca(), files.certificate(), files.key());
    }

    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        final RedisReplica replica = new RedisReplica(this, node, listener);
        replicas.add(replica);
        if (closed) {
            replica.close();
        }
        return replica;
    }

    public DialTimeout dialTimeout() {
        return dialTimeout;
    }

    public boolean onTransportThread() {
        return threads.isCurrent();
    }

    /** Waits up to 5 seconds for its threads, except when called from a callback, which cannot wait for itself. */
    @Override
    public void close() {
        closed = true;
        replicas.forEach(RedisReplica::close);
        threads.close();
    }

    RedisTransportOptions options() {
        return options;
    }

    /** Where its connections lead, connected or not. */
    List<String> addresses() {
        return replicas.stream().map(RedisReplica::address).toList();
    }

    /** Whether a server has lately counted atomic keys that have no value, or one that expires. */
    boolean hasDyingKeys() {
        return replicas.stream().anyMatch(RedisReplica::hasDyingKeys);
    }

    ServerClocks clocks() {
        return clocks;
    }

    Witnesses witnesses() {
        return witnesses;
    }

    RedisThreads threads() {
        return threads;
    }

    RedisServer server(final String address) {
        return server(address, options, tls);
    }

    static RedisServer server(final String address, final RedisTransportOptions options, final @Nullable RedisTls tls) {
        final RedisServer parsed = RedisServer.parse(address);
        return new RedisServer(
                parsed.host(), parsed.port(), options.user(), options.password(), tls, 0, options.passwordFile());
    }

    void unregister(final RedisReplica replica) {
        replicas.remove(replica);
    }

    SilenceWatch.Alarm alarm() {
        return alarm;
    }

    Backlog backlog() {
        return backlog;
    }
}
