package io.quorate.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class RecentRecordsTest {
    @Test
    void shouldGiveOnlyTheLatestRecordWhenTokensCollideAndTheRingWraps() {
        final long seed = Long.getLong("quorate.seed", System.nanoTime());
        final Random random = new Random(seed);
        final RecentRecords recent = new RecentRecords(16 << 10);
        final long[] latest = new long[400];
        final ByteBuffer bytes = ByteBuffer.allocate(100);
        int hits = 0;
        for (int step = 1; step <= 50_000; step++) {
            final int key = random.nextInt(latest.length);
            // Two keys share a token, and up to four tokens a bucket.
            final long token = key & ~1;
            bytes.putInt(0, key);
            final StoredRecord found = recent.find(token, bytes, 0, Integer.BYTES);
            if (found != null) {
                hits++;
                assertEquals(latest[key], found.timestamp(), "seed " + seed);
                assertEquals(key, found.writerId(), "seed " + seed);
            }
            recent.evict(token);
            latest[key] = step;
            StoredRecord.writeHeader(bytes, Integer.BYTES, (byte) 0, step, key);
            // Some keys are forgotten, and some records are too large.
            recent.add(
                    token,
                    bytes,
                    0,
                    Integer.BYTES,
                    Integer.BYTES,
                    random.nextInt(10) == 0 ? 0 : StoredRecord.HEADER_BYTES + random.nextInt(40));
        }
        assertTrue(hits > 5_000, hits + " hits, seed " + seed);
    }
}
