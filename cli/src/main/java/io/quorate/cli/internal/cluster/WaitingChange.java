package io.quorate.cli.internal.cluster;

import io.quorate.node.internal.MemberChange;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ringsource.internal.RingSource;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The record of a change that waits with nothing published. By it, {@code resume} and {@code rollback} find that change. */
final class WaitingChange {

    private static final Logger LOG = LoggerFactory.getLogger(WaitingChange.class);

    private final RingSource source;

    /** The ring for which this command knows of a record. */
    private @Nullable RingState recordedFor;

    WaitingChange(final RingSource source) {
        this.source = source;
    }

    /** The members after the change that waits to follow this ring; null if none does. */
    @Nullable
    List<NodeDescriptor> find(final RingState ring) throws IOException {
        final RingState waiting = source.readWaiting();
        if (waiting == null
                || waiting.epoch() != ring.epoch() + 1
                || waiting.updatedAtMs() != ring.updatedAtMs()
                || !waiting.former().equals(ring.nodes())) {
            return null;
        }
        return waiting.nodes();
    }

    /** For operators; empty if none waits. A record that cannot be read fails no command that does not need it. */
    Optional<String> describe(final RingState ring) {
        try {
            return Optional.ofNullable(find(ring))
                    .map(members -> MemberChange.describe(ring.nodes(), members)
                            + ", with nothing published: see 'quorate cluster resume' and 'quorate cluster rollback'");
        } catch (final IOException e) {
            LOG.warn("cannot tell whether a change waits: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /** This command continues the recorded change. */
    void adopt(final RingState ring) {
        recordedFor = ring;
    }

    /** Writes only once for a ring, so that it does not undo a rollback. */
    void record(final RingState ring, final List<NodeDescriptor> members) throws IOException {
        if (!ring.equals(recordedFor)) {
            // The ring's time tells it from that of a cluster which was created anew.
            source.writeWaiting(MemberChange.begin(ring, members, ring.updatedAtMs()));
            recordedFor = ring;
        }
    }

    /** Whether it was rolled back or replaced. The ring is read last, since a command that publishes also deletes the record. */
    boolean isWithdrawn(final RingState ring, final List<NodeDescriptor> members) throws IOException {
        return ring.equals(recordedFor) && !members.equals(find(ring)) && ring.equals(source.read());
    }

    void cancel() throws IOException {
        source.writeWaiting(null);
    }

    /** A new ring outdates the record, so a failure does no harm. */
    void onPublished() {
        try {
            if (source.readWaiting() != null) {
                cancel();
            }
        } catch (final IOException e) {
            LOG.debug("an outdated waiting change stays in {}", source, e);
        }
    }
}
