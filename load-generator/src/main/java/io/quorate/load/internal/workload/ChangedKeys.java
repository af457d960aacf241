package io.quorate.load.internal.workload;

import io.quorate.load.internal.trace.TraceKeys;
import io.quorate.load.internal.trace.TraceReader;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** A cursor over all keys that one generator's replay may write or delete. <b>Threads.</b> One. */
public final class ChangedKeys implements AutoCloseable {
    private static final int RECENT_KEYS = 1 << 18;

    private final Replay replay;
    private final TraceKeys keys;
    private final int shard;
    private final int shards;
    private final TraceReader reader;
    private final BitSet seen = new BitSet();

    /** Hashes of keys without an index. Unlike a Bloom filter, this may repeat a key, but skips none. */
    private final long[] recent = new long[RECENT_KEYS];

    private long operationsLeft;
    private int keysLeft;

    /**
     * Opens the trace.
     *
     * @param shard this generator's number, from 0
     * @param shards how many generators there are
     */
    public ChangedKeys(final Replay replay, final int shard, final int shards) {
        this.replay = replay;
        this.keys = replay.trace().keys();
        this.shard = shard;
        this.shards = shards;

        this.operationsLeft = replay.trace().operations();
        this.reader = replay.trace().read();
    }

    /** {@return the next key in a new array; null at the end} */
    public byte @Nullable [] next() {
        while (keysLeft > 0 || (operationsLeft-- > 0 && reader.next())) {
            keysLeft = (keysLeft == 0 ? reader.keys() : keysLeft) - 1;
            final long hash = reader.keyHash(keysLeft);
            final boolean changes =
                    !reader.action().isRead() || (replay.isPreloaded() && reader.size() != TraceReader.MISS);
            if (changes && Replay.owner(hash, shards) == shard && isNew(hash)) {
                final byte[] key = new byte[reader.keyLength(keysLeft)];
                reader.copyKey(keysLeft, key);
                return key;
            }
        }
        return null;
    }

    private boolean isNew(final long hash) {
        final int index = keys.indexOf(hash);
        final boolean isNew;
        if (index == TraceKeys.NOT_SAMPLED) {
            final int slot = (int) hash & (RECENT_KEYS - 1);
            isNew = recent[slot] != hash;
            recent[slot] = hash;
        } else {
            isNew = !seen.get(index);
            seen.set(index);
        }
        return isNew;
    }

    @Override
    public void close() {
        reader.close();
    }
}
