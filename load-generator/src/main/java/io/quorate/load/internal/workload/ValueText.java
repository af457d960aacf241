package io.quorate.load.internal.workload;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Fills values with letters, digits, hyphens and underscores: random ones, then one repeated byte.
 *
 * <p><b>Threads.</b> Immutable. <b>Allocation.</b> None.
 */
final class ValueText {

    private static final byte[] ALPHABET =
            "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".getBytes(StandardCharsets.US_ASCII);
    private static final int ALPHABET_BITS = 6;
    private static final int CHARS_PER_DRAW = 10;
    private static final long SALT = 0x76616C7565L;
    private static final byte REPEATED = 'A';
    private static final int PAIR_BITS = 2 * ALPHABET_BITS;
    private static final VarHandle PAIR = MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);

    /** Every two characters, the first in the low byte: half as many lookups and stores. */
    private static final short[] PAIRS = pairs();

    private final long seed;
    private final double compressible;

    ValueText(final long seed, final double compressible) {
        this.seed = Draws.mix(seed ^ SALT);
        this.compressible = compressible;
    }

    private static short[] pairs() {
        final short[] pairs = new short[1 << PAIR_BITS];
        for (int i = 0; i < pairs.length; i++) {
            pairs[i] = (short) (ALPHABET[i % ALPHABET.length] | ALPHABET[i / ALPHABET.length] << Byte.SIZE);
        }
        return pairs;
    }

    /** Fills a value from a place on; the share that repeats is at the end, and is one of the whole length. */
    void write(final long index, final byte[] into, final int from, final int length) {
        final int drawnUntil = length - (int) Math.min(length - from, Math.round(compressible * length));
        final long own = Draws.mix(seed + index);
        int at = from;
        for (; at <= drawnUntil - CHARS_PER_DRAW; at += CHARS_PER_DRAW) {
            final long bits = Draws.mix(own + (at - from));
            for (int i = 0; i < CHARS_PER_DRAW; i += 2) {
                PAIR.set(into, at + i, PAIRS[(int) (bits >>> (i * ALPHABET_BITS)) & (PAIRS.length - 1)]);
            }
        }
        for (long bits = Draws.mix(own + (at - from)); at < drawnUntil; bits >>>= ALPHABET_BITS) {
            into[at++] = ALPHABET[(int) bits & (ALPHABET.length - 1)];
        }
        Arrays.fill(into, drawnUntil, length, REPEATED);
    }
}
