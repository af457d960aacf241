package io.quorate.rocksdb.internal.read;

import io.quorate.node.NodeReply;
import io.quorate.node.StorageEngine.Visitor;
import io.quorate.node.internal.ring.Range;
import io.quorate.node.internal.store.DueIndex;
import io.quorate.ring.internal.AtomicNames;
import org.jspecify.annotations.Nullable;

/**
 * Finds the promise and the state in a range of the {@link DueIndex} without RocksDB. All promises of such a range have one hash, and so have all
 * states. If the {@link NameFilter} counts one name for a hash, and the cache has a record for it, there is no other. One thread.
 */
public final class CachedTwins {
    private static final byte[][] SUFFIXES = {AtomicNames.promiseOf(new byte[0]), AtomicNames.stateOf(new byte[0])};

    private final RecordCache cache;
    private final NameFilter names;
    private final byte[] @Nullable [] keys = new byte[SUFFIXES.length][];
    private final NodeReply[] records = {new NodeReply(), new NodeReply()};

    public CachedTwins(final RecordCache cache, final NameFilter names) {
        this.cache = cache;
        this.names = names;
    }

    /** False if the range has to be read from RocksDB. */
    boolean find(final Range range, final boolean wantValues) {
        final long token = range.firstToken();
        if (range.start().length != Long.BYTES
                || token >>> DueIndex.LOST_BITS != range.lastToken() >>> DueIndex.LOST_BITS) {
            return false;
        }
        for (int twin = 0; twin < SUFFIXES.length; twin++) {
            final long hash = RecordCache.hashOf(token, SUFFIXES[twin], AtomicNames.SUFFIX_BYTES);
            records[twin].setValue(SUFFIXES[twin], 0, 0);
            keys[twin] = cache.showOnly(hash, names, records[twin], wantValues);
            if (keys[twin] == null && !names.isAbsent(hash)) {
                return false;
            }
        }
        return true;
    }

    /** Shows what it has found. False if the visitor stops it. */
    boolean visit(final Visitor visitor) {
        for (int twin = 0; twin < SUFFIXES.length; twin++) {
            final byte[] key = keys[twin];
            if (key != null && !visitor.visit(key, records[twin])) {
                return false;
            }
        }
        return true;
    }
}
