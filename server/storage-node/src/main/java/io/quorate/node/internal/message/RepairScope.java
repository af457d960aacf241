package io.quorate.node.internal.message;

import io.quorate.node.HashTree;
import java.util.HexFormat;

/**
 * What a repair compares.
 *
 * <p><b>Threads.</b> Immutable. <b>Units.</b> Tokens are unsigned.
 *
 * @param firstToken first token of the range
 * @param lastToken last token of the range, included
 * @param readsAll whether to read every key, instead of only those where the {@link HashTree hash trees} differ
 */
public record RepairScope(long firstToken, long lastToken, boolean readsAll) {
    /** The whole ring, compared by hash trees. Scheduled repairs use this scope. */
    public static final RepairScope DEFAULT = new RepairScope(0, -1, false);

    /** Checks the order of the tokens. */
    public RepairScope {
        if (Long.compareUnsigned(firstToken, lastToken) > 0) {
            throw new IllegalArgumentException(
                    "the range begins at " + HexFormat.of().toHexDigits(firstToken) + ", after its end at "
                            + HexFormat.of().toHexDigits(lastToken) + ": name the lower token first");
        }
    }
}
