package io.quorate.transport.direct;

import io.quorate.bench.internal.ClosedLoop;
import io.quorate.bench.internal.Logs;
import io.quorate.bench.internal.ShortOperation;
import io.quorate.bench.internal.Values;
import io.quorate.bench.internal.nodes.Load;
import io.quorate.bench.internal.nodes.LoopbackNodes;
import io.quorate.bench.internal.nodes.QuorateLoop;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Whole quorum operations over the direct transport on loopback, with a fixed number of them in flight.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar DirectQuorumBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: the time from one completion to the next, for 2^12 keys of 16 bytes with values of {@link #valueBytes}, N = 3,
 * R = W = 2. The three nodes have memory engines and run in this JVM, so {@code gc.alloc.rate.norm} counts the client
 * and the nodes. The next operation begins on the thread that brought the answer.
 *
 * <p>Not measured: response times under load; see {@code quorate run}. {@code comparisons/compare} has the alternatives.
 */
@State(Scope.Benchmark)
public class DirectQuorumBenchmark extends ShortOperation {

    private static final int BATCH = 64;
    private static final int NODES = 3;

    /**
     * The allocation gate warms up for only a second, and pools grow and the JDK's sockets allocate until they are
     * compiled. So the run-in lasts for a time, and on a busy machine also for a number of operations.
     */
    private static final long RUN_IN_NS = TimeUnit.SECONDS.toNanos(4);

    private static final int RUN_IN_OPERATIONS = 50_000;
    private static final int MAX_RUN_INS = 10;

    /** What the client does. */
    @Param
    public QuorateLoop.Mix mix = QuorateLoop.Mix.GET;

    /** Operations in flight. */
    @Param({"1", "16", "128"})
    public int inFlight;

    /** Length of each value. */
    @Param("100")
    public int valueBytes = 100;

    private LoopbackNodes nodes;
    private ClosedLoop loop;

    /** Starts the nodes, puts every key, and connects. */
    @Setup
    public void connect() throws IOException, InterruptedException {
        Logs.onlyWarnings();
        nodes = LoopbackNodes.start(NODES);
        final Load load = Load.of(NODES, valueBytes);
        load.preload(nodes.addresses(), DirectTransport.create());
        loop = new QuorateLoop(
                Values.connect(valueBytes, nodes.addresses(), DirectTransport.create()),
                load.keys(),
                load.value(),
                mix,
                inFlight);
        loop.start();
        for (int i = 0; i < MAX_RUN_INS && loop.endedCount() < RUN_IN_OPERATIONS; i++) {
            loop.runFor(RUN_IN_NS);
        }
        loop.stop();
    }

    /** Starts the operations. */
    @Setup(Level.Iteration)
    public void start() {
        loop.start();
    }

    /** Lets the operations in flight end. */
    @TearDown(Level.Iteration)
    public void stop() {
        loop.stop();
    }

    /** Disconnects, and stops the nodes. */
    @TearDown
    public void close() {
        loop.close();
        nodes.close();
    }

    /** Waits until the client has done so many operations. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public void operations() {
        loop.await(BATCH);
    }
}
