package io.quorate.rocksdb.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeReply;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.ReplicaReply;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecordCacheTest {
    private static final byte[] KEY = {1, 2, 3};
    private static final long HASH = RecordCache.hashOf(7, KEY, KEY.length);

    private final RecordCache cache = new RecordCache(CacheSize.SMALLEST);
    private final NodeReply reply = new NodeReply();

    /** A timestamp of 0 stands for an absent key. */
    private static StoredRecord record(final long timestamp, final long writerId, final int valueBytes) {
        if (timestamp == 0) {
            return new StoredRecord().pointNowhere();
        }
        final byte[] content = new byte[StoredRecord.HEADER_BYTES + valueBytes];
        Arrays.fill(content, (byte) timestamp);
        final ByteBuffer bytes = ByteBuffer.wrap(content);
        StoredRecord.writeHeader(bytes, 0, (byte) 0, timestamp, writerId);
        return new StoredRecord().pointTo(bytes, 0, bytes.capacity());
    }

    private long show() {
        return cache.show(HASH, KEY, KEY.length, reply, true);
    }

    private void fill(final long stamp, final long timestamp) {
        cache.fill(HASH, stamp, KEY, KEY.length, record(timestamp, 1, 10));
    }

    @Test
    void shouldShowOnlyTheLatestRecordWhenHashesCollideAndTheRingsWrap() {
        final long seed = Long.getLong("quorate.seed", System.nanoTime());
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final long[] latest = new long[4_000];
        int hits = 0;
        int misses = 0;
        for (int step = 1; step <= 100_000; step++) {
            final int number = random.nextInt(latest.length);
            final byte[] key = {(byte) (number >> 8), (byte) number, 0};
            // Two keys share a hash.
            final long hash = RecordCache.hashOf(number & ~1, key, key.length);
            final long stamp = cache.show(hash, key, key.length, reply, true);
            final int valueBytes = random.nextInt(random.nextInt(10) == 0 ? 2 * RecordCache.MAX_ENTRY_BYTES : 2_000);
            if (stamp == RecordCache.HIT) {
                hits++;
                assertEquals(latest[number], reply.timestamp());
                assertEquals(latest[number] == 0 ? 0 : number, reply.writerId());
                for (int i = 0; latest[number] != 0 && i < reply.valueLength(); i++) {
                    assertEquals((byte) latest[number], reply.bytes().get(reply.valueOffset() + i));
                }
            } else {
                misses++;
                cache.fill(hash, stamp, key, key.length, record(latest[number], number, valueBytes));
            }
            if (random.nextBoolean()) {
                cache.beginWrite(hash);
                latest[number] = random.nextInt(10) == 0 ? 0 : step;
                cache.endWrite(hash, key, key.length, record(latest[number], number, valueBytes));
            }
        }
        assertTrue(hits > 10_000 && misses > 10_000, hits + " hits, " + misses + " misses");
    }

    @Test
    void shouldShowAKeyAsAbsentWhenAReadHasFoundNone() {
        fill(show(), 0);

        assertEquals(RecordCache.HIT, show());
        assertEquals(ReplicaReply.ABSENT, reply.result());
    }

    @Test
    void shouldKeepAKeyWhenAnotherOfItsSegmentIsWrittenVeryOften() {
        fill(show(), 1);
        final long other = HASH ^ (1L << 20);
        for (int step = 1; step <= 10_000; step++) {
            cache.beginWrite(other);
            cache.endWrite(other, KEY, 2, record(step, 1, 200));
        }

        assertEquals(RecordCache.HIT, show());
    }

    @Test
    void shouldShowNothingWhenAWriteIsInFlight() {
        fill(show(), 1);
        cache.beginWrite(HASH);

        final long stamp = show();
        assertNotEquals(RecordCache.HIT, stamp);
        fill(stamp, 1);
        assertNotEquals(RecordCache.HIT, show());
    }

    @Test
    void shouldKeepAWriteWhenAnOlderReadEndsAfterIt() {
        final long stamp = show();
        cache.beginWrite(HASH);
        cache.endWrite(HASH, KEY, KEY.length, record(2, 1, 10));

        fill(stamp, 1);

        assertEquals(RecordCache.HIT, show());
        assertEquals(2, reply.timestamp());
    }

    @Test
    void shouldTakeOnlyALaterReadWhenAWriteHasLeftNoRecord() {
        final long stamp = show();
        cache.beginWrite(HASH);
        cache.endWriteWithoutRecord(HASH);

        fill(stamp, 1);
        assertNotEquals(RecordCache.HIT, show());
        fill(show(), 0);
        assertEquals(RecordCache.HIT, show());
    }

    @Test
    void shouldKeepBothRecordsWhenAKeyIsAtomic() {
        final byte[] state = AtomicNames.stateOf(KEY);
        final byte[] promise = AtomicNames.promiseOf(KEY);

        assertNotEquals(RecordCache.hashOf(7, state, state.length), RecordCache.hashOf(7, promise, promise.length));
    }

    @ParameterizedTest
    @CsvSource({
        "8, 4096, 5, 0",
        "256, 128, 5, 0",
        "256, 4096, 20, 15",
        "8192, 1024, 20, 15",
        "1000000, 1000000, 1280, 1275"
    })
    void shouldFitMemoryAndHeapWhenItIsSized(
            final long memoryMib, final long heapMib, final long mib, final long fromBlocksMib) {
        final CacheSize size = CacheSize.of(memoryMib << 20, heapMib << 20);

        assertEquals(mib << 20, size.bytes());
        assertEquals(fromBlocksMib << 20, size.bytesFromBlockCache());
    }
}
