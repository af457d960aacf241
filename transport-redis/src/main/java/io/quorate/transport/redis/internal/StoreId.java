package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisInfo;
import io.quorate.time.Env;
import io.quorate.transport.redis.RedisDurability;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a server's data: ring epoch, and a UUID that is drawn when the server gets an empty store. Under epoch 0 the store has no vote.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class StoreId {
    static final int BYTES = 24;

    /*
     * The lowest bits of the UUID say how long the store lives. A snapshot brings the identity back, but not the writes that came after it. So the
     * store of a server that may lose writes is bound to one process: its lower half is the process's own number.
     */
    private static final long KEPT = 0;
    private static final long BOUND_TO_PROCESS = 1;
    private static final long ASSUMED_TO_BE_KEPT = 2;
    private static final long LIFE_MASK = 3;

    private static final int HIGH_OFFSET = 8;
    private static final int LOW_OFFSET = 16;

    private final byte[] bytes;
    private final long epoch;
    private final long high;
    private final long low;

    StoreId(final long epoch, final long high, final long low) {
        this.epoch = epoch;
        this.high = high;
        this.low = low;
        this.bytes = ByteBuffer.allocate(BYTES)
                .putLong(epoch)
                .putLong(high)
                .putLong(low)
                .array();
    }

    /** Draws the identity of a new store without a vote. */
    public static StoreId draw(final RedisInfo info, final RedisDurability durability, final Env env) {
        final long random = env.random() & ~LIFE_MASK;
        if (durability == RedisDurability.ASSUMED) {
            return new StoreId(0, random | ASSUMED_TO_BE_KEPT, env.random());
        }
        return ServerChecks.isDurable(info) && !ServerChecks.mayLackItsFirstLog(info)
                ? new StoreId(0, random | KEPT, env.random())
                : new StoreId(0, random | BOUND_TO_PROCESS, ServerChecks.process(info));
    }

    static StoreId read(final ByteBuffer buffer, final int offset) {
        return new StoreId(
                buffer.getLong(offset), buffer.getLong(offset + HIGH_OFFSET), buffer.getLong(offset + LOW_OFFSET));
    }

    /** Whether the store lives only as long as the server's process. */
    public boolean isBound() {
        return (high & LIFE_MASK) == BOUND_TO_PROCESS;
    }

    /** The same store without its vote: bound to a process that does not exist, which the clients of every release refuse. */
    StoreId revoked(final Revocation why) {
        return new StoreId(epoch, tag() | BOUND_TO_PROCESS, why.code());
    }

    /** Why the store's vote was taken away; null if it was not. */
    @Nullable
    public Revocation revocation() {
        return isBound() ? Revocation.of(low) : null;
    }

    /** The part of the UUID that tells the store from others, and stays when its vote is taken away. */
    long tag() {
        return high & ~LIFE_MASK;
    }

    /** Whether the operator vouches for what the server acknowledges. */
    boolean isAssumedToBeKept() {
        return (high & LIFE_MASK) == ASSUMED_TO_BE_KEPT;
    }

    /** Whether bytes are the identity of the same store, perhaps with another epoch. */
    boolean isSameStore(final ByteBuffer buffer, final int offset, final int length) {
        return length == BYTES
                && buffer.getLong(offset + HIGH_OFFSET) == high
                && buffer.getLong(offset + LOW_OFFSET) == low;
    }

    /** As on the server; not to be changed. */
    byte[] bytes() {
        return bytes;
    }

    public long epoch() {
        return epoch;
    }

    long high() {
        return high;
    }

    long low() {
        return low;
    }
}
