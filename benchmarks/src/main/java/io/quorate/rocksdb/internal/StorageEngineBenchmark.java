package io.quorate.rocksdb.internal;

import io.quorate.bench.internal.Keys;
import io.quorate.bench.internal.RandomOrder;
import io.quorate.node.DiskOptions;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncMode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Reads and stores of one node per second, in memory and on disk, with 1, 16 or 128 callers that each wait for an answer before they send again.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar StorageEngineBenchmark -foe true -prof gc -p engine=memory,always -p callers=1,16,128</pre>
 *
 * <p>Measured: requests to a storage node over 2^16 keys of 16 bytes with values of 100 bytes, from one thread that keeps all callers busy. {@code commits} are the
 * batches written meanwhile: in the mode {@code always}, commits per store are syncs per store. Not measured: network, encoding, keys that are not in memory.
 *
 * <p>The data lies in {@code java.io.tmpdir}: a file system in memory has no syncs to measure.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(3)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 10, time = 1)
public class StorageEngineBenchmark {

    private static final int KEY_COUNT = 1 << 16;
    private static final int KEY_BYTES = 16;
    private static final int VALUE_BYTES = 100;
    private static final int FILLERS = 1 << 10;
    private static final long MAX_SPINS = 10_000_000_000L;
    private static final String NAME = "a:1";
    private static final ByteBuffer NO_VALUE = ByteBuffer.allocate(0);

    /** The memory engine, or a mode of syncing of the one on disk. */
    @Param({"memory", "always", "interval", "none"})
    public String engine = "memory";

    /** Requests in flight. */
    @Param({"1", "16", "128"})
    public int callers = 1;

    private final Keys keys = new Keys(KEY_COUNT, KEY_BYTES);
    private final ByteBuffer key = ByteBuffer.wrap(keys.bytes());
    private final ByteBuffer value = ByteBuffer.wrap(new byte[VALUE_BYTES]);
    private @Nullable Path folder;
    private StorageEngine storage;
    private StorageNode node;
    private Caller[] all;
    private int turn;
    private int next;
    private long version;

    /** Opens the engine and stores every key. */
    @Setup
    public void open() throws IOException {
        final NodeConfig config = NodeConfig.of(NAME, List.of(NodeDescriptor.of(NAME)));
        final SystemEnv env = new SystemEnv("not started");
        if (engine.equals("memory")) {
            storage = new MemoryEngine(env);
        } else {
            folder = Files.createTempDirectory("quorate-benchmark");
            final SyncMode sync =
                    switch (engine) {
                        case "always" -> SyncMode.ALWAYS;
                        case "interval" -> SyncMode.every(Duration.ofMillis(50));
                        default -> SyncMode.NONE;
                    };
            storage = new RocksEngines()
                    .open(folder, config, new DiskOptions(sync, DiskOptions.DEFAULT_MEMORY_BYTES, problem -> {}), env);
        }
        node = new StorageNode(config, storage, env);
        all = Caller.create(FILLERS);
        for (int i = 0; i < KEY_COUNT; i++) {
            storeKey(i);
        }
        awaitAll();
        turn = 0;
        all = Caller.create(callers);
    }

    /** Closes the engine and deletes its data. */
    @TearDown
    public void close() throws IOException {
        awaitAll();
        node.close();
        if (folder != null) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Counts what the engine writes in an iteration. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Commits {
        private long before;
        private @Nullable RocksEngine engine;

        /** Starts to count. */
        @Setup(org.openjdk.jmh.annotations.Level.Iteration)
        public void start(final StorageEngineBenchmark bench) {
            engine = bench.storage instanceof RocksEngine rocks ? rocks : null;
            before = engine == null ? 0 : engine.commitCount();
        }

        /** {@return batches written in this iteration} */
        public long commits() {
            return engine == null ? 0 : engine.commitCount() - before;
        }
    }

    /** A read of a key that is in memory. */
    @Benchmark
    public void read(final Commits commits) {
        final Caller caller = takeCaller();
        caller.request.begin(ReplicaRequest.READ);
        send(caller, RandomOrder.at(next++), NO_VALUE);
    }

    /** A store over something older. */
    @Benchmark
    public void store(final Commits commits) {
        storeKey(RandomOrder.at(next++));
    }

    private void storeKey(final int number) {
        final Caller caller = takeCaller();
        caller.request.begin(ReplicaRequest.STORE).version(++version, 1);
        send(caller, number, value);
    }

    /** The one that has waited longest, which is answered first. Spins, because to be woken for each answer takes longer than a store. */
    private Caller takeCaller() {
        final Caller caller = all[turn];
        turn = turn + 1 == all.length ? 0 : turn + 1;
        long spins = 0;
        while (caller.isWaiting) {
            Thread.onSpinWait();
            if (++spins > MAX_SPINS) {
                throw new IllegalStateException("no answer");
            }
        }
        caller.isWaiting = true;
        return caller;
    }

    private void awaitAll() {
        for (int i = 0; i < all.length; i++) {
            takeCaller().isWaiting = false;
        }
    }

    private void send(final Caller caller, final int number, final ByteBuffer newValue) {
        final int offset = keys.offset(number);
        key.limit(offset + KEY_BYTES).position(offset);
        caller.request.keyAndValue(key, newValue);
        node.handle(caller.request, caller.reply, caller);
    }

    /** Sends one request after the other. */
    private static final class Caller implements ReplySink {
        private final NodeRequest request = new NodeRequest();
        private final NodeReply reply = new NodeReply();
        private volatile boolean isWaiting;

        static Caller[] create(final int count) {
            final Caller[] created = new Caller[count];
            Arrays.setAll(created, i -> new Caller());
            return created;
        }

        @Override
        public void onReply(final NodeReply answered) {
            isWaiting = false;
        }

        @Override
        public void onFailure(final NodeReply failed, final int fate, final int code, final @Nullable String detail) {
            throw new IllegalStateException("fate " + fate + ", code " + code + ": " + detail);
        }
    }
}
