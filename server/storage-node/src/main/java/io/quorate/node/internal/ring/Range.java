package io.quorate.node.internal.ring;

import io.quorate.node.RingPlace;
import io.quorate.ring.RingSnapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A range of the ring.
 *
 * @param start its first {@link RingPlace}
 * @param end the first place after it; empty if it reaches to the end of the ring
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Range(byte[] start, byte[] end) {

    public static final Range ALL = of(0, -1);

    /** The range from one token to another one, both included and unsigned. */
    public static Range of(final long firstToken, final long lastToken) {
        return new Range(RingPlace.of(firstToken), lastToken == -1 ? new byte[0] : RingPlace.of(lastToken + 1));
    }

    /** The ranges of some slots of a ring, with neighbours joined. */
    public static List<Range> ofSlots(final RingSnapshot ring, final IntPredicate slots) {
        final List<Range> ranges = new ArrayList<>();
        final int last = ring.tokenCount() - 1;
        long from = 0;
        boolean open = false;
        // The ring wraps around: the first slot also holds the tokens after the last one.
        for (int i = 0; i <= last + 1; i++) {
            final int slot = i > last ? 0 : i;
            final long start = i == 0 ? 0 : ring.token(i - 1) + 1;
            if (i > 0 && start == 0) {
                break;
            }
            final boolean isChosen = slots.test(slot);
            if (isChosen && !open) {
                from = start;
            } else if (!isChosen && open && start != from) {
                ranges.add(new Range(RingPlace.of(from), RingPlace.of(start)));
            }
            open = isChosen;
        }
        if (open) {
            ranges.add(Range.of(from, -1));
        }
        return ranges;
    }

    public long firstToken() {
        return RingPlace.tokenOf(start);
    }

    public long lastToken() {
        return end.length == 0 ? -1 : RingPlace.tokenOf(end) - 1;
    }

    /** Like {@link #lastToken}, for a range that may end among the keys of a token. */
    public long tokenOfLastPlace() {
        return end.length > Long.BYTES ? RingPlace.tokenOf(end) : lastToken();
    }

    /** The places that are in both ranges; null if there are none. */
    public @Nullable Range overlap(final Range other) {
        final byte[] from = Arrays.compareUnsigned(start, other.start) > 0 ? start : other.start;
        final byte[] to = end.length > 0 && (other.end.length == 0 || Arrays.compareUnsigned(end, other.end) < 0)
                ? end
                : other.end;
        return to.length > 0 && Arrays.compareUnsigned(from, to) >= 0 ? null : new Range(from, to);
    }

    /** For operators: the first and the last token. */
    public String text() {
        return HexFormat.of().toHexDigits(firstToken()) + "-" + HexFormat.of().toHexDigits(lastToken());
    }

    /** Its approximate number of tokens. */
    public double tokenCount() {
        return 2.0 * ((lastToken() - firstToken()) >>> 1);
    }

    /** The two halves of a range of whole tokens; itself if it has only one. */
    public List<Range> halves() {
        final long middle = firstToken() + ((lastToken() - firstToken()) >>> 1);
        return middle == lastToken() ? List.of(this) : List.of(of(firstToken(), middle), of(middle + 1, lastToken()));
    }

    public boolean isWholeRing() {
        return firstToken() == 0 && lastToken() == -1;
    }

    /** The parts of some ranges that lie in this one. */
    public List<Range> clip(final List<Range> ranges) {
        final List<Range> clipped = new ArrayList<>();
        for (final Range range : ranges) {
            final long first =
                    Long.compareUnsigned(range.firstToken(), firstToken()) > 0 ? range.firstToken() : firstToken();
            final long last =
                    Long.compareUnsigned(range.lastToken(), lastToken()) < 0 ? range.lastToken() : lastToken();
            if (Long.compareUnsigned(first, last) <= 0) {
                clipped.add(of(first, last));
            }
        }
        return clipped;
    }
}
