package io.quorate.node;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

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
    /** The whole ring, by the hash trees: what nodes do by themselves. */
    public static final RepairScope DEFAULT = new RepairScope(0, -1, false);

    /** Checks the order of the tokens. */
    public RepairScope {
        if (Long.compareUnsigned(firstToken, lastToken) > 0) {
            throw new IllegalArgumentException(
                    "the range begins at " + HexFormat.of().toHexDigits(firstToken) + ", after its end at "
                            + HexFormat.of().toHexDigits(lastToken) + ": name the lower token first");
        }
    }

    boolean isWholeRing() {
        return firstToken == 0 && lastToken == -1;
    }

    /** What lies in this scope of some ranges. */
    List<PullPlan.Range> clip(final List<PullPlan.Range> ranges) {
        final List<PullPlan.Range> clipped = new ArrayList<>();
        for (final PullPlan.Range range : ranges) {
            final long first =
                    Long.compareUnsigned(range.firstToken(), firstToken) > 0 ? range.firstToken() : firstToken;
            final long last = Long.compareUnsigned(range.lastToken(), lastToken) < 0 ? range.lastToken() : lastToken;
            if (Long.compareUnsigned(first, last) <= 0) {
                clipped.add(PullPlan.Range.of(first, last));
            }
        }
        return clipped;
    }
}
