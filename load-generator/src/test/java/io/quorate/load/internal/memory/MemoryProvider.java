package io.quorate.load.internal.memory;

import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetOption;
import io.quorate.target.TargetProvider;
import java.util.List;
import java.util.OptionalInt;

/** Servers that are maps inside this JVM, one for each address; they outlive the plugin, so that several commands find the same keys. */
public final class MemoryProvider implements TargetProvider {

    static final TargetOption FLAW =
            new TargetOption("flaw", "none", "What is wrong: none, forgets, stale or nodeletes.");
    static final TargetOption LARGEST = new TargetOption("largest", "4096", "Most bytes of a value.");

    @Override
    public List<String> schemes() {
        return List.of("memory");
    }

    @Override
    public OptionalInt defaultPort() {
        return OptionalInt.of(7);
    }

    @Override
    public String description() {
        return "Maps inside this program.";
    }

    @Override
    public String promises() {
        return "linearizable; eventual with flaw=stale";
    }

    @Override
    public List<TargetOption> options() {
        return List.of(FLAW, LARGEST);
    }

    @Override
    public Target create(final TargetConfig config) {
        if (config.text(FLAW).startsWith("failover")) {
            return new FailoverTarget(config);
        }
        if (config.text(FLAW).startsWith(DocumentStore.FLAW)) {
            return new DocumentStore(config);
        }
        if (!List.of("none", "forgets", "stale", "nodeletes").contains(config.text(FLAW))) {
            throw new IllegalArgumentException(
                    "flaw=" + config.text(FLAW) + " must be none, forgets, stale or nodeletes");
        }
        return new MemoryTarget(config);
    }
}
