package io.quorate.transport.grpc.internal.client;

import io.quorate.transport.grpc.GrpcTransportOptions;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Detects a server that no longer answers although its connection looks healthy. Thread-safe. */
final class SignsOfLife {
    /**
     * The connection is given up after this many consecutive calls without an answer, if they span at least the keepalive time plus its timeout.
     */
    private static final int SILENT_CALLS = 3;

    private final long maxSilenceNs;
    private final AtomicInteger silentCalls = new AtomicInteger();
    private final AtomicLong silentSinceNs = new AtomicLong();

    SignsOfLife(final GrpcTransportOptions options) {
        this.maxSilenceNs = options.keepAliveTimeNs() + options.keepAliveTimeoutNs();
    }

    /** Records an answer. */
    void seen() {
        if (silentCalls.get() != 0) {
            silentCalls.set(0);
        }
    }

    /** Records a timed-out call. Returns why the connection must be given up, or null. */
    @Nullable
    String missed(final long nowNs) {
        if (silentCalls.getAndIncrement() == 0) {
            silentSinceNs.set(nowNs);
            return null;
        }
        return silentCalls.get() >= SILENT_CALLS && nowNs - silentSinceNs.get() >= maxSilenceNs
                ? "no sign of life for " + TimeUnit.NANOSECONDS.toMillis(nowNs - silentSinceNs.get()) + " ms"
                : null;
    }
}
