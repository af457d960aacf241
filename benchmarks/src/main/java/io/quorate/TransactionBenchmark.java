package io.quorate;

import io.quorate.bench.internal.Logs;
import io.quorate.bench.internal.ShortOperation;
import io.quorate.transactions.TransactionalMap;
import io.quorate.transactions.Transactions;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Transactions by one caller, on three nodes within the JVM.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar TransactionBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: the work of the client and of the nodes, with the settling after a commit. Not measured: the network, syncs and contention.
 */
@State(Scope.Thread)
public class TransactionBenchmark extends ShortOperation {
    private static final int KEYS = 1 << 8;

    private final String[] keys = new String[KEYS];
    private EmbeddedCluster cluster;
    private QuorateClient client;
    private Transactions store;
    private TransactionalMap<Long> accounts;
    private AtomicMap<Long> atomic;
    private int next;

    /** Starts the nodes, and writes the keys. */
    @Setup
    public void start() {
        Logs.onlyWarnings();
        cluster = EmbeddedCluster.start(3);
        client = cluster.client();
        store = Transactions.on(client);
        accounts = store.map("accounts", Codec.LONG);
        atomic = client.atomic().map("accounts", Codec.LONG);
        for (int i = 0; i < KEYS; i++) {
            final String key = "key" + i;
            keys[i] = key;
            store.execute(tx -> tx.put(accounts, key, 0L));
            atomic.put(key, 0L);
        }
    }

    /** Stops it all. */
    @TearDown
    public void stop() {
        client.close();
        cluster.close();
    }

    /** Reads two keys together, and writes both. */
    @Benchmark
    public long transfer() {
        final String from = nextKey();
        final String to = nextKey();
        return store.run(tx -> {
            final Map<String, Long> both = tx.getAll(accounts, List.of(from, to));
            final long left = Objects.requireNonNull(both.get(from)) - 1;
            tx.put(accounts, from, left);
            tx.put(accounts, to, Objects.requireNonNull(both.get(to)) + 1);
            return left;
        });
    }

    /** Reads two keys together. */
    @Benchmark
    public Map<String, Long> readTwo() {
        final List<String> both = List.of(nextKey(), nextKey());
        return store.run(tx -> tx.getAll(accounts, both));
    }

    /** Reads one key, and writes it. */
    @Benchmark
    public long changeOne() {
        final String key = nextKey();
        return store.run(tx -> {
            final long value = tx.get(accounts, key).orElseThrow() + 1;
            tx.put(accounts, key, value);
            return value;
        });
    }

    /** The baseline: the same change of an atomic key. */
    @Benchmark
    public Optional<Long> atomicUpdate() {
        return atomic.update(nextKey(), value -> value == null ? null : value + 1);
    }

    private String nextKey() {
        return keys[next++ & (KEYS - 1)];
    }
}
