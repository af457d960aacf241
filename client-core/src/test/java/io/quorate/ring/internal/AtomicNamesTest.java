package io.quorate.ring.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.KeyHash;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AtomicNamesTest {

    private static final byte[] KEY = {'k'};

    @Test
    void shouldPlaceBothRecordsWithTheirKeyWhenAnyHashIsUsed() {
        for (final KeyHash hash :
                List.of(KeyHash.XXH3_64, KeyHash.MURMUR3_32, KeyHash.keyed(new byte[KeyHash.KEY_BYTES]))) {
            for (final byte[] name : List.of(AtomicNames.stateOf(KEY), AtomicNames.promiseOf(KEY))) {
                assertEquals(hash.hash(KEY, 0, 1), hash.hash(name, 0, name.length), hash::name);
                assertArrayEquals(KEY, AtomicNames.keyOf(name));
            }
        }
    }

    @Test
    void shouldReserveNoOtherNameWhenOneByteOfTheSuffixDiffers() {
        final byte[] state = AtomicNames.stateOf(KEY);
        assertEquals("6bff61746f6d696373", HexFormat.of().formatHex(state));
        assertEquals("6bff61746f6d696370", HexFormat.of().formatHex(AtomicNames.promiseOf(KEY)));
        assertTrue(AtomicNames.isReserved(ByteBuffer.wrap(state), 0, state.length));
        assertFalse(AtomicNames.isReserved(state, 1, AtomicNames.SUFFIX_BYTES), "no key is empty");

        for (int i = 1; i < state.length; i++) {
            final byte[] other = state.clone();
            other[i] ^= 1;

            assertFalse(AtomicNames.isReserved(other, 0, other.length));
            assertFalse(AtomicNames.isReserved(ByteBuffer.wrap(other), 0, other.length));
        }
    }
}
