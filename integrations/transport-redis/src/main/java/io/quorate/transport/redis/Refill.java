package io.quorate.transport.redis;

import io.quorate.ring.RingConfig;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** Copies to members the records that a ring places on them. */
final class Refill {
    private final RingSnapshot placed;
    private final byte[] prefix;
    private final Consumer<String> progress;

    Refill(final RingState ring, final RingConfig placement, final String prefix, final Consumer<String> progress) {
        this.placed = RingSnapshot.build(ring.nodes(), placement, ring.epoch());
        this.prefix = prefix.getBytes(StandardCharsets.US_ASCII);
        this.progress = progress;
    }

    /** Gives each target what each source has for it. */
    void copy(final List<Server> sources, final List<Server> targets) throws IOException, InterruptedException {
        for (final Server target : targets) {
            final int index = placed.indexOf(target.node().name());
            final StoreFiller filler =
                    new StoreFiller(target.link(), target.marker().requireStore(), prefix, name -> owns(index, name));
            for (final Server source : sources) {
                if (source != target) {
                    final long copied =
                            filler.copyFrom(source.link(), source.marker().requireStore());
                    progress.accept(target.address() + ": records from " + source.address() + ": " + copied);
                }
            }
        }
    }

    /** Whether a member is a replica of a record's key. */
    private boolean owns(final int member, final byte[] name) {
        final int slot = placed.slotOf(placed.hash(name, prefix.length, name.length - prefix.length));
        for (int i = 0; i < placed.replicaCount(); i++) {
            if (placed.replica(slot, i) == member) {
                return true;
            }
        }
        return false;
    }
}
