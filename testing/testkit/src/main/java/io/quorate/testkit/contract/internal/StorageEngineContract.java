package io.quorate.testkit.contract.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.NodeConfig;
import io.quorate.node.RingPlace;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What every {@link StorageEngine} must do. Extend it in a test class, and say how to open an engine.
 *
 * <p><b>Threads.</b> JUnit's. Each test has an engine of its own, on an empty store.
 */
public abstract class StorageEngineContract {
    /** The node whose engine it is: a cluster of one, with the default ring. */
    protected static final NodeConfig CONFIG = NodeConfig.of("contract:1", List.of(NodeDescriptor.of("contract:1")));

    private static final byte[] NO_BOUND = new byte[0];
    private static final int WRITERS = 4;
    private static final int SCAN_ALL = 1_000_000;

    private @Nullable StorageEngine engine;
    private @Nullable StorageNode node;

    /** Called by subclasses. */
    protected StorageEngineContract() {}

    /**
     * Opens the test's engine: on an empty store the first time, then on what the last one has left after it was closed.
     *
     * @return the engine of {@link #CONFIG}
     * @throws Exception if that cannot be; the test fails then
     */
    protected abstract StorageEngine open() throws Exception;

    /**
     * Whether the engine has its data again when it is opened again. If not, tests of that are skipped.
     *
     * @return true for engines that write to a disk
     */
    protected abstract boolean keepsData();

    @BeforeEach
    final void openEngine() throws Exception {
        engine = open();
        node = new StorageNode(CONFIG, engine, new FakeEnv());
    }

    @AfterEach
    final void closeEngine() {
        if (node != null) {
            node.close();
        }
    }

    private StorageEngine engine() {
        assertNotNull(engine);
        return engine;
    }

    private EngineCaller caller() {
        assertNotNull(node);
        return new EngineCaller(node);
    }

    private void reopen() throws Exception {
        Assumptions.assumeTrue(keepsData(), "this engine loses its data when it is closed");
        closeEngine();
        openEngine();
    }

    @Test
    void shouldAnswerAbsentWhenKeyWasNeverStored() {
        final TestReply reply = caller().read(bytes("k"));

        assertEquals(ReplicaReply.ABSENT, reply.result());
        assertEquals(Version.NONE, reply.version());
    }

    @Test
    void shouldKeepTheHighestVersionWhateverTheOrder() {
        final EngineCaller caller = caller();
        // Unsigned, the negative ones are the highest.
        final List<Version> rising = List.of(
                new Version(0, 0), new Version(0, -1), new Version(1, 0), new Version(-2, 5), new Version(-2, -5));
        final List<Version> shuffled = new ArrayList<>(rising);
        for (int round = 0; round < 50; round++) {
            final SeededRandom random = new SeededRandom(round);
            final byte[] key = bytes("k" + round);
            for (int i = shuffled.size(); i > 1; i--) {
                Collections.swap(shuffled, i - 1, random.below(i));
            }
            Version held = null;
            for (final Version version : shuffled) {
                final TestReply reply = caller.store(key, bytes(version.toString()), version);
                final boolean isNewer = held == null || version.compareTo(held) > 0;
                assertEquals(isNewer ? ReplicaReply.STORED : ReplicaReply.KEPT_NEWER, reply.result(), "seed " + round);
                assertEquals(held == null ? ReplicaReply.ABSENT : ReplicaReply.VALUE, reply.previous());
                assertEquals(held == null ? Version.NONE : held, reply.previousVersion());
                held = isNewer ? version : held;
                assertEquals(held, reply.version());
            }
            final Version highest = rising.get(rising.size() - 1);
            assertEquals(
                    ReplicaReply.EQUAL,
                    caller.store(key, bytes("again"), highest).result());
            assertHeld(caller, key, highest, bytes(highest.toString()));
        }
        assertEquals(50, engine().entryCount());
    }

    @Test
    void shouldForgetOnlyTheVersionThatItIsToldTo() throws Exception {
        final byte[] key = bytes("k");
        caller().store(key, bytes("old"), new Version(5, 1));
        forget(key, new Version(4, 1));
        forget(bytes("unknown"), new Version(4, 1));
        assertHeld(caller(), key, new Version(5, 1), bytes("old"));

        forget(key, new Version(5, 1));
        assertEquals(ReplicaReply.ABSENT, caller().read(key).result());
        assertNull(engine().scan(NO_BOUND, NO_BOUND, SCAN_ALL, true, (found, entry) -> {
            throw new AssertionError("a dropped key is still there");
        }));
        // As if nothing had ever been stored.
        assertEquals(
                ReplicaReply.STORED,
                caller().store(key, bytes("older"), new Version(1, 1)).result());
        forget(key, new Version(1, 1));
        assertEquals(0, engine().entryCount());
        reopen();
        assertEquals(ReplicaReply.ABSENT, caller().read(key).result());
        assertEquals(0, engine().entryCount());
    }

    @Test
    void shouldKeepANewerVersionWhenAnOlderOneIsForgottenAtTheSameTime() throws Exception {
        final int keyCount = 500;
        for (int i = 0; i < keyCount; i++) {
            caller().store(bytes("k" + i), bytes("old"), new Version(1, 1));
        }
        final CyclicBarrier together = new CyclicBarrier(WRITERS);
        inParallel(number -> {
            for (int i = 0; i < keyCount; i++) {
                together.await(1, TimeUnit.MINUTES);
                if (number == 0) {
                    caller().store(bytes("k" + i), bytes("new"), new Version(2, 1));
                } else {
                    forget(bytes("k" + i), new Version(1, 1));
                }
            }
            return number;
        });

        for (int i = 0; i < keyCount; i++) {
            assertHeld(caller(), bytes("k" + i), new Version(2, 1), bytes("new"));
        }
        assertEquals(keyCount, engine().entryCount());
        assertEquals(keyCount, scanned(SCAN_ALL).size());
    }

    @Test
    void shouldRefuseALateValueWhenItsKeyIsAbsentOrHasAnOlderTombstone() {
        final FakeEnv env = new FakeEnv();
        final EngineCaller caller =
                new EngineCaller(new StorageNode(CONFIG.withTombstoneGraceMs(1_000), engine(), env));
        final long longAgo = HybridLogicalClock.of(env.wallMs() - 60_000, 0);
        final byte[] key = bytes("k");
        final TestRequest late =
                TestRequest.store(key, bytes("late"), new Version(longAgo, 2)).withRingEpoch(CONFIG.epoch());
        assertMayBeDeleted(caller, late);
        // A late tombstone does not help: a newer one may have been purged.
        caller.ask(TestRequest.delete(key, new Version(longAgo, 1)).withRingEpoch(CONFIG.epoch()));
        assertMayBeDeleted(caller, late);

        caller.ask(TestRequest.delete(key, new Version(longAgo, 3)));
        assertEquals(ReplicaReply.KEPT_NEWER, caller.ask(late).result());
    }

    private static void assertMayBeDeleted(final EngineCaller caller, final TestRequest request) {
        final String failure = String.valueOf(
                assertThrows(AssertionError.class, () -> caller.ask(request)).getMessage());
        assertTrue(failure.contains(StorageEngine.MAY_BE_DELETED), failure);
    }

    private void forget(final byte[] key, final Version version) {
        assertNotNull(node);
        final EngineCaller caller = caller();
        Nodes.partsOf(node)
                .forget(new PeerEntry(key, false, version.timestamp(), version.writerId(), NO_BOUND), caller);
        caller.await();
    }

    @Test
    void shouldKeepTombstonesAndPreviousValues() {
        final EngineCaller caller = caller();
        final byte[] key = bytes("k");
        caller.store(key, bytes("old"), new Version(1, 1));

        final TestReply deleted = caller.ask(TestRequest.delete(key, new Version(2, 1))
                .withFlags(ReplicaRequest.FLAG_TOMBSTONE | ReplicaRequest.FLAG_WANT_PREVIOUS));
        final TestReply read = caller.read(key);
        final TestReply restored = caller.store(key, bytes("new"), new Version(3, 1));

        assertEquals(ReplicaReply.STORED, deleted.result());
        assertArrayEquals(bytes("old"), deleted.value());
        assertEquals(ReplicaReply.TOMBSTONE, read.result());
        assertEquals(new Version(2, 1), read.version());
        assertEquals(ReplicaReply.TOMBSTONE, restored.previous());
        assertEquals(0, restored.valueLength());
        assertHeld(caller, key, new Version(3, 1), bytes("new"));
    }

    @Test
    void shouldForgetPurgedVersionsForGood() throws Exception {
        final byte[] key = bytes("k");
        final Version future = new Version(-1, 1);
        final Version other = new Version(-1, 2);
        final EngineCaller caller = caller();
        caller.store(key, bytes("v"), future);

        for (int i = 0; i < 2; i++) {
            assertEquals(ReplicaReply.STORED, purge(caller, key, future).result());
            assertEquals(ReplicaReply.STORED, purge(caller, key, other).result());
        }

        assertEquals(ReplicaReply.ABSENT, caller.read(key).result());
        assertEquals(
                ReplicaReply.KEPT_NEWER, caller.store(key, bytes("v"), future).result());
        assertEquals(
                ReplicaReply.STORED,
                caller.store(key, bytes("w"), new Version(1, 1)).result());
        assertEquals(
                ReplicaReply.KEPT_NEWER, caller.store(key, bytes("v"), other).result());
        assertHeld(caller, key, new Version(1, 1), bytes("w"));
        assertEquals(List.of("k"), scanned(SCAN_ALL));
        purge(caller, bytes("never held"), future);
        assertEquals(List.of("k"), scanned(SCAN_ALL));

        reopen();
        assertEquals(
                ReplicaReply.KEPT_NEWER, caller().store(key, bytes("v"), other).result());
        assertHeld(caller(), key, new Version(1, 1), bytes("w"));
    }

    @Test
    void shouldTakeKeysAndValuesOfAnyBytesAndSize() throws Exception {
        final SeededRandom random = new SeededRandom(1);
        final Map<byte[], byte[]> stored = new TreeMap<>(Arrays::compareUnsigned);
        for (final int valueLength : new int[] {0, 1, 30_000, 1 << 20, 70_000, 5}) {
            for (final int keyLength : new int[] {1, 7, 256}) {
                stored.put(random.bytes(keyLength), random.bytes(valueLength));
            }
        }
        stored.put(new byte[] {0}, bytes("zero"));
        stored.put(new byte[] {0, 0}, bytes("two zeros"));
        final EngineCaller caller = caller();
        stored.forEach((key, value) -> caller.store(key, value, new Version(7, 7)));

        stored.forEach((key, value) -> assertHeld(caller, key, new Version(7, 7), value));
        final TestReply version =
                caller.ask(TestRequest.of(ReplicaRequest.READ_VERSION, new byte[] {0}, new byte[0], Version.NONE));
        assertEquals(new Version(7, 7), version.version());
        assertEquals(0, version.valueLength());
        reopen();
        stored.forEach((key, value) -> assertHeld(caller(), key, new Version(7, 7), value));
    }

    @Test
    void shouldScanTheRingInItsOrder() {
        final Map<byte[], String> expected = new TreeMap<>(Arrays::compareUnsigned);
        final EngineCaller caller = caller();
        for (int i = 0; i < 200; i++) {
            caller.store(bytes("key-" + i), bytes("value"), new Version(i + 1, 1));
            expected.put(placeOf(bytes("key-" + i)), "key-" + i);
        }

        assertEquals(List.copyOf(expected.values()), scanned(SCAN_ALL));
        assertEquals(List.copyOf(expected.values()), scanned(7));

        final byte[] from = RingPlace.of(0x4000_0000_0000_0000L);
        final byte[] to = RingPlace.of(0xC000_0000_0000_0000L);
        final List<String> half = new ArrayList<>();
        assertNull(engine().scan(from, to, SCAN_ALL, false, (key, entry) -> {
            assertEquals(0, entry.valueLength());
            return half.add(text(key));
        }));
        expected.keySet()
                .removeIf(place -> Arrays.compareUnsigned(place, from) < 0 || Arrays.compareUnsigned(place, to) >= 0);
        assertEquals(List.copyOf(expected.values()), half);
    }

    @Test
    void shouldBeginTheNextPageWithWhatTheVisitorDidNotTake() {
        final EngineCaller caller = caller();
        for (int i = 0; i < 10; i++) {
            caller.store(bytes("key-" + i), bytes("value-" + i), new Version(1, 1));
        }
        final List<String> all = scanned(SCAN_ALL);
        final List<String> seen = new ArrayList<>();

        final byte[] next = engine().scan(NO_BOUND, NO_BOUND, SCAN_ALL, true, (key, entry) -> {
            assertEquals(
                    "value" + text(key).substring("key".length()),
                    text(TestReply.copyOf(entry).value()));
            return seen.size() < 4 && seen.add(text(key));
        });

        assertEquals(all.subList(0, 4), seen);
        assertArrayEquals(placeOf(bytes(all.get(4))), next);
        assertThrows(
                IllegalArgumentException.class, () -> engine().scan(NO_BOUND, NO_BOUND, 0, true, (key, entry) -> true));
    }

    /** Each writer counts how often its store was the first; together they are first once per key. */
    @Test
    void shouldCompareAndReplaceInOneStepWhenManyWrite() throws Exception {
        final int rounds = 500;
        final int keys = 5;
        final List<int[]> wins = inParallel(writer -> {
            final EngineCaller caller = caller();
            final int[] won = new int[2];
            for (int round = 0; round < rounds; round++) {
                final byte[] key = bytes("k" + round % keys);
                final Version version = new Version(round + 1L, writer);
                final TestReply reply = caller.store(key, bytes(version.toString()), version);
                won[0] += reply.previous() == ReplicaReply.ABSENT ? 1 : 0;
                assertTrue(reply.version().compareTo(version) >= 0, "an answer shows less than was sent");
                final TestReply read = caller.read(key);
                assertTrue(read.version().compareTo(version) >= 0, "a read shows less than was acknowledged");
                assertEquals(read.version().toString(), text(read.value()));
            }
            return won;
        });

        assertEquals(keys, wins.stream().mapToInt(won -> won[0]).sum());
        assertEquals(keys, engine().entryCount());
        for (int i = 0; i < keys; i++) {
            final Version highest = new Version(rounds - keys + i + 1L, WRITERS - 1);
            assertHeld(caller(), bytes("k" + i), highest, bytes(highest.toString()));
        }
    }

    @Test
    void shouldHaveEverythingAgainWhenReopened() throws Exception {
        final long high = engine().incarnationHigh();
        final long low = engine().incarnationLow();
        assertEquals(1, engine().facts().bootCount());
        assertTrue(high != 0 || low != 0);
        engine().facts().remember("a", "first");
        engine().facts().remember("b", "gone");
        engine().facts().remember("b", null);
        assertEquals("first", engine().facts().recall("a"));
        for (int i = 0; i < 300; i++) {
            caller().store(bytes("key-" + i), bytes("value-" + i), new Version(i + 1, 1));
        }

        for (int boots = 2; boots < 4; boots++) {
            reopen();

            assertEquals(boots, engine().facts().bootCount());
            assertEquals(high, engine().incarnationHigh());
            assertEquals(low, engine().incarnationLow());
            assertEquals("first", engine().facts().recall("a"));
            assertNull(engine().facts().recall("b"));
            assertEquals(300, engine().entryCount());
            for (int i = 0; i < 300; i++) {
                assertHeld(caller(), bytes("key-" + i), new Version(i + 1, 1), bytes("value-" + i));
            }
        }
    }

    @Test
    void shouldCloseTwice() {
        caller().store(bytes("k"), bytes("v"), new Version(1, 1));
        engine().close();
        engine().close();
    }

    private List<String> scanned(final int pageSize) {
        final List<String> seen = new ArrayList<>();
        byte[] next = NO_BOUND;
        while (next != null) {
            next = engine().scan(next, NO_BOUND, pageSize, true, (key, entry) -> seen.add(text(key)));
        }
        return seen;
    }

    private static TestReply purge(final EngineCaller caller, final byte[] key, final Version version) {
        return caller.ask(TestRequest.store(key, new byte[0], version).withFlags(ReplicaRequest.FLAG_PURGE));
    }

    private static void assertHeld(
            final EngineCaller caller, final byte[] key, final Version version, final byte[] value) {
        final TestReply reply = caller.read(key);
        assertEquals(ReplicaReply.VALUE, reply.result());
        assertEquals(version, reply.version());
        assertArrayEquals(value, reply.value());
    }

    private static byte[] placeOf(final byte[] key) {
        return RingPlace.of(CONFIG.placement().hash().hash(key, 0, key.length), key, key.length);
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(final byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private interface Writer<T> {
        T run(int number) throws Exception;
    }

    private static <T> List<T> inParallel(final Writer<T> writer) throws Exception {
        final ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        try {
            final List<Callable<T>> calls = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                final int number = i;
                calls.add(() -> writer.run(number));
            }
            final List<T> results = new ArrayList<>();
            for (final Future<T> done : threads.invokeAll(calls, 2, TimeUnit.MINUTES)) {
                results.add(done.get());
            }
            return results;
        } finally {
            threads.shutdownNow();
        }
    }
}
