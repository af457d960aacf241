package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.DiskOptions;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.RingPlace;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncMode;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.StepRunner;
import io.quorate.node.internal.memory.KeyBatch;
import io.quorate.node.internal.memory.Prefetcher;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.NodeDescriptor;
import io.quorate.rocksdb.internal.RocksEngines;
import io.quorate.rocksdb.internal.read.RecordCache;
import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.TestReply;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Races reads, writes, drops and evictions on a real store, whose cache and filter of names must never differ from its database. */
@Tag("slow")
final class RecordCacheStressTest {
    static final String NODE_FAILURE = "the node has failed a request: ";

    private static final NodeConfig CONFIG = NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1")));
    private static final int HOT_KEYS = 4;
    private static final int STEPS = 2_000;
    private static final int ROUNDS = 6_000;

    /** Every so many steps of a key, it is dropped. At the other steps it gets a value whose timestamp is the step. */
    private static final int DROP_EVERY = 5;

    /** Together they take twice the cache. */
    private static final int COLD_KEYS = 1_000;

    private static final int COLD_BYTES = 8_000;

    private final long seed = Long.getLong("quorate.seed", System.nanoTime());

    /** For each hot key, the last step that has begun, and the last that was acknowledged or shown. */
    private final AtomicLongArray begun = new AtomicLongArray(HOT_KEYS);

    private final AtomicLongArray known = new AtomicLongArray(HOT_KEYS);

    private long cacheBytes = DiskOptions.LEAST_RECORD_CACHE_BYTES;
    private Env env = new FakeEnv();
    /** Without it, as during the scan at the start, the cache has to keep absent keys too. */
    private boolean usesFilter;

    private StorageEngine engine;
    private StorageNode node;

    @Test
    @Tag("full")
    void shouldMissNothingThatWasAcknowledgedOrShownWhenReadsRaceWithWrites() throws Exception {
        final List<Consumer<Random>> writers = new ArrayList<>();
        for (int key = 0; key < HOT_KEYS; key++) {
            final int own = key;
            writers.add(random -> writeSteps(own));
        }
        final Consumer<Random> reader = random -> readAndCheck(random.nextInt(HOT_KEYS));
        race(
                writers,
                List.of(
                        reader,
                        random -> readVersionAndCheck(random.nextInt(HOT_KEYS)),
                        reader,
                        random -> compareWithDisk(random.nextInt(HOT_KEYS))));
    }

    /** A frame that begins with a key on the disk hands its other misses to the readers too. A drop leaves no entry, so the next get misses. */
    @Test
    void shouldMissNothingThatWasAcknowledgedWhenReadersFillTheCache() throws Exception {
        final Consumer<Random> reader = random -> {
            final int key = random.nextInt(2);
            final long before = known.get(key);
            engine.beginFrame();
            final CompletableFuture<TestReply> cold = send(TestRequest.read(key(-1 - random.nextInt(COLD_KEYS))));
            final CompletableFuture<TestReply> hot = send(TestRequest.read(key(key)));
            engine.endFrame();
            await(cold);
            final TestReply reply = await(hot);
            assertTrue(
                    reply.timestamp() == 0 || Arrays.equals(value(key, reply.timestamp()), reply.value()),
                    "a torn value, seed " + seed);
            noteShown("a read in a frame", key, before, reply.timestamp());
        };
        race(List.of(random -> writeSteps(0), random -> writeSteps(1)), List.of(reader, reader, reader));
    }

    /** The order on which atomic keys rely: each of two rivals writes one record, and then reads the other, which was absent. */
    @Test
    @Tag("full")
    void shouldShowOneRivalTheOtherWhenEachWritesAndThenReads() throws Exception {
        final AtomicInteger round = new AtomicInteger();
        final Consumer<Random> rivals = random -> {
            for (int pair = 0; pair < ROUNDS; pair = round.incrementAndGet()) {
                final CompletableFuture<TestReply> first = writeThenRead(2 * pair, 2 * pair + 1);
                final CompletableFuture<TestReply> second = writeThenRead(2 * pair + 1, 2 * pair);
                final boolean hasFirstSeen = await(first).result() == ReplicaReply.VALUE;
                final boolean hasSecondSeen = await(second).result() == ReplicaReply.VALUE;
                assertTrue(hasFirstSeen || hasSecondSeen, "neither rival has seen the other, seed " + seed);
            }
        };
        final Consumer<Random> reader = random -> {
            final int pair = round.get();
            await(send(TestRequest.read(key(2 * pair + random.nextInt(2)))));
        };
        race(List.of(rivals), List.of(reader, reader));
    }

    /** A scan passes the cache by, so it sees the later write first. The read of its version puts the earlier key into the cache as absent. */
    @Test
    void shouldShowAnEarlierWriteWhenALaterOneIsVisible() throws Exception {
        final AtomicInteger round = new AtomicInteger();
        final Consumer<Random> writer = random -> {
            for (int pair = 0; pair < ROUNDS; pair = round.incrementAndGet()) {
                assertEquals(
                        ReplicaReply.ABSENT,
                        await(send(TestRequest.readVersion(key(2 * pair)))).result());
                engine.beginFrame();
                final CompletableFuture<TestReply> both =
                        send(store(2 * pair, 1)).thenCombine(send(store(2 * pair + 1, 1)), (first, last) -> last);
                engine.endFrame();
                await(both);
            }
        };
        final Consumer<Random> reader = random -> {
            final int pair = round.get();
            if (timestampOnDisk(2 * pair + 1) != 0) {
                assertEquals(1, await(send(TestRequest.read(key(2 * pair)))).timestamp(), "seed " + seed);
            }
        };
        race(List.of(writer), List.of(reader, reader));
    }

    /** New keys make rings and indexes grow, while hot keys are written and dropped. The keys dropped at first are not written again. */
    @Test
    @Tag("full")
    void shouldShowNoDroppedKeyWhenTheCacheGrows() throws Exception {
        cacheBytes = 64 << 20;
        final int first = 100;
        final int dropped = 50;
        final Consumer<Random> grower = random -> {
            for (int key = first; key < first + dropped; key++) {
                await(send(store(key, 1)));
                final CompletableFuture<TestReply> answer = new CompletableFuture<>();
                Nodes.partsOf(node).forget(new PeerEntry(key(key), false, 1, 1, new byte[0]), sinkOf(answer));
                await(answer);
            }
            for (int key = first + 200_000; key >= first; key--) {
                assertEquals(
                        ReplicaReply.ABSENT,
                        await(send(TestRequest.read(key(key)))).result(),
                        "seed " + seed);
            }
        };
        final Consumer<Random> reader = random -> readAndCheck(random.nextInt(2));
        race(List.of(grower, random -> writeSteps(0), random -> writeSteps(1)), List.of(reader));
    }

    /** Large values fill the rings and then wrap them, while frames fetch ahead. The clock runs, so that several readers take misses. */
    @Test
    @Tag("full")
    void shouldShowWholeValuesWhenTheCacheFillsAmidWrites() throws Exception {
        cacheBytes = 16 << 20;
        env = new SystemEnv("cache-stress");
        final int first = 100;
        final int count = 2_000;
        final AtomicInteger written = new AtomicInteger();
        final AtomicLongArray acknowledged = new AtomicLongArray(first + count);
        final Consumer<Random> writer = random -> {
            assertTrue(engine.cacheFill() < 1);
            for (int step = 0; step < 4 * count; step++) {
                final int key = first + (step < count ? step : random.nextInt(count));
                final byte[] value = new byte[2_000 + step];
                Arrays.fill(value, (byte) key);
                await(send(TestRequest.store(key(key), value, new Version(value.length, 1))));
                acknowledged.set(key, value.length);
                written.set(Math.min(count, step + 1));
            }
            assertEquals(1, engine.cacheFill(), 0.2, "seed " + seed);
        };
        final Consumer<Random> reader = random -> {
            final int key = first + random.nextInt(Math.max(1, written.get()));
            final KeyBatch ahead = new KeyBatch();
            ahead.reset(ByteBuffer.wrap(key(key)));
            ahead.add(0, Integer.BYTES, true);
            ahead.addAtomic(0, Integer.BYTES);
            ((Prefetcher) engine).prefetch(ahead);
            final long before = acknowledged.get(key);
            final TestReply reply = await(send(TestRequest.read(key(key))));
            assertTrue(reply.timestamp() >= before, "an old value, seed " + seed);
            final byte[] expected = new byte[(int) Math.min(reply.timestamp(), 1 << 20)];
            Arrays.fill(expected, (byte) key);
            assertTrue(Arrays.equals(expected, reply.value()), "a torn value, seed " + seed);
        };
        try {
            race(List.of(writer, random -> writeSteps(0)), List.of(reader, reader));
        } finally {
            env.close();
        }
    }

    @Test
    @Tag("full")
    void shouldMissNothingWhenTheFilterAnswersForDroppedKeys() throws Exception {
        usesFilter = true;
        shouldMissNothingThatWasAcknowledgedOrShownWhenReadsRaceWithWrites();
    }

    @Test
    @Tag("full")
    void shouldShowAnEarlierWriteWhenTheFilterAnswersForNewKeys() throws Exception {
        usesFilter = true;
        shouldShowAnEarlierWriteWhenALaterOneIsVisible();
    }

    /** Other threads look the keys up for the committer, while it writes them for a rival. */
    @Test
    @Tag("full")
    void shouldCompareWithTheLatestVersionWhenStoresMissTheCache() throws Exception {
        usesFilter = true;
        final int first = 100;
        final AtomicLongArray held = new AtomicLongArray(COLD_KEYS);
        final AtomicInteger turn = new AtomicInteger();
        final Consumer<Random> writer = random -> {
            for (int step = turn.incrementAndGet(); step < 2 * ROUNDS; step = turn.incrementAndGet()) {
                final int key = (step / HOT_KEYS + random.nextInt(20)) % COLD_KEYS;
                final long before = held.get(key);
                final Version version = new Version(step + random.nextInt(2 * HOT_KEYS), 1);
                final TestReply reply = await(send(TestRequest.store(key(first + key), new byte[COLD_BYTES], version)));
                assertTrue(reply.previousTimestamp() >= before, "a store has met an old version, seed " + seed);
                held.accumulateAndGet(key, reply.timestamp(), Math::max);
            }
        };
        race(List.of(writer, writer, writer, writer), List.of());
    }

    /** A prepare and a lower accept come by two connections, whose loops take the second steps. */
    @Test
    @Tag("full")
    void shouldShowOneRivalTheOtherWhenTheirLoopsTakeTheSecondSteps() throws Exception {
        usesFilter = true;
        final ExecutorService loops = Executors.newFixedThreadPool(2);
        final long low = HybridLogicalClock.of(env.wallMs(), 1);
        final Consumer<Random> rivals = random -> {
            for (int key = 0; key < STEPS; key++) {
                final var accept = sendBy(loops, ReplicaRequest.ACCEPT, key, low, new byte[64]);
                final var prepare = sendBy(loops, ReplicaRequest.PREPARE, key, low + 1, new byte[0]);
                final boolean isStateSeen = await(prepare).previousTimestamp() == low;
                assertEquals(low, await(accept).previousTimestamp(), "seed " + seed);
                assertTrue(
                        isStateSeen || await(accept).timestamp() == low + 1,
                        "neither has seen the other, seed " + seed);
            }
        };
        try {
            race(List.of(rivals), List.of());
        } finally {
            loops.shutdownNow();
        }
    }

    private CompletableFuture<TestReply> sendBy(
            final ExecutorService loops, final byte kind, final int key, final long timestamp, final byte[] state) {
        final CompletableFuture<TestReply> answer = new CompletableFuture<>();
        final NodeRequest request =
                new NodeRequest().begin(kind).version(timestamp, 1).keyAndValue(key(key), state);
        loops.execute(() -> node.handle(request, new NodeReply(), new Connection(loops, sinkOf(answer))));
        return answer;
    }

    private record Connection(ExecutorService loops, ReplySink sink) implements ReplySink, StepRunner {
        @Override
        public boolean tryHandOver(final Runnable step) {
            loops.execute(step);
            return true;
        }

        @Override
        public void onReply(final NodeReply reply) {
            sink.onReply(reply);
        }

        @Override
        public void onFailure(final NodeReply reply, final int fate, final int code, final String detail) {
            sink.onFailure(reply, fate, code, detail);
        }
    }

    /** The keys crowd one bucket of the filter, until it overflows. */
    @Test
    @Tag("full")
    void shouldCallNoStoredNameAbsentWhenNamesShareFingerprintsOverARestart() throws Exception {
        final int part = 1_000;
        final int[] keys = IntStream.iterate(0, key -> key + 1)
                .filter(key -> (RecordCache.hashOf(tokenOf(key), key(key), Integer.BYTES) >>> 39 & 511) == 0)
                .limit(5 * part)
                .toArray();
        final Path folder = Files.createTempDirectory("quorate-filter-stress");
        try {
            open(folder);
            awaitScan();
            for (int i = 0; i < part; i++) {
                await(send(store(keys[i], 1)));
                await(send(store(keys[part + i], 1)));
                await(forget(keys[part + i], 1));
            }
            for (int i = 2 * part; i < 3 * part; i++) {
                engine.beginFrame();
                final var both = send(store(keys[i], 1)).thenCombine(forget(keys[i], 1), (stored, dropped) -> dropped);
                engine.endFrame();
                await(both);
            }
            writeColdKeys(1);
            assertStored(keys, 0, part);
            node.close();

            open(folder);
            assertStored(keys, 0, part / 2);
            awaitScan();
            assertStored(keys, part / 2, part);
            for (int i = 3 * part; i < keys.length; i++) {
                await(send(store(keys[i], 1)));
            }
            writeColdKeys(2);
            assertStored(keys, 3 * part, keys.length);
        } finally {
            node.close();
            deleteAll(folder);
        }
    }

    private void assertStored(final int[] keys, final int from, final int to) {
        for (int i = from; i < to; i++) {
            assertEquals(1, await(send(TestRequest.readVersion(key(keys[i])))).timestamp(), "key " + keys[i]);
        }
    }

    private CompletableFuture<TestReply> forget(final int key, final long timestamp) {
        final CompletableFuture<TestReply> answer = new CompletableFuture<>();
        Nodes.partsOf(node).forget(new PeerEntry(key(key), false, timestamp, 1, new byte[0]), sinkOf(answer));
        return answer;
    }

    private static long tokenOf(final int key) {
        return CONFIG.placement().hash().hash(key(key), 0, Integer.BYTES);
    }

    private CompletableFuture<TestReply> writeThenRead(final int written, final int read) {
        return send(store(written, 1)).thenCompose(stored -> send(TestRequest.readVersion(key(read))));
    }

    private void writeSteps(final int key) {
        for (int step = 1; step <= STEPS; step++) {
            begun.set(key, step);
            final CompletableFuture<TestReply> answer = new CompletableFuture<>();
            if (step % DROP_EVERY == 0) {
                Nodes.partsOf(node).forget(new PeerEntry(key(key), false, step - 1, 1, new byte[0]), sinkOf(answer));
            } else {
                node.handle(store(key, step), new NodeReply(), sinkOf(answer));
            }
            assertEquals(ReplicaReply.STORED, await(answer).result(), "step " + step + ", seed " + seed);
            known.accumulateAndGet(key, step, Math::max);
            readAndCheck(key);
            if (step % DROP_EVERY == 2) {
                assertEquals(
                        ReplicaReply.KEPT_NEWER,
                        await(send(store(key, step - 1))).result(),
                        "seed " + seed);
            }
        }
    }

    /** Returns the step that the read has shown. */
    private long readAndCheck(final int key) {
        final long before = known.get(key);
        final TestReply reply = await(send(TestRequest.read(key(key))));
        if (reply.result() == ReplicaReply.VALUE) {
            assertTrue(Arrays.equals(value(key, reply.timestamp()), reply.value()), "a torn value, seed " + seed);
        }
        return noteShown("a read", key, before, reply.timestamp());
    }

    /** The first phase of a put. It fills the cache by a rule of its own. */
    private void readVersionAndCheck(final int key) {
        final long before = known.get(key);
        noteShown(
                "a read of the version",
                key,
                before,
                await(send(TestRequest.readVersion(key(key)))).timestamp());
    }

    /** A scan passes the cache by, and shows only what is synced. So it must not be behind a read, nor a later read behind it. */
    private void compareWithDisk(final int key) {
        final long before = readAndCheck(key);
        noteShown("a scan", key, before, timestampOnDisk(key));
    }

    private long timestampOnDisk(final int key) {
        final long token = tokenOf(key);
        final long[] timestamp = {0};
        engine.scan(RingPlace.of(token), RingPlace.of(token + 1), 1, false, (found, entry) -> {
            timestamp[0] = entry.timestamp();
            return true;
        });
        return timestamp[0];
    }

    /** An absent key has the timestamp 0. It shows at least the first drop that is not behind what was known. */
    private long noteShown(final String what, final int key, final long before, final long timestamp) {
        final long step = timestamp == 0 ? (before + DROP_EVERY - 1) / DROP_EVERY * DROP_EVERY : timestamp;
        assertTrue(
                before <= step && step <= begun.get(key),
                () -> what + " shows timestamp " + timestamp + " after step " + before + ", seed " + seed);
        known.accumulateAndGet(key, step, Math::max);
        return step;
    }

    // ---- the store and its threads

    /** Runs each writer once, and repeats the others meanwhile. Reads of cold keys keep evicting the hot ones. */
    private void race(final List<Consumer<Random>> writers, final List<Consumer<Random>> repeated) throws Exception {
        System.out.println("seed " + seed);
        final Path folder = Files.createTempDirectory("quorate-cache-stress");
        open(folder);
        try {
            awaitScan();
            if (!usesFilter) {
                final Object filter = fieldOf(engine, "names").get(engine);
                fieldOf(filter, "isComplete").set(filter, false);
            }
            writeColdKeys(1);
            final List<Consumer<Random>> others = new ArrayList<>(repeated);
            others.add(random -> {
                final int cold = 1 + random.nextInt(COLD_KEYS);
                // A full cache takes these two kinds of reads by different rules.
                final TestRequest read =
                        random.nextBoolean() ? TestRequest.readVersion(key(-cold)) : TestRequest.read(key(-cold));
                assertEquals(cold, await(send(read)).timestamp(), "seed " + seed);
            });
            run(writers, others);
        } finally {
            node.close();
            deleteAll(folder);
        }
    }

    private void open(final Path folder) throws IOException {
        final DiskOptions options =
                new DiskOptions(SyncMode.ALWAYS, DiskOptions.LEAST_MEMORY_BYTES, why -> {}).withRecordCache(cacheBytes);
        engine = new RocksEngines().open(folder.resolve("data"), CONFIG, options, env);
        node = new StorageNode(CONFIG, engine, new FakeEnv());
    }

    private void awaitScan() {
        Poll.until("the store has read its keys", () -> engine.hashTree() != null);
    }

    /** They push all other keys out of the cache. */
    private void writeColdKeys(final long writerId) {
        for (int cold = 1; cold <= COLD_KEYS; cold++) {
            await(send(TestRequest.store(key(-cold), new byte[COLD_BYTES], new Version(cold, writerId))));
        }
    }

    private static Field fieldOf(final Object owner, final String name) throws NoSuchFieldException {
        final Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private void run(final List<Consumer<Random>> writers, final List<Consumer<Random>> repeated)
            throws InterruptedException {
        final AtomicReference<Throwable> failure = new AtomicReference<>();
        final AtomicBoolean isOver = new AtomicBoolean();
        final List<Consumer<Random>> tasks = new ArrayList<>(writers);
        repeated.forEach(step -> tasks.add(random -> {
            while (!isOver.get()) {
                step.accept(random);
            }
        }));
        final List<Thread> threads = new ArrayList<>();
        for (final Consumer<Random> task : tasks) {
            final Random random = new Random(seed + threads.size());
            final Thread thread = new Thread(() -> task.accept(random));
            thread.setUncaughtExceptionHandler((dead, e) -> {
                failure.compareAndSet(null, e);
                isOver.set(true);
            });
            thread.start();
            threads.add(thread);
        }
        for (int i = 0; i < threads.size(); i++) {
            isOver.compareAndSet(false, i >= writers.size());
            threads.get(i).join(TimeUnit.MINUTES.toMillis(5));
            if (threads.get(i).isAlive()) {
                failure.compareAndSet(null, new IllegalStateException("a thread has not ended, seed " + seed));
            }
        }
        if (failure.get() instanceof AssertionError wrong) {
            throw wrong;
        } else if (failure.get() != null) {
            throw new IllegalStateException(failure.get());
        }
    }

    private static byte[] key(final int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static TestRequest store(final int key, final long step) {
        return TestRequest.store(key(key), value(key, step), new Version(step, 1));
    }

    /** Some are too large for the cache. */
    private static byte[] value(final int key, final long step) {
        final byte[] value = new byte[step % 17 == 0 ? 20_000 : 1 + (int) (step * 37 % 500)];
        Arrays.fill(value, (byte) (step * HOT_KEYS + key));
        return value;
    }

    private CompletableFuture<TestReply> send(final TestRequest request) {
        final CompletableFuture<TestReply> answer = new CompletableFuture<>();
        node.handle(request, new NodeReply(), sinkOf(answer));
        return answer;
    }

    private static TestReply await(final CompletableFuture<TestReply> answer) {
        return answer.isDone()
                ? answer.join()
                : answer.orTimeout(1, TimeUnit.MINUTES).join();
    }

    private static ReplySink sinkOf(final CompletableFuture<TestReply> answer) {
        return new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                answer.complete(TestReply.copyOf(reply));
            }

            @Override
            public void onFailure(final NodeReply reply, final int fate, final int code, final String detail) {
                answer.completeExceptionally(new IllegalStateException(NODE_FAILURE + detail));
            }
        };
    }

    private static void deleteAll(final Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
