package io.quorate.engine.internal.ring;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.StoreId;
import io.quorate.engine.internal.node.Topology;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.StoreRecord;
import io.quorate.time.Env;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of an engine: the ring's members, and former members that keep their connection until no operation can still use it.
 *
 * <p><b>Threads.</b> Guarded by the lock of its {@link RingManager}. What must happen outside the lock is added to {@code afterwards}.
 */
final class Members {
    private static final int MAX_ASKED = 3;

    private final List<String> seeds;
    private final Env env;
    private final LongSupplier longestTimeoutNs;
    private final Function<NodeDescriptor, Node> newNode;
    /** By member name; seeds that are not identified yet by the address that the user gave. */
    private final Map<String, Node> nodes = new LinkedHashMap<>();

    private final List<Node> leaving = new ArrayList<>();
    private long leaveAtNs;
    /** The user's servers that were added again. */
    private final List<Node> extraSeeds = new ArrayList<>();
    /** The names of all members of every ring so far. */
    private final Set<String> everMembers = new TreeSet<>();
    /** All stores that this client has trusted so far. */
    private final Set<StoreId> everStores = new LinkedHashSet<>();

    Members(
            final List<String> seeds,
            final Env env,
            final LongSupplier longestTimeoutNs,
            final Function<NodeDescriptor, Node> newNode) {
        this.seeds = seeds;
        this.env = env;
        this.longestTimeoutNs = longestTimeoutNs;
        this.newNode = newNode;
    }

    void add(final Node node) {
        nodes.put(node.name(), node);
    }

    Collection<Node> all() {
        return nodes.values();
    }

    @Nullable
    Node named(final @Nullable String name) {
        return name == null ? null : nodes.get(name);
    }

    /** A store of this cluster has answered. */
    void trusted(final StoreId store) {
        if (store.isKnown()) {
            everStores.add(store);
        }
    }

    /**
     * Whether a node belongs to this cluster: this client has trusted its store before, or another member that it names
     * was in a ring that this client has used.
     */
    boolean haveEverIncluded(final RingState told, final StoreId store) {
        return everStores.contains(store)
                || told.nodes().stream()
                        .anyMatch(other -> !other.name().equals(told.selfName()) && everMembers.contains(other.name()));
    }

    /** Adds a node for each seed that has none, and returns the new nodes for the caller to dial. */
    List<Node> addMissingSeeds() {
        final List<Node> added = new ArrayList<>();
        for (final String seed : seeds) {
            final boolean isKnown = nodes.containsKey(seed)
                    || nodes.values().stream()
                            .anyMatch(node -> node.descriptor().address().equals(seed) && !node.isAtSeedAddress());
            if (!isKnown) {
                final Node node = newNode.apply(NodeDescriptor.of(seed));
                add(node);
                added.add(node);
            }
        }
        extraSeeds.addAll(added);
        return added;
    }

    /** Adds a node for each seed that nobody is dialled at, and returns the new nodes. A forwarded port may lead to another member by now. */
    List<Node> addUnusedSeeds() {
        final List<Node> added = seeds.stream()
                .filter(seed -> !nodes.containsKey(seed)
                        && nodes.values().stream()
                                .noneMatch(node -> node.descriptor().address().equals(seed)))
                .map(seed -> newNode.apply(NodeDescriptor.of(seed)))
                .toList();
        added.forEach(this::add);
        return added;
    }

    /**
     * Removes and returns the nodes from {@link #addMissingSeeds} that have not become members. They are not needed
     * once a member has answered.
     */
    List<Node> takeExtraSeeds(final Topology present) {
        if (extraSeeds.isEmpty()) {
            return List.of();
        }
        final List<Node> extra = new ArrayList<>(extraSeeds);
        extraSeeds.clear();
        // A seed that has joined the ring and left it again is closed later, with the other former members.
        extra.removeIf(node -> present.includes(node) || leaving.contains(node));
        extra.forEach(node -> nodes.remove(node.name(), node));
        return extra;
    }

    /** The connected nodes that a refresh asks: {@code first} if it is among them, and others at random. */
    List<Node> someConnected(final @Nullable Node first) {
        final List<Node> connected = new ArrayList<>();
        for (final Node node : nodes.values()) {
            if (node.isConnected()) {
                connected.add(node);
            }
        }
        if (first != null && connected.remove(first)) {
            connected.add(0, first);
        }
        while (connected.size() > MAX_ASKED) {
            connected.remove(1 + (int) Long.remainderUnsigned(env.random(), connected.size() - 1L));
        }
        return connected;
    }

    /** What a node told of a member's store, or null. */
    static @Nullable StoreRecord toldOf(final String member, final Node by) {
        for (final StoreRecord store : by.trust().told()) {
            if (store.member().equals(member)) {
                return store;
            }
        }
        return null;
    }

    /**
     * The latest store of a member that the others know, or null. Only each node's last report counts, since a node
     * that has lost its data may know less than before.
     */
    @Nullable
    StoreRecord latestStoreOf(final Node member) {
        StoreRecord latest = null;
        for (final Node other : nodes.values()) {
            final StoreRecord known = other == member ? null : toldOf(member.name(), other);
            if (known != null && (latest == null || known.isLaterThan(latest))) {
                latest = known;
            }
        }
        return latest;
    }

    /** Removes and returns all nodes, former members included. */
    List<Node> clear() {
        final List<Node> all = new ArrayList<>(nodes.values());
        all.addAll(leaving);
        nodes.clear();
        leaving.clear();
        return all;
    }

    /** Identifies the member behind a seed address, so that it is not dialled twice. */
    void identify(final Node node, final RingState state, final List<Runnable> afterwards) {
        final String self = state.selfName();
        if (self == null || self.equals(node.name())) {
            state.nodes().stream()
                    .filter(member -> member.name().equals(node.name()) && !node.isIdentified())
                    .forEach(node::identify);
            return;
        }
        final Node known = nodes.get(self);
        nodes.remove(node.name(), node);
        if (known != null && known != node) {
            afterwards.add(node::closeAndUnregister);
            return;
        }
        final NodeDescriptor member = state.nodes().stream()
                .filter(candidate -> candidate.name().equals(self))
                .findFirst()
                .orElse(new NodeDescriptor(self, node.descriptor().address(), 1, ""));
        node.identify(member);
        nodes.put(self, node);
    }

    /**
     * Returns the node of a member: a known one, one that was about to leave, or a new one (which a member that has
     * moved also gets).
     */
    Node join(final NodeDescriptor member, final List<Runnable> afterwards) {
        everMembers.add(member.name());
        Node node = nodes.get(member.name());
        for (int i = 0; node == null && i < leaving.size(); i++) {
            if (leaving.get(i).name().equals(member.name())) {
                node = leaving.remove(i);
                nodes.put(member.name(), node);
            }
        }
        if (node == null || node.hasMovedTo(member.address())) {
            if (node != null) {
                // Operations in flight end on the connection that they were sent on.
                leaving.add(node);
            }
            final Node before = node;
            node = newNode.apply(member);
            node.becomeMember(before);
            nodes.put(member.name(), node);
            afterwards.add(node::dial);
        } else {
            node.identify(member);
        }
        return node;
    }

    /** Schedules the removal of members that are not in the new ring. */
    void leave(final Topology before, final RingSnapshot ring) {
        for (int i = 0; i < before.ring().nodeCount(); i++) {
            final Node node = before.node(i);
            if (ring.indexOf(node.name()) < 0) {
                nodes.remove(node.name(), node);
                leaving.add(node);
            }
        }
        leaveAtNs = env.nowNs() + 2 * longestTimeoutNs.getAsLong();
        env.wakeAt(leaveAtNs);
    }

    /** Removes and returns the former members whose time is up. */
    List<Node> takeLeft(final long nowNs) {
        if (leaving.isEmpty()) {
            return List.of();
        }
        if (leaveAtNs - nowNs > 0) {
            env.wakeAt(leaveAtNs);
            return List.of();
        }
        final List<Node> left = List.copyOf(leaving);
        leaving.clear();
        return left;
    }
}
