package io.quorate.comparison.internal.jobs;

import java.util.concurrent.TimeUnit;
import org.redisson.Redisson;
import org.redisson.api.RLocalCachedMap;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.api.options.LocalCachedMapOptions;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;

/** Jedis on one Redis server, and Redisson for a local cache and a fair lock. */
final class RedisInstance implements Instance {
    private final RedisClient jedis;
    private final String countCall;
    private final RedissonClient redisson;
    private final RLocalCachedMap<String, String> cache;

    RedisInstance(final String address) {
        jedis = RedisClient.builder().hostAndPort(HostAndPort.from(address)).build();
        countCall = jedis.scriptLoad(RedisScripts.COUNT_CALL);
        // Its defaults would start hundreds of threads and connections for all instances together.
        final Config config = new Config().setNettyThreads(1).setThreads(1).setCodec(StringCodec.INSTANCE);
        config.useSingleServer().setAddress("redis://" + address).setConnectionMinimumIdleSize(2);
        redisson = Redisson.create(config);
        cache = redisson.getLocalCachedMap(LocalCachedMapOptions.<String, String>name("cached"));
    }

    @Override
    public Rows remote() {
        return new Rows(jedis::get, jedis::set);
    }

    @Override
    public Rows cached() {
        return new Rows(cache::get, cache::fastPut);
    }

    @Override
    public long increment(final String key) {
        return jedis.incr(key);
    }

    @Override
    public boolean allowsByIncrement(final String key) {
        return (Long) jedis.evalsha(countCall, 1, key) <= LIMIT;
    }

    /** The script has fixed windows, like Quorate's limiter. Redisson's limiter has sliding ones. */
    @Override
    public boolean allowsByLimiter(final String key) {
        return allowsByIncrement("limiter/" + key);
    }

    @Override
    public void withFairLock(final String name, final Runnable work) {
        final RLock lock = redisson.getFairLock(name);
        try {
            if (!lock.tryLock(LOCK_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("the lock was not free within " + LOCK_WAIT.toSeconds() + " s");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        redisson.shutdown();
        jedis.close();
    }
}
