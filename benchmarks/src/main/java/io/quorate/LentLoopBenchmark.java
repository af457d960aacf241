package io.quorate;

import io.quorate.bench.internal.Clients;
import io.quorate.bench.internal.Keys;
import io.quorate.bench.internal.RandomOrder;
import io.quorate.bench.internal.ShortOperation;
import io.quorate.engine.OperationView;
import java.time.Duration;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * What a get costs the client on an event loop that its transport lends.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar LentLoopBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: 128 gets of 100 bytes, from their start to a frame of replies from each of three no-op nodes. One thread
 * plays the caller and the loop in turn. Not measured: a network, waking the loop, and what threads cost each other.
 */
@State(Scope.Thread)
public class LentLoopBenchmark extends ShortOperation {
    static final int IN_FLIGHT = 128;

    private static final int KEY_BYTES = 16;

    /** Chains stay in flight between iterations. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final LoopTransport loop = new LoopTransport(IN_FLIGHT);
    private final Keys keys = new Keys(1 << 14, KEY_BYTES);
    private final OperationCallback callback = this::onDecided;
    private QuorateClient client;
    private boolean isChained;
    private int next;
    private int succeeded;

    /** Connects. */
    @Setup
    public void start() {
        client = connect(builder(), loop);
        // A client lives long, and G1 has other write barriers for old objects than for young ones.
        System.gc();
    }

    QuorateClientBuilder builder() {
        return QuorateClient.builder();
    }

    static QuorateClient connect(final QuorateClientBuilder builder, final LoopTransport transport) {
        return Clients.connect(
                builder.seeds(LoopTransport.SERVERS)
                        .transport(transport)
                        .requestTimeout(TIMEOUT)
                        .attemptTimeout(TIMEOUT),
                LoopTransport.SERVERS.size());
    }

    /** Closes. */
    @TearDown
    public void stop() {
        client.close(Duration.ZERO);
    }

    /** Each callback starts the next get, on the loop. */
    @Benchmark
    @OperationsPerInvocation(IN_FLIGHT)
    public int chained() {
        if (isChained) {
            return pass();
        }
        isChained = true;
        return throughInbox();
    }

    /** A caller starts the gets. The first borrows the loop, and the others go through the inbox. */
    @Benchmark
    @OperationsPerInvocation(IN_FLIGHT)
    public int throughInbox() {
        for (int i = 0; i < IN_FLIGHT; i++) {
            get();
        }
        return pass();
    }

    private int pass() {
        succeeded = 0;
        loop.pass();
        return succeeded;
    }

    private void get() {
        client.callbacks()
                .get(keys.bytes(), keys.offset(RandomOrder.at(next++)), KEY_BYTES, CallOptions.DEFAULT, callback);
    }

    private void onDecided(final OperationView view) {
        if (view.error() == null) {
            succeeded++;
            if (isChained) {
                get();
            }
        }
    }
}
