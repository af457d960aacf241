package io.quorate.testkit.simulation;

import io.quorate.node.StoreFacts;
import io.quorate.node.internal.StoreOrigin;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The metadata of a simulated store. Every change is durable at once. Threads: the simulation thread. */
final class SimulatedFacts implements StoreFacts {

    private final Map<String, String> facts = new TreeMap<>();
    private long starts;

    /** A snapshot to roll back to. */
    SimulatedFacts copy() {
        final SimulatedFacts copy = new SimulatedFacts();
        copy.facts.putAll(facts);
        copy.starts = starts;
        return copy;
    }

    /** The facts of a backup of this store. */
    SimulatedFacts backup() {
        final SimulatedFacts backup = new SimulatedFacts();
        backup.facts.putAll(StoreOrigin.factsOfBackup(this));
        return backup;
    }

    void countStart() {
        starts++;
    }

    @Override
    public long bootCount() {
        return starts;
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
