package io.quorate.url.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NearNamesTest {

    @ParameterizedTest
    @CsvSource({"'', '', 0", "a, '', 1", "kitten, sitting, 3", "rate, rate, 0", "rate, arte, 2", "abc, xyz, 3"})
    void shouldCountMistakes(final String a, final String b, final int distance) {
        assertEquals(distance, NearNames.distance(a, b));
        assertEquals(distance, NearNames.distance(b, a));
    }

    @Test
    void shouldNameTheNearestFirstAndNoOthers() {
        final List<String> names = List.of("rates", "duration", "ramp", "rate", "raze", "seed");
        assertEquals(List.of("rate", "rates", "raze"), NearNames.to("rate", names));
        assertEquals(List.of(), NearNames.to("compressible", names));
    }

    @Test
    @Timeout(60)
    void shouldCompareNothingWhenAWordIsFarLongerThanEveryName() {
        assertEquals(List.of(), NearNames.to("x".repeat(1 << 20), Collections.nCopies(100_000, "duration")));
    }
}
