package io.quorate.cache;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a value may be stored under a key. It may not if an evict by an equal key would miss it, or if the key has changed during
 * the method, since the value then belongs to what the key was before.
 *
 * <p>Spring passes the same object to a miss and to its put. Its text and hash code may have changed in between, so it goes by its identity.
 */
final class CacheableKeys {
    /** The misses of one object that have had no put. Calls may nest or overlap, so a change counts against all of them. */
    private record Misses(Entries.Address address, int count, boolean hasChanged) {
        Misses at(final Entries.Address present, final int added) {
            return new Misses(present, count + added, hasChanged || !address.equals(present));
        }
    }

    /** Weak, since not every miss gets its put. */
    private static final class Identity extends WeakReference<Object> {
        private final int hash;

        Identity(final Object key, final @Nullable ReferenceQueue<Object> queue) {
            super(key, queue);
            this.hash = System.identityHashCode(key);
        }

        @Override
        public boolean equals(final @Nullable Object other) {
            return this == other || (other instanceof Identity that && get() != null && refersTo(that.get()));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private final Map<Reference<?>, Misses> open = new ConcurrentHashMap<>();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();
    private final RareWarning changedKeys = new RareWarning();
    private final KeyConverters converters;

    CacheableKeys(final KeyConverters converters) {
        this.converters = converters;
    }

    void noteMiss(final Object key, final Entries.Address address) {
        if (CacheKey.isPlain(key)) {
            return;
        }
        for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) {
            open.remove(gone);
        }
        open.merge(
                new Identity(key, collected),
                new Misses(address, 1, false),
                (earlier, added) -> earlier.at(address, 1));
    }

    /** Ends one miss of the key, if it has any. */
    boolean admitsPut(final Object key, final Entries.Address address) {
        if (CacheKey.isPlain(key)) {
            return true;
        }
        final Identity identity = new Identity(key, null);
        final Misses left = open.computeIfPresent(identity, (same, misses) -> misses.at(address, -1));
        if (left != null && left.count() <= 0) {
            open.remove(identity, left);
        }
        return admits(key, left != null && left.hasChanged());
    }

    boolean admits(final Object key, final boolean hasChanged) {
        if (hasChanged) {
            changedKeys.log(
                    "a cache key has changed its fields between its miss and its put, so it is not cached; make fields that are filled later transient"
                            + " (in Kotlin: @delegate:Transient val ... by lazy), or name the key, as in key = \"#id\"",
                    CacheKey.typesOf(key));
            return false;
        }
        return CacheKey.isPlain(key) || CacheKey.isFoundByEqualKeys(key, converters);
    }
}
