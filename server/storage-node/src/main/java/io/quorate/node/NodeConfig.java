package io.quorate.node;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import io.quorate.ring.internal.HostPort;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The configuration of a {@link StorageNode}: its name, the cluster's ring, and its limits.
 *
 * <p><b>Threads.</b> Immutable. <b>Errors.</b> Throws an {@link IllegalArgumentException} if a value is out of range,
 * or if the node is not one of the members.
 *
 * @param selfName member name of this node, exactly as in {@code members}
 * @param members all members of the ring, this node included unless it is about to leave
 * @param former the members before the change that is under way; empty if there is none
 * @param epoch the ring's epoch, 1 or higher, set by the cluster's operator
 * @param placement hash, virtual nodes and replication factor, which place keys together with the members
 * @param linearizablePuts whether the cluster's clients use LINEARIZABLE puts
 * @param maxKeyBytes longest key that the node accepts, in bytes
 * @param maxValueBytes longest value that the node accepts, in bytes
 * @param maxAheadMs how far a version from a Quorate client may be ahead of the node's wall clock, in milliseconds;
 *     {@link #ANY_AHEAD} for no limit, which lets one writer with a clock far in the future beat all others until that
 *     date. Does not apply to repairs or to clients of the plain {@code kvstore} contract
 * @param tombstoneGraceMs how long a deleted key is remembered, in milliseconds, the same for all nodes;
 *     {@link #KEEP_TOMBSTONES} for ever. No write may arrive later than half of it, and no clock may be off by more
 *     than a quarter
 * @param uncheckedEpoch the one epoch in which the node starts even if its ring could hide keys that were stored in an
 *     earlier one: somebody else moves the keys, or the operator gives them up; 0 for none
 */
public record NodeConfig(
        String selfName,
        List<NodeDescriptor> members,
        List<NodeDescriptor> former,
        long epoch,
        RingConfig placement,
        boolean linearizablePuts,
        int maxKeyBytes,
        int maxValueBytes,
        long maxAheadMs,
        long tombstoneGraceMs,
        long uncheckedEpoch) {

    /** Default for the longest key, in bytes; the same as older servers accept. */
    public static final int DEFAULT_MAX_KEY_BYTES = 256;

    /** Default for the longest value, in bytes; the same as older servers accept. */
    public static final int DEFAULT_MAX_VALUE_BYTES = 1 << 20;

    /** Highest possible key limit, in bytes. */
    public static final int LARGEST_KEY_BYTES = 1 << 16;

    /** Highest possible value limit, in bytes. */
    public static final int LARGEST_VALUE_BYTES = 1 << 30;

    /** No limit on timestamps. */
    public static final long ANY_AHEAD = Long.MAX_VALUE;

    /** Deleted keys are remembered for ever. */
    public static final long KEEP_TOMBSTONES = Long.MAX_VALUE;

    /** Checks the ranges and copies the list. */
    public NodeConfig {
        Objects.requireNonNull(selfName, "selfName");
        Objects.requireNonNull(placement, "placement");
        members = List.copyOf(members);
        former = List.copyOf(former);
        checkRange("epoch", epoch, 1, Long.MAX_VALUE);
        checkRange("maxKeyBytes", maxKeyBytes, 1, LARGEST_KEY_BYTES);
        checkRange("maxValueBytes", maxValueBytes, 0, LARGEST_VALUE_BYTES);
        checkRange("maxAheadMs", maxAheadMs, 0, ANY_AHEAD);
        checkRange("tombstoneGraceMs", tombstoneGraceMs, 1, KEEP_TOMBSTONES);
        boolean listed = former.stream().anyMatch(member -> member.name().equals(selfName));
        for (final NodeDescriptor member : members) {
            listed |= member.name().equals(selfName);
            if (HostPort.isEveryAddress(member.address())) {
                throw new IllegalArgumentException("member " + member.address()
                        + " stands for all addresses of a machine, so no client can dial it: name the member"
                        + " as clients reach it");
            }
        }
        if (!listed) {
            throw new IllegalArgumentException("selfName=" + selfName + " is not among the members "
                    + members.stream().map(NodeDescriptor::name).toList()
                    + ": list it, or advertise the node under the name that is listed");
        }
    }

    /**
     * Creates a configuration with epoch 1, the default placement and the default limits.
     *
     * @param selfName member name of this node
     * @param members all members of the ring, this node included
     * @return the configuration
     */
    public static NodeConfig of(final String selfName, final List<NodeDescriptor> members) {
        return new NodeConfig(
                selfName,
                members,
                List.of(),
                1,
                RingConfig.DEFAULT,
                false,
                DEFAULT_MAX_KEY_BYTES,
                DEFAULT_MAX_VALUE_BYTES,
                HybridLogicalClock.DEFAULT_MAX_AHEAD_MS,
                KEEP_TOMBSTONES,
                0);
    }

    /**
     * Returns a copy with another epoch.
     *
     * @param newEpoch the ring's epoch
     * @return the changed copy
     */
    public NodeConfig withEpoch(final long newEpoch) {
        return copyWith(copy -> copy.epoch = newEpoch);
    }

    /**
     * Returns a copy with the members and the epoch of a ring from a ring's source. Changes of such a ring move the keys,
     * so its epoch becomes the {@link #uncheckedEpoch}.
     *
     * @param ring the ring
     * @return the changed copy
     */
    public NodeConfig withRing(final RingState ring) {
        return copyWith(copy -> {
            copy.members = ring.nodes();
            copy.former = ring.former();
            copy.epoch = ring.epoch();
            copy.uncheckedEpoch = ring.epoch();
        });
    }

    /**
     * Returns a copy that may start in one epoch even if its ring could hide stored keys.
     *
     * @param newUncheckedEpoch that epoch; 0 for none
     * @return the changed copy
     */
    public NodeConfig withUncheckedEpoch(final long newUncheckedEpoch) {
        return copyWith(copy -> copy.uncheckedEpoch = newUncheckedEpoch);
    }

    /**
     * Returns a copy with another placement.
     *
     * @param newPlacement hash, virtual nodes and replication factor, which place keys together with the members
     * @param newLinearizablePuts whether the cluster's clients use LINEARIZABLE puts
     * @return the changed copy
     */
    public NodeConfig withPlacement(final RingConfig newPlacement, final boolean newLinearizablePuts) {
        return copyWith(copy -> {
            copy.placement = newPlacement;
            copy.linearizablePuts = newLinearizablePuts;
        });
    }

    /**
     * Returns a copy with other limits on keys and values.
     *
     * @param newMaxKeyBytes longest key that the node accepts, in bytes
     * @param newMaxValueBytes longest value that the node accepts, in bytes
     * @return the changed copy
     */
    public NodeConfig withLimits(final int newMaxKeyBytes, final int newMaxValueBytes) {
        return copyWith(copy -> {
            copy.maxKeyBytes = newMaxKeyBytes;
            copy.maxValueBytes = newMaxValueBytes;
        });
    }

    /**
     * Returns a copy with another limit on timestamps.
     *
     * @param newMaxAheadMs how far a version may be ahead of the node's wall clock, in milliseconds; {@link #ANY_AHEAD}
     *     for no limit
     * @return the changed copy
     */
    public NodeConfig withMaxAheadMs(final long newMaxAheadMs) {
        return copyWith(copy -> copy.maxAheadMs = newMaxAheadMs);
    }

    /**
     * Returns a copy with another time for tombstones.
     *
     * @param newTombstoneGraceMs how long a deleted key is remembered, in milliseconds; {@link #KEEP_TOMBSTONES} for
     *     ever
     * @return the changed copy
     */
    public NodeConfig withTombstoneGraceMs(final long newTombstoneGraceMs) {
        return copyWith(copy -> copy.tombstoneGraceMs = newTombstoneGraceMs);
    }

    /**
     * The ring state that the node reports, with every member active.
     *
     * @param updatedAtMs time of the ring's last change, in milliseconds since 1970
     * @return the state
     * @throws IllegalArgumentException if a member is listed twice
     */
    public RingState ringState(final long updatedAtMs) {
        final String fingerprint = RingFingerprint.of(placement, List.of(), linearizablePuts)
                .withMembers(members, former)
                .text();
        final List<RingMember> all =
                members.stream().map(node -> new RingMember(node, true)).toList();
        return new RingState(false, epoch, selfName, all, former, fingerprint, updatedAtMs, null);
    }

    private static void checkRange(final String name, final long value, final long min, final long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + "=" + value + " must be " + min + " to " + max);
        }
    }

    private NodeConfig copyWith(final Consumer<Copy> change) {
        final Copy copy = new Copy(this);
        change.accept(copy);
        return new NodeConfig(
                selfName,
                copy.members,
                copy.former,
                copy.epoch,
                copy.placement,
                copy.linearizablePuts,
                copy.maxKeyBytes,
                copy.maxValueBytes,
                copy.maxAheadMs,
                copy.tombstoneGraceMs,
                copy.uncheckedEpoch);
    }

    /** The components that a copy can change. */
    private static final class Copy {
        List<NodeDescriptor> members;
        List<NodeDescriptor> former;
        long epoch;
        RingConfig placement;
        boolean linearizablePuts;
        int maxKeyBytes;
        int maxValueBytes;
        long maxAheadMs;
        long tombstoneGraceMs;
        long uncheckedEpoch;

        Copy(final NodeConfig original) {
            this.members = original.members;
            this.former = original.former;
            this.epoch = original.epoch;
            this.placement = original.placement;
            this.linearizablePuts = original.linearizablePuts;
            this.maxKeyBytes = original.maxKeyBytes;
            this.maxValueBytes = original.maxValueBytes;
            this.maxAheadMs = original.maxAheadMs;
            this.tombstoneGraceMs = original.tombstoneGraceMs;
            this.uncheckedEpoch = original.uncheckedEpoch;
        }
    }
}
