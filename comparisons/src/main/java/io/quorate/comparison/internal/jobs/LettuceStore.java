package io.quorate.comparison.internal.jobs;

import com.google.common.base.Suppliers;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.cluster.api.async.RedisAdvancedClusterAsyncCommands;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.resource.ClientResources;
import io.quorate.comparison.internal.rounds.TunedLettuce;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A tuned Lettuce on Redis Cluster. All threads share one connection to each server. */
@SuppressWarnings("FutureReturnValueIgnored") // the callback sees every outcome, and nothing waits for the shutdown
final class LettuceStore implements Store {

    /** As many as Quorate's client has by default. */
    private static final int LOOPS =
            Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors() / 2));

    private static final SetArgs SESSION = SetArgs.Builder.ex(SESSION_TTL);
    private static final SetArgs CLAIM = SetArgs.Builder.nx();
    private static final SetArgs LOCK = SetArgs.Builder.nx().ex(SHORT_TTL);

    private final ClientResources resources = TunedLettuce.resources(LOOPS);
    private final RedisClusterClient client;
    private final StatefulRedisClusterConnection<String, String> ofText;
    private final StatefulRedisClusterConnection<byte[], byte[]> ofBytes;
    private final RedisAdvancedClusterCommands<String, String> redis;
    private final RedisAdvancedClusterAsyncCommands<byte[], byte[]> async;

    // The replicas of Kvrocks refuse scripts, so they are loaded only if a job needs them.
    private final Supplier<String> countCall;
    private final Supplier<String> unlock;

    LettuceStore(final String seed) {
        client = RedisClusterClient.create(resources, "redis://" + seed);
        // Without reconnects, it refuses calls while it dials a server for the first time.
        client.setOptions(ClusterClientOptions.builder(TunedLettuce.OPTIONS)
                .autoReconnect(true)
                .build());
        ofText = client.connect();
        ofBytes = client.connect(ByteArrayCodec.INSTANCE);
        redis = ofText.sync();
        async = ofBytes.async();
        countCall = Suppliers.memoize(() -> redis.scriptLoad(RedisScripts.COUNT_CALL));
        unlock = Suppliers.memoize(() -> redis.scriptLoad(RedisScripts.UNLOCK));
    }

    @Override
    public @Nullable String get(final String key) {
        return redis.get(key);
    }

    @Override
    public List<@Nullable String> getAll(final List<String> keys) {
        final List<@Nullable String> values = new ArrayList<>(keys.size());
        redis.mget(keys.toArray(String[]::new)).forEach(pair -> values.add(pair.getValueOrElse(null)));
        return values;
    }

    @Override
    public void put(final String key, final String value) {
        redis.set(key, value);
    }

    @Override
    public void putAll(final Map<String, String> entries) {
        redis.mset(entries);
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
        return redis.<Long>evalsha(countCall.get(), ScriptOutputType.INTEGER, key);
    }

    @Override
    public boolean lockAndUnlock(final String key) {
        final String owner = RedisScripts.newOwner();
        final String lock = RedisScripts.lockOf(key);
        return redis.set(lock, owner, LOCK) != null
                && redis.<Long>evalsha(unlock.get(), ScriptOutputType.INTEGER, new String[] {lock}, owner) == 1;
    }

    @Override
    public Consumer<byte[]> asyncGet(final IntConsumer callback) {
        final BiConsumer<byte @Nullable [], @Nullable Throwable> reused =
                (value, error) -> callback.accept(value == null ? -1 : value.length);
        return key -> async.get(key).whenComplete(reused);
    }

    @Override
    public void close() {
        ofText.close();
        ofBytes.close();
        client.shutdown();
        resources.shutdown();
    }
}
