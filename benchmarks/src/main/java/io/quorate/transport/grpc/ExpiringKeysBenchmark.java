package io.quorate.transport.grpc;

import io.quorate.AtomicKeys;
import io.quorate.AtomicResult;
import io.quorate.AtomicValue;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.bench.internal.Logs;
import io.quorate.bench.internal.RandomOrder;
import io.quorate.bench.internal.ShortOperation;
import io.quorate.bench.internal.Values;
import io.quorate.bench.internal.nodes.NodeKind;
import io.quorate.bench.internal.nodes.NodesHost;
import io.quorate.bench.internal.nodes.NodesProcess;
import io.quorate.transport.direct.DirectTransport;
import io.quorate.version.Version;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Sessions, rate limits and locks by blocking calls, over the direct transport on loopback.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar ExpiringKeysBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: one caller, on 2^8 short text keys with a TTL and values of {@link #valueBytes}; counters and locks have their own. The three nodes have memory engines
 * and run in another JVM, so {@code gc.alloc.rate.norm} counts only the client. Not measured: syncs and contention.
 */
@State(Scope.Thread)
public class ExpiringKeysBenchmark extends ShortOperation {
    private static final int KEYS = 1 << 8;
    private static final Duration TTL = Duration.ofMinutes(10);

    /** Length of each value. */
    @Param("1")
    public int valueBytes = 1;

    private final String[] keys = new String[KEYS];
    private final String[] counters = new String[KEYS];
    private final String[] locks = new String[KEYS];
    private NodesProcess nodes;
    private QuorateClient client;
    private AtomicKeys expiring;
    private String value = "";
    private int next;

    /** Starts the nodes, and writes the keys. */
    @Setup
    public void start() throws IOException, InterruptedException {
        Logs.onlyWarnings();
        nodes = NodesProcess.start();
        final String addresses = nodes.ask(NodesHost.Request.START, "unused", NodeKind.MEMORY.name(), "3")
                .get(0);
        client = Values.connect(valueBytes, List.of(addresses.split(",", -1)), DirectTransport.create());
        expiring = client.atomic().withTtl(TTL);
        value = "v".repeat(valueBytes);
        for (int i = 0; i < KEYS; i++) {
            keys[i] = "key" + i;
            counters[i] = "sum" + i;
            locks[i] = "lock" + i;
            expiring.put(keys[i], value);
            expiring.put(counters[i], "1");
        }
    }

    /** Stops it all. */
    @TearDown
    public void stop() throws IOException {
        client.close();
        nodes.close();
    }

    /** One round trip. */
    @Benchmark
    public AtomicValue get() {
        return expiring.get(keys[nextKey()]);
    }

    /** Two round trips. */
    @Benchmark
    public AtomicResult put() {
        return expiring.put(keys[nextKey()], value);
    }

    /** {@return the version} */
    @Benchmark
    public Version set() {
        return expiring.set(keys[nextKey()], value);
    }

    /** Two round trips. */
    @Benchmark
    public AtomicResult increment() {
        return expiring.increment(counters[nextKey()], 1);
    }

    /** Three round trips. */
    @Benchmark
    public long lockAndUnlock() {
        try (Lease lease =
                client.atomic().acquire(locks[nextKey()], TTL, Duration.ZERO).orElseThrow()) {
            return lease.token();
        }
    }

    private int nextKey() {
        return RandomOrder.at(next++) & (KEYS - 1);
    }
}
