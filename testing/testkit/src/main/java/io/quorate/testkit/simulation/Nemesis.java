package io.quorate.testkit.simulation;

import io.quorate.testkit.SeededRandom;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Injects lasting faults: those of each class start one after the other at random times and last for a random time. All end when the world
 * heals.
 *
 * <p><b>Threads.</b> The world's.
 */
final class Nemesis {

    /** Who makes the faults that last, in traces. */
    static final String NAME = "nemesis";

    private static final double QUICKEST_MEAN_GAP_NS = 200e6;
    private static final double SLOWEST_MEAN_GAP_NS = 5e9;
    private static final double SHORTEST_NS = 5e6;
    private static final double LONGEST_NS = 3e9;
    private static final double SMALLEST_JUMP_NS = 1e6;
    private static final double LARGEST_JUMP_NS = 3_600e9;
    private static final long MOST_DRIFT_PPM = 200_000;
    private static final long LONGEST_FLAP_NS = 100_000_000;
    private static final long LONGEST_HOLD_NS = 200_000_000;
    private static final long LATE_HOLD_NS = 600_000_000;
    private static final long LONGEST_WRITING_NS = 30_000_000;

    private final SimulatedWorld world;
    private final FaultPlan faults;
    private final SimulatedNetwork network;
    private final List<SimulatedNode> nodes;
    private final List<SimulatedProcess> clients;
    private final List<SimulatedClock> clientClocks;
    private final SimulatedNetwork peerNetwork;
    private final SimulatedRing ring;
    private final IntSupplier mostLost;
    private final SimulatedOperator operator;
    /** Nodes that lack data, or will when they come back. */
    private final Set<SimulatedNode> losing = new LinkedHashSet<>();

    /** Whether every node has voted: before, fewer may have the data than replicas. */
    private boolean founded;

    private final Set<Runnable> undone = new LinkedHashSet<>();
    private int strangers;
    /** Whether the operator has slipped, and not all members have their votes back. No other store is lost meanwhile. */
    private boolean hasSlipped;
    /** Whether that slip has yet to be undone. */
    private boolean isSlipping;

    Nemesis(
            final SimulatedWorld world,
            final FaultPlan faults,
            final SimulatedNetwork network,
            final List<SimulatedNode> nodes,
            final List<SimulatedProcess> clients,
            final List<SimulatedClock> clientClocks,
            final SimulatedNetwork peerNetwork,
            final SimulatedRing ring,
            final IntSupplier mostLost,
            final SimulatedOperator operator) {
        this.world = world;
        this.faults = faults;
        this.network = network;
        this.nodes = nodes;
        this.clients = clients;
        this.clientClocks = clientClocks;
        this.peerNetwork = peerNetwork;
        this.ring = ring;
        this.mostLost = mostLost;
        this.operator = operator;
    }

    void start() {
        plan(FaultClass.PARTITION, this::partition);
        plan(FaultClass.CUT_REQUESTS, random -> cut(someRoutes(random), true, false));
        plan(FaultClass.CUT_REPLIES, random -> cut(someRoutes(random), false, true));
        plan(FaultClass.FLAPPING, this::flap);
        plan(FaultClass.NODE_PAUSE, random -> pause(any(nodes, random).process()));
        plan(FaultClass.CLIENT_PAUSE, random -> pause(any(clients, random)));
        plan(FaultClass.SLOW_NODE, this::slowDown);
        plan(FaultClass.NODE_CLOCK_JUMP, random -> jump(any(nodes, random).clock(), random));
        plan(FaultClass.NODE_CLOCK_DRIFT, random -> drift(any(nodes, random).clock(), random));
        plan(FaultClass.CLIENT_CLOCK_JUMP, random -> jump(any(clientClocks, random), random));
        plan(FaultClass.CLIENT_CLOCK_DRIFT, random -> drift(any(clientClocks, random), random));
        plan(FaultClass.EPOCH_RAISE, this::raiseEpoch);
        plan(FaultClass.MEMBER_CHANGE, this::changeMembers);
        plan(FaultClass.STRANGER, this::replace);
        plan(FaultClass.LOST_STORE, this::lose);
        plan(FaultClass.ROLLBACK, this::goBack);
        plan(FaultClass.OPERATOR, this::slip);
    }

    /** Ends every fault that lasts; no other begins. */
    void heal() {
        final List<Runnable> rest = new ArrayList<>(undone);
        undone.clear();
        rest.forEach(Runnable::run);
    }

    /** Begins one fault, and tells how to end it; null if it cannot begin now, or is over at once. */
    private interface Fault {
        @Nullable
        Runnable begin(SeededRandom random);
    }

    private void plan(final FaultClass type, final Fault fault) {
        if (faults.isOn(type)) {
            final double meanGapNs = faults.random(type).logUniform(QUICKEST_MEAN_GAP_NS, SLOWEST_MEAN_GAP_NS);
            next(type, fault, meanGapNs);
        }
    }

    private void next(final FaultClass type, final Fault fault, final double meanGapNs) {
        final SeededRandom random = faults.random(type);
        world.after(random.exponential(meanGapNs), () -> {
            if (faults.isHealed()) {
                return;
            }
            final Runnable end = fault.begin(random);
            if (end == null) {
                next(type, fault, meanGapNs);
                return;
            }
            faults.happened(type, NAME);
            undone.add(end);
            world.after((long) random.logUniform(SHORTEST_NS, LONGEST_NS), () -> {
                if (undone.remove(end)) {
                    end.run();
                    next(type, fault, meanGapNs);
                }
            });
        });
    }

    private Runnable partition(final SeededRandom random) {
        final boolean[] clientSides = sides(clients.size(), random);
        final boolean[] nodeSides = sides(nodes.size(), random);
        final List<SimulatedNetwork.Route> between = new ArrayList<>();
        for (final SimulatedNetwork.Route route : network.routes()) {
            if (clientSides[route.client()] != nodeSides[route.node()]) {
                between.add(route);
            }
        }
        for (final SimulatedNetwork.Route route : peerNetwork.routes()) {
            if (nodeSides[route.client()] != nodeSides[route.node()]) {
                between.add(route);
            }
        }
        return cut(between, true, true);
    }

    private static boolean[] sides(final int count, final SeededRandom random) {
        final boolean[] sides = new boolean[count];
        for (int i = 0; i < count; i++) {
            sides[i] = random.below(2) == 0;
        }
        return sides;
    }

    private Runnable cut(final List<SimulatedNetwork.Route> routes, final boolean requests, final boolean replies) {
        routes.forEach(route -> route.cut(requests, replies, 1));
        return () -> routes.forEach(route -> route.cut(requests, replies, -1));
    }

    /** The routes of one client, of one node, or any; each of them with an even chance, one at least. */
    private List<SimulatedNetwork.Route> someRoutes(final SeededRandom random) {
        final int client = random.below(2) == 0 ? random.below(clients.size()) : -1;
        final int node = random.below(2) == 0 ? random.below(nodes.size()) : -1;
        final List<SimulatedNetwork.Route> candidates = new ArrayList<>();
        for (final SimulatedNetwork.Route route : network.routes()) {
            if ((client < 0 || route.client() == client) && (node < 0 || route.node() == node)) {
                candidates.add(route);
            }
        }
        final SimulatedNetwork.Route sure = any(candidates, random);
        candidates.removeIf(route -> route != sure && random.below(2) == 0);
        return candidates;
    }

    private Runnable flap(final SeededRandom random) {
        final Flapping flapping = new Flapping(someRoutes(random), random);
        flapping.toggle();
        return flapping::end;
    }

    private Runnable pause(final SimulatedProcess process) {
        process.pause();
        return process::resume;
    }

    private Runnable slowDown(final SeededRandom random) {
        final SimulatedNode node = any(nodes, random);
        node.slow(true);
        return () -> node.slow(false);
    }

    private static Runnable jump(final SimulatedClock clock, final SeededRandom random) {
        final long sizeNs = (long) random.logUniform(SMALLEST_JUMP_NS, LARGEST_JUMP_NS);
        final long byNs = random.below(2) == 0 ? sizeNs : -sizeNs;
        clock.jump(byNs);
        return () -> clock.jump(-byNs);
    }

    private static Runnable drift(final SimulatedClock clock, final SeededRandom random) {
        final boolean still = random.below(4) == 0;
        clock.drift(still ? SimulatedClock.STANDS_STILL_PPM : random.between(-MOST_DRIFT_PPM, MOST_DRIFT_PPM));
        return () -> clock.drift(0);
    }

    private @Nullable Runnable raiseEpoch(final SeededRandom random) {
        if (strangers > 0 || !ring.isSettled()) {
            return null;
        }
        ring.raise(random);
        return () -> {};
    }

    private @Nullable Runnable changeMembers(final SeededRandom random) {
        return strangers == 0 && ring.change(random) ? () -> {} : null;
    }

    /**
     * Somebody else answers at a member's address.
     */
    private @Nullable Runnable replace(final SeededRandom random) {
        final SimulatedNode node = any(nodes, random);
        if (isSlipping || !node.isUp() || !ring.isSettled() || !ring.isMember(node.name())) {
            return null;
        }
        final boolean otherMember = random.below(2) == 0;
        final SimulatedNode other = any(nodes, random);
        final long chance = random.next();
        // A member that is alone asks nobody whether it lacks data.
        final boolean sameCluster = random.below(2) == 0 && ring.fewestMembers() > 1;
        strangers++;
        node.replaceBy(otherMember && other != node ? other.asStranger() : node.newcomer(sameCluster, chance));
        return () -> {
            strangers--;
            node.replaceBy(null);
        };
    }

    private @Nullable Runnable lose(final SeededRandom random) {
        final SimulatedNode node = any(nodes, random);
        if (!node.votes()) {
            return null;
        }
        if (random.below(2) == 0) {
            loseAmidWrites(node, random);
        } else if (mayLackData(node)) {
            faults.happened(FaultClass.LOST_STORE, NAME);
            node.lose((long) random.logUniform(SHORTEST_NS, LONGEST_NS));
        }
        return null;
    }

    /**
     * What one client is writing reaches a node at once, and each of the others some time later. Soon the node loses its store, and may have a new one
     * before the others hear of the write, and before the client hears of that.
     */
    private void loseAmidWrites(final SimulatedNode node, final SeededRandom random) {
        final int client = random.below(clients.size());
        final long writingNs = random.between(0, LONGEST_WRITING_NS);
        for (final SimulatedNode other : nodes) {
            if (other != node) {
                // The longer one replica still lacks an acknowledged write, the more gets can miss it.
                final long lateNs = random.below(2) == 0 ? 0 : LATE_HOLD_NS;
                final long untilNs = world.nowNs() + writingNs + random.between(0, LONGEST_HOLD_NS) + lateNs;
                network.route(client, other.number()).holdStores(untilNs);
            }
        }
        final long downNs = (long) random.logUniform(SHORTEST_NS, LONGEST_HOLD_NS / 4.0);
        world.after(writingNs, () -> {
            if (!faults.isHealed() && mayLackData(node)) {
                faults.happened(FaultClass.LOST_STORE, NAME);
                node.lose(downNs);
                network.route(client, node.number()).hold(world.nowNs() + random.between(0, LONGEST_HOLD_NS));
            }
        });
    }

    /** Only if every other node has met the store since: nobody can find it out otherwise. */
    private @Nullable Runnable goBack(final SeededRandom random) {
        final SimulatedNode node = any(nodes, random);
        if (!mayLackData(node)
                || !node.canGoBack()
                || !nodes.stream()
                        .allMatch(other -> other == node || !ring.isMember(other.name()) || node.isKnownBy(other))) {
            return null;
        }
        faults.happened(FaultClass.ROLLBACK, NAME);
        node.goBack((long) random.logUniform(SHORTEST_NS, LONGEST_NS));
        return null;
    }

    private @Nullable Runnable slip(final SeededRandom random) {
        review();
        if (!founded || !operator.mayBegin()) {
            return null;
        }
        operator.backUp(random);
        if (hasSlipped || !losing.isEmpty() || strangers > 0) {
            return null;
        }
        final Runnable undo = operator.slip(random, () -> !faults.isHealed() && mostLost.getAsInt() > 0);
        if (undo == null) {
            return null;
        }
        hasSlipped = true;
        isSlipping = true;
        return () -> {
            isSlipping = false;
            undo.run();
        };
    }

    /** Notes who has got a vote meanwhile. */
    private void review() {
        if (!isSlipping) {
            losing.removeIf(other -> other.votes() || !ring.isMember(other.name()));
            founded |= nodes.stream().allMatch(SimulatedNode::votes);
            hasSlipped &= !nodes.stream().allMatch(node -> node.votes() || !ring.isMember(node.name()));
        }
    }

    /** Whether a node's data may go without any acknowledged write being gone. */
    private boolean mayLackData(final SimulatedNode node) {
        review();
        if (!founded || hasSlipped || !node.votes() || losing.size() >= mostLost.getAsInt()) {
            return false;
        }
        losing.add(node);
        return true;
    }

    private static <T> T any(final List<T> all, final SeededRandom random) {
        return all.get(random.below(all.size()));
    }

    /** Routes that come and go. */
    private final class Flapping {
        private final List<SimulatedNetwork.Route> routes;
        private final SeededRandom random;
        private boolean cut;
        private boolean over;

        Flapping(final List<SimulatedNetwork.Route> routes, final SeededRandom random) {
            this.routes = routes;
            this.random = random;
        }

        void toggle() {
            if (!over) {
                flip();
                world.after(random.between(1, LONGEST_FLAP_NS), this::toggle);
            }
        }

        void end() {
            over = true;
            if (cut) {
                flip();
            }
        }

        private void flip() {
            cut = !cut;
            final int change = cut ? 1 : -1;
            routes.forEach(route -> route.cut(true, true, change));
        }
    }
}
