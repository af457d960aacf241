package io.quorate.transport.internal.packet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.frame.FrameFormatException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class PacketsTest {

    @Property(tries = 60)
    void shouldReadEveryPacketWhenTheNetworkCutsThemAnywhere(@ForAll final long seed) {
        final Random random = new Random(seed);
        final byte[] bytes = Conversations.of(random, 200_000);
        final List<String> whole = PacketFuzz.read(bytes, bytes.length);

        assertEquals(Conversations.PACKETS, whole.size(), whole::toString);
        assertFalse(whole.get(whole.size() - 1).startsWith("refused"), whole::toString);
        assertEquals(whole, PacketFuzz.read(bytes, 1 + random.nextInt(7)));
        assertEquals(whole, PacketFuzz.read(bytes, 1 + random.nextInt(100_000)));
    }

    @Property
    void shouldRefuseOrReadTheSameWhenBytesAreDamaged(@ForAll final long seed) {
        final Random random = new Random(seed);
        final byte[] bytes = Conversations.of(random, 100);
        for (int i = random.nextInt(4); i >= 0; i--) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        }

        PacketFuzz.fuzzerTestOneInput(bytes);
    }

    @Test
    void shouldWriteTheBytesOfTheSpecificationWhenItGreets() {
        final HexFormat hex = HexFormat.of();

        assertEquals("51554f524154450a", hex.formatHex(Preface.PLAIN.bytes()));
        assertEquals("51554f5241544553", hex.formatHex(Preface.TLS.bytes()));
        assertEquals(
                "1f00000100000000000040000200000061620a00000007000000000000000100000063",
                hex.formatHex(new Hello(0, 4 << 20, "ab", 10, new Introduction("c", 7)).packet()));
        assertEquals("0c000002000000000000100000040000", hex.formatHex(new Welcome(0, 1 << 20, 1_024).packet()));
        assertEquals("020000036e6f", hex.formatHex(new Goodbye("no").packet()));
    }

    @Test
    void shouldSkipTheRestWhenAGreetingIsOfALaterRelease() {
        final byte[] hello = new Hello(0, 1 << 20, "token", 10, new Introduction("Zoë", -1)).packet();
        final byte[] body = Arrays.copyOfRange(hello, Packets.HEADER_BYTES, hello.length + 9);

        assertEquals(
                new Hello(0, 1 << 20, "token", 10, new Introduction("Zoë", -1)),
                Hello.of(readerOf(Conversations.packet(Packets.HELLO, body))));
    }

    @Test
    void shouldKnowNoReleaseWhenAGreetingEndsWithItsToken() {
        final byte[] ofRelease9 = HexFormat.of().parseHex("0e0000010000000000004000020000006162");

        assertEquals(new Hello(0, 4 << 20, "ab", 0, Introduction.NONE), Hello.of(readerOf(ofRelease9)));
    }

    @Test
    void shouldHideTheTokenWhenAGreetingIsPrinted() {
        assertFalse(new Hello(0, 1 << 20, "secret", 10, Introduction.NONE)
                .toString()
                .contains("secret"));
    }

    @Test
    void shouldRefuseBeforeItAllocatesWhenAPacketClaimsTooMuch() {
        final byte[] header = Packets.allocate(Packets.HEADER_BYTES)
                .putInt(Packets.header(Packets.FRAME, Packets.MAX_BODY_BYTES + 1))
                .array();

        assertEquals(
                "a packet of 65537 bytes: it may have 65536",
                assertThrows(FrameFormatException.class, () -> readerOf(header)).getMessage());
    }

    @Test
    void shouldRefuseAPieceWhenItIsEmptyOrMoreThanWasAnnounced() {
        final Pieces pieces = new Pieces();
        pieces.onLarge(readerOf(Conversations.large(3)));

        for (final int bytes : new int[] {0, 4}) {
            final PacketReader piece = readerOf(Conversations.packet(Packets.PIECE, new byte[bytes]));
            assertThrows(FrameFormatException.class, () -> pieces.onPiece(piece));
        }
    }

    @Test
    void shouldGiveCreditWhenPiecesAreDropped() {
        final Pieces pieces = new Pieces();
        pieces.onLarge(readerOf(Conversations.large(1 << 20)));
        final byte[] piece = Conversations.packet(Packets.PIECE, new byte[Packets.MAX_BODY_BYTES]);

        assertFalse(pieces.onPiece(readerOf(piece)));
        assertEquals(0, pieces.takeCredit());
        assertFalse(pieces.onPiece(readerOf(piece)));
        assertEquals(2 * Packets.MAX_BODY_BYTES, pieces.takeCredit());
        assertEquals(0, pieces.takeCredit());
    }

    @Test
    void shouldRefuseCreditWhenItIsForMoreThanWasSent() {
        final PieceWindow window = new PieceWindow();
        window.take(10, 0);

        assertThrows(FrameFormatException.class, () -> window.onCredit(11, 0));
    }

    @Test
    void shouldWidenTheWindowOnlyWhenADistantLinkHasNoQueue() {
        final long ms = 1_000_000;
        assertEquals(PieceWindow.BYTES, bytesAfter(ms, ms, ms));
        assertEquals(8 * PieceWindow.BYTES, bytesAfter(80 * ms, 80 * ms, 80 * ms));
        assertEquals(PieceWindow.BYTES, bytesAfter(80 * ms, 160 * ms, 160 * ms));
    }

    /** How much a window takes after it was filled, and credited after each of these times. */
    private static int bytesAfter(final long... roundTripsNs) {
        final PieceWindow window = new PieceWindow();
        for (final long roundTripNs : roundTripsNs) {
            window.onCredit(fill(window), roundTripNs);
        }
        return fill(window);
    }

    private static int fill(final PieceWindow window) {
        int bytes = 0;
        while (window.isOpen()) {
            bytes += window.take(Integer.MAX_VALUE, 0);
        }
        return bytes;
    }

    @Test
    void shouldReuseALargeBufferOnlyWhenItIsNeededAndNotFarTooLarge() {
        final LargeBuffers buffers = new LargeBuffers();
        final ByteBuffer first = buffers.take(100_000);
        buffers.give(first);

        assertNotSame(first, buffers.take(100_001));
        assertNotSame(first, buffers.take(40_000));
        buffers.trim();
        assertSame(first, buffers.take(60_000));
        buffers.give(first);
        buffers.trim();
        buffers.trim();
        assertNotSame(first, buffers.take(100_000));
    }

    private static PacketReader readerOf(final byte[] packet) {
        final PacketReader reader = new PacketReader();
        reader.space(packet.length).put(packet);
        assertTrue(reader.next());
        return reader;
    }
}
