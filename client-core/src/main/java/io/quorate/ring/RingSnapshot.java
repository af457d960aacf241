package io.quorate.ring;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An immutable consistent-hash ring: which members own and replicate each part of the hash range.
 *
 * <p><b>Threads.</b> Immutable and safely published.
 *
 * <p><b>Units.</b> Hashes and tokens are 64 bits <b>unsigned</b>. A slot is the index of a token in ascending order. A node index is the rank of
 * a member by name.
 *
 * <p><b>Allocation.</b> None in {@link #hash}, {@link #slotOf} and {@link #replica}. A ring takes {@code 12 + 2n} to {@code 16 + 2n} bytes per
 * token.
 *
 * <p><b>Errors.</b> Misuse throws an {@link IllegalArgumentException}, an index out of range an {@link IndexOutOfBoundsException}.
 *
 * <p><b>Guarantee.</b> Placement is deterministic: the same names, weights and zones with the same {@link RingConfig} give the same tokens and
 * preference lists everywhere. The order of members, their addresses, and the epoch do not matter. The algorithm:
 *
 * <ul>
 * <li>A member of weight w has {@code w * vnodesPerWeight} tokens. Token i is the hash of the member's name, followed by i as four big-endian
 * bytes. Equal tokens are ordered by member name.
 * <li>A key belongs to the first token that is not below its hash; after the last token the ring wraps around to the first.
 * <li>Its preference list is the first {@link #replicaCount()} distinct members from that token on. Members that share a zone with an earlier one are
 * left out at first, and taken in the same order if there are too few zones. A member without zone shares none.
 * </ul>
 *
 * <p>While members change, a key has two placements: its replicas are those among the new members, then those that it has only among the former
 * ones.
 *
 * <p>Sources: Karger et al.: <i>Consistent Hashing and Random Trees</i>, 1997; DeCandia et al.: <i>Dynamo</i>, 2007.
 */
public final class RingSnapshot {
    /** Highest number of members. */
    public static final int MAX_MEMBERS = 65_535;

    /** Highest number of tokens, over all members. */
    public static final int MAX_TOKENS = 1 << 22;

    private final RingConfig config;
    private final KeyHash keyHash;
    private final long epoch;
    private final NodeDescriptor[] nodes;
    private final int replicaCount;
    private final RingTokens tokens;
    /** The replicas of all slots, with the same number of entries for each. */
    private final char[] preferences;

    private final int stride;
    private final int formerReplicaCount;
    /** The change of members that is under way, or null. */
    private final @Nullable RingChange change;

    private RingSnapshot(final NodeDescriptor[] nodes, final RingConfig config, final long epoch) {
        this.config = config;
        this.keyHash = config.hash();
        this.epoch = epoch;
        this.nodes = nodes;
        this.replicaCount = Math.min(config.replicationFactor(), nodes.length);
        final MemberTokens made = new MemberTokens(nodes, config);
        this.tokens = new RingTokens(made.tokens());
        this.preferences = PreferenceLists.build(made.ownersIn(tokens), nodes, replicaCount);
        this.stride = replicaCount;
        this.formerReplicaCount = replicaCount;
        this.change = null;
    }

    private RingSnapshot(final RingSnapshot present, final RingChange change) {
        this.config = present.config;
        this.keyHash = present.keyHash;
        this.epoch = present.epoch;
        this.nodes = change.nodes();
        this.replicaCount = present.replicaCount;
        this.tokens = change.tokens();
        this.preferences = change.replicas();
        this.stride = change.stride();
        this.formerReplicaCount = change.former().replicaCount();
        this.change = change;
    }

    /**
     * Builds the ring of the given members.
     *
     * @param members the members in any order, at least one, at most {@link #MAX_MEMBERS}, each name once
     * @param config hash, virtual nodes and replication factor
     * @param epoch the ring's epoch, 0 or higher
     * @return the ring
     * @throws IllegalArgumentException if there are no members, too many members or tokens, a name twice, or a negative epoch
     */
    public static RingSnapshot build(final List<NodeDescriptor> members, final RingConfig config, final long epoch) {
        if (epoch < 0) {
            throw new IllegalArgumentException("epoch=" + epoch + " must be 0 or higher");
        }
        return new RingSnapshot(sortedByName(members), config, epoch);
    }

    /**
     * Builds the ring that a node reports.
     *
     * @param state the node's ring state
     * @param config hash, virtual nodes and replication factor
     * @return the ring
     * @throws IllegalArgumentException as {@link #build}, or if the change under way would give a key too many replicas
     */
    public static RingSnapshot of(final RingState state, final RingConfig config) {
        final RingSnapshot present = build(state.nodes(), config, state.epoch());
        return state.former().isEmpty()
                ? present
                : new RingSnapshot(present, new RingChange(build(state.former(), config, state.epoch()), present));
    }

    /**
     * Hashes a key.
     *
     * @param bytes array containing the key; not modified
     * @param offset index of the key's first byte
     * @param length length of the key in bytes
     * @return the key's place on the ring, unsigned
     */
    public long hash(final byte[] bytes, final int offset, final int length) {
        return keyHash.hash(bytes, offset, length);
    }

    /**
     * Finds the slot of a hash.
     *
     * @param hash a key's hash, unsigned
     * @return index of the first token that is not below it; 0 if all are
     */
    public int slotOf(final long hash) {
        return tokens.slotOf(hash);
    }

    /**
     * The number of replicas of each key: N, or the number of members if that is lower. While members change, only the new members count.
     *
     * @return the length of every preference list, at least 1
     */
    public int replicaCount() {
        return replicaCount;
    }

    /**
     * The number of replicas of each key among the members before the change that is under way.
     *
     * @return the count; {@link #replicaCount()} if there is no change
     */
    public int formerReplicaCount() {
        return formerReplicaCount;
    }

    /**
     * The number of replicas of a slot's keys. It is higher than {@link #replicaCount()} only while members change.
     *
     * @param slot from {@link #slotOf(long)}
     * @return the count
     */
    public int replicaCount(final int slot) {
        return change == null ? replicaCount : change.replicaCount(slot);
    }

    /**
     * The replicas that a slot's keys had before the change of members that is under way.
     *
     * @param slot from {@link #slotOf(long)}
     * @return a bit per {@linkplain #replica(int, int) rank}, 0 if there is no change
     */
    public int formerReplicas(final int slot) {
        return change == null ? 0 : change.formerReplicas(slot);
    }

    /**
     * Returns one replica of a slot's keys.
     *
     * @param slot from {@link #slotOf(long)}
     * @param i rank in the preference list, 0 to {@link #replicaCount(int)} - 1; 0 is the slot's owner
     * @return the replica's node index
     */
    public int replica(final int slot, final int i) {
        Objects.checkIndex(i, stride);
        return preferences[slot * stride + i];
    }

    /**
     * Finds a node among the replicas of a slot.
     *
     * @param slot the slot
     * @param nodeIndex the node
     * @return its rank, or -1 if it is no replica
     */
    public int rankOf(final int slot, final int nodeIndex) {
        for (int i = 0; i < replicaCount(slot); i++) {
            if (replica(slot, i) == nodeIndex) {
                return i;
            }
        }
        return -1;
    }

    /** {@return the number of members, at least 1; those before a change that is under way count too} */
    public int nodeCount() {
        return nodes.length;
    }

    /**
     * Returns a member by its index.
     *
     * @param nodeIndex rank by name, 0 to {@link #nodeCount()} - 1
     * @return the member
     */
    public NodeDescriptor node(final int nodeIndex) {
        return nodes[nodeIndex];
    }

    /** {@return the members, ascending by name; a member's index in this list is its node index} */
    public List<NodeDescriptor> nodes() {
        return List.of(nodes);
    }

    /**
     * Finds a member by name.
     *
     * @param name a member name
     * @return its node index, -1 if the ring has no such member
     */
    public int indexOf(final String name) {
        int low = 0;
        int high = nodes.length - 1;
        while (low <= high) {
            final int middle = (low + high) >>> 1;
            final int order = nodes[middle].name().compareTo(name);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -1;
    }

    /**
     * Returns a token by its index.
     *
     * @param slot 0 to {@link #tokenCount()} - 1
     * @return the token, unsigned, in ascending order
     */
    public long token(final int slot) {
        return tokens.token(slot);
    }

    /** {@return the number of tokens: the sum of all weights times the virtual nodes per unit of weight} */
    public int tokenCount() {
        return tokens.count();
    }

    /** {@return the ring's epoch, 0 or higher} */
    public long epoch() {
        return epoch;
    }

    /** {@return the placement settings that this ring was built with} */
    public RingConfig config() {
        return config;
    }

    /**
     * Whether a node's ring state has the same member names, weights and zones, which are all that matters for placement. Does not build a ring,
     * which is slow for many members.
     *
     * @param state the node's ring state
     * @return true if so, also for the members before a change that is under way
     */
    public boolean hasMembersOf(final RingState state) {
        return change == null
                ? state.former().isEmpty() && hasMembers(state.nodes())
                : change.present().hasMembers(state.nodes()) && change.former().hasMembers(state.former());
    }

    private boolean hasMembers(final List<NodeDescriptor> members) {
        if (members.size() != nodes.length) {
            return false;
        }
        for (final NodeDescriptor member : members) {
            final int index = indexOf(member.name());
            if (index < 0 || !nodes[index].ownsLike(member)) {
                return false;
            }
        }
        return true;
    }

    /**
     * The share of the hash range for which each member is the first replica. Walks the whole ring; for tools and tests.
     *
     * @return shares by node index, 0.0 to 1.0, with a sum of 1
     */
    public double[] ownershipShares() {
        final double[] shares = new double[nodes.length];
        for (int slot = 0; slot < tokens.count(); slot++) {
            shares[replica(slot, 0)] += tokens.share(slot);
        }
        return shares;
    }

    /** Shows epoch, configuration and the number of members, not the tokens. */
    @Override
    public String toString() {
        return "RingSnapshot[epoch=" + epoch + ", nodes=" + nodes.length + ", tokens=" + tokens.count() + ", " + config
                + "]";
    }

    private static NodeDescriptor[] sortedByName(final List<NodeDescriptor> members) {
        final NodeDescriptor[] sorted = members.toArray(new NodeDescriptor[0]);
        if (sorted.length == 0 || sorted.length > MAX_MEMBERS) {
            throw new IllegalArgumentException(
                    "a ring of " + sorted.length + " members cannot be built: give 1 to " + MAX_MEMBERS);
        }
        // Names are ASCII, so chars sort like bytes.
        Arrays.sort(sorted, Comparator.comparing(NodeDescriptor::name));
        for (int i = 1; i < sorted.length; i++) {
            if (sorted[i].name().equals(sorted[i - 1].name())) {
                throw new IllegalArgumentException("member " + sorted[i].name()
                        + " is listed twice: list each once, and give it a higher weight if it should own more keys");
            }
        }
        return sorted;
    }
}
