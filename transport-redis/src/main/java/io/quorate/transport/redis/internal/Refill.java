package io.quorate.transport.redis.internal;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Copies to members the records that a ring places on them. */
final class Refill {
    private final Placement placement;
    private final RecordNames names;
    private final Consumer<String> progress;

    Refill(final Placement placement, final RecordNames names, final Consumer<String> progress) {
        this.placement = placement;
        this.names = names;
        this.progress = progress;
    }

    /** Gives each target what each source has for it. */
    void copy(final List<Server> sources, final List<Server> targets) throws IOException, InterruptedException {
        for (final Server target : targets) {
            for (final Server source : sources) {
                if (source != target) {
                    progress.accept(target.address() + ": records from " + source.address() + ": "
                            + copyFrom(source, List.of(target)));
                }
            }
        }
    }

    /** The same with one scan of each source, for a copy that clients wait for. It tells no count by target. */
    void spread(final List<Server> sources, final List<Server> targets) throws IOException, InterruptedException {
        for (final Server source : sources) {
            progress.accept("records from " + source.address() + ": " + copyFrom(source, targets));
        }
    }

    private long copyFrom(final Server source, final List<Server> targets) throws IOException, InterruptedException {
        final List<StoreFiller> fillers = targets.stream()
                .filter(target -> target != source)
                .map(this::filler)
                .toList();
        return fillers.isEmpty() ? 0 : StoreFiller.copyFrom(source, placement.pattern(names), fillers);
    }

    private StoreFiller filler(final Server target) {
        final String member = target.node().name();
        return new StoreFiller(
                target,
                name -> names.includes(name) && placement.replicasOf(name).contains(member));
    }
}
