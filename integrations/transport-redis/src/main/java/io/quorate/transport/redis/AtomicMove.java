package io.quorate.transport.redis;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.time.Env;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the promises and states of atomic keys to the members of a new ring.
 *
 * <p><b>Why it is safe.</b> At least half of each key's former replicas stop voting before they are read. So no round
 * of the former ring wins any more, and what has won is copied. A member votes again only when it has both the
 * records and the new ring, by which it refuses the requests of the former one.
 */
final class AtomicMove {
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
     * @param operator reaches the other members, former and new
     * @param ring the new ring
     * @param given the servers that get it
     * @throws IOException if too few of the former members can be read
     */
    static AtomicMove plan(final Operator operator, final RingState ring, final List<Server> given)
            throws IOException, InterruptedException {
        final List<Server> targets =
                given.stream().filter(server -> needsRecords(server, ring)).toList();
        if (targets.isEmpty()) {
            return new AtomicMove(ring, List.of(), List.of(), List.of());
        }
        final List<Server> known = new ArrayList<>(given);
        meet(operator, ring, known);
        final RingState former = formerRing(known, ring);
        if (former != null) {
            meet(operator, former, known);
        }
        if (known.stream().noneMatch(AtomicMove::hasVoted)) {
            // A new cluster.
            return new AtomicMove(ring, targets, List.of(), List.of());
        }
        if (!AtomicVote.isInUse(known)) {
            return new AtomicMove(ring, List.of(), List.of(), List.of());
        }
        final List<Marker> markers = Server.markers(known);
        final List<Server> sources = known.stream()
                .filter(server -> server.atomicVote().isComplete() && server.noVote(markers) == null)
                .toList();
        if (former != null) {
            requireHalf(former, ring, sources);
        }
        final List<Server> moved = sources.stream()
                .filter(server -> server.marker().requireStore().epoch() >= ring.epoch() && placesAs(server, ring))
                .toList();
        final int replicas = Placement.replicaCount(ring);
        if (replicas - (ring.nodes().size() - moved.size()) >= AtomicVote.sourcesNeeded(replicas)) {
            // The ring that a latecomer still has may be older than the former one, so it proves nothing.
            return new AtomicMove(ring, targets, sources, moved);
        }
        final List<Server> witnesses = sources.stream()
                .filter(server -> former == null
                        || server.marker().requireStore().epoch() >= ring.epoch()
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
        return !hasVoted(server)
                || server.atomicVote() == AtomicVote.MOVING
                || (server.atomicVote().isComplete() && (!placesAs(server, ring) || mayHaveSkippedARing(server, ring)));
    }

    /** Whether the server has missed an epoch, whose ring may have moved its keys to other members. */
    private static boolean mayHaveSkippedARing(final Server server, final RingState ring) {
        return server.marker().requireStore().epoch() < ring.epoch() - 1;
    }

    private static boolean hasVoted(final Server server) {
        final StoreId store = server.marker().store();
        return store != null && store.epoch() != 0 && server.marker().ring() != null;
    }

    private static boolean placesAs(final Server server, final RingState ring) {
        return Objects.equals(server.marker().requireRing().fingerprintText(), ring.fingerprintText());
    }

    /** Adds the members of a ring that answer. The server at an address that was given up may be anybody's. */
    private static void meet(final Operator operator, final RingState ring, final List<Server> known)
            throws InterruptedException {
        final List<Marker> cluster = Server.markers(known);
        final List<NodeDescriptor> others = ring.nodes().stream()
                .filter(node ->
                        known.stream().noneMatch(server -> server.address().equals(node.address())))
                .toList();
        Survey.of(operator, others).servers().stream()
                .filter(server -> server.node().name().equals(server.marker().name())
                        && cluster.stream().noneMatch(server.marker()::isForeignTo))
                .forEach(known::add);
    }

    /** The newest ring before this one that a server still has; null for none. */
    private static @Nullable RingState formerRing(final List<Server> known, final RingState ring) {
        return known.stream()
                .filter(AtomicMove::hasVoted)
                .map(server -> server.marker().requireRing())
                .filter(other -> other.epoch() < ring.epoch())
                .max(Comparator.comparingLong(RingState::epoch))
                .orElse(null);
    }

    private static void requireHalf(final RingState former, final RingState ring, final List<Server> sources)
            throws IOException {
        final List<String> read = sources.stream()
                .filter(server -> placesAs(server, former) || placesAs(server, ring))
                .map(server -> server.node().name())
                .toList();
        final List<String> missing = former.nodes().stream()
                .map(NodeDescriptor::name)
                .filter(name -> !read.contains(name))
                .toList();
        final int replicas = Placement.replicaCount(former);
        if (replicas - missing.size() < AtomicVote.sourcesNeeded(replicas)) {
            throw new IOException("atomic keys move only if " + AtomicVote.sourcesNeeded(replicas) + " of their "
                    + replicas + " replicas can be read, and the members " + missing + " do not answer or have no"
                    + " vote on them: start them, or run " + AtomicVote.REBUILD + " first");
        }
    }

    /** Fails if the records have another prefix, or the user may not list them: nothing would be copied. */
    void requirePrefix(final String prefix, final Env env) throws IOException, InterruptedException {
        final String objection = Census.of(sources, prefix, env).objection();
        if (objection != null) {
            throw new IOException(objection);
        }
    }

    /** Stops the votes under the former ring, and copies. Every target must have its store. */
    void copy(final Placement placement) throws IOException, InterruptedException {
        for (final Server target : targets) {
            target.setAtomicVote(AtomicVote.MOVING);
        }
        for (final Server source : sources) {
            if (!placesAs(source, ring)) {
                source.setAtomicVote(AtomicVote.MOVING);
            }
        }
        DeadRecords.catchUp(
                placement,
                witnesses,
                Stream.concat(sources.stream(), targets.stream()).toList());
        new Refill(placement, RecordNames.ATOMIC, LOG::debug).copy(sources, targets);
        for (final Server source : sources) {
            // Fails if it has evicted keys while it was read.
            source.refresh();
        }
    }

    /** Comes after the targets have the new ring. */
    void giveVotes() throws IOException, InterruptedException {
        for (final Server target : targets) {
            target.setAtomicVote(AtomicVote.VOTING);
        }
    }
}
