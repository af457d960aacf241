package io.quorate.transport.redis;

import io.quorate.engine.internal.Upkeep;
import io.quorate.engine.internal.scan.NameLister;
import io.quorate.redis.internal.RedisServer;
import io.quorate.ring.NodeDescriptor;
import io.quorate.time.Env;
import io.quorate.transport.DialTimeout;
import io.quorate.transport.Encryption;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import io.quorate.transport.redis.internal.ClientSweeps;
import io.quorate.transport.redis.internal.RedisNames;
import io.quorate.transport.redis.internal.RedisRuntime;
import org.jspecify.annotations.Nullable;

/**
 * A transport to independent Redis or Valkey servers, each of which is a replica. {@link RedisRing} makes them members of a ring.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #close()} blocks. Callbacks run on the event loops, or on the calling thread inside {@code send}.
 * Deadlines use {@link System#nanoTime()}, like {@link io.quorate.time.SystemEnv}.
 *
 * <p><b>Allocation.</b> None per request by this class; Netty allocates a few bytes per batch, and each connection some kilobytes per second.
 *
 * <p><b>Errors.</b> The listener gets a readable cause if a server cannot be reached or cannot be a replica. Text from servers is truncated and
 * has no control characters.
 *
 * <p><b>Guarantee.</b> Stores are atomic: a script on the server compares versions, and checks that the server still has the data that it had
 * when it was dialled. A server that lost its data gives no further answer, nor does one that the other members know to be
 * replaced, or started from an old copy of its files. Requests are never repeated unless the server said that it has not
 * executed them.
 */
public final class RedisTransport implements Transport {
    private final RedisTransportOptions options;
    private final RedisRuntime runtime;

    private RedisTransport(final RedisTransportOptions options) {
        this.options = options;
        this.runtime = new RedisRuntime(options);
    }

    /**
     * Creates a transport.
     *
     * @param options the options, the same for all servers
     * @return a new transport, to be closed by the caller
     * @throws IllegalArgumentException if the password file or a file for TLS cannot be used
     */
    public static RedisTransport create(final RedisTransportOptions options) {
        return new RedisTransport(options);
    }

    @Override
    public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
        return runtime.open(node, listener);
    }

    @Override
    public <T> @Nullable T unwrap(final Class<T> type) {
        final NameLister lister = (replication, env) -> new RedisNames(replication, options, env);
        if (type == Upkeep.class) {
            return type.cast((Upkeep) this::beginSweeps);
        }
        return type == NameLister.class ? type.cast(lister) : null;
    }

    private Runnable beginSweeps(final Upkeep.Client client, final Env env) {
        return ClientSweeps.begin(runtime, client, env, members -> new RedisSweep(client.placement(), options, env)
                .run(members, line -> {}));
    }

    /** {@return 6379} */
    @Override
    public int defaultPort() {
        return RedisServer.DEFAULT_PORT;
    }

    @Override
    public Encryption encryption() {
        return options.tls() == null ? Encryption.NONE : Encryption.TLS;
    }

    @Override
    public DialTimeout dialTimeout() {
        return runtime.dialTimeout();
    }

    @Override
    public boolean onTransportThread() {
        return runtime.onTransportThread();
    }

    /** {@inheritDoc} Waits up to 5 seconds for its threads, except when called from a callback, which cannot wait for itself. */
    @Override
    public void close() {
        runtime.close();
    }
}
