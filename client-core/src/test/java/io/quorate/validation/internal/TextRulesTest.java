package io.quorate.validation.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class TextRulesTest {

    private static final int LENGTH = 19;

    @Test
    void shouldFindTheFirstUnprintableByteWhereverItIs() {
        final byte[] bytes = new byte[LENGTH + 3];
        for (int value = Byte.MIN_VALUE; value <= Byte.MAX_VALUE; value++) {
            for (int at = 0; at < LENGTH; at++) {
                Arrays.fill(bytes, (byte) (at % 2 == 0 ? ' ' : '~'));
                bytes[1 + at] = (byte) value;
                final int expected = value >= ' ' && value <= '~' ? TextRules.VALID : at;
                assertEquals(expected, TextRules.firstUnprintable(bytes, 1, LENGTH), "byte " + value + " at " + at);
                bytes[1 + LENGTH - 1] = 0x7F;
                assertEquals(
                        expected == TextRules.VALID ? LENGTH - 1 : Math.min(at, LENGTH - 1),
                        TextRules.firstUnprintable(bytes, 1, LENGTH));
            }
        }
    }

    @Test
    void shouldIgnoreBytesOutsideTheRange() {
        final byte[] bytes = new byte[20];
        Arrays.fill(bytes, 2, 18, (byte) 'a');

        assertEquals(TextRules.VALID, TextRules.firstUnprintable(bytes, 2, 16));
        assertEquals(16, TextRules.firstUnprintable(bytes, 2, 17));
    }

    @Test
    void shouldFindABracketAndNothingElseWhenAnyByteIsAtAnyPlace() {
        for (int at = 0; at < 20; at++) {
            for (int any = Byte.MIN_VALUE; any <= Byte.MAX_VALUE; any++) {
                final byte[] bytes = ("[" + "Z".repeat(20) + "]").getBytes(StandardCharsets.US_ASCII);
                bytes[1 + at] = (byte) any;
                assertEquals(any == '[' || any == ']' ? at : TextRules.VALID, TextRules.firstBracket(bytes, 1, 20));
            }
        }
    }
}
