package io.quorate.url.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SizeTextTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "512B, 512",
        "2.5k, 2500",
        "2G, 2000000000",
        "2gb, 2000000000",
        "2GiB, 2147483648",
        "2Gi, 2147483648",
        "0.1KiB, 102"
    })
    void shouldReadASizeWhenItIsWellFormed(final String text, final long bytes) {
        assertEquals(bytes, SizeText.parse(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "G", "-1", "1.5", "2 G", "2,5G", "2iB", "2P", "1e3", "8388608TiB"})
    void shouldReadNothingWhenTheTextIsNoSize(final String text) {
        assertNull(SizeText.parse(text));
    }

    @Property
    void shouldScaleTheNumberWhenItHasAUnit(@ForAll @IntRange(min = 0) final int number) {
        assertEquals(number * 1_000_000L, SizeText.parse(number + "MB"));
        assertEquals((long) number << 30, SizeText.parse(number + "GiB"));
    }

    @Property
    void shouldNeverOverflowWhenTheTextIsRandom(
            @ForAll @StringLength(max = 22) @Chars({'9', '0', '.', 'T', 'i', 'B'}) final String text) {
        final Long bytes = SizeText.parse(text);
        assertTrue(bytes == null || bytes >= 0);
    }
}
