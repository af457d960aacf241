package io.quorate.cache;

import io.quorate.AtomicValue;
import io.quorate.QuorateClient;
import io.quorate.near.NearCache;
import io.quorate.near.NearCacheBuilder;
import io.quorate.near.NearView;
import java.util.concurrent.CompletableFuture;

/** Local copies of a cache's entries and generation. No other class touches the near cache, which is optional. */
final class LocalEntries {
    private final NearView<AtomicValue> copies;
    private final String generationName;

    LocalEntries(
            final QuorateClient client, final String prefix, final String generationName, final LocalLimits limits) {
        // No caller sees the shared bytes: each hit decodes a copy.
        final NearCacheBuilder near = NearCache.builder(client, prefix)
                .maxBytes(limits.size().toBytes())
                .maxStaleness(limits.maxStaleness())
                .shareResults();
        this.copies = (limits.refreshesAhead() ? near.refreshAhead() : near).buildAtomic();
        this.generationName = generationName;
    }

    Entries.Stored get(final String name) {
        final CompletableFuture<Entries.Stored> both = getLater(name);
        if (both.isDone() && !both.isCompletedExceptionally()) {
            return both.join();
        }
        // It joins the running gets. Unlike their futures, it heeds interrupts.
        return new Entries.Stored(copies.get(generationName), copies.get(name));
    }

    CompletableFuture<Entries.Stored> getLater(final String name) {
        return copies.async().get(generationName).thenCombine(copies.async().get(name), Entries.Stored::new);
    }

    void close() {
        copies.close();
    }
}
