package io.quorate;

import io.quorate.bench.internal.Clients;
import io.quorate.bench.internal.Keys;
import io.quorate.bench.internal.RandomOrder;
import io.quorate.bench.internal.ShortOperation;
import io.quorate.engine.OperationView;
import io.quorate.quorum.ReadFanOut;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.validation.KeyValuePolicy;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * What it costs a get to choose its replicas and to be ready to hedge, and what that saves, where there is no network.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar ReadFanOutBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: gets of 2^8 keys from three memory engines in this JVM, R = 2. {@code ALL} with small values makes no
 * plan, and is the baseline. The others rank the replicas, set the time of the hedge, and learn from the replies. For
 * large values, one replica sends the value. Not measured: a hedge that is sent; see {@code comparisons/compare --faults}.
 */
@State(Scope.Thread)
public class ReadFanOutBenchmark extends ShortOperation {

    private static final int NODES = 3;
    private static final int KEY_COUNT = 1 << 8;
    private static final int KEY_BYTES = 16;
    private static final int UNDECIDED = -2;
    private static final int FAILED = -1;

    /** Which replicas a get asks. */
    @Param
    public ReadFanOut fanOut = ReadFanOut.ALL;

    /** Length of each value. */
    @Param({"100", "16384"})
    public int valueBytes;

    private final Keys keys = new Keys(KEY_COUNT, KEY_BYTES);
    private final OperationCallback callback = this::onDecided;
    private EmbeddedCluster cluster;
    private QuorateClient client;
    private int next;
    private volatile int found;

    /** Starts the cluster, and puts every key. */
    @Setup
    public void start() {
        cluster = EmbeddedCluster.start(NODES);
        client = Clients.connect(
                QuorateClient.builder()
                        .seeds(cluster.addresses())
                        .transport(cluster.transport())
                        .policy(KeyValuePolicy.binary(KEY_BYTES, valueBytes))
                        .readFanOut(fanOut),
                NODES);
        for (int i = 0; i < KEY_COUNT; i++) {
            client.put(keys.copy(i), new byte[valueBytes]);
        }
    }

    /** Stops it all. */
    @TearDown
    public void stop() {
        client.close();
        cluster.close();
    }

    /** Returns the length of the value. */
    @Benchmark
    public int get() {
        found = UNDECIDED;
        client.callbacks()
                .get(keys.bytes(), keys.offset(RandomOrder.at(next++)), KEY_BYTES, CallOptions.DEFAULT, callback);
        // If this thread was held up, the timer's may have hedged. It decides by the get's deadline.
        while (found == UNDECIDED) {
            Thread.onSpinWait();
        }
        if (found == FAILED) {
            throw new IllegalStateException("a get failed");
        }
        return found;
    }

    private void onDecided(final OperationView view) {
        found = view.error() == null ? view.valueLength() : FAILED;
    }
}
