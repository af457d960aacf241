package io.quorate.engine.internal.atomic;

import io.quorate.quorum.internal.atomic.Chain;
import io.quorate.quorum.internal.atomic.Proposer;
import io.quorate.ring.KeyHash;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.LongSupplier;
import org.agrona.collections.Object2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the driver that writes a key. It also keeps those of recently written keys, because their next round needs no prepare,
 * or must mind rivals.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class WriteDrivers {
    private static final int MAX_KEPT_KEYS = 16_384;
    private static final long MAX_KEPT_BYTES = 16 << 20;

    /** A user's key. Its hash has a secret, since keys that collide would make an open-addressing map slow. */
    static final class Key {

        private byte[] bytes = {};
        private int hash;

        /** Only while it is in no map. */
        void set(final byte[] newBytes, final int newHash) {
            bytes = newBytes;
            hash = newHash;
        }

        @Override
        public boolean equals(final @Nullable Object other) {
            return other instanceof Key that && hash == that.hash && Arrays.equals(bytes, that.bytes);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private final LongSupplier random;
    private final DriverPool pool;
    private final Key probe = new Key();

    /** Never iterated, so that nothing depends on the secret. */
    private final Object2ObjectHashMap<Key, KeyDriver> byKey = new Object2ObjectHashMap<>();

    /** Idle drivers, the least recently used first. */
    private final Chain<KeyDriver> kept = new Chain<>();

    private @Nullable KeyHash hash;
    private long keptBytes;

    /** As in {@link Timers}. */
    private boolean hasFailedPut;

    WriteDrivers(final LongSupplier random, final DriverPool pool) {
        this.random = random;
        this.pool = pool;
    }

    @Nullable
    KeyDriver find(final byte[] key) {
        if (hash == null) {
            hash = KeyHash.keyed(ByteBuffer.allocate(KeyHash.KEY_BYTES)
                    .putLong(random.getAsLong())
                    .putLong(random.getAsLong())
                    .array());
        }
        probe.set(key, (int) hash.hash(key, 0, key.length));
        return byKey.get(probe);
    }

    /** Finds or makes a key's driver. It stays until {@link #retire}. */
    KeyDriver take(final byte[] key) {
        KeyDriver driver = find(key);
        if (driver == null) {
            driver = pool.take(key);
            driver.name.set(key, probe.hash);
            if (hasFailedPut) {
                byKey.compact();
            }
            hasFailedPut = true;
            byKey.put(driver.name, driver);
            hasFailedPut = false;
        } else if (kept.remove(driver)) {
            keptBytes -= bytesOf(driver);
        }
        return driver;
    }

    void retire(final KeyDriver idle) {
        if (!((Proposer) idle.machine()).isWorthKeeping(idle)) {
            forget(idle);
            return;
        }
        kept.add(idle);
        keptBytes += bytesOf(idle);
        while (kept.size() > MAX_KEPT_KEYS || keptBytes > MAX_KEPT_BYTES) {
            final KeyDriver oldest = kept.first();
            kept.remove(oldest);
            keptBytes -= bytesOf(oldest);
            forget(oldest);
        }
    }

    private void forget(final KeyDriver idle) {
        byKey.remove(idle.name);
        pool.giveBack(idle);
    }

    private static long bytesOf(final KeyDriver driver) {
        return (long) driver.key().length + ((Proposer) driver.machine()).keptBytes();
    }
}
