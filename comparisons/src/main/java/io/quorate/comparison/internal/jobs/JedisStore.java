package io.quorate.comparison.internal.jobs;

import com.google.common.base.Suppliers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.ClusterPipeline;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.util.JedisClusterCRC16;

/** Jedis on Redis Cluster, with a connection to each server for every thread. */
sealed class JedisStore implements Store permits WaitingJedisStore {

    private static final SetParams SESSION = SetParams.setParams().ex(SESSION_TTL.toSeconds());
    private static final SetParams CLAIM = SetParams.setParams().nx();
    private static final SetParams LOCK = SetParams.setParams().nx().ex(SHORT_TTL.toSeconds());

    /** Without it, each pipeline starts threads of its own. */
    private final ExecutorService pipelines = Executors.newCachedThreadPool();

    private final RedisClusterClient redis;

    // The replicas of Kvrocks refuse scripts, so they are loaded only if a job needs them.
    private final Supplier<String> countCall;
    private final Supplier<String> unlock;

    JedisStore(final String seed) {
        final ConnectionPoolConfig pool = new ConnectionPoolConfig();
        pool.setMaxTotal(JobComparison.MANY_THREADS);
        pool.setMaxIdle(JobComparison.MANY_THREADS);
        redis = RedisClusterClient.builder()
                .nodes(Set.of(HostAndPort.from(seed)))
                .poolConfig(pool)
                .build();
        countCall = Suppliers.memoize(() -> redis.scriptLoad(RedisScripts.COUNT_CALL));
        unlock = Suppliers.memoize(() -> redis.scriptLoad(RedisScripts.UNLOCK));
    }

    /** Borrows a connection to the primary of a key. */
    final Connection connectionFor(final String key) {
        return redis.getConnectionFromSlot(JedisClusterCRC16.getSlot(key));
    }

    @Override
    public @Nullable String get(final String key) {
        return redis.get(key);
    }

    @Override
    public List<@Nullable String> getAll(final List<String> keys) {
        final List<Response<String>> replies = new ArrayList<>(keys.size());
        try (ClusterPipeline pipeline = redis.pipelined(pipelines)) {
            keys.forEach(key -> replies.add(pipeline.get(key)));
        }
        final List<@Nullable String> values = new ArrayList<>(keys.size());
        replies.forEach(reply -> values.add(reply.get()));
        return values;
    }

    @Override
    public void put(final String key, final String value) {
        redis.set(key, value);
    }

    @Override
    public void putAll(final Map<String, String> entries) {
        final List<Response<String>> replies = new ArrayList<>(entries.size());
        try (ClusterPipeline pipeline = redis.pipelined(pipelines)) {
            entries.forEach((key, value) -> replies.add(pipeline.set(key, value)));
        }
        replies.forEach(Response::get);
    }

    @Override
    public boolean claim(final String key, final String value) {
        return redis.set(key, value, CLAIM) != null;
    }

    @Override
    public void putWithTtl(final String key, final String value) {
        redis.set(key, value, SESSION);
    }

    @Override
    public long countCall(final String key) {
        return (Long) redis.evalsha(countCall.get(), 1, key);
    }

    @Override
    public boolean lockAndUnlock(final String key) {
        final String owner = RedisScripts.newOwner();
        final String lock = RedisScripts.lockOf(key);
        return redis.set(lock, owner, LOCK) != null && (Long) redis.evalsha(unlock.get(), 1, lock, owner) == 1;
    }

    @Override
    public Consumer<byte[]> asyncGet(final IntConsumer callback) {
        throw new UnsupportedOperationException("Jedis has only blocking calls");
    }

    @Override
    public void close() {
        redis.close();
        pipelines.shutdownNow();
    }
}
