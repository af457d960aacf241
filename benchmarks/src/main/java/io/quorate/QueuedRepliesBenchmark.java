package io.quorate;

import io.quorate.bench.internal.Clients;
import io.quorate.bench.internal.Keys;
import io.quorate.bench.internal.RandomOrder;
import io.quorate.bench.internal.ShortOperation;
import io.quorate.bench.internal.Values;
import io.quorate.quorum.ReadFanOut;
import java.util.List;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * What an operation costs the client when its replies come later, as they do on an event loop.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar QueuedRepliesBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: one thread starts 128 operations by callback, and then delivers their replies node by node. The nodes do
 * nothing. Keys, values and quorums are those of {@link InProcessQuorumBenchmark}, whose no-op nodes answer inside the
 * send. Not measured: a network, and what threads cost each other.
 */
@State(Scope.Thread)
public class QueuedRepliesBenchmark extends ShortOperation {

    static final int IN_FLIGHT = 128;

    private static final int KEY_COUNT = 1 << 14;
    private static final int KEY_BYTES = 16;

    /** Members of the ring. */
    @Param({"3", "30"})
    public int nodes;

    /** Length of each value. */
    @Param("100")
    public int valueBytes = 100;

    private final Keys keys = new Keys(KEY_COUNT, KEY_BYTES);
    private byte[] value = {};
    private int next;
    private int succeeded;
    private final OperationCallback callback = view -> succeeded += view.error() == null ? 1 : 0;
    private InstantTransport toAll;
    private InstantTransport toQuorum;
    private QuorateClient askingAll;
    private QuorateClient askingQuorum;

    /** Connects. */
    @Setup
    public void start() {
        value = Values.of(valueBytes);
        final List<String> servers =
                IntStream.range(0, nodes).mapToObj(i -> "node-" + i + ":1").toList();
        toAll = InstantTransport.queuing(servers, value, IN_FLIGHT);
        toQuorum = InstantTransport.queuing(servers, value, IN_FLIGHT);
        askingAll = Values.connect(valueBytes, servers, toAll);
        askingQuorum = Clients.connect(
                Values.admitting(valueBytes, QuorateClient.builder())
                        .seeds(servers)
                        .transport(toQuorum)
                        .readFanOut(ReadFanOut.QUORUM),
                nodes);
        // A client lives long, and G1 has other write barriers for old objects than for young ones.
        System.gc();
    }

    /** Closes. */
    @TearDown
    public void stop() {
        askingAll.close();
        askingQuorum.close();
    }

    /** Gets that ask three replicas. */
    @Benchmark
    @OperationsPerInvocation(IN_FLIGHT)
    public int get() {
        return gets(askingAll, toAll);
    }

    /** Gets that choose two replicas. */
    @Benchmark
    @OperationsPerInvocation(IN_FLIGHT)
    public int getFromQuorum() {
        return gets(askingQuorum, toQuorum);
    }

    /** Puts. */
    @Benchmark
    @OperationsPerInvocation(IN_FLIGHT)
    public int put() {
        for (int i = 0; i < IN_FLIGHT; i++) {
            askingAll
                    .callbacks()
                    .put(
                            keys.bytes(),
                            keys.offset(RandomOrder.at(next++)),
                            KEY_BYTES,
                            value,
                            0,
                            valueBytes,
                            CallOptions.DEFAULT,
                            callback);
        }
        return deliver(toAll);
    }

    private int gets(final QuorateClient client, final InstantTransport transport) {
        for (int i = 0; i < IN_FLIGHT; i++) {
            client.callbacks()
                    .get(keys.bytes(), keys.offset(RandomOrder.at(next++)), KEY_BYTES, CallOptions.DEFAULT, callback);
        }
        return deliver(transport);
    }

    /** Returns the number of operations that have succeeded. */
    private int deliver(final InstantTransport transport) {
        transport.deliver();
        final int count = succeeded;
        succeeded = 0;
        return count;
    }
}
