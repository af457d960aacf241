package io.quorate.target.internal;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A key of a {@link KeySource}.
 *
 * @param type as Redis names it
 * @param parts the one value of a string, the elements of a list or a set, or the fields and values of a hash in turn; null if the value is too
 *     large, or has another type
 * @param expiresAtMs by the clock of this machine, so that of the source does not matter
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record SourceKey(byte[] name, String type, @Nullable List<byte[]> parts, long expiresAtMs) {
    public static final long NEVER = Long.MAX_VALUE;

    public static final String STRING = "string";
    public static final String HASH = "hash";
    public static final String LIST = "list";
    public static final String SET = "set";

    /** The types whose values are read. */
    public static final Set<String> TYPES = Set.of(STRING, HASH, LIST, SET);
}
