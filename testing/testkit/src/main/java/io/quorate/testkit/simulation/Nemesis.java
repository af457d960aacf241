package io.quorate.testkit.simulation;

import io.quorate.testkit.internal.SeededRandom;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Injects lasting faults. The faults of one class follow each other, with random gaps and random durations. All end
 * when the simulation heals.
 *
 * <p><b>Threads.</b> The simulation thread.
 */
final class Nemesis {

    /** The name under which lasting faults appear in traces. */
    static final String NAME = "nemesis";

    private static final double MIN_MEAN_GAP_NS = 200e6;
    private static final double MAX_MEAN_GAP_NS = 5e9;
    private static final double MIN_DURATION_NS = 5e6;
    private static final double MAX_DURATION_NS = 3e9;
    private static final double SMALLEST_JUMP_NS = 1e6;
    private static final double LARGEST_JUMP_NS = 3_600e9;
    private static final long MAX_DRIFT_PPM = 200_000;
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
    private final IntSupplier maxLostStores;
    private final SimulatedOperator operator;
    /** Nodes that lack data, or will when they come back. */
    private final Set<SimulatedNode> lackingData = new LinkedHashSet<>();

    /** Whether every node has voted once. Until then, some replicas may lack the data. */
    private boolean isBootstrapped;

    private final Set<Runnable> activeFaults = new LinkedHashSet<>();
    private int foreignNodes;
    /** True from an operator's mistake until all members vote again. No other store is lost meanwhile. */
    private boolean hasMadeMistake;
    /** Whether that mistake has yet to be undone. */
    private boolean isMistakeActive;

    Nemesis(
            final SimulatedWorld world,
            final FaultPlan faults,
            final SimulatedNetwork network,
            final List<SimulatedNode> nodes,
            final List<SimulatedProcess> clients,
            final List<SimulatedClock> clientClocks,
            final SimulatedNetwork peerNetwork,
            final SimulatedRing ring,
            final IntSupplier maxLostStores,
            final SimulatedOperator operator) {
        this.world = world;
        this.faults = faults;
        this.network = network;
        this.nodes = nodes;
        this.clients = clients;
        this.clientClocks = clientClocks;
        this.peerNetwork = peerNetwork;
        this.ring = ring;
        this.maxLostStores = maxLostStores;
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
        plan(FaultClass.STRANGER, this::putForeignNode);
        plan(FaultClass.LOST_STORE, this::lose);
        plan(FaultClass.ROLLBACK, this::rollBack);
        plan(FaultClass.OPERATOR, this::mistake);
    }

    /** Ends all active faults. */
    void heal() {
        final List<Runnable> rest = new ArrayList<>(activeFaults);
        activeFaults.clear();
        rest.forEach(Runnable::run);
    }

    /** Begins one fault, and returns the action that ends it; null if it cannot begin now, or ends at once. */
    private interface Fault {
        @Nullable
        Runnable begin(SeededRandom random);
    }

    private void plan(final FaultClass type, final Fault fault) {
        if (faults.isOn(type)) {
            final double meanGapNs = faults.random(type).logUniform(MIN_MEAN_GAP_NS, MAX_MEAN_GAP_NS);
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
            activeFaults.add(end);
            world.after((long) random.logUniform(MIN_DURATION_NS, MAX_DURATION_NS), () -> {
                if (activeFaults.remove(end)) {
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

    /** Picks routes of one client, of one node, or of all: each with probability one half, and at least one. */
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
        clock.drift(still ? SimulatedClock.STANDS_STILL_PPM : random.between(-MAX_DRIFT_PPM, MAX_DRIFT_PPM));
        return () -> clock.drift(0);
    }

    private @Nullable Runnable raiseEpoch(final SeededRandom random) {
        if (foreignNodes > 0 || !ring.isSettled()) {
            return null;
        }
        ring.raise(random);
        return () -> {};
    }

    private @Nullable Runnable changeMembers(final SeededRandom random) {
        return foreignNodes == 0 && ring.change(random) ? () -> {} : null;
    }

    /** Lets another process answer at a member's address. */
    private @Nullable Runnable putForeignNode(final SeededRandom random) {
        final SimulatedNode node = any(nodes, random);
        if (isMistakeActive || !node.isUp() || !ring.isSettled() || !ring.isMember(node.name())) {
            return null;
        }
        final boolean otherMember = random.below(2) == 0;
        final SimulatedNode other = any(nodes, random);
        final long chance = random.next();
        // A sole member has no peer that could tell it that it lacks data.
        final boolean sameCluster = random.below(2) == 0 && ring.fewestMembers() > 1;
        foreignNodes++;
        node.replaceBy(otherMember && other != node ? other.asForeignNode() : node.newcomer(sameCluster, chance));
        return () -> {
            foreignNodes--;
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
        } else if (tryReserveLoss(node)) {
            faults.happened(FaultClass.LOST_STORE, NAME);
            node.lose((long) random.logUniform(MIN_DURATION_NS, MAX_DURATION_NS));
        }
        return null;
    }

    /**
     * Loses a store in the middle of writes. One client's writes reach the node at once, and the other nodes late. The
     * node then loses its store, and may have a new one before the others get the write, and before the client learns
     * of the new store.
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
        final long downNs = (long) random.logUniform(MIN_DURATION_NS, LONGEST_HOLD_NS / 4.0);
        world.after(writingNs, () -> {
            if (!faults.isHealed() && tryReserveLoss(node)) {
                faults.happened(FaultClass.LOST_STORE, NAME);
                node.lose(downNs);
                network.route(client, node.number()).hold(world.nowNs() + random.between(0, LONGEST_HOLD_NS));
            }
        });
    }

    /**
     * Rolls a store back, but only if all other members know its latest start, or a later floor. Otherwise nobody could detect the
     * rollback.
     */
    private @Nullable Runnable rollBack(final SeededRandom random) {
        final SimulatedNode node = any(nodes, random);
        if (node.hasAtomicHorizon() && node.votes() && !node.storage().isImageOfThisStart() && random.below(2) == 0) {
            node.storage().takeImage();
        }
        if (!tryReserveLoss(node)
                || !node.canRollBack()
                || !nodes.stream()
                        .allMatch(other ->
                                other == node || !ring.isMember(other.name()) || noticesRollback(other, node))) {
            return null;
        }
        faults.happened(FaultClass.ROLLBACK, NAME);
        node.rollBack((long) random.logUniform(MIN_DURATION_NS, MAX_DURATION_NS));
        return null;
    }

    private static boolean noticesRollback(final SimulatedNode witness, final SimulatedNode node) {
        return node.storage().isImageOfThisStart()
                ? witness.clusterHistory().confirmedFloor() > node.storage().floorOfImage()
                : node.isKnownBy(witness);
    }

    private @Nullable Runnable mistake(final SeededRandom random) {
        noteRegainedVotes();
        if (!isBootstrapped || !operator.mayBegin()) {
            return null;
        }
        operator.backUp(random);
        if (hasMadeMistake || !lackingData.isEmpty() || foreignNodes > 0) {
            return null;
        }
        final Runnable undo = operator.mistake(random, () -> !faults.isHealed() && maxLostStores.getAsInt() > 0);
        if (undo == null) {
            return null;
        }
        hasMadeMistake = true;
        isMistakeActive = true;
        return () -> {
            isMistakeActive = false;
            undo.run();
        };
    }

    /** The members whose stores it has destroyed, and that do not vote again yet. */
    List<SimulatedNode> lostStores() {
        noteRegainedVotes();
        return List.copyOf(lackingData);
    }

    /** Notes which nodes have regained their vote. */
    private void noteRegainedVotes() {
        if (!isMistakeActive) {
            lackingData.removeIf(other -> other.votes() || !ring.isMember(other.name()));
            isBootstrapped |= nodes.stream().allMatch(SimulatedNode::votes);
            hasMadeMistake &= !nodes.stream().allMatch(node -> node.votes() || !ring.isMember(node.name()));
        }
    }

    /**
     * Returns whether the node can lose its data without losing an acknowledged write. If so, counts it as lacking
     * data.
     */
    private boolean tryReserveLoss(final SimulatedNode node) {
        noteRegainedVotes();
        if (!isBootstrapped || hasMadeMistake || !node.votes() || lackingData.size() >= maxLostStores.getAsInt()) {
            return false;
        }
        lackingData.add(node);
        return true;
    }

    private static <T> T any(final List<T> all, final SeededRandom random) {
        return all.get(random.below(all.size()));
    }

    /** Routes that go down and up repeatedly. */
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
