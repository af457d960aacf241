package io.quorate.cache;

import io.quorate.version.Version;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The versions that this instance has lately written by loads and by {@code putIfAbsent}. Each has replaced exactly the one before, so no evict lies
 * between them. A put that may be a write can therefore replace such a value, where it would have to remove any other.
 */
final class RecentFills {
    private static final int CAPACITY = 4_096;

    private record Chain(@Nullable Version first, Version last) {}

    private final Map<String, Chain> byName = new LinkedHashMap<>();

    synchronized void add(final String name, final @Nullable Version replaced, final Version written) {
        final Chain before = byName.remove(name);
        byName.put(
                name, new Chain(before != null && before.last().equals(replaced) ? before.first() : replaced, written));
        if (byName.size() > CAPACITY) {
            byName.remove(byName.keySet().iterator().next());
        }
    }

    /** The miss with the last version that is known to follow its own. */
    synchronized Entries.Found follow(final String name, final Entries.Found miss) {
        final Chain chain = byName.get(name);
        return chain != null && chain.first() != null && chain.first().equals(miss.version())
                ? new Entries.Found(miss.generation(), null, chain.last())
                : miss;
    }
}
