package io.quorate.testkit.simulation;

import io.quorate.node.internal.MemberChange;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingState;
import io.quorate.testkit.internal.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The ring source, and the commands that change its members. The nodes learn each new ring one after the other. A
 * command keeps no state of its own: it knows only what the source and the nodes report. So it can be killed at any
 * point, and several can run at once.
 *
 * <p><b>Threads.</b> The simulation thread.
 */
final class SimulatedRing {

    private static final double SHORTEST_LEARN_NS = 1e6;
    private static final double LONGEST_LEARN_NS = 2e9;
    private static final long MIN_POLL_NS = 5_000_000;
    private static final long MAX_POLL_NS = 300_000_000;
    private static final double SHORTEST_PUBLISH_NS = 1e6;
    private static final double LONGEST_PUBLISH_NS = 2e9;
    private static final int MAX_WEIGHT = 3;
    private static final int WRONG_WEIGHT = 4;
    private static final int MAX_COMMANDS = 3;
    private static final int UNDO_ONE_OF = 8;
    private static final int KILL_ONE_OF = 4;

    private final SimulatedWorld world;
    private final List<SimulatedNode> nodes;
    private final int minMembers;
    private final PlantedBug bug;
    private RingState ring;
    private long changes;
    /** The correct ring, while an operator's mistake has replaced it. */
    private @Nullable RingState correctRing;

    SimulatedRing(
            final SimulatedWorld world, final List<SimulatedNode> nodes, final int minMembers, final PlantedBug bug) {
        this.world = world;
        this.nodes = nodes;
        this.ring = nodes.get(0).ringState().withRoster(null).withCluster(null).reportedBy(null);
        // No change may leave less than a majority of the replicas, however small the quorums are.
        final int majority =
                RingFingerprint.parse(String.valueOf(ring.fingerprintText())).replicationFactor() / 2 + 1;
        this.minMembers = Math.max(minMembers, majority);
        this.bug = bug;
    }

    RingState ring() {
        return ring;
    }

    /** The number of members. During a change, the smaller of the old and the new count. */
    int fewestMembers() {
        final int present = ring.nodes().size();
        return ring.former().isEmpty()
                ? present
                : Math.min(present, ring.former().size());
    }

    /** How many membership changes have finished. */
    long changeCount() {
        return changes;
    }

    boolean isMember(final String name) {
        return isIn(ring.nodes(), name) || isIn(ring.former(), name);
    }

    /** Whether the change that is under way adds this member. */
    boolean isBeingAdded(final String name) {
        return !ring.former().isEmpty() && !isIn(ring.former(), name) && isIn(ring.nodes(), name);
    }

    private static boolean isIn(final List<NodeDescriptor> members, final String name) {
        return members.stream().anyMatch(member -> member.name().equals(name));
    }

    /** Whether every running node serves the current ring, and no change is under way. */
    boolean isSettled() {
        return correctRing == null
                && ring.former().isEmpty()
                && nodes.stream().allMatch(node -> !node.isUp() || node.epoch() == ring.epoch());
    }

    /** Publishes a ring, unless another one was published since the command read the source. */
    private boolean publish(final RingState successor, final SeededRandom random) {
        final long epoch = ring.epoch() + 1;
        // Commands refuse a source that the nodes contradict.
        if (correctRing != null || (successor.epoch() != epoch && bug != PlantedBug.DRIVERS_UNCHECKED)) {
            return false;
        }
        makeCurrent(withEpoch(successor, epoch), random);
        return true;
    }

    private static RingState withEpoch(final RingState state, final long epoch) {
        return new RingState(false, epoch, null, state.members(), state.former(), state.fingerprintText(), 0, null);
    }

    /** Rolls the source back to an earlier ring. Running nodes do not notice. */
    void rollBackTo(final RingState earlier) {
        correctRing = ring;
        ring = earlier;
    }

    /** Recreates the ring by hand, with a higher epoch and one wrong weight. */
    void createWithOtherWeights(final SeededRandom random) {
        final List<NodeDescriptor> members = new ArrayList<>(ring.nodes());
        final int which = random.below(members.size());
        members.set(which, members.get(which).withWeight(members.get(which).weight() + WRONG_WEIGHT));
        correctRing = ring;
        makeCurrent(MemberChange.finish(MemberChange.begin(ring, members, 0), 0), random);
    }

    /** Restores the correct ring. If the wrong ring had a higher epoch, the correct one gets a higher one still. */
    void endMistake(final SeededRandom random) {
        final RingState right = Objects.requireNonNull(correctRing);
        correctRing = null;
        makeCurrent(ring.epoch() > right.epoch() ? withEpoch(right, ring.epoch() + 1) : right, random);
    }

    private void makeCurrent(final RingState next, final SeededRandom random) {
        ring = next;
        world.trace(TraceType.EPOCH, "ring", next.epoch());
        world.note(() -> "the ring of epoch " + next.epoch() + " has members " + names(next.nodes()) + ", before "
                + names(next.former()));
        final double longestNs = random.logUniform(SHORTEST_LEARN_NS, LONGEST_LEARN_NS);
        for (final SimulatedNode node : nodes) {
            world.after((long) (longestNs * random.fraction()), () -> node.learn(ring));
        }
    }

    private static List<String> names(final List<NodeDescriptor> members) {
        return members.stream().map(node -> node.name() + '*' + node.weight()).toList();
    }

    /** Raises the epoch, with the same members. */
    void raise(final SeededRandom random) {
        publish(MemberChange.begin(ring, ring.nodes(), 0), random);
        publish(MemberChange.undo(ring, 0), random);
    }

    /**
     * Begins a membership change, unless one is under way. Some nodes and clients may not know of the previous change
     * yet.
     */
    boolean change(final SeededRandom random) {
        if (correctRing != null || !ring.former().isEmpty()) {
            return false;
        }
        final List<NodeDescriptor> members = new ArrayList<>(ring.nodes());
        final List<NodeDescriptor> outside = new ArrayList<>();
        for (final SimulatedNode node : nodes) {
            if (!isIn(members, node.name())) {
                outside.add(node.descriptor());
            }
        }
        final int kind = random.below(4);
        final int which = random.below(members.size());
        if (kind <= 1 && !outside.isEmpty()) {
            final NodeDescriptor joins = outside.get(random.below(outside.size()));
            if (kind == 0) {
                members.add(joins);
            } else {
                members.set(which, joins);
            }
        } else if (kind == 2 && members.size() > minMembers) {
            members.remove(which);
        } else {
            members.set(which, members.get(which).withWeight(1 + random.below(MAX_WEIGHT)));
        }
        if (members.equals(ring.nodes())) {
            return false;
        }
        final RingState changing = MemberChange.begin(ring, members, 0);
        afterPause(random, () -> {
            if (publish(changing, random)) {
                final int commands = 1 + random.below(MAX_COMMANDS);
                for (int i = 0; i < commands; i++) {
                    readSource(random, random.below(UNDO_ONE_OF) == 0);
                }
            }
        });
        return true;
    }

    /** Delays a command between reading the ring and acting on it, so that other events can intervene. */
    private void afterPause(final SeededRandom random, final Runnable action) {
        world.after((long) random.logUniform(SHORTEST_PUBLISH_NS, LONGEST_PUBLISH_NS), action);
    }

    /** A command's first step: it reads the source. */
    private void readSource(final SeededRandom random, final boolean undoes) {
        world.after(random.between(MIN_POLL_NS, MAX_POLL_NS), () -> {
            final RingState seen = ring;
            if (correctRing == null && !seen.former().isEmpty()) {
                askNodes(seen, undoes, random);
            }
        });
    }

    /** A command's second step: it asks the nodes, and publishes the next ring if their answers allow it. */
    private void askNodes(final RingState seen, final boolean undoes, final SeededRandom random) {
        final Map<String, RingState> served = new TreeMap<>();
        for (final SimulatedNode node : nodes) {
            if (node.isUp() && node.followsRing()) {
                served.put(node.name(), node.ringState());
            }
        }
        final List<String> waiting = MemberChange.waitsFor(seen, served, bug == PlantedBug.MOVE_READS_A_MAJORITY);
        world.note(() -> "the change of epoch " + seen.epoch() + " waits for " + waiting);
        final boolean ends = undoes || bug == PlantedBug.MOVE_NOT_AWAITED || waiting.isEmpty();
        afterPause(random, () -> {
            // A killed command is restarted sooner or later, and reads the source again.
            final boolean isKilled = random.below(KILL_ONE_OF) == 0;
            if (ends && !isKilled) {
                final RingState next = undoes ? MemberChange.undo(seen, 0) : MemberChange.finish(seen, 0);
                changes += publish(next, random) && !undoes ? 1 : 0;
            } else {
                readSource(random, undoes);
            }
        });
    }
}
