package io.quorate.node.internal.ring;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.NodeSpace;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.transport.RefusalSink;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A ring with everything that replies need from it, precomputed. */
public final class ServedRing {
    static final long NONE_REFUSED = Long.MAX_VALUE;

    public final RingState state;
    public final long epoch;
    /** The state without the cluster's facts, for requests that do not ask for them. */
    private final ByteBuffer encoded;

    private final ByteBuffer encodedWithCluster;
    /**
     * The epoch of a ring that the node has refused, or {@link #NONE_REFUSED}. That ring expects keys that the node
     * lacks.
     */
    final long refusedEpoch;

    final int rosterNumber;
    public final Standing standing;
    /** Whether the change that is under way makes this node a member. */
    final boolean isNewMember;
    /**
     * Whether the store's vote dates from an earlier membership. Its values may have been deleted since, and their
     * tombstones purged.
     */
    public final boolean hasLeft;

    ServedRing(final RingState state, final long refusedEpoch) {
        // A ring that was read from another node may carry that node's figures.
        this.state = state.space() == null && state.features() == 0
                ? state
                : state.withSpace(null).withFeatures(0);
        this.epoch = state.epoch();
        this.encoded = RingStateCodec.encode(this.state.withCluster(null));
        this.encodedWithCluster = state.cluster() == null ? encoded : RingStateCodec.encode(this.state);
        this.refusedEpoch = refusedEpoch;
        final Roster roster = state.roster();
        this.rosterNumber = roster == null ? 0 : roster.number();
        this.standing = roster == null ? Standing.VOTES : roster.standing();
        final boolean isMember = isAmong(state.nodes());
        final boolean wasMember = state.former().isEmpty() ? isMember : isAmong(state.former());
        this.isNewMember = isMember && !wasMember;
        this.hasLeft = roster != null
                && standing == Standing.VOTES
                && !wasMember
                && (!isMember || roster.completeEpoch() < epoch);
    }

    /** The state with only the parts that a request's flags ask for, since a client refuses parts that it does not know. */
    public ByteBuffer encodedFor(final int flags, final Supplier<NodeSpace> space, final long features) {
        final boolean wantsCluster = (flags & ReplicaRequest.FLAG_WANT_CLUSTER) != 0;
        final boolean wantsSpace = (flags & ReplicaRequest.FLAG_WANT_SPACE) != 0;
        final boolean wantsFeatures = (flags & ReplicaRequest.FLAG_WANT_FEATURES) != 0;
        if (!wantsSpace && !wantsFeatures) {
            return wantsCluster ? encodedWithCluster : encoded;
        }
        return RingStateCodec.encode((wantsCluster ? state : state.withCluster(null))
                .withSpace(wantsSpace ? space.get() : null)
                .withFeatures(wantsFeatures ? features : 0));
    }

    /** Whether a name is that of a member, before or after a change that is under way. */
    public boolean hasMember(final String name) {
        return Stream.concat(state.nodes().stream(), state.former().stream())
                .anyMatch(member -> member.name().equals(name));
    }

    private boolean isAmong(final List<NodeDescriptor> members) {
        return members.stream().anyMatch(member -> member.name().equals(state.selfName()));
    }

    public boolean votes() {
        return standing == Standing.VOTES && !hasLeft;
    }

    /** Refuses requests that a store without its data cannot serve, and senders that may rely on a lost store. */
    public boolean admits(final ReplicaRequest request, final RefusalSink reply, final boolean isStore) {
        if (request.roster() != rosterNumber && request.ringEpoch() != 0) {
            reply.fail(
                    ReplicaListener.STALE_EPOCH,
                    ReplicaListener.CODE_STALE_ROSTER,
                    request.roster() == 0
                            ? "upgrade the client: its request has an epoch, but no roster number"
                            : "a store has been replaced since the sender asked for the ring");
            return false;
        }
        if (!votes() && (standing != Standing.JOINING || !isStore)) {
            reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_NO_VOTE, whyNoVote());
            return false;
        }
        if (request.ringEpoch() >= refusedEpoch) {
            reply.fail(
                    ReplicaListener.OVERLOADED,
                    ReplicaListener.CODE_NO_VOTE,
                    "this node has refused the ring of epoch " + refusedEpoch + ", see its log");
            return false;
        }
        return true;
    }

    public String whyNoVote() {
        return hasLeft
                ? "this node has left the ring"
                : "this node lacks data, it "
                        + Objects.requireNonNull(state.roster()).progress();
    }

    void checkSuccessor(final RingState next) {
        if (next.epoch() < epoch || (next.epoch() == epoch && !samePlacement(next))) {
            throw new IllegalArgumentException("ring of epoch " + next.epoch() + " with members " + next.nodes()
                    + " cannot follow epoch " + epoch + " with members " + state.nodes()
                    + ": give the changed ring a higher epoch");
        }
    }

    private boolean samePlacement(final RingState next) {
        return next.nodes().equals(state.nodes())
                && next.former().equals(state.former())
                && Objects.equals(next.fingerprintText(), state.fingerprintText());
    }
}
