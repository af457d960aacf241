package io.quorate.transport.grpc;

import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.serving.internal.limits.ClientLimits;
import io.quorate.serving.internal.limits.ClientLoad;
import io.quorate.serving.internal.limits.LoadReservation;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Warmup;

/**
 * What it costs a node to limit what one client has under way. {@link AccessBenchmark} has the other part of what each request costs: its rights.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar 'grpc.(Access|ClientLoad)Benchmark' -foe true -prof gc</pre>
 *
 * <p>Measured: a request on a stream is counted when it comes, and again when it has its answer. Connections of one client share the counter.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(3)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
public class ClientLoadBenchmark {

    private static final GrpcNodeServerOptions DEFAULTS =
            GrpcNodeServerOptions.builder().build();
    private static final int REQUEST_BYTES = 120;

    private final ClientLimits limits =
            new ClientLimits(DEFAULTS.maxRequestsPerClient(), DEFAULTS.maxMessageBytesInFlight());
    private final ClientLoad.Part client = new ClientLoad().requests();

    private final LoadReservation reservation = new LoadReservation(client, limits);

    /** A request that follows an answered one in its frame. */
    @Benchmark
    public boolean countInFrame() {
        final boolean admitted = reservation.take(REQUEST_BYTES);
        reservation.give(REQUEST_BYTES);
        return admitted;
    }

    /** A client with one connection, or whose connections are served by one thread. */
    @Benchmark
    public boolean count() {
        final boolean admitted = client.take(1, REQUEST_BYTES, limits);
        client.give(1, REQUEST_BYTES);
        return admitted;
    }

    /** Two connections at once, on two threads: the time of one request on each. */
    @Benchmark
    @Threads(2)
    public boolean countOnTwoConnections() {
        return count();
    }
}
