package io.quorate;

import io.quorate.bench.internal.Keys;
import io.quorate.bench.internal.RandomOrder;
import io.quorate.bench.internal.ShortOperation;
import io.quorate.bench.internal.Values;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.version.Version;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * What an operation on an atomic key costs where there is no network.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar AtomicKeysBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: the blocking API on 2^8 keys of 16 bytes with values of {@link #valueBytes}, against three memory engines in this JVM.
 * {@code repeatedWrite} is one round trip. In {@code firstWrite} the client has not written the key lately, so it prepares
 * first: it cycles through more keys than a client remembers. The baselines are plain operations. Not measured: syncs and
 * contention; see {@code comparisons/figures atomic}.
 */
@State(Scope.Thread)
public class AtomicKeysBenchmark extends ShortOperation {

    private static final int NODES = 3;
    private static final int FEW_KEYS = 1 << 8;
    private static final int MANY_KEYS = 1 << 15;
    private static final int KEY_BYTES = 16;

    /** Length of each value. */
    @Param("100")
    public int valueBytes = 100;

    private final byte[][] keys = new byte[FEW_KEYS + MANY_KEYS][];
    private final @Nullable Version[] versions = new Version[keys.length];
    private byte[] value = {};
    private EmbeddedCluster cluster;
    QuorateClient client;
    private int next;

    /** Starts the cluster, and writes the few keys. */
    @Setup
    public void start() {
        value = Values.of(valueBytes);
        cluster = EmbeddedCluster.start(NODES);
        client = Values.connect(valueBytes, cluster.addresses(), cluster.transport());
        final Keys names = new Keys(2 * MANY_KEYS, KEY_BYTES);
        for (int i = 0; i < keys.length; i++) {
            keys[i] = names.copy(i);
        }
        for (int i = 0; i < FEW_KEYS; i++) {
            client.put(keys[i], value);
            replace(i);
        }
    }

    /** Stops it all. */
    @TearDown
    public void stop() {
        client.close();
        cluster.close();
    }

    /** A get with no write under way. */
    @Benchmark
    public AtomicValue get() {
        return client.atomic().get(keys[oneOfFew()]);
    }

    /** A compare-and-set by the client that wrote the key last. */
    @Benchmark
    public AtomicResult repeatedWrite() {
        return replace(oneOfFew());
    }

    /** A compare-and-set with a prepare. */
    @Benchmark
    public AtomicResult firstWrite() {
        return replace(FEW_KEYS + (next++ & (MANY_KEYS - 1)));
    }

    /** A get of a plain key. */
    @Benchmark
    public GetResult baselinePlainGet() {
        return client.get(keys[oneOfFew()]);
    }

    /** A put of a plain key. */
    @Benchmark
    public PutResult baselinePlainPut() {
        return client.put(keys[oneOfFew()], value);
    }

    private int oneOfFew() {
        return RandomOrder.at(next++) & (FEW_KEYS - 1);
    }

    private AtomicResult replace(final int key) {
        final Version last = versions[key];
        final AtomicResult result = last == null
                ? client.atomic().putIfAbsent(keys[key], value)
                : client.atomic().replace(keys[key], value, last);
        if (!result.applied()) {
            throw new IllegalStateException("a condition failed without a rival");
        }
        versions[key] = result.value().version();
        return result;
    }
}
