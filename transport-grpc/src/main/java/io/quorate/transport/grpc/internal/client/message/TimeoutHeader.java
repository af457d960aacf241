package io.quorate.transport.grpc.internal.client.message;

import io.grpc.Metadata;
import java.util.concurrent.TimeUnit;

/**
 * Sends a call's timeout to the server in gRPC's standard header.
 *
 * <p>For calls with a deadline, gRPC writes this header itself, with nanosecond precision. No two values are then equal, so each is sent in full
 * and evicts another header from the HPACK table. Whole milliseconds, rounded up, are the same for most calls and take one byte.
 * {@code DeadlineSweep} enforces the deadline on this side.
 *
 * <p>Thread-safe; racing threads may format the text twice.
 */
public final class TimeoutHeader {
    private static final Metadata.Key<String> NAME = Metadata.Key.of("grpc-timeout", Metadata.ASCII_STRING_MARSHALLER);
    /** The format allows at most eight digits. */
    private static final long MAX_MS = 99_999_999;

    private volatile Made last = new Made(1, "1m");

    /** Creates the headers for the remaining time, which must be positive. */
    public Metadata of(final long remainingNs) {
        final Metadata headers = new Metadata();
        headers.put(NAME, text(remainingNs));
        return headers;
    }

    private String text(final long remainingNs) {
        final long ms = Math.min(MAX_MS, (remainingNs - 1) / TimeUnit.MILLISECONDS.toNanos(1) + 1);
        final Made known = last;
        if (known.ms == ms) {
            return known.text;
        }
        final String text = Long.toString(ms) + 'm';
        last = new Made(ms, text);
        return text;
    }

    private record Made(long ms, String text) {}
}
