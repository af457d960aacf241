package io.quorate.load.internal.counter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.load.internal.workload.PlannedOperations;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Outcome;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Locks and limits with a TTL of 10 s. */
class ExpiringCheckTest {
    private static final long MS = 1_000_000;

    private static ExpiringCheck checkOf(final OperationType type) {
        return ExpiringCheck.of(new Workload(1, Mix.parse(type.label() + "=1"), 10, 0), violation -> {}, 0)
                .get(0);
    }

    /** Returns whether a lock is to be freed. 1 wins a lock, and a negative number is a timeout. */
    private static boolean end(
            final ExpiringCheck check,
            final PlannedOperation operation,
            final long token,
            final long number,
            final long nowNs) {
        final boolean frees = number >= 0
                && operation.type() == OperationType.LOCK
                && check.onLock(operation, token, number == 1, nowNs);
        if (number >= 0 && operation.type() == OperationType.LIMIT) {
            check.onCounter(operation, token, number, true, nowNs);
        }
        check.onEnd(operation, token, number < 0 ? Outcome.TIMEOUT : Outcome.OK, nowNs);
        return frees;
    }

    /** Each operation is its start and its end in milliseconds, and its result. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LOCK  | 1 2 1, 3 4 0, 8000 8001 1           | TWO_HOLDERS
            LOCK  | 1 2 1, 9500 9501 1                  |
            LOCK  | 1 8000 1, 10500 10501 1             |
            LOCK  | 1 2 1, 3 11000 1                    |
            LOCK  | 1 2 1, 16000 16001 0                | UNEXPIRED
            LOCK  | 1 2 1, 3 4 -1, 16000 16001 0        |
            LOCK  | 1 2 0, 16000 16001 0                |
            LIMIT | 1 2 1, 3 4 2, 5 6 1                 | BACKWARDS
            LIMIT | 1 2 1, 3 4 2, 5 6 3, 7 8 2          | BACKWARDS
            LIMIT | 1 2 1, 3 5 2, 4 6 2                 | BACKWARDS
            LIMIT | 1 2 1, 3 5 3, 4 6 2, 9500 9501 1    |
            LIMIT | 1 2 1, 16000 16001 2                | UNEXPIRED
            LIMIT | 1 2 1, 3 16000 2                    |
            """)
    void shouldFindAViolationOnlyWhenNoSoundServerCouldAnswerSo(
            final OperationType type, final String history, final CounterViolation.Kind expected) {
        final ExpiringCheck check = checkOf(type);
        final PlannedOperation operation = PlannedOperations.of(0, type, 0);
        for (final String step : history.split(", ", -1)) {
            final long[] parts = Arrays.stream(step.split(" ", -1))
                    .mapToLong(Long::parseLong)
                    .toArray();
            end(check, operation, check.begin(operation, parts[0] * MS), parts[2], parts[1] * MS);
        }
        assertEquals(
                expected == null ? Map.of() : Map.of(expected, 1L),
                check.findings().counts());
    }

    /** A sound server behind random delays, some longer than the TTL. A request may apply after its timeout, and a thread may stall after it has read the clock. */
    @ParameterizedTest
    @EnumSource(names = {"LOCK", "LIMIT"})
    void shouldRaiseNoAlarmWhenTheServerIsSound(final OperationType type) {
        final long seed = Long.getLong("quorate.seed", System.nanoTime());
        System.out.println("seed " + seed);
        final SplittableRandom random = new SplittableRandom(seed);
        final LongSupplier delay = () -> 1 + random.nextLong((random.nextInt(50) == 0 ? 30_000 : 200) * MS);
        long judged = 0;
        for (int round = 0; round < 200; round++) {
            final ExpiringCheck check = checkOf(type);
            final Queue<Map.Entry<Long, LongConsumer>> events = new PriorityQueue<>(Map.Entry.comparingByKey());
            final BiConsumer<Long, LongConsumer> later =
                    (ns, event) -> events.add(Map.entry(ns + delay.getAsLong(), event));
            final long[] expiry = new long[10];
            final long[] counts = new long[10];
            for (int i = 0; i < 1_000; i++) {
                final int key = random.nextInt(10);
                final PlannedOperation operation = PlannedOperations.of(i, type, key);
                final long beganNs = i * 150L * MS;
                later.accept(beganNs, sentNs -> {
                    final long token = check.begin(operation, beganNs);
                    final boolean timesOut = random.nextInt(300) == 0;
                    if (timesOut) {
                        end(check, operation, token, -1, sentNs);
                    }
                    later.accept(sentNs, servedNs -> {
                        counts[key] = servedNs < expiry[key] ? counts[key] + 1 : 1;
                        expiry[key] = counts[key] == 1 ? servedNs + 10_000 * MS : expiry[key];
                        final long number = counts[key];
                        final long own = expiry[key];
                        later.accept(
                                servedNs,
                                endedNs -> later.accept(endedNs, toldNs -> {
                                    if (!timesOut && end(check, operation, token, number, endedNs)) {
                                        later.accept(
                                                toldNs, freedNs -> expiry[key] = expiry[key] == own ? 0 : expiry[key]);
                                    }
                                }));
                    });
                });
            }
            for (Map.Entry<Long, LongConsumer> next = events.poll(); next != null; next = events.poll()) {
                next.getValue().accept(next.getKey());
            }
            assertEquals(List.of(), check.findings().first());
            judged += check.counts().get("judged");
        }
        assertTrue(judged > 1_000);
    }
}
