package io.quorate.rocksdb.internal.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.DiskOptions;
import io.quorate.node.Reserve;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.rocksdb.internal.Stores;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.TestReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Space follows the live data, and a full disk has a way out. */
@Timeout(120)
class SpaceTest {
    private static final long MIB = 1 << 20;
    private static final int VALUE_BYTES = 32 << 10;
    private static final long MEMORY_BYTES = DiskOptions.DEFAULT_MEMORY_BYTES / 2;

    @TempDir
    private Path data;

    private SmallDisk disk;
    private long timestamp;

    @BeforeEach
    void mount() {
        disk = new SmallDisk(data, 100_000 * MIB);
    }

    @Test
    void shouldAdmitWritesByTheirReserveWhenTheDiskFills() throws Exception {
        try (Stores store = open()) {
            fill(store, 3);
            leave(store, 30 * MIB);
            final String refusal = store.put(value(3, 1), Reserve.NONE).toString();
            assertTrue(refusal.contains("MiB are free, and new data must leave 32 MiB: delete keys"), refusal);
            assertTrue(takes(store, value(3, 1), Reserve.PART));

            leave(store, 15 * MIB);
            Poll.until("write-backs are refused", () -> !takes(store, value(3, 1), Reserve.PART));
            assertFalse(takes(store, tombstone(4), Reserve.PART));
            assertTrue(takes(store, value(4, 1), Reserve.ALL));
            assertTrue(takes(store, tombstone(0), Reserve.NONE));
            assertInstanceOf(TestReply.class, store.forget(key(0), timestamp).get(60, TimeUnit.SECONDS));

            leave(store, MIB);
            Poll.until("the rest is kept for the facts", () -> !takes(store, value(4, 1), Reserve.ALL));
            assertTrue(takes(store, new PeerEntry(key(2), false, 1, 1, new byte[1]), Reserve.NONE), "changes nothing");
            assertEquals(4, store.engine.entryCount());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    @Tag("full")
    void shouldTakeWritesAgainWhenAThirdOfAFullStoreIsDeleted(final boolean hasFilledSuddenly) throws Exception {
        if (!hasFilledSuddenly) {
            disk = new SmallDisk(data, 100 * MIB);
        }
        final int count;
        try (Stores store = open()) {
            count = fill(store, hasFilledSuddenly ? 1_400 : Integer.MAX_VALUE);
        }
        disk.leave(24 * MIB);
        try (Stores store = open()) {
            assertFalse(takes(store, value(-1, 1), Reserve.NONE));
            for (int i = 0; i < count; i += 3) {
                final Object end = store.put(tombstone(i), Reserve.NONE);
                assertInstanceOf(TestReply.class, end, end::toString);
            }

            // Each put reads first. So a read is often the last user of a file that a compaction has replaced.
            Poll.until("it takes writes", () -> {
                for (int i = 1; i < 300; i += 3) {
                    store.put(new PeerEntry(key(i), false, 1, 1, new byte[1]), Reserve.NONE);
                }
                return disk.getAsLong() > 0 && takes(store, value(-1, 1), Reserve.NONE);
            });

            assertTrue(disk.leastFreeBytes() > 0, () -> "a compaction lacked " + -disk.leastFreeBytes());
        }
    }

    @Test
    void shouldKeepItsReserveWhenLeasesAreRenewedOnAFullDisk() throws Exception {
        try (Stores store = open()) {
            leave(store, 30 * MIB);
            Poll.until("the tree is built", () -> store.engine.hashTree() != null);
            for (int i = 0; i < 2_000; i++) {
                assertTrue(takes(store, value(i % 4, VALUE_BYTES), Reserve.ALL), "renewal " + i);
            }
            Poll.until("the old ones are gone", () -> disk.takenBytes() < 4 * MIB);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"deleted", "emptied", "dropped"})
    void shouldFreeSpaceWhenValuesNeverStopDying(final String how) throws Exception {
        try (Stores store = open()) {
            fill(store, 100);
            for (int i = 0; i < 50; i++) {
                switch (how) {
                    case "deleted" -> store.put(tombstone(i), Reserve.NONE);
                    case "emptied" -> store.put(value(i, 0), Reserve.NONE);
                    default -> store.forget(key(i), i + 1).get(60, TimeUnit.SECONDS);
                }
            }
            store.env.advanceNs(TimeUnit.MINUTES.toNanos(1));

            Poll.until("the space is free", () -> {
                store.put(value(-1, 1), Reserve.NONE);
                store.forget(key(-1), timestamp).get(60, TimeUnit.SECONDS);
                return disk.takenBytes() < 60 * VALUE_BYTES;
            });
        }
    }

    @Test
    void shouldCountAndFreeWhatWasDeletedWhenItStartsAgain() throws Exception {
        try (Stores store = open()) {
            fill(store, 100);
        }
        try (Stores store = open()) {
            for (int i = 0; i < 50; i++) {
                store.put(tombstone(i), Reserve.NONE);
            }
        }
        try (Stores store = open()) {
            store.put(value(0, 1), Reserve.NONE);
            store.put(tombstone(-1), Reserve.NONE);
            store.put(tombstone(1), Reserve.NONE);
            store.forget(key(1), timestamp).get(60, TimeUnit.SECONDS);
            store.env.advanceNs(TimeUnit.MINUTES.toNanos(1));

            Poll.until("the space is free", () -> store.engine.usedBytes() < 60 * VALUE_BYTES);
            assertEquals(49, store.engine.tombstoneCount());
        }
    }

    private Stores open() throws IOException {
        return Stores.open(data, MEMORY_BYTES, disk);
    }

    private void leave(final Stores store, final long freeBytes) {
        disk.leave(freeBytes);
        Poll.until("it shows as full", () -> store.engine.allowedBytes() <= store.engine.usedBytes());
    }

    /** Returns how many values it took. */
    private int fill(final Stores store, final int mostCount) throws Exception {
        int count = 0;
        while (count < mostCount && takes(store, value(count, VALUE_BYTES), Reserve.NONE)) {
            count++;
        }
        return count;
    }

    private static boolean takes(final Stores store, final PeerEntry entry, final Reserve reserve) throws Exception {
        return store.put(entry, reserve) instanceof TestReply;
    }

    /** Of bytes that compression leaves as they are. */
    private PeerEntry value(final int number, final int length) {
        final byte[] value = new byte[length];
        new SplittableRandom(number).nextBytes(value);
        return new PeerEntry(key(number), false, ++timestamp, 1, value);
    }

    private PeerEntry tombstone(final int number) {
        return new PeerEntry(key(number), true, ++timestamp, 1, new byte[0]);
    }

    private static byte[] key(final int number) {
        return Stores.bytes("key-" + number);
    }
}
