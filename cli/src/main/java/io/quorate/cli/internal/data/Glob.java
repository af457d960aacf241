package io.quorate.cli.internal.data;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** A pattern in the form that Redis's SCAN takes: {@code *}, {@code ?}, {@code [a-z]}, {@code [^a]} and the backslash, each on single bytes. */
final class Glob {
    private static final int BYTES = 256;

    /** Stands for any number of bytes. */
    private static final BitSet STAR = new BitSet();

    /** The bytes that each place may have. */
    private final List<BitSet> places = new ArrayList<>();

    private final byte[] text;
    private int at;

    /** Throws an {@link IllegalArgumentException} for a class without its end, or without bytes. */
    Glob(final byte[] text) {
        this.text = text;
        while (at < text.length) {
            places.add(nextPlace());
        }
    }

    private BitSet nextPlace() {
        if (skips('*')) {
            return STAR;
        }
        final BitSet bytes = new BitSet();
        if (skips('?')) {
            bytes.set(0, BYTES);
        } else if (skips('[')) {
            readClass(bytes);
        } else {
            bytes.set(nextByte());
        }
        return bytes;
    }

    private void readClass(final BitSet bytes) {
        final boolean isNegated = skips('^');
        while (!skips(']')) {
            final int first = nextByte();
            final int last = skips('-') ? nextByte() : first;
            bytes.set(Math.min(first, last), Math.max(first, last) + 1);
        }
        if (isNegated) {
            bytes.flip(0, BYTES);
        }
        if (bytes.isEmpty()) {
            throw new IllegalArgumentException("its [ ] match nothing: write \\[ for the bracket itself");
        }
    }

    private boolean skips(final char wanted) {
        final boolean isNext = at < text.length && text[at] == wanted;
        at += isNext ? 1 : 0;
        return isNext;
    }

    private int nextByte() {
        skips('\\');
        if (at == text.length) {
            throw new IllegalArgumentException(
                    "it ends after a \\ or within [ ]: write \\\\, \\[ and \\- for these characters themselves");
        }
        return Byte.toUnsignedInt(text[at++]);
    }

    /** What all matches begin with. */
    byte[] prefix() {
        final ByteArrayOutputStream prefix = new ByteArrayOutputStream();
        places.stream()
                .takeWhile(place -> place.cardinality() == 1)
                .forEach(place -> prefix.write(place.nextSetBit(0)));
        return prefix.toByteArray();
    }

    /** Only the last star is ever tried again, so no pattern takes long. */
    boolean matches(final byte[] name) {
        int place = 0;
        int afterStar = -1;
        int starEnd = 0;
        for (int i = 0; i < name.length; ) {
            if (isStar(place)) {
                afterStar = ++place;
                starEnd = i;
            } else if (place < places.size() && places.get(place).get(Byte.toUnsignedInt(name[i]))) {
                place++;
                i++;
            } else if (afterStar >= 0) {
                place = afterStar;
                i = ++starEnd;
            } else {
                return false;
            }
        }
        while (isStar(place)) {
            place++;
        }
        return place == places.size();
    }

    private boolean isStar(final int place) {
        return place < places.size() && places.get(place).isEmpty();
    }
}
