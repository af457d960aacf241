package io.quorate.transport.redis.internal;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The servers that a new ring concerns, before any is changed.
 *
 * @param ring the new ring
 * @param given the servers that get it
 * @param known those and, if records may have to move, the other former and new members that answer
 * @param former the newest ring before the new one that any of them has; null for none
 */
public record RingChange(
        RingState ring,
        List<Server> given,
        List<Server> known,
        @Nullable RingState former) {

    public static RingChange survey(final Operator operator, final RingState ring, final List<Server> given)
            throws InterruptedException {
        final List<Server> known = new ArrayList<>(given);
        if (given.stream()
                .anyMatch(server -> mayLackRecords(server, ring) || server.atomicVote() == AtomicVote.MOVING)) {
            meet(operator, ring, known);
            // A member that returns knows an old ring, whose members may know a later one.
            long metEpoch = 0;
            RingState next = formerRing(known, ring);
            while (next != null && next.epoch() > metEpoch) {
                meet(operator, next, known);
                metEpoch = next.epoch();
                next = formerRing(known, ring);
            }
        }
        return new RingChange(ring, given, known, formerRing(known, ring));
    }

    /** Fails if a rebuild towards this ring would let clients use it although their keys may be elsewhere. */
    static void requireFinished(final RingState ring, final List<Server> voters) throws IOException {
        final boolean isInUse = voters.stream().anyMatch(voter -> placesAs(voter, ring));
        for (final Server voter : voters) {
            if (!isInUse || voter.marker().isFenced()) {
                voter.refuseIf(
                        "a change of members is not finished: write that ring again (by quorate redis add or remove, or RedisRing) to the servers that have not lost their data,"
                                + " then rebuild. If too few are left, add --accept-loss: acknowledged writes may then be lost");
            }
        }
    }

    public boolean isOfNewCluster() {
        return known.stream().noneMatch(RingChange::hasVoted);
    }

    /** The order in which servers get the ring. A later change finds it through the former members, so they must have it before others take writes. */
    public List<Server> formerMembersFirst() {
        return given.stream().sorted(Comparator.comparing(this::isJoining)).toList();
    }

    private boolean isJoining(final Server server) {
        return former == null
                || former.nodes().stream()
                        .map(NodeDescriptor::name)
                        .noneMatch(server.node().name()::equals);
    }

    List<Server> voters() {
        final List<Marker> markers = Server.markers(known);
        return known.stream().filter(server -> server.noVote(markers) == null).toList();
    }

    /** Whether a voter has the new ring, or a later one of the same placement. */
    boolean hasReached(final Server voter) {
        return voter.marker().requireRing().epoch() >= ring.epoch() && placesAs(voter, ring);
    }

    /** The members of the former ring for which none of these sources can speak. */
    List<String> unread(final List<Server> sources) {
        final RingState before = Objects.requireNonNull(former);
        return membersWithout(
                before,
                sources.stream()
                        .filter(server -> placesAs(server, before) || placesAs(server, ring))
                        .toList());
    }

    static List<String> membersWithout(final RingState ring, final List<Server> servers) {
        return ring.nodes().stream()
                .map(NodeDescriptor::name)
                .filter(name -> servers.stream()
                        .noneMatch(server -> server.node().name().equals(name)))
                .toList();
    }

    static boolean mayLackRecords(final Server server, final RingState ring) {
        return !hasVoted(server)
                || server.marker().isFenced()
                || !placesAs(server, ring)
                || mayHaveSkippedARing(server, ring);
    }

    /** Whether the server has missed an epoch, whose ring may have moved its keys to other members. */
    private static boolean mayHaveSkippedARing(final Server server, final RingState ring) {
        return server.marker().requireRing().epoch() < ring.epoch() - 1;
    }

    public static boolean hasVoted(final Server server) {
        final StoreId store = server.marker().store();
        return store != null && store.epoch() != 0 && server.marker().ring() != null;
    }

    static boolean placesAs(final Server server, final RingState ring) {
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
                .filter(RingChange::hasVoted)
                .map(server -> server.marker().requireRing())
                .filter(other -> other.epoch() < ring.epoch())
                .max(Comparator.comparingLong(RingState::epoch))
                .orElse(null);
    }
}
