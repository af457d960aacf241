package io.quorate.redis.internal;

import java.util.concurrent.TimeUnit;

/**
 * When a connection is given up.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param dialNs longest time from {@link RedisThreads#dial} to the first reply, in nanoseconds
 * @param silenceNs the connection ends if a command waits for its reply and the server has sent nothing for so long, in nanoseconds
 * @param maxOrphans the connection ends if the server owes more replies than this to calls whose deadline has passed
 */
public record RedisLimits(long dialNs, long silenceNs, int maxOrphans, int maxReplyBytes) {
    /** 3 s to dial, 10 s of silence, any number of late replies, replies of 64 MiB. */
    public static final RedisLimits DEFAULT =
            new RedisLimits(TimeUnit.SECONDS.toNanos(3), TimeUnit.SECONDS.toNanos(10), Integer.MAX_VALUE, 64 << 20);
}
