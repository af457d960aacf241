package io.quorate.transport.redis.internal;

import io.quorate.ring.RingState;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the values and tombstones of plain keys to the members of a new ring.
 *
 * <p><b>Why it is safe.</b> Of each key's former replicas, enough to meet every write quorum are {@linkplain
 * Marker#isFenced fenced} before they are read. So no write of the former ring succeeds any more, and what has succeeded
 * is copied, to enough new replicas to meet every read. Only then can a client learn the new ring. Tombstones move too and are
 * never swept, so a copy that stays on a former replica loses against every later write or delete.
 *
 * @param change the servers
 * @param sources all that have a vote; none if nothing moves
 * @param targets the members to fill
 */
public record PlainMove(RingChange change, List<Server> sources, List<Server> targets) {
    private static final Logger LOG = LoggerFactory.getLogger(PlainMove.class);

    /**
     * Changes no server.
     *
     * @throws IOException if too few of the former members can be read, or too few of the new ones filled
     */
    public static PlainMove plan(final RingChange change, final @Nullable Facts facts) throws IOException {
        if (!isNeeded(change)) {
            return new PlainMove(change, List.of(), List.of());
        }
        final List<Server> sources = change.voters();
        // Also members that do not get the ring: they answer the requests of clients that have it.
        final List<Server> targets = Stream.concat(
                        change.given().stream(),
                        sources.stream().filter(server -> change.ring().nodes().contains(server.node())))
                .distinct()
                .toList();
        final PlainMove move = new PlainMove(change, sources, targets);
        final int writeQuorum = facts == null ? Facts.UNKNOWN_QUORUM : facts.writeQuorum();
        final RingState former = change.former();
        if (!move.isRingInUse()) {
            move.requireUnusedEpoch();
        }
        if (!move.isRingInUse() && former != null) {
            requireSources(former, change.unread(sources), writeQuorum);
            move.requireNoHiddenRing(former);
            move.requireTargets(former, writeQuorum);
        } else if (!change.given().stream().allMatch(RingChange::hasVoted)) {
            // A new member that comes late may be the first of a key's replicas to get it.
            requireSources(change.ring(), move.missingVoters(), writeQuorum);
        }
        return move;
    }

    private static boolean isNeeded(final RingChange change) {
        final RingState ring = change.ring();
        if (change.isOfNewCluster()
                || change.given().stream().noneMatch(server -> RingChange.mayLackRecords(server, ring))) {
            return false;
        }
        // A higher epoch for the same members must not stop their clients.
        return !change.given().stream().allMatch(RingChange::hasVoted)
                || change.voters().stream()
                        .anyMatch(voter -> voter.marker().isFenced()
                                || !RingChange.placesAs(voter, ring)
                                || change.hasReached(voter));
    }

    /** If so, an earlier call has fenced the former ring, and copied. */
    private boolean isRingInUse() {
        return sources.stream().anyMatch(change::hasReached);
    }

    private void requireUnusedEpoch() throws IOException {
        final long epoch = change.ring().epoch();
        for (final Server source : sources) {
            final long reached = source.marker().requireStore().epoch();
            if (reached > epoch || source.marker().requireRing().epoch() == epoch) {
                source.refuseIf("epoch=" + epoch + " is too low, since another change has begun: give an epoch above "
                        + reached);
            }
        }
    }

    private static void requireSources(final RingState former, final List<String> missing, final int writeQuorum)
            throws IOException {
        final int replicas = Placement.replicaCount(former);
        final int needed = Facts.sourcesNeeded(replicas, writeQuorum);
        if (replicas - missing.size() < needed) {
            throw new IOException("plain keys move only if " + needed + " of their " + replicas
                    + " former replicas can be read, and the members " + missing + " do not answer or have no vote:"
                    + " start them, or run " + AtomicVote.REBUILD + " first");
        }
    }

    /**
     * A fence does not tell whether its change was given up, or finished without this server. Only a member that stayed knows. A fence of the new
     * epoch counts too, since an attempt that ended early may have put it over an older one.
     */
    private void requireNoHiddenRing(final RingState former) throws IOException {
        final boolean skipsAnEpoch = change.ring().epoch() > former.epoch() + 1;
        final boolean isFenced = Server.markers(sources).stream()
                .anyMatch(marker -> marker.requireStore().epoch() > former.epoch());
        final List<String> missing = change.unread(sources);
        if (skipsAnEpoch && isFenced && !missing.isEmpty()) {
            throw new IOException("a change of members has begun since epoch " + former.epoch() + ", and the members "
                    + missing + ", which may know a later ring, do not answer or have no vote: start them, or include a"
                    + " member of the ring that clients use");
        }
    }

    private void requireTargets(final RingState former, final int writeQuorum) throws IOException {
        final int replicas = Placement.replicaCount(change.ring());
        final int needed = Math.min(replicas, Math.max(writeQuorum, replicas / 2 + 1));
        // A new member gets no vote until it is filled. That can wait, unless its sources leave the ring.
        final List<String> missing = change.ring().nodes().containsAll(former.nodes())
                ? missingVoters()
                : RingChange.membersWithout(change.ring(), targets);
        if (replicas - missing.size() < needed) {
            throw new IOException("plain keys move only if " + needed + " of their " + replicas
                    + " new replicas take them, and the members " + missing + " do not answer or have no vote:"
                    + " start them, and write the ring to them in the same call");
        }
    }

    /** The members that are not filled, and may have had a vote. */
    private List<String> missingVoters() {
        final long epoch = change.ring().epoch();
        return RingChange.membersWithout(change.ring(), targets).stream()
                .filter(member -> Server.markers(sources).stream()
                        .anyMatch(marker -> marker.sightingOf(member) != null
                                || (marker.requireRing().epoch() < epoch && marker.addressOf(member) != null)))
                .toList();
    }

    /** Copies while clients still work, so that a lack of memory or rights shows before they are stopped. Every target must have its store. */
    public void rehearse(final Placement placement) throws IOException, InterruptedException {
        if (!isRingInUse()
                && sources.stream().noneMatch(source -> source.marker().isFenced())) {
            refill(placement);
        }
    }

    /** Stops the requests of the former ring, and copies. */
    public void copy(final Placement placement) throws IOException, InterruptedException {
        for (final Server source : sources) {
            source.fence(change.ring().epoch());
        }
        refill(placement);
        for (final Server source : sources) {
            // Fails if it has evicted keys while it was read.
            source.refresh();
        }
    }

    private void refill(final Placement placement) throws IOException, InterruptedException {
        // Without atomic keys, a name like that of a state is a plain key's.
        final RecordNames names = AtomicVote.isInUse(change.known()) ? RecordNames.PLAIN : RecordNames.ALL;
        new Refill(placement, names, LOG::debug).spread(sources, targets);
    }

    /** Comes last, and only if all members have their records and the ring. A failure costs only space. */
    public void freeFormerReplicas(final Placement placement) throws InterruptedException {
        if (!RingChange.membersWithout(change.ring(), change.given()).isEmpty()) {
            return;
        }
        for (final Server member :
                change.given().stream().filter(sources::contains).toList()) {
            try {
                MovedRecords.delete(member, placement);
            } catch (final IOException e) {
                LOG.warn("copies of moved keys stay until the next change of members: {}", e.getMessage());
            }
        }
    }
}
