package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores that are large enough for segments to split, be compacted and merge. */
class MemoryEngineGrowthTest {
    private static final byte[] OPEN = {};
    private static final long SEED = Long.getLong("quorate.seed", System.nanoTime());
    private static final byte[] NOISE = new byte[(1 << 20) + 256];

    private final SplittableRandom random = new SplittableRandom(SEED);

    /** A value is a piece of the noise that depends on its version. A negative length is a tombstone. */
    private record Held(long version, int length) {
        ByteBuffer value() {
            return ByteBuffer.wrap(NOISE, (int) version & 0xFF, Math.max(0, length));
        }

        void assertIn(final ReplicaReply reply) {
            assertEquals(length < 0 ? ReplicaReply.TOMBSTONE : ReplicaReply.VALUE, reply.result());
            assertEquals(version, reply.timestamp());
            assertEquals(value(), reply.bytes().slice(reply.valueOffset(), reply.valueLength()));
        }
    }

    @BeforeAll
    static void makeNoise() {
        System.out.println("MemoryEngineGrowthTest: -Dquorate.seed=" + SEED);
        new SplittableRandom(SEED).nextBytes(NOISE);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 9})
    void shouldMatchASortedMapWhenScannedDuringGrowthAndCompaction(final int sharedTokenBits) {
        // A state and its promise share their whole token.
        final List<byte[]> keys = IntStream.iterate(0, i -> i + 1)
                .mapToObj(MemoryEngineGrowthTest::key)
                .filter(key ->
                        Long.numberOfLeadingZeros(RingConfig.DEFAULT.hash().hash(key, 0, key.length))
                                >= sharedTokenBits)
                .limit(4_000)
                .flatMap(key -> Stream.of(key, AtomicNames.stateOf(key), AtomicNames.promiseOf(key)))
                .toList();
        final Writer writer = new Writer(engine(Long.MAX_VALUE));
        final NavigableMap<byte[], Held> model = new TreeMap<>(Arrays::compareUnsigned);
        byte[] cursor = OPEN;
        for (int step = 0; step < 160_000; step++) {
            final byte[] key = keys.get(random.nextInt(keys.size()));
            final Held held = model.remove(Caller.place(key));
            writer.assertHolds(key, held);
            final boolean isGrowing = step / 40_000 % 2 == 0;
            if (random.nextInt(20) < (isGrowing ? 19 : 1)) {
                model.put(Caller.place(key), writer.put(key, anyLength(random)));
            } else if (held != null) {
                writer.forget(key, held);
            }
            if (step % 400 == 0) {
                cursor = checkPage(writer.engine, model, cursor);
            }
        }
        assertEquals(model.size(), writer.engine.entryCount());
        model.forEach((place, held) -> writer.forget(RingPlace.keyOf(place), held));
        assertEquals(0, writer.engine.usedBytes());
        assertTrue(writer.engine.heldBytes() < 16 << 10, () -> "held: " + writer.engine.heldBytes());
    }

    private byte[] checkPage(final MemoryEngine engine, final NavigableMap<byte[], Held> model, final byte[] start) {
        final var expected = model.tailMap(start, true).entrySet().iterator();
        final byte[] next = engine.scan(start, OPEN, 1 + random.nextInt(1_000), true, (key, entry) -> {
            final var wanted = expected.next();
            assertArrayEquals(wanted.getKey(), Caller.place(key));
            wanted.getValue().assertIn(entry);
            return true;
        });
        assertArrayEquals(expected.hasNext() ? expected.next().getKey() : null, next);
        return next == null ? OPEN : next;
    }

    @Test
    void shouldShowEveryLastingKeyWholeWhenOtherThreadsReshapeTheStore() {
        final Writer reader = new Writer(engine(Long.MAX_VALUE));
        final Map<ByteBuffer, Held> lasting = new HashMap<>();
        IntStream.range(0, 300)
                .forEach(i -> lasting.put(ByteBuffer.wrap(key(-1 - i)), reader.put(key(-1 - i), anyLength(random))));
        final CompletableFuture<?> writers = CompletableFuture.allOf(IntStream.range(0, 3)
                .mapToObj(thread -> CompletableFuture.runAsync(
                        () -> growAndShrink(new Writer(reader.engine), thread), task -> new Thread(task).start()))
                .toArray(CompletableFuture<?>[]::new));
        do {
            lasting.forEach((key, held) -> reader.assertHolds(key(key.getInt(0)), held));
            final List<byte[]> seen = new ArrayList<>();
            reader.engine.scan(OPEN, OPEN, Integer.MAX_VALUE, true, (key, entry) -> {
                new Held(entry.timestamp(), (int) entry.writerId()).assertIn(entry);
                return !lasting.containsKey(ByteBuffer.wrap(key)) || seen.add(key);
            });
            assertEquals(lasting.size(), seen.size());
        } while (!writers.isDone());
        writers.join();
        assertEquals(lasting.size(), reader.engine.entryCount());
    }

    private static void growAndShrink(final Writer writer, final int thread) {
        final SplittableRandom own = new SplittableRandom(SEED + thread);
        final Held[] held = new Held[4_000];
        for (int round = 0; round < 8; round++) {
            Arrays.setAll(held, i -> writer.put(key(3 * i + thread), anyLength(own)));
            for (int i = 0; i < held.length; i++) {
                writer.assertHolds(key(3 * i + thread), held[i]);
                writer.forget(key(3 * i + thread), held[i]);
            }
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldRefuseNothingAndStayDenseWhenSizesDriftThroughTenTurnovers() {
        final long limit = 64 << 20;
        final Writer writer = new Writer(engine(limit));
        final Queue<Held> live = new ArrayDeque<>();
        long liveBytes = 0;
        int born = 0;
        for (int turnover = 0; turnover <= 10; turnover++) {
            final int largest = (int) (20 * Math.pow((1 << 20) / 20.0, 1 - Math.abs(turnover - 5) / 5.0));
            for (long written = 0; written < limit / 2; ) {
                final Held added = writer.put(key(born++), Math.max(20, largest - random.nextInt(largest / 2)));
                live.add(added);
                written += bytesOf(added);
                liveBytes += bytesOf(added);
                while (liveBytes > limit / 2) {
                    writer.forget(key(born - live.size()), live.element());
                    liveBytes -= bytesOf(live.remove());
                }
            }
            final double ratio = (double) writer.engine.heldBytes() / liveBytes;
            System.out.printf("values up to %d bytes: holds %.2f times its live records%n", largest, ratio);
            assertTrue(ratio <= 1.5, "turnover " + turnover + ": " + ratio);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 3_000, 300_000})
    void shouldReuseFreedSpaceWithinItsLimitWhenFull(final int length) {
        final long limit = 16 << 20;
        final Writer writer = new Writer(engine(limit));
        final List<Held> held = new ArrayList<>();
        while (writer.tryPut(key(held.size()), length)) {
            held.add(new Held(writer.version, length));
        }
        assertTrue(held.size() * bytesOf(held.get(0)) > 0.85 * limit, () -> "keys: " + held.size());

        // Too few for any segment to be compacted for its own sake.
        for (int i = 0; i < held.size(); i += 8) {
            writer.forget(key(i), held.get(i));
        }
        for (int i = 0; i < limit / 10 / 10_000; i++) {
            writer.put(key(-1 - i), 10_000);
        }
        assertTrue(writer.engine.heldBytes() < 1.05 * limit, () -> "held: " + writer.engine.heldBytes());
    }

    @Test
    void shouldGiveMemoryBackWhenMostValuesAreDeleted() {
        final Writer writer = new Writer(engine(Long.MAX_VALUE));
        IntStream.range(0, 2_000).forEach(i -> writer.put(key(i), 20_000));
        final long fullBytes = writer.engine.heldBytes();

        IntStream.range(0, 2_000).filter(i -> i % 20 != 0).forEach(i -> writer.put(key(i), -1));

        assertTrue(writer.engine.usedBytes() < fullBytes / 10);
        assertTrue(writer.engine.heldBytes() < 0.75 * fullBytes, () -> "held: " + writer.engine.heldBytes());
    }

    @Test
    void shouldFindEveryKeyWhenTheyComeAndGoInTheOrderOfTheRing() {
        final Writer writer = new Writer(engine(Long.MAX_VALUE));
        final NavigableMap<byte[], Held> model = new TreeMap<>(Caller.RING_ORDER);
        IntStream.range(0, 2_000).forEach(i -> model.put(key(i), null));
        model.replaceAll((key, none) -> writer.put(key, 20_000));
        model.forEach((key, held) -> {
            final byte[] place = Caller.place(key);
            final List<byte[]> seen = new ArrayList<>();
            assertNull(writer.engine.scan(
                    place, Arrays.copyOf(place, place.length + 1), 1, false, (found, entry) -> seen.add(found)));
            assertArrayEquals(new byte[][] {key}, seen.toArray());
        });
        model.descendingMap().forEach(writer::forget);
        model.keySet().forEach(key -> writer.assertHolds(key, null));
        assertEquals(0, writer.engine.usedBytes());
    }

    @Test
    void shouldReadThePresentRecordWhenTheStoreChangesAfterAPrefetch() {
        final Writer writer = new Writer(engine(Long.MAX_VALUE));
        final StorageNode node = new StorageNode(
                NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"))), writer.engine, new TestEnv(SEED));
        final NodeFrame frame = new NodeFrame(node, (reply, isStore, source, offset, length) -> false);
        final Writer reader = new Writer(writer.engine);
        frame.include(reader.sink.reply);
        final Held[] model = new Held[40];
        for (int step = 0; step < 5_000; step++) {
            final int read = random.nextInt(model.length);
            frame.begin();
            frame.announceFrom(
                    reader.request.begin(ReplicaRequest.READ).key(key(read)).bytes());
            // A single request is not prefetched.
            frame.announce(reader.request);
            frame.announce(reader.request);
            frame.prefetch();
            for (int left = random.nextInt(6); left > 0; left--) {
                final int changed = random.nextInt(model.length);
                if (model[changed] != null && random.nextBoolean()) {
                    writer.forget(key(changed), model[changed]);
                    model[changed] = null;
                } else {
                    model[changed] = writer.put(key(changed), random.nextInt(random.nextInt(4) == 0 ? 200_000 : 30));
                }
            }
            reader.assertHolds(key(read), model[read]);
            frame.end();
        }
    }

    private static long bytesOf(final Held held) {
        return (long) MemoryEngine.ENTRY_OVERHEAD_BYTES + Integer.BYTES + held.length();
    }

    private static int anyLength(final SplittableRandom source) {
        return source.nextInt(source.nextInt(2_000) == 0 ? 400_000 : source.nextInt(20) == 0 ? 9_000 : 40) - 1;
    }

    private static byte[] key(final int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static MemoryEngine engine(final long maxBytes) {
        return new MemoryEngine(new TestEnv(SEED), RingConfig.DEFAULT.hash(), Long.MAX_VALUE, maxBytes);
    }

    /** Calls the engine itself, since a node lets no client forget a key. The writer id is the value's length. */
    private static final class Writer {
        private final MemoryEngine engine;
        private final Caller sink = new Caller(null);
        private final NodeRequest request = new NodeRequest();
        private long version;

        Writer(final MemoryEngine engine) {
            this.engine = engine;
        }

        Held put(final byte[] key, final int length) {
            assertTrue(tryPut(key, length), () -> sink.detail);
            return new Held(version, length);
        }

        boolean tryPut(final byte[] key, final int length) {
            final Held held = new Held(++version, length);
            return store(key, held, held.value(), length < 0 ? ReplicaRequest.FLAG_TOMBSTONE : 0);
        }

        void forget(final byte[] key, final Held held) {
            assertTrue(store(key, held, ByteBuffer.wrap(OPEN), StorageEngine.FLAG_FORGET));
        }

        private boolean store(final byte[] key, final Held held, final ByteBuffer value, final int flags) {
            request.begin(ReplicaRequest.STORE)
                    .flags(flags)
                    .version(held.version(), held.length())
                    .keyAndValue(ByteBuffer.wrap(key), value);
            sink.reply.begin(null, sink, request);
            engine.store(request, sink.reply);
            return sink.fate == Caller.ANSWERED && sink.reply.result() == ReplicaReply.STORED;
        }

        void assertHolds(final byte[] key, final Held held) {
            sink.reply.begin(null, sink, request.begin(ReplicaRequest.READ).key(key));
            engine.read(request, sink.reply);
            if (held == null) {
                assertEquals(ReplicaReply.ABSENT, sink.reply.result());
            } else {
                held.assertIn(sink.reply);
            }
        }
    }
}
