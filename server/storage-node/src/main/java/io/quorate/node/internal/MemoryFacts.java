package io.quorate.node.internal;

import io.quorate.node.StoreFacts;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The facts of a store in memory. Such a store is opened only once. Thread-safe. */
public final class MemoryFacts implements StoreFacts {
    private final Map<String, String> facts = new ConcurrentSkipListMap<>();

    /** Creates the facts of a new store. */
    public MemoryFacts() {}

    @Override
    public long bootCount() {
        return 1;
    }

    @Override
    public @Nullable String recall(final String name) {
        return facts.get(name);
    }

    @Override
    public void remember(final String name, final @Nullable String value) {
        if (value == null) {
            facts.remove(name);
        } else {
            facts.put(name, value);
        }
    }
}
