package io.quorate.transport.redis.internal;

import io.quorate.ring.RingState;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the promises and states of atomic keys to the members of a new ring.
 *
 * <p><b>Why it is safe.</b> At least half of each key's former replicas stop voting before they are read. So no round
 * of the former ring wins any more, and what has won is copied. A member votes again only when it has both the
 * records and the new ring, by which it refuses the requests of the former one.
 */
public final class AtomicMove {
    private static final Logger LOG = LoggerFactory.getLogger(AtomicMove.class);

    private final RingState ring;
    private final List<Server> targets;
    private final List<Server> sources;

    /** The sources that have missed no sweep, unlike a member that returns. */
    private final List<Server> witnesses;

    private AtomicMove(
            final RingState ring,
            final List<Server> targets,
            final List<Server> sources,
            final List<Server> witnesses) {
        this.ring = ring;
        this.targets = targets;
        this.sources = sources;
        this.witnesses = witnesses;
    }

    /**
     * Looks at the servers, and changes none.
     *
     * @throws IOException if too few of the former members can be read
     */
    public static AtomicMove plan(final RingChange change) throws IOException {
        final RingState ring = change.ring();
        final List<Server> targets = change.given().stream()
                .filter(server -> needsRecords(server, ring))
                .toList();
        if (targets.isEmpty()) {
            return new AtomicMove(ring, List.of(), List.of(), List.of());
        }
        if (change.isOfNewCluster()) {
            return new AtomicMove(ring, targets, List.of(), List.of());
        }
        if (!AtomicVote.isInUse(change.known())) {
            return new AtomicMove(ring, List.of(), List.of(), List.of());
        }
        final List<Server> sources = change.voters().stream()
                .filter(server -> server.atomicVote().isComplete())
                .toList();
        final RingState former = change.former();
        if (former != null) {
            requireHalf(former, change.unread(sources));
        }
        final List<Server> moved = sources.stream().filter(change::hasReached).toList();
        final int replicas = Placement.replicaCount(ring);
        if (replicas - (ring.nodes().size() - moved.size()) >= AtomicVote.sourcesNeeded(replicas)) {
            // The ring that a latecomer still has may be older than the former one, so it proves nothing.
            return new AtomicMove(ring, targets, sources, moved);
        }
        final List<Server> witnesses = sources.stream()
                .filter(server -> former == null
                        || server.marker().requireRing().epoch() >= ring.epoch()
                        || former.nodes().stream().anyMatch(node -> node.name()
                                .equals(server.node().name())))
                .toList();
        requireNoMissedSweep(witnesses, moved);
        return new AtomicMove(ring, targets, sources, witnesses);
    }

    private static void requireNoMissedSweep(final List<Server> witnesses, final List<Server> moved)
            throws IOException {
        for (final Server witness : witnesses) {
            final long floor = witness.marker().ledger().floor();
            if (!moved.contains(witness)
                    && moved.stream().anyMatch(other -> other.marker().ledger().floor() > floor)) {
                throw new IOException(
                        witness.address() + " has missed a sweep, and too few members of the new ring can"
                                + " tell which atomic keys were deleted: start the other members, and write the ring to them first");
            }
        }
    }

    /** A store that has lost its vote on atomic keys is left to a rebuild. */
    private static boolean needsRecords(final Server server, final RingState ring) {
        return !RingChange.hasVoted(server)
                || server.atomicVote() == AtomicVote.MOVING
                || (server.atomicVote().isComplete() && RingChange.mayLackRecords(server, ring));
    }

    private static void requireHalf(final RingState former, final List<String> missing) throws IOException {
        final int replicas = Placement.replicaCount(former);
        if (replicas - missing.size() < AtomicVote.sourcesNeeded(replicas)) {
            throw new IOException("atomic keys move only if " + AtomicVote.sourcesNeeded(replicas) + " of their "
                    + replicas + " replicas can be read, and the members " + missing + " do not answer or have no"
                    + " vote on them: start them, or run " + AtomicVote.REBUILD + " first");
        }
    }

    public List<Server> sources() {
        return sources;
    }

    /** Stops the votes under the former ring, and copies. Every target must have its store. */
    public void copy(final Placement placement) throws IOException, InterruptedException {
        for (final Server target : targets) {
            target.setAtomicVote(AtomicVote.MOVING);
        }
        for (final Server source : sources) {
            if (!RingChange.placesAs(source, ring)) {
                source.setAtomicVote(AtomicVote.MOVING);
            }
        }
        DeadRecords.catchUp(
                placement,
                witnesses,
                Stream.concat(sources.stream(), targets.stream()).toList());
        new Refill(placement, RecordNames.ATOMIC, LOG::debug).spread(sources, targets);
        for (final Server source : sources) {
            // Fails if it has evicted keys while it was read.
            source.refresh();
        }
    }

    /** Comes after the targets have the new ring. */
    public void giveVotes() throws IOException, InterruptedException {
        for (final Server target : targets) {
            target.setAtomicVote(AtomicVote.VOTING);
        }
    }
}
