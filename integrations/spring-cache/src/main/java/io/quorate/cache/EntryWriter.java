package io.quorate.cache;

import io.quorate.error.QuorateException;
import io.quorate.version.Version;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The puts, evicts and clears of one cache. They block. All but loads keep the {@link WriteOrder}, and leave {@link PendingRemovals} if they throw. */
final class EntryWriter {
    private final Entries entries;
    private final PendingRemovals removals;
    private final CacheThreads threads;
    private final RecentFills fills = new RecentFills();

    EntryWriter(final Entries entries, final PendingRemovals removals, final CacheThreads threads) {
        this.entries = entries;
        this.removals = removals;
        this.threads = threads;
    }

    /** Returns false if the key has lost its entry instead. */
    boolean put(final Entries.Address address, final Entries.Content content) {
        return write(address.name(), () -> entries.put(address, content), () -> entries.evict(address));
    }

    /** For the write of a transaction. Returns false if the key has lost its entry instead. */
    boolean putOrEvict(final Entries.Address address, final Entries.Found basis, final Entries.Content content) {
        final BooleanSupplier put = () -> {
            // It is no fill, since it may stand for an evict of its transaction too.
            final boolean isStored =
                    entries.putUnlessWritten(address, basis, content, version -> {}) == CacheWrites.Replacement.DONE;
            if (!isStored) {
                // A load that has begun since may have read the old data, so its reservation must end too.
                entries.evict(address);
            }
            return isStored;
        };
        return write(address.name(), put, () -> entries.evict(address));
    }

    /** A load's value may be older than any other write. So it takes the place of none, neither in the order nor among the pending removals. */
    CacheWrites.Replacement putLoaded(
            final Entries.Address address, final Entries.Found miss, final Entries.Content content) {
        return entries.putUnlessWritten(
                address, miss, content, version -> fills.add(address.name(), miss.version(), version));
    }

    /** For {@code putIfAbsent}. */
    CacheWrites.Replacement claim(
            final Entries.Address address, final Entries.Found miss, final Entries.Content content) {
        return entries.replace(address, miss, content, version -> fills.add(address.name(), miss.version(), version));
    }

    /** For a put that may be a load or a write. If it is not stored, no other value stays either. A reservation does, or a popular key would never be cached. */
    CacheWrites.Replacement putAfterMiss(
            final Entries.Address address, final Entries.Found miss, final Entries.Content content) {
        try {
            Entries.Found basis;
            CacheWrites.Replacement end;
            // It repeats only if a load of the same miss has been stored meanwhile.
            do {
                basis = fills.follow(address.name(), miss);
                // It is no fill: an older load of the same miss must not replace what may be a write.
                end = entries.putUnlessWritten(address, basis, content, version -> {});
            } while (end == CacheWrites.Replacement.CHANGED_MEANWHILE && isOvertaken(address, miss, basis));
            if (end == CacheWrites.Replacement.REFUSED
                    || (end == CacheWrites.Replacement.CHANGED_MEANWHILE && entries.holdsOtherThan(address, content))) {
                evict(address);
            }
            return end;
        } catch (final QuorateException e) {
            evictLater(address);
            throw e;
        }
    }

    private boolean isOvertaken(final Entries.Address address, final Entries.Found miss, final Entries.Found tried) {
        return !fills.follow(address.name(), miss).isOfSameWritesAs(tried);
    }

    void evict(final Entries.Address address) {
        final Runnable evict = () -> entries.evict(address);
        write(address.name(), asWrite(evict), evict);
    }

    void evictLater(final Entries.Address address) {
        removals.add(address.name(), () -> entries.evict(address));
    }

    /** What a later {@link #putOrEvict} expects. */
    Entries.Found read(final Entries.Address address) {
        return entries.get(address);
    }

    @Nullable
    Version generation() {
        return entries.generation();
    }

    void clear() {
        write(null, asWrite(entries::clear), entries::clear);
    }

    /** Blocks until a key holds no value that this instance has failed to replace or remove. */
    void settle(final Entries.Address address) {
        removals.finish(entries.generationName());
        removals.finish(address.name());
    }

    private static BooleanSupplier asWrite(final Runnable removal) {
        return () -> {
            removal.run();
            return true;
        };
    }

    /** A clear has no entry. */
    private boolean write(final @Nullable String entry, final BooleanSupplier write, final Runnable removal) {
        final Work work = new Work(removals, entry == null ? entries.generationName() : entry, write, removal);
        final WriteOrder.Ticket ticket = AsyncCall.currentTicket();
        final WriteOrder.Key key = new WriteOrder.Key(this, entry);
        if (ticket != null) {
            return ticket.order().write(ticket, key, work);
        }
        // The client refuses to block its thread, which other writes need.
        return threads.isOnClientsThread() ? work.write() : threads.order().writeLast(key, work);
    }

    private record Work(PendingRemovals removals, String name, BooleanSupplier change, Runnable removal)
            implements WriteOrder.Work {
        @Override
        public boolean write() {
            return removals.writeOrRemoveLater(name, change, removal);
        }

        @Override
        public void remove() {
            removals.writeOrRemoveLater(name, asWrite(removal), removal);
        }

        @Override
        public void giveUp() {
            removals.add(name, removal);
        }
    }
}
