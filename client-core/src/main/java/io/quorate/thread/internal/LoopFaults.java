package io.quorate.thread.internal;

import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Reports the faults that an event loop or timer survives. It has to survive, or calls would never end. But whether the
 * process may continue after an {@link Error} is the application's decision, so its default handler for uncaught
 * exceptions gets each one.
 *
 * <p><b>Threads.</b> That of the loop. <b>Errors.</b> Never throws.
 */
public final class LoopFaults {

    /** A persistent fault recurs with every pass, and its log must not fill the disk. */
    private static final long LOG_GAP_NS = TimeUnit.SECONDS.toNanos(1);

    private final Class<?> loop;
    private long count;
    private long loggedNs;

    /** {@code loop} names the logger. */
    public LoopFaults(final Class<?> loop) {
        this.loop = loop;
    }

    public void report(final String message, final Throwable fault, final long nowNs) {
        try {
            if (count++ == 0 || nowNs - loggedNs >= LOG_GAP_NS) {
                loggedNs = nowNs;
                LoggerFactory.getLogger(loop).error("{} (fault {} of this thread)", message, count, fault);
            }
        } catch (final Throwable lost) {
            // The handler may still work.
        }
        try {
            final Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
            if (handler != null && fault instanceof Error) {
                handler.uncaughtException(Thread.currentThread(), fault);
            }
        } catch (final Throwable lost) {
            // The JVM ignores what such a handler throws, too.
        }
    }
}
