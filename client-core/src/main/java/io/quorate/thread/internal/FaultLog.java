package io.quorate.thread.internal;

import org.slf4j.Logger;

/**
 * Logs an error on a path that must continue regardless.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Errors.</b> Never throws, even if logging itself fails or memory runs out: a transport must still release
 * what it holds.
 */
public final class FaultLog {
    private FaultLog() {}

    /**
     * Logs an error if possible.
     *
     * @param log the logger
     * @param message what failed
     * @param fault the error
     */
    public static void error(final Logger log, final String message, final Throwable fault) {
        try {
            log.error(message, fault);
        } catch (final Throwable lost) {
            // Logging failed too; there is no other way to report it.
        }
    }
}
