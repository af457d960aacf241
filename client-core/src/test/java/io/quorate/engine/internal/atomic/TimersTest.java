package io.quorate.engine.internal.atomic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TimersTest {
    private long nowNs = Long.MAX_VALUE - 1_000_000_000;

    /** The clock overflows, and the owner wakes only when it is asked to, or after a long pause. */
    @ParameterizedTest
    @ValueSource(ints = {1, 50, 3 * Timers.MAX_SEARCHED})
    void shouldRunEachTaskOnceAndOnTimeWhenTimersComeAndGo(final int count) {
        final long seed = Long.getLong("quorate.seed", new Random().nextLong());
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final Timers timers = new Timers(nowNs);
        final List<Timers.Timer> all = new ArrayList<>();
        final Map<Integer, Long> open = new HashMap<>();
        final long toleranceNs = count > Timers.MAX_SEARCHED ? Timers.TICK_NS : 0;

        for (int step = 0; step < 1_000; step++) {
            while (open.size() < count) {
                final int number = all.size();
                final long atNs = nowNs + random.nextLong(1L << random.nextInt(32)) - 100;
                open.put(number, atNs);
                all.add(timers.schedule(atNs, nowNs, () -> assertTrue(open.remove(number) - nowNs <= 0)));
            }
            final long wakeNs = timers.nextPollNs();
            assertTrue(open.values().stream().allMatch(atNs -> wakeNs - atNs <= toleranceNs));
            nowNs += Math.max(0, wakeNs - nowNs) + (random.nextInt(50) == 0 ? random.nextInt(1 << 30) : 0);
            for (Runnable due = timers.poll(nowNs); due != null; due = timers.poll(nowNs)) {
                due.run();
                final int cancelled = all.size() - 1 - random.nextInt(count);
                timers.cancel(all.get(cancelled));
                open.remove(cancelled);
            }
            assertTrue(open.values().stream().allMatch(atNs -> atNs - nowNs > 0));
            assertEquals(open.isEmpty(), timers.isEmpty());
        }

        timers.expireAll();
        assertEquals(
                open.size(),
                Stream.generate(() -> timers.poll(nowNs))
                        .takeWhile(Objects::nonNull)
                        .count());
    }
}
