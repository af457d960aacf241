package io.quorate.rocksdb.internal.space;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RewriteScheduleTest {
    /** A store of 1,000 MiB with a reserve of 64 MiB, whose last rewrite took 2 s. */
    @ParameterizedTest
    @CsvSource({
        "only overwrites,            9000,   0, 500, 9999, false",
        "too little is dead,         9000,  90,   0, 9999, false",
        "the pause lasts,            9000, 500,   0,   59, false",
        "a tenth is dead,            9000, 110,   0,   60, true",
        "no pause near the limit,     200, 110,   0,    0, true",
        "more dead than room,          90,  30,   0,    0, true",
        "full and a hundredth dead,    63,  11,   0,    0, true",
        "full and a few deletes,       63,   2,   0,   59, false",
        "these would end refusals,     63,   2,   0,   60, true",
        "full of overwritten values,   63,   0,  50,   60, true",
        "full with leases only,        50,   0,   1, 9999, false"
    })
    void shouldRewriteOnlyWhenItPays(
            final String name,
            final long freeMib,
            final long deadMib,
            final long overwrittenMib,
            final long idleS,
            final boolean isDue) {
        final RewriteSchedule schedule = new RewriteSchedule(0);
        schedule.noteSuccess(0, SECONDS.toNanos(2));
        final SpaceReading space = new SpaceReading(1_000L << 20, 0, freeMib << 20, 64L << 20, 0);

        assertEquals(
                isDue, schedule.isDue(SECONDS.toNanos(2 + idleS), space, deadMib << 20, overwrittenMib << 20), name);
    }

    @Test
    void shouldRewriteOnceMoreWhenAFullStoreHasKeptItsDeadBytes() {
        final RewriteSchedule schedule = new RewriteSchedule(0);
        final SpaceReading full = new SpaceReading(1_000L << 20, 0, 50L << 20, 64L << 20, 0);
        schedule.noteLeft(100L << 20);
        assertTrue(schedule.isDue(SECONDS.toNanos(60), full, 0, 0));
        schedule.noteLeft(0);
        assertFalse(schedule.isDue(SECONDS.toNanos(60), full, 0, 0));
    }
}
