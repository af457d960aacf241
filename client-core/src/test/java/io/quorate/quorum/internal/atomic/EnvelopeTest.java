package io.quorate.quorum.internal.atomic;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.transport.AtomicStates;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class EnvelopeTest {

    private static final long SEED = Long.getLong("quorate.seed", System.nanoTime());
    private static final Version FIRST = new Version(0x0102, 0x0304_0001);

    private final SplittableRandom random = new SplittableRandom(SEED);

    private Version anyVersion() {
        return new Version(random.nextLong(), random.nextLong());
    }

    private Envelope anyEnvelope(final int valueBytes) {
        final byte[] value = new byte[valueBytes];
        random.nextBytes(value);
        final long expiry = random.nextLong();
        final int attempts = random.nextBoolean() ? Lineage.MAX_ATTEMPTS : random.nextInt(3);
        final Lineage lineage =
                new Lineage(Stream.generate(this::anyVersion).limit(attempts).toList(), anyVersion());
        return new Envelope(random.nextInt(4) == 0 ? null : new Entry(value, anyVersion(), expiry), lineage, expiry);
    }

    /** Stored states have this form for good. */
    @Test
    void shouldKeepFormatOneWhenAStateIsEncoded() {
        final Envelope state =
                new Envelope(new Entry(new byte[] {'v'}, FIRST, 5), new Lineage(List.of(FIRST), new Version(1, 2)), 5);

        assertEquals(
                "01" + "0000000000000005" + "01" + "00000000000001020000000003040001"
                        + "00000000000000010000000000000002" + "01" + "00000000000001020000000003040001" + "76",
                HexFormat.of().formatHex(state.encode()));
    }

    @Test
    void shouldReadBackTheSameWhenAnyStateIsEncoded() {
        for (int i = 0; i < 500; i++) {
            final int valueBytes = random.nextInt(100);
            final Envelope state = anyEnvelope(valueBytes);
            final byte[] bytes = state.encode();

            final Envelope read = Envelope.decode(bytes);

            assertEquals(state.lineage(), read.lineage(), "seed " + SEED);
            assertArrayEquals(bytes, read.encode(), "seed " + SEED);
            assertEquals(state.expiresAtMs(), AtomicStates.expiresAtMs(bytes), "seed " + SEED);
            assertTrue(bytes.length <= valueBytes + AtomicStates.MAX_OVERHEAD_BYTES, "seed " + SEED);
        }
    }

    @Test
    void shouldRefuseOrReadWithoutThrowingWhenBytesAreDamaged() {
        int refused = 0;
        for (int i = 0; i < 5_000; i++) {
            final byte[] whole = anyEnvelope(random.nextInt(10)).encode();
            whole[random.nextInt(Math.min(50, whole.length))] ^= (byte) random.nextInt(256);
            final byte[] bytes =
                    Arrays.copyOf(whole, random.nextBoolean() ? whole.length : random.nextInt(whole.length));

            final Envelope read = assertDoesNotThrow(() -> Envelope.decode(bytes), "seed " + SEED);

            refused += read == null ? 1 : 0;
            assertTrue(read == null || read.encode().length == bytes.length, "seed " + SEED);
        }
        assertTrue(refused > 0, "seed " + SEED);
    }

    @Test
    void shouldRaiseTheFloorWhenALineageForgetsAnAttempt() {
        Lineage lineage = new Lineage(List.of(), Version.NONE);
        final List<Version> attempts = IntStream.rangeClosed(1, Lineage.MAX_ATTEMPTS + 1)
                .mapToObj(writer -> Ballots.nextStep(Ballots.of(HybridLogicalClock.of(writer, 0), writer << 16)))
                .toList();
        for (final Version attempt : attempts) {
            lineage = lineage.with(attempt, true);
        }
        assertEquals(new Lineage(attempts.subList(1, attempts.size()), attempts.get(0)), lineage);

        final Version late = new Version(HybridLogicalClock.of(2 * Lineage.MEMORY_MS, 0), 1);

        assertEquals(new Lineage(List.of(late), attempts.get(Lineage.MAX_ATTEMPTS)), lineage.with(late, true));
    }
}
