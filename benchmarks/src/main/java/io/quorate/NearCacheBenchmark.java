package io.quorate;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.quorate.bench.internal.RandomOrder;
import io.quorate.bench.internal.ShortOperation;
import io.quorate.bench.internal.Values;
import io.quorate.near.NearCache;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * What a hit in a near cache costs.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar NearCacheBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: 2^10 text keys with values of {@link #valueBytes}, whose copies the feeds of three nodes in this JVM keep. The baselines
 * are Caffeine with the same bound and executor, and hear of no changes. Not measured: misses, writes and contention.
 */
@State(Scope.Thread)
public class NearCacheBenchmark extends ShortOperation {

    private static final int NODES = 3;
    private static final int KEYS = 1 << 10;
    private static final int ENTRY_BYTES = 650;
    private static final long MAX_BYTES = 32 << 20;
    private static final String PREFIX = "price/";

    /** Length of each value. */
    @Param("100")
    public int valueBytes = 100;

    private final String[] keys = new String[KEYS];
    private final Cache<String, GetResult> bare = bounded().build();
    private final Cache<String, GetResult> expiring =
            bounded().expireAfterWrite(Duration.ofDays(1)).build();
    private EmbeddedCluster cluster;
    private QuorateClient client;
    private NearCache copying;
    private NearCache sharing;
    private int next;

    /** Starts the cluster, and fills the caches. */
    @Setup
    public void start() {
        cluster = EmbeddedCluster.start(NODES);
        client = Values.connect(valueBytes, cluster.addresses(), cluster.transport());
        copying = NearCache.builder(client, PREFIX).maxBytes(MAX_BYTES).build();
        sharing = NearCache.builder(client, PREFIX)
                .maxBytes(MAX_BYTES)
                .shareResults()
                .build();
        for (int i = 0; i < KEYS; i++) {
            keys[i] = PREFIX + i;
            client.put(keys[i], "v".repeat(valueBytes));
        }
        for (final String key : keys) {
            bare.put(key, copying.get(key));
            expiring.put(key, sharing.get(key));
        }
    }

    /** Stops it all. */
    @TearDown
    public void stop() {
        client.close();
        cluster.close();
    }

    /** The default: the caller gets a copy of the value. */
    @Benchmark
    public GetResult hit() {
        return copying.get(nextKey());
    }

    /** With {@code shareResults()}. */
    @Benchmark
    public GetResult sharedHit() {
        return sharing.get(nextKey());
    }

    /** Reads no clock, and so bounds no staleness. */
    @Benchmark
    public @Nullable GetResult baselineCaffeine() {
        return bare.getIfPresent(nextKey());
    }

    /** With an expiry, for which it reads a clock. */
    @Benchmark
    public @Nullable GetResult baselineExpiringCaffeine() {
        return expiring.getIfPresent(nextKey());
    }

    private String nextKey() {
        return keys[RandomOrder.at(next++) & (KEYS - 1)];
    }

    private static Caffeine<Object, Object> bounded() {
        return Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumWeight(MAX_BYTES)
                .weigher((key, value) -> ENTRY_BYTES);
    }
}
