package io.quorate.cache;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A warning that every request may cause. It is logged once a minute. */
final class RareWarning {
    private static final Logger LOG = LoggerFactory.getLogger(QuorateCacheManager.class);
    private static final long GAP_NS = TimeUnit.MINUTES.toNanos(1);

    private final AtomicLong nextNs = new AtomicLong(System.nanoTime());

    void log(final String problem, final @Nullable String cause) {
        final long dueNs = nextNs.get();
        final long nowNs = System.nanoTime();
        if (nowNs - dueNs >= 0 && nextNs.compareAndSet(dueNs, nowNs + GAP_NS)) {
            LOG.warn("{}: {}", problem, cause);
        }
    }
}
