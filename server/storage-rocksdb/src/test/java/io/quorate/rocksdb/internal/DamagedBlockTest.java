package io.quorate.rocksdb.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.RingPlace;
import io.quorate.node.internal.StoreReader;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.rocksdb.internal.database.DamageMark;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.TestReply;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One damaged block costs its own keys, and no more. */
@Timeout(120)
class DamagedBlockTest {
    private static final int KEYS = 500;
    private static final byte[] NO_BOUND = new byte[0];
    /** With the least memory, enough for the flushes that begin a compaction, and for several more. */
    private static final int LARGE_WRITES = 120;

    @TempDir
    private Path temp;

    private Path data;
    private Path sorted;

    @BeforeEach
    void fill() throws Exception {
        data = temp.resolve("data");
        try (Stores store = Stores.open(data)) {
            final List<CompletableFuture<Object>> answers = new ArrayList<>();
            for (int i = 0; i < KEYS; i++) {
                answers.add(store.send(TestRequest.store(key(i), noise(i, 500), new Version(1, 1))));
            }
            answers.forEach(
                    answer -> assertEquals(TestReply.class, answer.join().getClass()));
        }
        sorted = Stores.newest(data, ".sst");
    }

    private static byte[] key(final int number) {
        return Stores.bytes("key-" + number);
    }

    /** Bytes that compression leaves as they are. */
    private static byte[] noise(final int number, final int length) {
        final byte[] bytes = new byte[length];
        new SplittableRandom(number).nextBytes(bytes);
        return bytes;
    }

    private void flipTheMiddle() throws Exception {
        Stores.flip(sorted, Files.size(sorted) / 2);
    }

    /** Writes all over the ring, again and again to the same keys. Returns how many writes were acknowledged. */
    private static int writeMuch(final Stores store, final List<byte[]> keys, final long timestamp) throws Exception {
        int acknowledged = 0;
        for (int i = 0; i < LARGE_WRITES; i++) {
            final Object answer = store.ask(
                    TestRequest.store(keys.get(i % keys.size()), noise(i, 100_000), new Version(timestamp + i, 1)));
            acknowledged += answer instanceof TestReply ? 1 : 0;
        }
        return acknowledged;
    }

    /** Keys at both ends of the ring, far from the middle of the file. */
    private static List<byte[]> outerKeys() {
        final List<byte[]> keys = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            if (Math.abs(tokenOf(key(i)) >> 60) <= 1) {
                keys.add(key(i));
            }
        }
        return keys;
    }

    private static long tokenOf(final byte[] key) {
        return Stores.CONFIG.placement().hash().hash(key, 0, key.length);
    }

    @Test
    void shouldKeepTakingWritesWhenItHasMetDamageAtItsStart() throws Exception {
        flipTheMiddle();
        for (int start = 0; start < 2; start++) {
            try (Stores store = Stores.open(data)) {
                Poll.until("the damage is marked", new DamageMark(data)::isSet);

                assertEquals(LARGE_WRITES, writeMuch(store, outerKeys(), 10 + start * 1_000L));

                assertFalse(store.failure.isDone());
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldKeepRunningAfterOneMoreStartWhenACompactionMeetsTheDamageFirst() throws Exception {
        final Path restarted = temp.resolve("restarted");
        try (Stores store = Stores.open(data)) {
            Poll.until("the tree is built", () -> store.engine.hashTree() != null);
            // RocksDB rewrites the file when the tree's snapshot ends. Damage to the old one might never be met.
            Poll.until("the file is rewritten", () -> !Files.exists(sorted));
            sorted = Stores.newest(data, ".sst");
            flipTheMiddle();

            for (int round = 1; !store.failure.isDone(); round++) {
                assertTrue(round <= 20, "no compaction has met the damage");
                writeMuch(store, outerKeys(), round * 1_000L);
            }

            final String said = store.failure.get();
            assertTrue(said.contains("is damaged") && said.contains("start the node again, and it serves all"), said);
        }
        try (Stores store = Stores.open(Stores.crashed(data, restarted))) {
            assertEquals(LARGE_WRITES, writeMuch(store, outerKeys(), 1_000_000));

            int whole = 0;
            for (int i = 0; i < KEYS; i++) {
                if (store.ask(TestRequest.read(key(i))) instanceof TestReply reply) {
                    assertEquals(TestReply.VALUE, reply.result());
                    whole++;
                }
            }
            assertTrue(whole > KEYS - 20 && whole < KEYS, whole + " keys are whole");
        }
    }

    @Test
    void shouldCompactAgainWhenTheDamageIsGone() throws Exception {
        flipTheMiddle();
        try (Stores store = Stores.open(data)) {
            Poll.until("the damage is marked", new DamageMark(data)::isSet);
            assertNull(store.engine.hashTree());
            assertTrue(store.node.condition().isDamaged());
        }
        flipTheMiddle();

        try (Stores store = Stores.open(data)) {
            Poll.until("the mark is gone", () -> !new DamageMark(data).isSet());
            Poll.until("the store is sound", () -> !store.node.condition().isDamaged());
            writeMuch(store, outerKeys(), 10);
            Poll.until("the file is rewritten", () -> !Files.exists(sorted));
        }
    }

    @Test
    void shouldScanBeforeAndBehindTheDamageWhenItFailsInIt() throws Exception {
        flipTheMiddle();
        final List<long[]> damaged = new ArrayList<>();
        final int readable = readAll(damaged).size();
        final long[] range = damaged.get(0);
        try (Stores store = Stores.open(data)) {
            for (int again = 0; again < 3; again++) {
                assertThrows(IllegalStateException.class, () -> count(store, NO_BOUND, NO_BOUND));

                final int before = count(store, NO_BOUND, RingPlace.of(range[0]));
                final int behind = count(store, RingPlace.of(range[1] + 1), NO_BOUND);

                // The range begins at the last key that can be read.
                assertEquals(readable - 1, before + behind);
                assertNotNull(store.engine.scan(NO_BOUND, NO_BOUND, before + 1, true, (key, entry) -> true));
            }
            assertFalse(store.failure.isDone());
        }
    }

    private static int count(final Stores store, final byte[] start, final byte[] end) {
        final int[] count = new int[1];
        assertNull(store.engine.scan(start, end, KEYS + 1, true, (key, entry) -> ++count[0] > 0));
        return count[0];
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30, 50, 97})
    void shouldReadAllOtherKeysAndNameTheRangeWhenABlockIsDamaged(final int percent) throws Exception {
        Stores.flip(sorted, 100 + Files.size(sorted) * percent / 100);
        final List<long[]> damaged = new ArrayList<>();

        final Set<String> read = readAll(damaged);

        assertEquals(1, damaged.size());
        assertTrue(read.size() > KEYS - 20 && read.size() < KEYS, read.size() + " keys were read");
        for (int i = 0; i < KEYS; i++) {
            final long token = tokenOf(key(i));
            final boolean isNamed = Long.compareUnsigned(token, damaged.get(0)[0]) >= 0
                    && Long.compareUnsigned(token, damaged.get(0)[1]) <= 0;
            assertTrue(read.contains("key-" + i) || isNamed, "key-" + i + " is missing without a word");
        }
    }

    private Set<String> readAll(final List<long[]> damaged) throws Exception {
        final Set<String> keys = new HashSet<>();
        try (StoreReader reader = new RocksEngines().read(data)) {
            reader.seek(NO_BOUND, (first, last, problem) -> damaged.add(new long[] {first, last}));
            for (PeerEntry record = reader.next(); record != null; record = reader.next()) {
                assertTrue(keys.add(new String(record.key(), StandardCharsets.UTF_8)));
            }
        }
        return keys;
    }
}
