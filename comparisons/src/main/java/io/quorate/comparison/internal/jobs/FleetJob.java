package io.quorate.comparison.internal.jobs;

/** What the instances of an application do with keys that they share. */
public enum FleetJob {
    /** Gets of popular keys, with rare puts. */
    READ("get", "Jedis"),
    /** The same through a local cache. */
    CACHED_READ("get by a near cache (**local** on both sides)", "Redisson"),
    /** Increments of one key. */
    COUNTER("one counter", "Jedis"),
    /** A counter with a TTL for each user. */
    LIMITS_BY_INCREMENT("rate limits by `increment`", "Jedis"),
    /** The same limits, by the rate limiter. */
    LIMITS_BY_LIMITER("rate limits by the limiter (partly **local** in Quorate)", "Jedis"),
    /** Calls of one user, far beyond the limit. */
    FLOODED_LIMITER("a flood on one key of the limiter (**local** in Quorate)", "Jedis"),
    /** Short work under one lock. */
    FAIR_LOCK("one fair lock", "Redisson");

    private final String title;
    private final String redisClient;

    FleetJob(final String title, final String redisClient) {
        this.title = title;
        this.redisClient = redisClient;
    }

    /** {@return its name in the docs} */
    public String title() {
        return title;
    }

    /** {@return the library that does it on Redis} */
    public String redisClient() {
        return redisClient;
    }
}
