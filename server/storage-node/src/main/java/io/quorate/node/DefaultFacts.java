package io.quorate.node;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

/** The facts of engines that keep none themselves. An interface has no fields, so they are kept here for as long as their engine lives. */
final class DefaultFacts {

    private static final Map<StorageEngine, StoreFacts> FACTS = Collections.synchronizedMap(new WeakHashMap<>());

    private DefaultFacts() {}

    static StoreFacts of(final StorageEngine engine) {
        return FACTS.computeIfAbsent(engine, unused -> new MemoryFacts());
    }
}
