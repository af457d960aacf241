package io.quorate.load.internal.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.internal.record.StepTimes;
import io.quorate.load.internal.report.StepTable;
import io.quorate.target.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepPlanTest {

    private static final long S = 1_000_000_000;

    private static StepPlan plan(final String steps, final long rampS) {
        return new StepPlan(RateProfile.stepsOf(steps), rampS * S);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "100:10s,200:10s,400:10s|0|25",
                "100:10s,200:10s,400:10s|2|27",
                "100:2s,200:2s|0|10",
                "0-2k:10s,2k|0|10",
                "100:15s,200|0|20",
                "0-100:60s|0|55"
            })
    void shouldLastUntilTheLastStepHasRunWhenNothingLimitsTheLoad(
            final String steps, final long rampS, final long measuredS) {
        final StepPlan plan = plan(steps, rampS);
        assertEquals(measuredS * S, plan.neededNs(5 * S, 10 * S));
        assertTrue(StepTable.cutOff(plan, (5 + measuredS) * S).isEmpty());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "5|step 1 is cut off after 5.0 s, and steps 2 to 3 never run",
                "15|step 2 is cut off after 5.0 s, and step 3 never runs",
                "20|of --steps, step 3 never runs",
                "29|step 3 is cut off after 9.0 s:"
            })
    void shouldNameTheLostStepsWhenTheLoadEndsEarly(final long endS, final String words) {
        final String told =
                StepTable.cutOff(plan("100:10s,200:10s,400:10s", 0), endS * S).orElseThrow();
        assertTrue(told.contains(words), told);
    }

    @Test
    void shouldShowItsShareAndNameUnmeasuredStepsWhenAShardPrintsItsTable() {
        final StepTable table =
                new StepTable(plan("20:5s,40:5s", 0).between(5 * S, 10 * S), new StepTimes(List.of(0L)), 2);
        final String text = String.join("\n", table.lines());
        assertTrue(text.contains(" 20.0/s") && text.contains("step 1 ran within the warm-up"), text);
    }

    @Test
    void shouldGiveTheRatesThatRanWhenStepsAreCutAtBothEnds() {
        assertEquals(
                List.of(new StepPlan.Part(2, 5 * S, 12 * S, 30, 100), new StepPlan.Part(3, 12 * S, 17 * S, 100, 150)),
                plan("7:2s,0-100:10s,100-200:10s,500", 0).between(5 * S, 17 * S));
    }

    @Test
    @Timeout(60)
    void shouldTakeLinearTimeWhenThereAreAMillionSteps() {
        final int count = 1_000_000;
        final StepPlan plan = new StepPlan(Collections.nCopies(count, new RateProfile.Step(1, 1, S)), 0);

        assertEquals(count, plan.between(0, count * S).size());
        assertEquals(count, plan.endedAt(count * S));
    }

    @Test
    void shouldTakeLittleMemoryForEachStepWhenThereAreMany() {
        final StepTimes times =
                new StepTimes(LongStream.range(0, 2_000).map(i -> i * S).boxed().toList());

        times.record(5 * S, Outcome.OK, 3_000_000);

        assertEquals(3e6, (double) times.step(5).response().getMaxValue(), 3e4);
        assertTrue(times.step(5).response().getEstimatedFootprintInBytes() < 2_000);
    }
}
