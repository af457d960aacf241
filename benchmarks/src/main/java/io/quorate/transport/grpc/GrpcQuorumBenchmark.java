package io.quorate.transport.grpc;

import io.quorate.bench.internal.ClosedLoop;
import io.quorate.bench.internal.Logs;
import io.quorate.bench.internal.nodes.Load;
import io.quorate.bench.internal.nodes.Loops;
import io.quorate.bench.internal.nodes.NodesProcess;
import io.quorate.bench.internal.nodes.Side;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Quorum operations per second over gRPC on loopback, with a fixed number of them in flight.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar grpc.GrpcQuorumBenchmark -foe true -prof gc -prof io.quorate.bench.CpuProfiler</pre>
 *
 * <p>Measured: gets and puts of 2^12 keys of 16 bytes with values of {@link #valueBytes}, N = 3, R = W = 2. Three nodes with memory engines run in a
 * second JVM, which each fork starts and stops. Every operation asks all three nodes, is decided at the second answer, and consumes the third.
 * The next operation begins on the thread that brought the answer. With 1 in flight, the reciprocal is the mean latency.
 * {@code gc.alloc.rate.norm} counts only the client's JVM. Both JVMs have to warm up, hence the longer warm-up.
 *
 * <p>Not measured: response times under load; see {@code quorate run}.
 *
 * <p>Each {@code side} is another client for the same nodes, see {@link Side}. Only the library has a ring, retries, repair, health checks and
 * metrics. For ratios prefer {@code comparisons/compare}, which measures the same loops in turn.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(3)
@Warmup(iterations = 10, time = 1)
@Measurement(iterations = 10, time = 1)
public class GrpcQuorumBenchmark {

    private static final int BATCH = 64;
    private static final int NODES = 3;

    /** The client. */
    @Param({"quorate-stream", "quorate-unary", "tuned-unary", "tuned-unary-no-deadline", "default-unary", "node-tcp"})
    public String side = "quorate-stream";

    /** What it does. */
    @Param({"get", "put"})
    public String op = "get";

    /** Operations in flight. */
    @Param({"1", "16", "128"})
    public int inFlight;

    /** Length of each value. */
    @Param("100")
    public int valueBytes = 100;

    private NodesProcess nodes;
    private Loops loops;
    private ClosedLoop loop;

    /** Starts the nodes, puts every key, and connects. */
    @Setup
    public void connect() throws IOException, InterruptedException {
        Logs.onlyWarnings();
        nodes = NodesProcess.start();
        loops = new Loops(nodes, Load.of(NODES, valueBytes), inFlight);
        loop = loops.get(Side.parse(side), op);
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
    public void close() throws IOException {
        loops.close();
        nodes.close();
    }

    /** Waits until the client has done so many operations. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public void operations() {
        loop.await(BATCH);
    }
}
