package io.quorate.rocksdb.internal.folder;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.rocksdb.internal.database.DiskWork;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DiskWatchTest {
    private final DiskWatch watch = new DiskWatch();

    private void tick(final int seconds) {
        for (int second = 0; second < seconds; second++) {
            watch.tick();
        }
    }

    @Test
    void shouldReportAStallUntilItsEndWhenWorkHasRunForThirtySeconds() {
        for (final DiskWork work : List.of(watch.writes, watch.syncs, watch.reads, watch.facts)) {
            work.begin();
            tick(30);
            assertNull(watch.stall());

            tick(1);
            assertTrue(String.valueOf(watch.stall()).startsWith(work.name() + " has waited"), watch::stall);

            work.end();
            assertNull(watch.stall());
        }
    }

    @Test
    void shouldReportNoStallWhenSlowWritesFollowEachOther() {
        for (int write = 0; write < 10; write++) {
            watch.writes.begin();
            tick(25);
            assertNull(watch.stall());
            watch.writes.end();
        }
    }

    @Test
    void shouldReportNoStallWhenReadsAlwaysOverlapButEnd() {
        watch.reads.begin();
        for (int read = 0; read < 100; read++) {
            watch.reads.begin();
            tick(1);
            assertFalse(watch.reads.isStalled());
            watch.reads.end();
        }
    }

    @Test
    void shouldCountNoIdleTimeWhenAWriteBeginsAfterIt() {
        tick(100);
        watch.writes.begin();
        tick(30);

        assertNull(watch.stall());
    }
}
