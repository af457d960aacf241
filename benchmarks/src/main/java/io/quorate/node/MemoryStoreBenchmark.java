package io.quorate.node;

import io.quorate.bench.internal.ShortOperation;
import io.quorate.time.SystemEnv;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * What the memory store costs when keys come and go, within and far beyond the processor's cache.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar node.MemoryStoreBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: one thread's calls of the engine, per key, with keys of 16 bytes and values of 200, in random order.
 * Splits and compactions are included. Not measured: the node's
 * checks, the prefetching of a frame, network, encoding.
 *
 * <p>{@code insert} fills a store up to {@code keys} and then starts another, so it allocates what a store holds per key.
 * {@code deleteAndInsert} keeps the size: it deletes the oldest key, drops its tombstone, and inserts a new key.
 */
@State(Scope.Thread)
@Fork(value = 3, jvmArgsAppend = "-Xmx4g")
public class MemoryStoreBenchmark extends ShortOperation implements ReplySink {
    private static final int VALUE_BYTES = 200;
    private static final int PAGE = 1_000;
    private static final byte[] OPEN = {};

    /** The size of the store. */
    @Param({"10000", "5000000"})
    public int keys;

    private final SystemEnv env = new SystemEnv("not started");
    private final SplittableRandom random = new SplittableRandom(1);
    private final NodeRequest request = new NodeRequest();
    private final NodeReply reply = new NodeReply();
    private final ByteBuffer key = ByteBuffer.allocate(16);
    private final ByteBuffer value = ByteBuffer.allocate(2 * VALUE_BYTES);

    private MemoryEngine engine = new MemoryEngine(env);
    private byte[] cursor = OPEN;
    private long inserted;
    private long version;
    private @Nullable String refusal;

    /** Stores every key. */
    @Setup
    public void fill() {
        while (inserted < keys) {
            insert();
        }
    }

    /** A new key. Hashing scatters the numbers of the keys. */
    @Benchmark
    public int insert() {
        if (inserted == keys) {
            engine = new MemoryEngine(env);
            inserted = 0;
        }
        return store(inserted++, ++version, VALUE_BYTES, 0);
    }

    /** A read of a key that exists. */
    @Benchmark
    public int get() {
        request.begin(ReplicaRequest.READ)
                .keyAndValue(
                        key.clear().putLong(0, random.nextInt(keys)),
                        value.clear().limit(0));
        reply.begin(null, this, request);
        engine.read(request, reply);
        return reply.valueLength();
    }

    /** An overwrite by a value of 100 to 300 bytes. */
    @Benchmark
    public int overwriteWithAnotherSize() {
        return store(random.nextInt(keys), ++version, VALUE_BYTES / 2 + random.nextInt(VALUE_BYTES), 0);
    }

    /** The whole life of a key: three writes. */
    @Benchmark
    public int deleteAndInsert() {
        store(inserted - keys, ++version, 0, ReplicaRequest.FLAG_TOMBSTONE);
        store(inserted - keys, version, 0, StorageEngine.FLAG_FORGET);
        return store(inserted++, ++version, VALUE_BYTES, 0);
    }

    /** One key of a page with values. */
    @Benchmark
    @OperationsPerInvocation(PAGE)
    public byte[] scan() {
        cursor = Objects.requireNonNullElse(
                engine.scan(cursor, OPEN, PAGE, true, (name, entry) -> entry.valueLength() > 0), OPEN);
        return cursor;
    }

    private int store(final long number, final long timestamp, final int length, final int flags) {
        request.begin(ReplicaRequest.STORE)
                .flags(flags)
                .version(timestamp, 1)
                .keyAndValue(key.clear().putLong(0, number), value.clear().limit(length));
        reply.begin(null, this, request);
        engine.store(request, reply);
        if (refusal != null || reply.result() != ReplicaReply.STORED) {
            throw new IllegalStateException("key " + number + " was not stored: " + refusal);
        }
        return reply.previous();
    }

    @Override
    public void onReply(final NodeReply answered) {}

    @Override
    public void onFailure(final NodeReply failed, final int fate, final int code, final @Nullable String detail) {
        refusal = detail;
    }
}
