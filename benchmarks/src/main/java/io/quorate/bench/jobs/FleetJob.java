package io.quorate.bench.jobs;

/** What the instances of an application do with keys that they share. */
public enum FleetJob {
    READ("get", "Jedis"),
    CACHED_READ("get by a near cache (**local** on both sides)", "Redisson"),
    COUNTER("one counter", "Jedis"),
    LIMITS_BY_INCREMENT("rate limits by `increment`", "Jedis"),
    LIMITS_BY_LIMITER("rate limits by the limiter (partly **local** in Quorate)", "Jedis"),
    FLOODED_LIMITER("a flood on one key of the limiter (**local** in Quorate)", "Jedis"),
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
