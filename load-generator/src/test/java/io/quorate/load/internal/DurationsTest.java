package io.quorate.load.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.cli.support.internal.option.Durations;
import io.quorate.load.internal.slo.Objective;
import io.quorate.load.internal.target.SimulatedService;
import io.quorate.load.internal.workload.RateProfile;
import java.math.BigDecimal;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class DurationsTest {
    private static final List<String> UNITS = List.of("us", "ms", "s", "m", "h");
    private static final long[] NS_PER_THOUSANDTH = {1, 1_000, 1_000_000, 60_000_000, 3_600_000_000L};

    @Property(tries = 200)
    void shouldMeanTheSameWhenAnyOptionHasADuration(
            @ForAll @IntRange(min = 1, max = 24_000) final int thousandths, @ForAll @IntRange(max = 4) final int unit) {
        final String text =
                BigDecimal.valueOf(thousandths, 3).stripTrailingZeros().toPlainString() + UNITS.get(unit);
        final long ns = thousandths * NS_PER_THOUSANDTH[unit];

        assertEquals(ns, new Durations().convert(text).toNanos());
        assertEquals(ns, Objective.parse("max<" + text).get(0).limitNs());
        assertEquals(ns, SimulatedService.parse("service=" + text).meanNs());
        assertStepLasts(ns, text);
    }

    @Test
    void shouldNotWrapAroundWhenADurationIsTooLongForNanoseconds() {
        // 2^64 ns and 25 minutes.
        final String text = "5124096h";

        assertThrows(IllegalArgumentException.class, () -> Objective.parse("max<" + text));
        assertThrows(IllegalArgumentException.class, () -> SimulatedService.parse("service=" + text));
        assertStepLasts(Long.MAX_VALUE, text);
    }

    private static void assertStepLasts(final long ns, final String text) {
        assertEquals(
                RateProfile.constant(1).ramped(ns).toString(),
                RateProfile.parseSteps("0-1:" + text).toString());
    }
}
