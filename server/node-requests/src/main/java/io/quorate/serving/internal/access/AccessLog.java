package io.quorate.serving.internal.access;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts refusals, logs some of them, and logs every action that needs the role admin to the logger {@value #AUDIT}. Thread-safe. */
public final class AccessLog {
    static final String AUDIT = "io.quorate.audit";

    private static final Logger LOG = LoggerFactory.getLogger(AccessLog.class);
    private static final Logger AUDIT_LOG = LoggerFactory.getLogger(AUDIT);
    private static final long LOG_GAP_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int MAX_REPEATERS = 64;

    private final Set<List<String>> repeaters = new HashSet<>();
    private final LongAdder denied = new LongAdder();
    private final LongAdder unauthenticated = new LongAdder();
    private final AtomicLong nextLogNs = new AtomicLong(System.nanoTime());

    /** An authenticated client lacks the right for a request. */
    void denied(final String refusal) {
        denied.increment();
        log(refusal);
    }

    /** A client has failed to authenticate. */
    void unauthenticated(final String refusal) {
        unauthenticated.increment();
        log(refusal);
    }

    void admin(final String principal, final String address, final String action) {
        AUDIT_LOG.info("{} from {}: {}", principal, address, action);
    }

    /** For a call that is repeated each second: logs it once for each connection. */
    synchronized void adminOnce(final String principal, final String address, final String action) {
        if (repeaters.size() == MAX_REPEATERS) {
            repeaters.clear();
        }
        if (repeaters.add(List.of(principal, address, action))) {
            admin(principal, address, action);
        }
    }

    public long deniedCount() {
        return denied.sum();
    }

    public long unauthenticatedCount() {
        return unauthenticated.sum();
    }

    /** Logs at most one refusal in ten seconds, since clients try again. */
    private void log(final String refusal) {
        final long nowNs = System.nanoTime();
        final long next = nextLogNs.get();
        if (nowNs - next >= 0 && nextLogNs.compareAndSet(next, nowNs + LOG_GAP_NS)) {
            LOG.warn(
                    "refused: {} ({} requests and {} logins were refused so far)",
                    refusal,
                    deniedCount(),
                    unauthenticatedCount());
        }
    }
}
