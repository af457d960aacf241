package io.quorate.engine.internal.atomic;

import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.internal.fields.LeaseShape;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The value of a lease's key: {@code lease of process 42, on web-1 since 2031-05-06T07:08:09Z, ID}. Only the ID at its
 * end identifies the holder, in every release. A holder with a text has {@code token 123, text TEXT, } before the ID.
 * The rest is for operators.
 *
 * <p><b>Threads.</b> One at a time; the static methods on any.
 */
public final class LeaseValue {

    private static final int MAX_TEXT_BYTES = 256;
    private static final int ID_CHARS = 36;
    private static final String PROCESS =
            LeaseShape.START + ProcessHandle.current().pid() + ", ";
    private static final byte[] START_BYTES = LeaseShape.START.getBytes(StandardCharsets.US_ASCII);
    private static final Pattern PUBLISHED =
            Pattern.compile(", token (\\d{1,18}|[1-8]\\d{18}), text (.*), .{36}\\z", Pattern.DOTALL);

    /** What a holder tells its followers. */
    public record Published(String text, long token) {}

    /** Formatting a time costs more than the rest of a claim, so the claims of one second share it. */
    private record Prefix(long second, String text) {}

    private static volatile Prefix latest = new Prefix(Long.MIN_VALUE, "");

    private final UUID id;
    private final @Nullable String text;
    private final boolean hasHost;

    /** Without a text, the bytes that the policy has checked serve for the claim too. */
    private byte @Nullable [] encoded;

    private String encodedPrefix = "";

    /** {@code hasHost} is false where a limit on values leaves no room for host and time. */
    LeaseValue(final UUID id, final @Nullable String text, final boolean hasHost) {
        this.id = id;
        this.text = text;
        this.hasHost = hasHost;
    }

    UUID id() {
        return id;
    }

    /** Returns the text, or throws {@link IllegalArgumentException}. */
    public static String checkedText(final String text) {
        final int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_TEXT_BYTES) {
            throw new IllegalArgumentException("the lease's text has " + bytes + " bytes, but at most " + MAX_TEXT_BYTES
                    + " fit: put it into a key of its own, and publish that key's name");
        }
        for (final int letter : text.codePoints().toArray()) {
            if (Character.isISOControl(letter) || Character.getType(letter) == Character.SURROGATE) {
                throw new IllegalArgumentException(String.format(
                        "the lease's text has the character U+%04X, but must be one printable line: remove it",
                        letter));
            }
        }
        return text;
    }

    /** The value of a claim. */
    byte[] encode(final long nowMs, final long token) {
        final String prefix = hasHost ? prefixAt(nowMs) : PROCESS;
        if (encoded == null || text != null || !prefix.equals(encodedPrefix)) {
            final String published = text == null ? "" : "token " + token + ", text " + text + ", ";
            encoded = (prefix + published + id).getBytes(StandardCharsets.UTF_8);
            encodedPrefix = prefix;
        }
        return encoded;
    }

    private static String prefixAt(final long nowMs) {
        final long second = TimeUnit.MILLISECONDS.toSeconds(nowMs);
        Prefix prefix = latest;
        if (prefix.second() != second) {
            final String host = HostName.LOCAL.replaceAll("\\P{ASCII}", "?");
            prefix = new Prefix(second, PROCESS + "on " + host + " since " + Instant.ofEpochSecond(second) + ", ");
            latest = prefix;
        }
        return prefix.text();
    }

    /** Whether the entry is from a claim of this waiter, at whatever time. */
    boolean isIn(final @Nullable Entry present) {
        return present != null && id.equals(idOf(present.value()));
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

    /** Returns null unless the value is that of a holder with a text. */
    public static @Nullable Published publishedIn(final byte[] value) {
        final Matcher found = PUBLISHED.matcher(new String(value, StandardCharsets.UTF_8));
        return hasFormOfLease(value) && found.find()
                ? new Published(found.group(2), Long.parseLong(found.group(1)))
                : null;
    }

    /** Whether a client of any release has written this for a lease. Every lease expires. */
    public static boolean isLease(final byte[] value, final long expiresAtMs) {
        return expiresAtMs != AtomicStates.NEVER && hasFormOfLease(value);
    }

    static boolean hasFormOfLease(final byte[] value) {
        return Arrays.mismatch(value, START_BYTES) == START_BYTES.length && idOf(value) != null;
    }
}
