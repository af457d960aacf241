package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryEngineTest {
    private static final byte[] OPEN_END = new byte[0];
    private static final int OVERHEAD = MemoryEngine.ENTRY_OVERHEAD_BYTES;

    private final TestEnv env = new TestEnv(1);

    private Caller caller(final MemoryEngine engine) {
        final NodeDescriptor self = NodeDescriptor.of("a:1");
        return new Caller(new StorageNode(NodeConfig.of("a:1", List.of(self)), engine, env));
    }

    @Test
    void shouldFindEveryKeyWhenTablesHaveGrown() {
        final MemoryEngine engine = new MemoryEngine(env);
        final Caller caller = caller(engine);
        final int keys = 20_000;

        for (int i = 0; i < keys; i++) {
            caller.store("key-" + i, "value-" + i, i, 1);
        }

        assertEquals(keys, engine.entryCount());
        for (int i = 0; i < keys; i++) {
            caller.assertHeld("key-" + i, ReplicaReply.VALUE, i, 1, "value-" + i);
        }
        assertEquals(ReplicaReply.ABSENT, caller.read("key-" + keys).result());
    }

    @Test
    void shouldTellKeysWithSamePrefixApart() {
        final Caller caller = caller(new MemoryEngine(env));
        caller.store("ab", "1", 1, 1);
        caller.store("a", "2", 1, 1);
        caller.store("ab\0", "3", 1, 1);

        caller.assertHeld("a", ReplicaReply.VALUE, 1, 1, "2");
        caller.assertHeld("ab", ReplicaReply.VALUE, 1, 1, "1");
        caller.assertHeld("ab\0", ReplicaReply.VALUE, 1, 1, "3");
    }

    @Test
    void shouldGiveBackTheRoomOfWhatIsPurgedAndNotScanIt() {
        final MemoryEngine engine = new MemoryEngine(env);
        final Caller caller = caller(engine);
        caller.store("a", "v".repeat(1_000), -1, 1);
        caller.store("b", "2", 1, 1);
        final long usedBefore = engine.usedBytes();

        for (int i = 0; i < 2; i++) {
            final ReplicaReply purged =
                    caller.ask(Caller.storing("a", "", -1, 1).flags(ReplicaRequest.FLAG_PURGE));
            assertEquals(0, purged.timestamp());
        }

        assertTrue(usedBefore - engine.usedBytes() > 900, usedBefore + " then " + engine.usedBytes());
        final List<String> seen = new ArrayList<>();
        assertNull(engine.scan(
                OPEN_END, OPEN_END, 10, true, (key, entry) -> seen.add(new String(key, StandardCharsets.UTF_8))));
        assertEquals(List.of("b"), seen);
    }

    @Test
    void shouldRememberAPurgeOfWhatItNeverHeld() {
        final Caller caller = caller(new MemoryEngine(env));
        caller.ask(Caller.storing("k", "", -1, 1).flags(ReplicaRequest.FLAG_PURGE));
        caller.ask(Caller.storing("k", "", -1, 2).flags(ReplicaRequest.FLAG_PURGE));

        assertEquals(ReplicaReply.ABSENT, caller.read("k").result());
        assertEquals(ReplicaReply.KEPT_NEWER, caller.store("k", "v", -1, 1).result());
        assertEquals(ReplicaReply.KEPT_NEWER, caller.store("k", "v", -1, 2).result());
        assertEquals(ReplicaReply.STORED, caller.store("k", "v", 0, 0).result());
        caller.assertHeld("k", ReplicaReply.VALUE, 0, 0, "v");
    }

    @Test
    void shouldCountKeyValueAndOverhead() {
        final MemoryEngine engine = new MemoryEngine(env);
        final Caller caller = caller(engine);

        caller.store("key", "value", 1, 1);
        assertEquals(OVERHEAD + 3 + 5, engine.usedBytes());
        caller.store("key", "longer value", 2, 1);
        assertEquals(OVERHEAD + 3 + 12, engine.usedBytes());
        caller.store("key", "older, so that it changes nothing", 1, 1);
        assertEquals(OVERHEAD + 3 + 12, engine.usedBytes());
        caller.delete("other", 1, 1);
        assertEquals(2 * OVERHEAD + 3 + 12 + 5, engine.usedBytes());
        assertEquals(2, engine.entryCount());
    }

    @Test
    void shouldGiveRoomBackWhenValueShrinks() {
        final MemoryEngine engine = new MemoryEngine(env);
        final Caller caller = caller(engine);
        caller.store("k", "v".repeat(10_000), 1, 1);

        caller.store("k", "v".repeat(5_000), 2, 1);
        assertEquals(OVERHEAD + 1 + 5_000, engine.usedBytes());
        caller.store("k", "v".repeat(100), 3, 1);
        assertEquals(OVERHEAD + 1 + 100, engine.usedBytes());
        caller.assertHeld("k", ReplicaReply.VALUE, 3, 1, "v".repeat(100));
        caller.store("k", "v".repeat(10_000), 4, 1);
        caller.delete("k", 5, 1);
        assertEquals(OVERHEAD + 1, engine.usedBytes());
    }

    @Test
    void shouldRefuseNewKeyWhenThereAreMostKeys() {
        final MemoryEngine engine = new MemoryEngine(env, RingConfig.DEFAULT.hash(), 2, 1 << 20);
        final Caller caller = caller(engine);
        caller.store("a", "1", 1, 1);
        caller.store("b", "2", 1, 1);

        caller.assertFails(Caller.storing("c", "3", 1, 1), ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED);
        caller.assertFails(Caller.deleting("c", 1, 1), ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED);
        assertEquals(
                "the store is full: 2 of 2 keys, " + engine.usedBytes()
                        + " of 1048576 bytes, of which 65536 are a reserve: delete keys, or give the node more memory",
                caller.detail);

        assertEquals(ReplicaReply.ABSENT, caller.read("c").result());
        assertEquals(2, engine.entryCount());
        assertEquals(2 * (OVERHEAD + 2), engine.usedBytes());
        assertNull(engine.scan(OPEN_END, OPEN_END, 10, true, (key, entry) -> key[0] != 'c'));
        caller.store("a", "much longer", 2, 1);
    }

    @Test
    void shouldRefuseGrowthButTakeTheRestWhenFull() {
        final MemoryEngine engine = new MemoryEngine(env, RingConfig.DEFAULT.hash(), 10, OVERHEAD + 1 + 1_000);
        final Caller caller = caller(engine);
        caller.store("k", "v".repeat(1_000), 1, 1);

        caller.assertFails(
                Caller.storing("k", "v".repeat(1_001), 2, 1),
                ReplicaListener.OVERLOADED,
                ReplicaListener.CODE_OVERLOADED);
        caller.assertFails(Caller.storing("l", "", 2, 1), ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED);
        caller.assertHeld("k", ReplicaReply.VALUE, 1, 1, "v".repeat(1_000));
        assertEquals(1, engine.entryCount());

        assertEquals(
                ReplicaReply.STORED, caller.store("k", "w".repeat(1_000), 2, 1).result());
        assertEquals(
                ReplicaReply.STORED, caller.store("k", "w".repeat(10), 3, 1).result());
        assertEquals(
                ReplicaReply.KEPT_NEWER,
                caller.store("k", "w".repeat(9_999), 1, 1).result());
        assertEquals(ReplicaReply.STORED, caller.delete("k", 4, 1).result());
        assertEquals(
                ReplicaReply.STORED, caller.store("k", "w".repeat(900), 5, 1).result());
    }

    @Test
    void shouldLeaveNoRecordWhenAPurgeIsRefused() {
        final MemoryEngine engine = new MemoryEngine(env, RingConfig.DEFAULT.hash(), 10, OVERHEAD + 10);
        caller(engine)
                .assertFails(
                        Caller.storing("k", "", -1, 1).flags(ReplicaRequest.FLAG_PURGE),
                        ReplicaListener.OVERLOADED,
                        ReplicaListener.CODE_OVERLOADED);
        assertEquals(0, engine.entryCount());
    }

    @Test
    void shouldRefuseLimitsBelowOne() {
        assertThrows(IllegalArgumentException.class, () -> new MemoryEngine(env, RingConfig.DEFAULT.hash(), 0, 1));
        assertThrows(IllegalArgumentException.class, () -> new MemoryEngine(env, RingConfig.DEFAULT.hash(), 1, 0));
        assertThrows(IllegalArgumentException.class, () -> new MemoryEngine(env)
                .scan(OPEN_END, OPEN_END, 0, true, (key, entry) -> true));
    }

    @Test
    void shouldScanInOrderOfTheRingPageByPage() {
        final MemoryEngine engine = new MemoryEngine(env);
        final Caller caller = caller(engine);
        final List<String> keys = List.of("é", "b", "a", "ab", "c");
        for (final String key : keys) {
            caller.store(key, "value of " + key, 1, 1);
        }
        caller.delete("b", 2, 7);

        final List<String> seen = new ArrayList<>();
        byte[] next = OPEN_END;
        int pages = 0;
        while (next != null) {
            next = engine.scan(next, OPEN_END, 2, true, (key, entry) -> seen.add(describe(key, entry)));
            pages++;
        }

        assertEquals(3, pages);
        final List<String> expected = keys.stream()
                .map(Caller::bytes)
                .sorted(Caller.RING_ORDER)
                .map(key -> new String(key, StandardCharsets.UTF_8))
                .map(key -> key.equals("b") ? "b 2 2@7 " : key + " 1 1@1 value of " + key)
                .toList();
        assertEquals(expected, seen);
    }

    @Test
    void shouldScanRangeOfTokensWithoutValues() {
        final MemoryEngine engine = new MemoryEngine(env);
        final Caller caller = caller(engine);
        final long from = 0x4000_0000_0000_0000L;
        final long to = 0xC000_0000_0000_0000L;
        final List<String> expected = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            final byte[] key = Caller.bytes("key-" + i);
            caller.store("key-" + i, "v", 1, 1);
            final long token = RingConfig.DEFAULT.hash().hash(key, 0, key.length);
            if (Long.compareUnsigned(from, token) <= 0 && Long.compareUnsigned(token, to) < 0) {
                expected.add("key-" + i + " 1 1@1 ");
            }
        }
        final List<String> seen = new ArrayList<>();

        assertNull(engine.scan(
                RingPlace.of(from), RingPlace.of(to), 100, false, (key, entry) -> seen.add(describe(key, entry))));

        assertTrue(expected.size() > 30 && expected.size() < 70, () -> "keys in half of the ring: " + expected);
        assertEquals(
                expected,
                seen.stream()
                        .sorted(Comparator.comparingInt(MemoryEngineTest::numberOf))
                        .toList());
    }

    @Test
    void shouldStartNextPageWithEntryThatVisitorHadNoRoomFor() {
        final MemoryEngine engine = new MemoryEngine(env);
        final Caller caller = caller(engine);
        caller.store("a", "v", 1, 1);
        caller.store("b", "v", 1, 1);

        final List<byte[]> seen = new ArrayList<>();
        final byte[] next =
                engine.scan(OPEN_END, OPEN_END, 10, true, (key, entry) -> seen.add(key) && seen.size() == 1);

        assertArrayEquals(Caller.place(seen.get(1)), next);
    }

    @Test
    void shouldHaveVersionFourIncarnationThatDoesNotRevealItsSource() {
        final MemoryEngine engine = new MemoryEngine(env);

        assertEquals(4, engine.incarnationHigh() >>> 12 & 0xf);
        assertEquals(0b10, engine.incarnationLow() >>> 62);
        final TestEnv same = new TestEnv(1);
        for (int i = 0; i < 4; i++) {
            final long drawn = same.random();
            assertTrue((drawn ^ engine.incarnationHigh()) >>> 16 != 0 && (drawn ^ engine.incarnationLow()) << 2 != 0);
        }
    }

    private static int numberOf(final String described) {
        return Integer.parseInt(described.substring("key-".length(), described.indexOf(' ')));
    }

    private static String describe(final byte[] key, final ReplicaReply entry) {
        return new String(key, StandardCharsets.UTF_8) + " " + entry.result() + " " + entry.timestamp() + "@"
                + entry.writerId() + " " + new String(Caller.valueBytes(entry), StandardCharsets.UTF_8);
    }
}
