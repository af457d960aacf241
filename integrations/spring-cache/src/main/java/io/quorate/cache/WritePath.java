package io.quorate.cache;

import org.jspecify.annotations.Nullable;

/** How the writes of a call reach the cluster: {@linkplain Direct at once}, or {@linkplain DeferredWrites after its transaction}. */
interface WritePath {
    /**
     * A value as it was at its put. The key and the value themselves are only for the error handler.
     *
     * @param miss what the get before it has found; null if it follows no miss
     * @param isLoad whether it is known to end a load. Any other put after a miss may also be a write
     */
    record Put(
            Object key,
            @Nullable Object value,
            Entries.Address address,
            Entries.Content content,
            Entries.@Nullable Found miss,
            boolean isLoad) {}

    /** Whether the caller may have to see something else under a key than everybody does. */
    boolean holds(Entries.Address address);

    /** What the caller sees of a key, given what everybody sees. */
    Entries.Found asSeen(Entries.Address address, Entries.Found found);

    /** Whether the caller's load of a key would give the same as anybody's. */
    boolean sharesLoads(Entries.Address address);

    void put(Put put);

    /** Tells of a value that {@code putIfAbsent} is about to store. That cannot wait, since its caller needs the answer. */
    void noteClaim(Object key, Entries.Address address);

    void evict(Object key, Entries.Address address);

    void clear();

    /** Outside a transaction. */
    record Direct(EntryWriter writer, CacheCounts counts) implements WritePath {
        @Override
        public boolean holds(final Entries.Address address) {
            return false;
        }

        @Override
        public Entries.Found asSeen(final Entries.Address address, final Entries.Found found) {
            return found;
        }

        @Override
        public boolean sharesLoads(final Entries.Address address) {
            return true;
        }

        @Override
        public void put(final Put put) {
            final Entries.Found miss = put.miss();
            if (miss == null) {
                counts.countPut(writer.put(put.address(), put.content()));
                return;
            }
            final CacheWrites.Replacement end = put.isLoad()
                    ? writer.putLoaded(put.address(), miss, put.content())
                    : writer.putAfterMiss(put.address(), miss, put.content());
            // To lose a race says nothing about the nodes' space, which is what dropped puts tell of.
            counts.countPut(end != CacheWrites.Replacement.REFUSED);
        }

        void putOrEvict(final Put put, final Entries.Found basis) {
            counts.countPut(writer.putOrEvict(put.address(), basis, put.content()));
        }

        @Override
        public void noteClaim(final Object key, final Entries.Address address) {}

        @Override
        public void evict(final Object key, final Entries.Address address) {
            writer.evict(address);
        }

        @Override
        public void clear() {
            writer.clear();
        }
    }
}
