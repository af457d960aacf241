package io.quorate.comparison.internal.jobs;

import java.util.concurrent.ThreadLocalRandom;

/** The scripts that make a rate limit and an unlock atomic on Redis, in one round trip each. */
final class RedisScripts {

    static final String COUNT_CALL = "local count = redis.call('INCR', KEYS[1])"
            + " if count == 1 then redis.call('EXPIRE', KEYS[1], " + Store.SHORT_TTL.toSeconds() + ") end"
            + " return count";

    static final String UNLOCK =
            "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call('DEL', KEYS[1])";

    private RedisScripts() {}

    static String lockOf(final String key) {
        return "lock-" + key;
    }

    /** A value that no other holder of the lock uses. It is cheaper than a UUID. */
    static String newOwner() {
        return Long.toHexString(ThreadLocalRandom.current().nextLong());
    }
}
