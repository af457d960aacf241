package io.quorate.load.internal.counter;

import static io.quorate.load.internal.workload.OperationType.CAS;
import static io.quorate.load.internal.workload.OperationType.INCREMENT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.load.internal.counter.CounterViolation.Kind;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CountersTest {

    private static final int KEYS = 3;

    private final Workload workload = new Workload(1, Mix.parse("cas=1,increment=1"), KEYS, 0);
    private final CounterFindings findings = new CounterFindings(workload, violation -> {}, 0);
    private final Counters counters = new Counters(KEYS, findings);

    /** An operation on its way to a correct counter and back. */
    private static final class Sent {
        OperationType type;
        int key;
        long before;
        long number = -1;
        boolean isChanged;
        boolean hasEnded;
    }

    @Test
    void shouldFindNothingWhenACorrectCounterIsLateAndFails() {
        final long seed = new Random().nextLong();
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final long[] real = {0, 17, 1L << 40};
        long applied = 0;
        final List<Sent> open = new ArrayList<>();
        for (int step = 0; step < 200_000; step++) {
            if (open.isEmpty() || (open.size() < 300 && random.nextBoolean())) {
                final Sent sent = new Sent();
                sent.type = random.nextBoolean() ? CAS : INCREMENT;
                sent.key = random.nextInt(KEYS);
                sent.before = counters.beginChange(sent.key);
                open.add(sent);
                continue;
            }
            final Sent sent = open.get(random.nextInt(open.size()));
            if (!sent.hasEnded && random.nextInt(20) == 0) {
                final boolean isDropped = sent.number < 0 && random.nextBoolean();
                counters.onFailure(sent.key, isDropped ? Outcome.NOT_SENT : Outcome.TIMEOUT);
                sent.hasEnded = true;
                open.removeIf(other -> isDropped && other == sent);
            } else if (sent.number < 0) {
                sent.isChanged = sent.type == INCREMENT || real[sent.key] == sent.before;
                sent.number = sent.isChanged ? ++real[sent.key] : real[sent.key];
            } else {
                if (!sent.hasEnded) {
                    counters.onResult(sent.type, sent.key, sent.before, sent.number, sent.isChanged, step);
                    applied += sent.isChanged ? 1 : 0;
                }
                open.remove(sent);
            }
        }
        for (int key = 0; key < KEYS; key++) {
            counters.onRead(key, real[key], 0);
        }
        assertEquals(applied, counters.judgeTotals(0).applied(), "seed " + seed);
        assertEquals(List.of(), findings.first(), "seed " + seed);
    }

    @Test
    void shouldReportARepeatWhenTwoWinFromTheSameNumber() {
        for (final OperationType type : List.of(CAS, INCREMENT)) {
            final long one = counters.beginChange(2);
            final long other = counters.beginChange(2);
            counters.onResult(type, 2, one, one + 1, true, 0);
            counters.onResult(type, 2, other, other + 1, true, 0);
        }
        assertEquals(Map.of(Kind.REPEATED, 2L), findings.counts());
        assertEquals("count0000000002", findings.first().get(0).key());
    }

    @Test
    void shouldReportALossOnceAndGoOnWhenACounterStartsAgain() {
        counters.onRead(0, 50, 0);
        end(CAS, 0, false);
        end(CAS, 1, true);
        assertEquals(Map.of(Kind.BACKWARDS, 1L), findings.counts());
    }

    @Test
    void shouldReportALossWhenTheLastReadIsLower() {
        end(INCREMENT, 1, true);
        end(INCREMENT, 2, true);
        counters.onRead(0, 1, 0);
        counters.judgeTotals(0);
        assertEquals(Map.of(Kind.BACKWARDS, 1L, Kind.MISCOUNTED, 1L), findings.counts());
    }

    @Test
    void shouldReportTheConditionWhenItsResultIsWrong() {
        end(CAS, 0, false);
        end(CAS, 5, true);
        assertEquals(Map.of(Kind.CONDITION, 2L), findings.counts());
    }

    @Test
    void shouldAllowOnlyTheChangesInDoubtWhenACounterHasGrown() {
        end(INCREMENT, 41, true);
        for (final Outcome failure : List.of(Outcome.IN_DOUBT, Outcome.REFUSED, Outcome.NOT_SENT)) {
            counters.beginChange(0);
            counters.onFailure(0, failure);
        }
        counters.onRead(0, 42, 0);
        assertEquals(new Counters.Changes(1, 1), counters.judgeTotals(0));
        assertEquals(0, findings.count());
        counters.onRead(0, 43, 0);
        counters.judgeTotals(0);
        assertEquals(Map.of(Kind.MISCOUNTED, 1L), findings.counts());
    }

    private void end(final OperationType type, final long number, final boolean isChanged) {
        counters.onResult(type, 0, counters.beginChange(0), number, isChanged, 0);
    }
}
