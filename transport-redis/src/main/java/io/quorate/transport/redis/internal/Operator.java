package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RedisLimits;
import io.quorate.redis.internal.RedisThreads;
import io.quorate.redis.internal.RedisTls;
import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.redis.RedisTransportOptions;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Connects to servers for an operator's commands. */
public final class Operator implements AutoCloseable {
    /** Longest time that a command takes: a page of a busy server may. */
    static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private static final int MAX_REPLY_BYTES = 512 << 20;

    private final RedisTransportOptions options;
    private final @Nullable RedisTls tls;
    private final RedisThreads threads;
    private Forwarding forwarding = Forwarding.NONE;

    public Operator(final RedisTransportOptions options) {
        this.options = options;
        RedisRuntime.checkPasswordFile(options);
        this.tls = RedisRuntime.tls(options);
        this.threads = new RedisThreads("quorate-operator", 1);
    }

    Forwarding forwarding() {
        return forwarding;
    }

    void use(final Forwarding found) {
        forwarding = found;
    }

    /** Begins to connect. */
    public OperatorLink dial(final NodeDescriptor node) {
        final OperatorLink link = new OperatorLink(node, options.dialTimeoutNs());
        final RedisLimits limits = new RedisLimits(options.dialTimeoutNs(), TIMEOUT_NS, 1, MAX_REPLY_BYTES);
        try {
            threads.dial(RedisRuntime.server(forwarding.routeTo(node.address()), options, tls), limits, link);
        } catch (final IllegalArgumentException e) {
            link.onClosed(RedisFailure.UNUSABLE, String.valueOf(e.getMessage()));
        }
        return link;
    }

    @Override
    public void close() {
        threads.close();
    }
}
