package io.quorate.transactions.internal;

import io.quorate.error.ErrorDetails;
import io.quorate.error.ValidationException;
import io.quorate.ring.internal.CellNames;
import io.quorate.validation.KeyValuePolicy;
import org.jspecify.annotations.Nullable;

/**
 * What one transaction may hold. A cell must have room for two values, for the name of a primary, and for its commits.
 *
 * @param policy the client's
 */
public record Limits(KeyValuePolicy policy) {
    static final int MAX_KEYS = 100;
    static final int MAX_WRITTEN_BYTES = 4 << 20;

    /** Further commits wait until these are settled. */
    private static final int MAX_COMMITS = 8;

    private static final int NAMES_SHARE = 32;
    private static final int VALUE_EIGHTHS = 3;

    /** Throws if the key is no valid transactional key. */
    public Key keyOf(final byte[] bytes) {
        final int maxBytes = policy.maxKeyBytes() - CellNames.SUFFIX_BYTES;
        if (bytes.length > maxBytes) {
            throw refusal(
                    "a transactional key has " + bytes.length + " bytes, and may have " + maxBytes + ": shorten it");
        }
        refuse(policy.validateKey(bytes, 0, bytes.length));
        return new Key(bytes);
    }

    /** Throws if a transactional key cannot have this value. */
    public void checkValue(final Key key, final byte[] value) {
        final int maxBytes = policy.maxValueBytes() / Byte.SIZE * VALUE_EIGHTHS;
        if (value.length > maxBytes) {
            throw refusal("the value for transactional " + key + " has " + value.length + " bytes, and may have "
                    + maxBytes + ": split it over several keys");
        }
        refuse(policy.validateValue(value, 0, value.length));
    }

    void checkKeys(final int count, final long nameBytes) {
        if (count > MAX_KEYS) {
            throw refusal("a transaction may read and write " + MAX_KEYS + " keys, and this one has more: split it");
        }
        // One key alone is named in no other cell.
        if (count > 1 && nameBytes > maxNameBytes()) {
            throw refusal("the keys of a transaction may have " + maxNameBytes()
                    + " bytes together, and these have more: shorten them, or split it");
        }
    }

    void checkWritten(final long bytes) {
        if (bytes > MAX_WRITTEN_BYTES) {
            throw refusal(
                    "a transaction may write " + MAX_WRITTEN_BYTES + " bytes, and this one writes more: split it");
        }
    }

    boolean hasRoomForCommit(final Cell primary) {
        return primary.commits().size() < MAX_COMMITS && CellFormat.sizeOfCommits(primary) <= maxNameBytes();
    }

    private int maxNameBytes() {
        return policy.maxValueBytes() / NAMES_SHARE;
    }

    private static void refuse(final @Nullable String problem) {
        if (problem != null) {
            throw refusal(problem);
        }
    }

    private static ValidationException refusal(final String message) {
        return new ValidationException(message, ErrorDetails.PERMANENT);
    }
}
