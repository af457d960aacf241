package io.quorate.rocksdb.internal.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.DiskOptions;
import io.quorate.node.NodeReply;
import io.quorate.node.SyncMode;
import io.quorate.ring.RingConfig;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.rocksdb.internal.database.StoredRecord;
import io.quorate.transport.ReplicaReply;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecordCacheTest {
    private static final byte[] KEY = {1, 2, 3};
    private static final long HASH = RecordCache.hashOf(7, KEY, KEY.length);

    private final RecordCache cache = new RecordCache(DiskOptions.LEAST_RECORD_CACHE_BYTES);
    private final NodeReply reply = new NodeReply();
    private long allocatedBytes;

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
        cache.fill(HASH, stamp, KEY, KEY.length, record(timestamp, 1, 10), true);
    }

    /** With many small records, the indexes also split. The first two keys have the hash 0. */
    @ParameterizedTest
    @CsvSource({"5, 4000, 2000, 100000", "16, 200000, 100, 600000"})
    void shouldShowOnlyTheLatestRecordWhenHashesCollideAndTheRingsWrap(
            final long mib, final int keyCount, final int usualBytes, final int steps) {
        final RecordCache sized = new RecordCache(mib << 20);
        final long seed = Long.getLong("quorate.seed", System.nanoTime());
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final long[] latest = new long[keyCount];
        int hits = 0;
        int misses = 0;
        for (int step = 1; step <= steps; step++) {
            final int number = random.nextInt(latest.length);
            final byte[] key = {(byte) (number >> 16), (byte) (number >> 8), (byte) number, 0};
            // Two keys share a hash.
            final long hash = RecordCache.hashOf((long) (number & ~1) << Integer.SIZE, key, key.length);
            final long stamp = sized.show(hash, key, key.length, reply, true);
            final int valueBytes = random.nextInt(
                    random.nextInt(20_000 / usualBytes) == 0 ? 2 * RecordCache.MAX_ENTRY_BYTES : usualBytes);
            if (stamp == RecordCache.HIT) {
                hits++;
                assertEquals(latest[number], reply.timestamp());
                assertEquals(latest[number] == 0 ? 0 : number, reply.writerId());
                for (int i = 0; latest[number] != 0 && i < reply.valueLength(); i++) {
                    assertEquals((byte) latest[number], reply.bytes().get(reply.valueOffset() + i));
                }
            } else {
                misses++;
                sized.fill(hash, stamp, key, key.length, record(latest[number], number, valueBytes), step % 2 == 0);
            }
            if (random.nextBoolean()) {
                sized.beginWrite(hash);
                latest[number] = random.nextInt(10) == 0 ? 0 : step;
                sized.endWrite(hash, key, key.length, record(latest[number], number, valueBytes));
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
    @CsvSource({"0, 200000", "200, 100000", "8000, 4000"})
    void shouldKeepNearlyAllKeysWhenItHasRoomToGrow(final int valueBytes, final int keyCount) {
        final RecordCache large = new RecordCache(64 << 20, this::allocate);
        assertTrue(allocatedBytes < 3 << 20, "an empty cache has " + allocatedBytes);

        assertEquals(0, readAll(large, 0, keyCount, valueBytes));

        assertTrue(readAll(large, 0, keyCount, valueBytes) > 0.95 * keyCount);
        assertTrue(large.fillLevel() < 1);
    }

    @Test
    void shouldKeepItsKeysAndItsLimitWhenManyOthersAreReadOnce() {
        final long limit = 16 << 20;
        final RecordCache limited = new RecordCache(limit, this::allocate);
        for (int round = 0; round < 2; round++) {
            readAll(limited, 1_000_000, 100_000, 200);
        }
        for (int round = 0; round < 4; round++) {
            readAll(limited, 0, 10_000, 200);
        }
        assertEquals(1, limited.fillLevel());

        readAll(limited, 2_000_000, 500_000, 200);

        assertTrue(readAll(limited, 0, 10_000, 200) > 9_000);
        assertTrue(allocatedBytes <= limit + limit / 16, allocatedBytes + " bytes");
    }

    /** A heap of up to 2 GiB has regions of 1 MiB. G1 copies arrays below half of a region, and gives whole regions to the others. */
    @ParameterizedTest
    @CsvSource({"16, 0", "16, 200", "24, 200", "24, 8000", "64, 1000"})
    void shouldLeaveG1LittleToCopyOrWasteWhenItGrowsToItsLimit(final long limitMib, final int valueBytes) {
        final long limit = limitMib << 20;
        final int regionBytes = 1 << 20;
        final List<Integer> slabs = new ArrayList<>();
        final RecordCache growing = new RecordCache(limit, slabs::add);

        readAll(growing, 0, (int) (2 * limit / (valueBytes + 50)), valueBytes);

        assertEquals(1, growing.fillLevel());
        assertTrue(slabs.stream().mapToLong(bytes -> bytes).sum() <= limit + limit / 16, slabs::toString);
        final long copiedBytes = slabs.stream()
                .mapToLong(bytes -> bytes < regionBytes / 2 ? bytes : 0)
                .sum();
        assertTrue(copiedBytes < regionBytes, slabs::toString);
        assertTrue(slabs.stream().noneMatch(bytes -> bytes % regionBytes == 0), "no space for a header: " + slabs);
    }

    @Test
    void shouldTakeNewKeysWhenAJobLoopsOverThemInAFullCache() {
        final RecordCache limited = new RecordCache(16 << 20);
        for (int first = 0; first < 400_000; first += 1_000) {
            readAll(limited, first, 1_000, 200);
            readAll(limited, first, 1_000, 200);
        }
        for (int round = 0; round < 3; round++) {
            readAll(limited, 1_000_000, 25_000, 200);
        }

        final int hits = readAll(limited, 1_000_000, 25_000, 200);
        assertTrue(hits > 0.95 * 25_000, hits + " hits");
    }

    @Test
    void shouldNotGrowWhenAFewKeysKeepChangingTheirLengths() {
        final double before = cache.fillLevel();
        for (int step = 1; step <= 100_000; step++) {
            cache.beginWrite(HASH);
            cache.endWrite(HASH, KEY, KEY.length, record(step, 1, step % 3 * 100));
        }

        assertEquals(before, cache.fillLevel());
    }

    @Test
    void shouldStopGrowingAndStayRightWhenTheHeapIsFull() {
        final RecordCache starved = new RecordCache(1 << 30, length -> {
            if (allocatedBytes > 8 << 20) {
                throw new OutOfMemoryError("for the test");
            }
            allocate(length);
        });
        readAll(starved, 0, 100_000, 200);
        allocatedBytes = 0;

        assertTrue(readAll(starved, 0, 100_000, 200) > 0);
        assertEquals(1, starved.fillLevel());
        assertEquals(0, allocatedBytes);
    }

    private void allocate(final int length) {
        allocatedBytes += length;
    }

    /** Reads as gets do, checks each hit, and returns the number of hits. */
    private int readAll(final RecordCache of, final int first, final int count, final int valueBytes) {
        int hits = 0;
        for (int number = first + 1; number <= first + count; number++) {
            final byte[] key = ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
            final long hash = RecordCache.hashOf(RingConfig.DEFAULT.hash().hash(key, 0, key.length), key, key.length);
            final long stamp = of.show(hash, key, key.length, reply, true);
            if (stamp == RecordCache.HIT) {
                assertEquals(number, reply.timestamp());
                hits++;
            } else {
                of.fill(hash, stamp, key, key.length, record(number, 1, valueBytes), true);
            }
        }
        return hits;
    }

    @ParameterizedTest
    @CsvSource({"8, 400, 5, 8", "16, 400, 10, 11", "256, 24, 24, 237", "8192, 400, 400, 7797"})
    void shouldShareTheMemoryWithTheBlocksWhenItIsBounded(
            final long memoryMib, final long heapMib, final long recordsMib, final long blocksMib) {
        final DiskOptions options =
                new DiskOptions(SyncMode.ALWAYS, memoryMib << 20, why -> {}).withRecordCacheWithinMemory(heapMib << 20);

        assertEquals(recordsMib << 20, options.recordCacheBytes());
        assertEquals(blocksMib << 20, options.blockCacheBytes());
    }
}
