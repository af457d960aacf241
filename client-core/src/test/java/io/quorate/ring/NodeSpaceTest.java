package io.quorate.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSpaceTest {
    @ParameterizedTest
    @CsvSource({
        "799, 1000, false, false, 0.8 KiB of 1.0 KiB (79%)",
        "800, 1000, true, false, 0.8 KiB of 1.0 KiB (80%)",
        "990, 1000, true, true, 1.0 KiB of 1.0 KiB (99%)",
        "1050, 1000, true, true, 1.0 KiB of 1.0 KiB (105%)",
        "995000000000, 1000000000000, true, false, 926.7 GiB of 931.3 GiB (99%)",
        "0, 0, true, true, 0.0 KiB of 0.0 KiB (100%)",
        "9223372036854775807, -1, false, false, 8.0 EiB of an unknown limit"
    })
    void shouldTellHowFullItIsWhenGivenBytes(
            final long used, final long allowed, final boolean isNearlyFull, final boolean isFull, final String text) {
        final NodeSpace space = new NodeSpace(used, allowed, 0, 0, null);

        assertEquals(isNearlyFull, space.warning() != null);
        assertEquals(isFull, space.isFull());
        assertEquals(text, space.usageText());
    }

    @Test
    void shouldNameTheObstacleInOneLineWhenItWarns() {
        assertEquals(
                "its store is full at 1.0 KiB of 1.0 KiB (100%), and its purge is blocked (a?b): see docs/capacity.md",
                new NodeSpace(1024, 1024, 0, 0, "a\nb").warning());
    }
}
