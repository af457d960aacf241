package io.quorate.engine.internal.atomic;

import io.quorate.quorum.internal.atomic.Entry;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The value of a lease's key: {@code lease of process 42, on web-1 since 2031-05-06T07:08:09Z, ID}. Only the ID at its
 * end identifies the holder, in every release. The rest is for operators.
 */
public final class LeaseValue {
    private static final int ID_CHARS = 36;
    private static final String START = "lease of process ";
    private static final String PROCESS = START + ProcessHandle.current().pid() + ", ";
    private static final byte[] START_BYTES = START.getBytes(StandardCharsets.US_ASCII);

    /** Formatting a time costs more than the rest of a claim, so the claims of one second share it. */
    private record Prefix(long second, String text) {}

    private static volatile Prefix latest = new Prefix(Long.MIN_VALUE, "");

    private LeaseValue() {}

    /** The value of a claim that begins now. */
    static byte[] of(final UUID id, final long nowMs) {
        final long second = TimeUnit.MILLISECONDS.toSeconds(nowMs);
        Prefix prefix = latest;
        if (prefix.second() != second) {
            prefix = new Prefix(
                    second, PROCESS + "on " + HostName.LOCAL + " since " + Instant.ofEpochSecond(second) + ", ");
            latest = prefix;
        }
        return (prefix.text() + id).getBytes(StandardCharsets.US_ASCII);
    }

    /** Without host and time, for a client whose limit on values has no room for them. */
    static byte[] shortOf(final UUID id) {
        return (PROCESS + id).getBytes(StandardCharsets.US_ASCII);
    }

    /** The value for a later claim of the same waiter. */
    static byte[] redated(final byte[] value, final UUID id, final long nowMs) {
        return value.length == PROCESS.length() + ID_CHARS ? value : of(id, nowMs);
    }

    /** Whether the entry is from a claim of the waiter that has the value {@code own}, at whatever time. */
    static boolean isOwn(final @Nullable Entry present, final byte[] own) {
        if (present == null || present.value().length < ID_CHARS) {
            return false;
        }
        final byte[] held = present.value();
        return Arrays.equals(held, held.length - ID_CHARS, held.length, own, own.length - ID_CHARS, own.length);
    }

    /** Returns null if the value is no holder's. */
    static @Nullable UUID idOf(final byte[] value) {
        final int start = Math.max(0, value.length - ID_CHARS);
        try {
            return UUID.fromString(new String(value, start, value.length - start, StandardCharsets.US_ASCII));
        } catch (final IllegalArgumentException e) {
            return null;
        }
    }

    /** Whether a client of any release has written this value for a lease. */
    public static boolean isLease(final byte[] value) {
        return Arrays.mismatch(value, START_BYTES) == START_BYTES.length && idOf(value) != null;
    }
}
