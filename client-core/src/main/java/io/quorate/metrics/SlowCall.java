package io.quorate.metrics;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Where the time of a slow call went. Its text is one line, and never shows a value.
 *
 * <p><b>Threads.</b> Immutable. <b>Units.</b> Nanoseconds.
 *
 * @param kind the kind of operation
 * @param operation its own name, such as {@code increment} or {@code getAll}
 * @param key its key as text, escaped and truncated; for a batch, its slowest key, or null if none was slow; for a page of a scan, its prefix; for a transaction, its lowest key
 * @param showsKey whether its text, and so logs, spans and recordings, may show the key
 * @param keyCount the keys of a batch or a transaction; otherwise 1
 * @param latencyNs the time that the call took
 * @param hasFailed whether it ended with an error
 * @param parts what it waited for, the longest first; never empty
 * @since 0.10.0
 */
public record SlowCall(
        OperationKind kind,
        String operation,
        @Nullable String key,
        boolean showsKey,
        int keyCount,
        long latencyNs,
        boolean hasFailed,
        List<Part> parts) {
    /** What a call can wait for. */
    public enum Cause {
        /** The client's own threads, before a request was sent. */
        CLIENT,
        /** The send window, or another limit of the operations in flight. */
        SEND_WINDOW,
        /** The answer of a replica. A pause of this process after the send looks the same. */
        REPLICA,
        /** Requests that failed and were sent again, with the pauses between them. */
        RETRIES,
        /** Other clients that change the same atomic key. */
        RIVALS,
        /** The function of an update. */
        FUNCTION,
        /** The other keys of its batch. */
        OTHER_KEYS
    }

    /**
     * One thing that a call waited for.
     *
     * @param cause its kind
     * @param ns for how long in all
     * @param detail words that can follow the time, such as "for 10.0.0.4:7001 in its store"
     */
    public record Part(Cause cause, long ns, String detail) {
        @Override
        public String toString() {
            return TimeUnit.NANOSECONDS.toMillis(ns) + " ms " + detail;
        }
    }

    /** Copies and sorts the parts. */
    public SlowCall {
        parts = parts.stream()
                .sorted(Comparator.comparingLong(Part::ns).reversed())
                .toList();
    }

    /** {@return the cause whose parts took longest together} */
    public Cause cause() {
        return Collections.max(List.of(Cause.values()), Comparator.comparingLong(this::nsOf));
    }

    /**
     * Adds up the parts of one cause.
     *
     * @param cause any cause
     * @return 0 if the call did not wait for it
     */
    public long nsOf(final Cause cause) {
        return parts.stream()
                .filter(part -> part.cause() == cause)
                .mapToLong(Part::ns)
                .sum();
    }

    /** The account that logs, spans and recordings get. It leaves out further parts below a millisecond. */
    @Override
    public String toString() {
        final boolean isAtomic = kind == OperationKind.ATOMIC_GET || kind == OperationKind.ATOMIC_WRITE;
        final String shownKey = showsKey && key != null ? "key \"" + key + '"' : "";
        final StringJoiner text = new StringJoiner(
                "; ",
                (isAtomic ? "atomic " : "") + operation + subject(shownKey) + (hasFailed ? " failed after " : " took ")
                        + TimeUnit.NANOSECONDS.toMillis(latencyNs) + " ms: ",
                "");
        for (int i = 0;
                i < parts.size()
                        && (i == 0 || TimeUnit.NANOSECONDS.toMillis(parts.get(i).ns()) > 0);
                i++) {
            text.add(parts.get(i).toString());
        }
        return text.toString();
    }

    private String subject(final String shownKey) {
        if (keyCount == 1) {
            return shownKey.isEmpty() ? "" : " of " + shownKey;
        }
        return " of " + keyCount + " keys" + (shownKey.isEmpty() ? "" : ", by " + shownKey + ",");
    }
}
