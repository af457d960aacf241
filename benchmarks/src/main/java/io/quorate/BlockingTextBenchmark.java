package io.quorate;

import io.quorate.bench.internal.Keys;
import io.quorate.bench.internal.RandomOrder;
import io.quorate.bench.internal.ShortOperation;
import io.quorate.bench.internal.Values;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.nio.charset.StandardCharsets;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * What the blocking calls with strings cost, which most applications make.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar quorate.BlockingTextBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: gets and overwriting puts of 2^10 keys of 16 bytes, on three storage nodes in this JVM that answer on the calling thread. The result of a
 * get has the value, and that of a put the previous value, unless the call declines it. Not measured: anything that waits, and decoding a value to a string.
 *
 * <p>{@code baselinePutEncoded} encodes key and value into arrays of their own, and passes those.
 */
@State(Scope.Thread)
@SuppressWarnings("NullAway.Init") // JMH calls the set-up first
public class BlockingTextBenchmark extends ShortOperation {

    private static final int NODES = 3;
    private static final int KEY_COUNT = 1 << 10;
    private static final int KEY_BYTES = 16;
    private static final CallOptions WITHOUT_PREVIOUS = CallOptions.DEFAULT.withWantPrevious(false);

    /** Bytes of a value. */
    @Param({"100", "2000"})
    public int valueBytes;

    private final String[] keys = new String[KEY_COUNT];
    private String value;
    private EmbeddedCluster cluster;
    private QuorateClient client;
    private int next;

    /** Starts the cluster, and puts every key. */
    @Setup
    public void start() {
        value = "v".repeat(valueBytes);
        cluster = EmbeddedCluster.start(NODES);
        client = Values.connect(valueBytes, cluster.addresses(), cluster.transport());
        final Keys bytes = new Keys(KEY_COUNT, KEY_BYTES);
        for (int i = 0; i < KEY_COUNT; i++) {
            keys[i] = new String(bytes.copy(i), StandardCharsets.US_ASCII);
            client.put(keys[i], value);
        }
    }

    /** Stops it all. */
    @TearDown
    public void stop() {
        client.close();
        cluster.close();
    }

    /** A get. */
    @Benchmark
    public GetResult get() {
        return client.get(nextKey());
    }

    /** A put with default options, which returns the previous value. */
    @Benchmark
    public PutResult put() {
        return client.put(nextKey(), value);
    }

    /** A put that declines the previous value. */
    @Benchmark
    public PutResult putWithoutPrevious() {
        return client.put(nextKey(), value, WITHOUT_PREVIOUS);
    }

    /** A put whose caller encodes the strings. */
    @Benchmark
    public PutResult baselinePutEncoded() {
        return client.put(nextKey().getBytes(StandardCharsets.UTF_8), value.getBytes(StandardCharsets.UTF_8));
    }

    private String nextKey() {
        return keys[RandomOrder.at(next++) & (KEY_COUNT - 1)];
    }
}
