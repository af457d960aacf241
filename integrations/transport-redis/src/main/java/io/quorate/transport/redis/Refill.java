package io.quorate.transport.redis;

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
            final String member = target.node().name();
            final StoreFiller filler = new StoreFiller(
                    target,
                    placement.pattern(names),
                    name -> names.includes(name) && placement.replicasOf(name).contains(member));
            for (final Server source : sources) {
                if (source != target) {
                    final long copied =
                            filler.copyFrom(source.link(), source.marker().requireStore());
                    progress.accept(target.address() + ": records from " + source.address() + ": " + copied);
                }
            }
        }
    }
}
