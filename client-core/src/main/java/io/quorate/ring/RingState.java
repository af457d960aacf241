package io.quorate.ring;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The ring as a node reports it.
 *
 * <p>While members change, there are two lists: {@code members} is the new one and {@code former} the old one. Every operation then needs its
 * quorums among the replicas of both.
 *
 * <p><b>Threads.</b> Immutable. <b>Errors.</b> A negative epoch or time, or a duplicate member, throws an {@link IllegalArgumentException}.
 *
 * @param legacy whether the node is an older server, which has no epoch, addresses or fingerprint
 * @param epoch the ring's epoch, 0 or higher, set by the cluster's operator; unused if {@code legacy}
 * @param selfName member name of the reporting node, null if unknown
 * @param members the members that it knows, in the order of its reply
 * @param former the members before the change that is under way; empty if there is none
 * @param fingerprintText {@link RingFingerprint#text()} of the node's ring, null if unknown
 * @param updatedAtMs time of the ring's last change on the node's wall clock, in milliseconds since 1970; 0 if unknown
 * @param roster what the node says of its own and other stores; null if it does not keep track of them
 * @param cluster what the node says of its cluster; null if it says nothing
 * @param space how full the node is; null if it was not asked, or does not tell
 * @param features the bits of its {@link NodeFeature}s; 0 if it was not asked
 */
public record RingState(
        boolean legacy,
        long epoch,
        @Nullable String selfName,
        List<RingMember> members,
        List<NodeDescriptor> former,
        @Nullable String fingerprintText,
        long updatedAtMs,
        @Nullable Roster roster,
        @Nullable ClusterFacts cluster,
        @Nullable NodeSpace space,
        long features) {

    /** Checks the ranges and copies the list. */
    public RingState {
        if (epoch < 0) {
            throw new IllegalArgumentException("epoch=" + epoch + " must be 0 or higher");
        }
        if (updatedAtMs < 0) {
            throw new IllegalArgumentException("updatedAtMs=" + updatedAtMs + " must be 0 or higher");
        }
        members = List.copyOf(members);
        former = List.copyOf(former);
        checkNames(members.stream().map(RingMember::node).toList());
        checkNames(former);
    }

    /**
     * Creates the state of a node that tells only its members and its roster.
     *
     * @param legacy whether the node is an older server
     * @param epoch the ring's epoch
     * @param selfName member name of the reporting node, null if unknown
     * @param members the members that it knows
     * @param former the members before the change that is under way; empty if there is none
     * @param fingerprintText {@link RingFingerprint#text()} of the node's ring, null if unknown
     * @param updatedAtMs time of the ring's last change, in milliseconds since 1970; 0 if unknown
     * @param roster what the node says of its own and other stores; null for nothing
     */
    public RingState(
            final boolean legacy,
            final long epoch,
            final @Nullable String selfName,
            final List<RingMember> members,
            final List<NodeDescriptor> former,
            final @Nullable String fingerprintText,
            final long updatedAtMs,
            final @Nullable Roster roster) {
        this(legacy, epoch, selfName, members, former, fingerprintText, updatedAtMs, roster, null, null, 0);
    }

    /**
     * Creates the state of a ring whose members do not change, by a node that does not keep track of stores.
     *
     * @param legacy whether the node is an older server
     * @param epoch the ring's epoch
     * @param selfName member name of the reporting node, null if unknown
     * @param members the members that it knows
     * @param fingerprintText {@link RingFingerprint#text()} of the node's ring, null if unknown
     * @param updatedAtMs time of the ring's last change, in milliseconds since 1970; 0 if unknown
     */
    public RingState(
            final boolean legacy,
            final long epoch,
            final @Nullable String selfName,
            final List<RingMember> members,
            final @Nullable String fingerprintText,
            final long updatedAtMs) {
        this(legacy, epoch, selfName, members, List.of(), fingerprintText, updatedAtMs, null);
    }

    private static void checkNames(final List<NodeDescriptor> nodes) {
        final Set<String> names = new HashSet<>();
        for (final NodeDescriptor node : nodes) {
            if (!names.add(node.name())) {
                throw new IllegalArgumentException(
                        "ring state lists member " + node.name() + " twice: give each node its own name");
            }
        }
    }

    /**
     * The same state with another roster.
     *
     * @param newRoster what the node says of its own and other stores; null for nothing
     * @return a copy
     */
    public RingState withRoster(final @Nullable Roster newRoster) {
        return new RingState(
                legacy,
                epoch,
                selfName,
                members,
                former,
                fingerprintText,
                updatedAtMs,
                newRoster,
                cluster,
                space,
                features);
    }

    /**
     * The same state with other facts of the cluster.
     *
     * @param newCluster what the node says of its cluster; null for nothing
     * @return a copy
     */
    public RingState withCluster(final @Nullable ClusterFacts newCluster) {
        return new RingState(
                legacy,
                epoch,
                selfName,
                members,
                former,
                fingerprintText,
                updatedAtMs,
                roster,
                newCluster,
                space,
                features);
    }

    /**
     * The same state with other figures of the node's space.
     *
     * @param newSpace how full the node is; null for nothing
     * @return a copy
     */
    public RingState withSpace(final @Nullable NodeSpace newSpace) {
        return new RingState(
                legacy,
                epoch,
                selfName,
                members,
                former,
                fingerprintText,
                updatedAtMs,
                roster,
                cluster,
                newSpace,
                features);
    }

    /**
     * The same state with other features.
     *
     * @param newFeatures bits of {@link NodeFeature}
     * @return a copy
     */
    public RingState withFeatures(final long newFeatures) {
        return new RingState(
                legacy,
                epoch,
                selfName,
                members,
                former,
                fingerprintText,
                updatedAtMs,
                roster,
                cluster,
                space,
                newFeatures);
    }

    /**
     * Creates the state of an older server, which has only members.
     *
     * @param members the members that it knows
     * @return the state, without epoch, own name or fingerprint
     */
    public static RingState ofLegacy(final List<RingMember> members) {
        return new RingState(true, 0, null, members, null, 0);
    }

    /**
     * The descriptors of all members, active or not, for {@link RingSnapshot#build}.
     *
     * @return the descriptors in the order of {@link #members()}
     */
    public List<NodeDescriptor> nodes() {
        return members.stream().map(RingMember::node).toList();
    }

    /**
     * The fingerprint that a ring with these members has under the given settings.
     *
     * @param config hash, virtual nodes and replication factor
     * @param linearizablePuts whether puts are LINEARIZABLE
     * @return the fingerprint
     */
    public RingFingerprint fingerprintWith(final RingConfig config, final boolean linearizablePuts) {
        return RingFingerprint.of(config, List.of(), linearizablePuts).withMembers(nodes(), former);
    }

    /**
     * The same ring, as a certain node reports it.
     *
     * @param name member name of the node, null for nobody
     * @return the state
     */
    public RingState reportedBy(final @Nullable String name) {
        return new RingState(
                legacy, epoch, name, members, former, fingerprintText, updatedAtMs, roster, cluster, space, features);
    }
}
