package io.quorate.node;

import io.quorate.node.internal.MemoryFacts;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * The facts of engines that keep none themselves. {@link StorageEngine} is an interface and has no fields, so the facts
 * are kept here for as long as their engine lives.
 */
final class DefaultFacts {

    private static final Map<StorageEngine, StoreFacts> FACTS = Collections.synchronizedMap(new WeakHashMap<>());

    private DefaultFacts() {}

    static StoreFacts of(final StorageEngine engine) {
        return FACTS.computeIfAbsent(engine, unused -> new MemoryFacts());
    }
}
