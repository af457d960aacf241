package io.quorate.load.internal.cli.load;

import io.quorate.load.internal.workload.Workload;
import java.util.BitSet;

/** The keys of one generator and an evenly spread sample of them. Immutable, so any thread may use it. */
final class KeySample {

    private final BitSet chosen = new BitSet();
    private final int own;

    /** Chooses {@code most} keys, or all if there are fewer. */
    KeySample(final int keyCount, final int shard, final int shards, final int most) {
        int count = 0;
        for (int key = 0; key < keyCount; key++) {
            count += isOwn(key, shard, shards) ? 1 : 0;
        }
        own = count;
        final long size = Math.min(most, own);
        long rank = 0;
        for (int key = 0; key < keyCount; key++) {
            if (isOwn(key, shard, shards)) {
                if (rank * size / own != (rank + 1) * size / own) {
                    chosen.set(key);
                }
                rank++;
            }
        }
    }

    private static boolean isOwn(final int key, final int shard, final int shards) {
        return shards == 1 || Workload.owner(key, shards) == shard;
    }

    /** {@return the number of this generator's keys} */
    int own() {
        return own;
    }

    boolean contains(final int key) {
        return chosen.get(key);
    }
}
