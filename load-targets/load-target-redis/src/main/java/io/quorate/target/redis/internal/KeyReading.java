package io.quorate.target.redis.internal;

import io.lettuce.core.protocol.CommandType;
import io.quorate.target.internal.SourceKey;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The commands that read one key. Each step sends some, and the next step uses their replies. It learns the size before it asks for the value, since
 * Redis would stall on a huge one, and this process could not hold it.
 */
final class KeyReading {
    private static final int SHORT_REPLY = 1_024;

    /** The least that an element takes as JSON: two quotes, and a comma or a colon. */
    private static final int LEAST_ELEMENT_BYTES = 3;

    /** More than Redis spends on an element beside its bytes. */
    private static final int MOST_OVERHEAD_BYTES = 128;

    /** More than its allocator rounds up. */
    private static final int MOST_ROUNDING = 4;

    private static final int HEAP_BYTES_PER_ELEMENT = 32;
    private static final long NO_TTL = -1;
    private static final long NO_KEY = -2;

    private final byte[] name;
    private final SourceServer server;
    private final int maxBytes;
    private final FlatReply typeReply;
    private String type = "";
    private @Nullable FlatReply length;
    private @Nullable FlatReply usage;
    private @Nullable FlatReply ttl;
    private @Nullable FlatReply value;

    KeyReading(final byte[] name, final SourceServer server, final int maxBytes) {
        this.name = name;
        this.server = server;
        this.maxBytes = maxBytes;
        this.typeReply = server.send(CommandType.TYPE, SHORT_REPLY, name);
    }

    byte[] name() {
        return name;
    }

    void askForLength() {
        type = typeReply.text();
        length = switch (type) {
            case SourceKey.STRING -> server.send(CommandType.STRLEN, 0, name);
            case SourceKey.HASH -> server.send(CommandType.HLEN, 0, name);
            case SourceKey.LIST -> server.send(CommandType.LLEN, 0, name);
            case SourceKey.SET -> server.send(CommandType.SCARD, 0, name);
            default -> null;
        };
    }

    /** A few elements may be huge. Redis goes through all to answer, so this follows their count. */
    void askForUsage() {
        if (!isString() && mayFit()) {
            usage = server.send(CommandType.MEMORY, 0, "USAGE", name, "SAMPLES", 0);
        }
    }

    private boolean isString() {
        return type.equals(SourceKey.STRING);
    }

    /** Bytes of a string, or elements of another type. */
    private long count() {
        return length == null ? 0 : length.number() * (type.equals(SourceKey.HASH) ? 2 : 1);
    }

    private boolean mayFit() {
        if (length == null || count() * (isString() ? 1 : LEAST_ELEMENT_BYTES) > maxBytes) {
            return false;
        }
        return usage == null
                || usage.number() - MOST_OVERHEAD_BYTES * count() <= (long) MOST_ROUNDING * maxBytes + SHORT_REPLY;
    }

    /** About how much memory its value will take here. */
    long expectedBytes() {
        if (!mayFit()) {
            return 0;
        }
        return usage == null ? count() : usage.number() + HEAP_BYTES_PER_ELEMENT * count();
    }

    /** Before the values of its round, behind which the reply would come late. */
    void askForTtl() {
        ttl = server.send(CommandType.PTTL, 0, name);
    }

    void askForValue() {
        if (mayFit()) {
            value = switch (type) {
                // Unlike GET, this is bounded even if the value has grown since.
                case SourceKey.STRING -> server.send(CommandType.GETRANGE, maxBytes, name, 0, maxBytes);
                case SourceKey.HASH -> server.send(CommandType.HGETALL, maxBytes, name);
                case SourceKey.LIST -> server.send(CommandType.LRANGE, maxBytes, name, 0, -1);
                default -> server.send(CommandType.SMEMBERS, maxBytes, name);
            };
        }
    }

    boolean isGone() {
        return type.equals("none") || Objects.requireNonNull(ttl).number() == NO_KEY;
    }

    /** Whether it was deleted or got another type between the steps. Redis answers for an absent key as for an empty one. */
    boolean hasChanged() {
        if (length != null && length.hasError()) {
            return true;
        }
        if (value == null || value.isTooLarge()) {
            return false;
        }
        return value.hasError()
                || value.strings().isEmpty()
                || (isString() && value.strings().get(0).length == 0 && count() > 0);
    }

    /** It gives the value away. */
    SourceKey take() {
        final FlatReply left = Objects.requireNonNull(ttl);
        final List<byte[]> parts = value == null || value.isTooLarge() ? null : value.strings();
        value = null;
        return new SourceKey(
                name,
                type,
                parts,
                left.number() == NO_TTL
                        ? SourceKey.NEVER
                        : left.arrivalMs() + Math.min(left.number(), Long.MAX_VALUE / 2));
    }
}
