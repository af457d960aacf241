package io.quorate.engine.internal.limit;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.quorate.time.Env;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Allowance}s of all rate limiters of a client, in bounded memory. A key has a few possible slots, and a new one evicts the least
 * recently used of those. Its block then serves no call, so that never admits too much.
 *
 * <p><b>Threads.</b> Thread-safe. A hit takes no lock.
 */
public final class Allowances {
    static final int CAPACITY = 65_536;

    private static final int SLOTS_PER_KEY = 8;

    /** Different limits on one counter spread over so many groups of slots, which a reset searches. A prime spreads round limits too. */
    private static final int GROUPS_PER_COUNTER = 127;

    /** A longer key is kept as its digest, which has one character more. */
    private static final int LONGEST_KEY = 63;

    private final Env env;

    /** Secret, so that callers cannot choose keys that evict a certain other one. */
    private final Hasher64 hash;

    private final AtomicReferenceArray<@Nullable Allowance> slots = new AtomicReferenceArray<>(CAPACITY);

    public Allowances(final Env env) {
        this.env = env;
        this.hash = Hashing.xxh3_64(env.random());
    }

    public Allowance of(final WindowLimit limit, final String key) {
        final String kept = keptFormOf(key);
        final int first = firstSlotOf(limit, kept, Math.floorMod(limit.permits(), GROUPS_PER_COUNTER));
        final Allowance found = find(first, limit, kept);
        return found == null ? add(first, limit, kept) : found;
    }

    /** After a reset: makes all limiters of this counter ask the cluster, whatever their limits. */
    public void forget(final WindowLimit limit, final String key) {
        final String kept = keptFormOf(key);
        final int first = firstSlotOf(limit, kept, 0);
        for (int slot = first; slot < first + GROUPS_PER_COUNTER * SLOTS_PER_KEY; slot++) {
            final Allowance held = slots.get(slot & (CAPACITY - 1));
            if (held != null && held.key.equals(kept) && held.limit.sharesCountersWith(limit)) {
                held.forget();
            }
        }
    }

    /** Takes away all permits that are held ahead. */
    public List<PermitReturn> takeBlocks() {
        final List<PermitReturn> blocks = new ArrayList<>();
        for (int slot = 0; slot < CAPACITY; slot++) {
            final Allowance held = slots.get(slot);
            final PermitReturn block = held == null ? null : held.takeBlock();
            if (block != null) {
                blocks.add(block);
            }
        }
        return blocks;
    }

    private static String keptFormOf(final String key) {
        return key.length() <= LONGEST_KEY ? key : digestOf(key);
    }

    private int firstSlotOf(final WindowLimit limit, final String kept, final int group) {
        final int ofCounter =
                (int) hash.hashCharsToLong(kept) + limit.name().hashCode() + Long.hashCode(limit.windowMs());
        return ((ofCounter + group) * SLOTS_PER_KEY) & (CAPACITY - 1);
    }

    private @Nullable Allowance find(final int first, final WindowLimit limit, final String key) {
        for (int slot = first; slot < first + SLOTS_PER_KEY; slot++) {
            final Allowance held = slots.get(slot);
            if (held == null || (held.key.equals(key) && held.limit.equals(limit))) {
                return held;
            }
        }
        return null;
    }

    private synchronized Allowance add(final int first, final WindowLimit limit, final String key) {
        final Allowance found = find(first, limit, key);
        if (found != null) {
            return found;
        }
        final Allowance made = new Allowance(limit, key, env);
        slots.set(slotToUse(first, made.usedNs), made);
        return made;
    }

    private int slotToUse(final int first, final long nowNs) {
        int oldest = first;
        long oldestNs = nowNs;
        for (int slot = first; slot < first + SLOTS_PER_KEY; slot++) {
            final Allowance held = slots.get(slot);
            if (held == null) {
                return slot;
            }
            if (held.usedNs - oldestNs < 0) {
                oldest = slot;
                oldestNs = held.usedNs;
            }
        }
        return oldest;
    }

    private static String digestOf(final String key) {
        final ByteBuffer chars = ByteBuffer.allocate(key.length() * Character.BYTES);
        chars.asCharBuffer().put(key);
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(chars.array()));
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
