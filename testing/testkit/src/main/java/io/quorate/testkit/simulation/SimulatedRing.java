package io.quorate.testkit.simulation;

import io.quorate.node.MemberChange;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingState;
import io.quorate.testkit.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Where the nodes learn their ring from, one after the other, and the commands that change the members. A command knows of a change only what this
 * source and the nodes say. So it can be killed anywhere, and several can run at once.
 *
 * <p><b>Threads.</b> The world's.
 */
final class SimulatedRing {

    private static final double SHORTEST_LEARN_NS = 1e6;
    private static final double LONGEST_LEARN_NS = 2e9;
    private static final long SHORTEST_LOOK_NS = 5_000_000;
    private static final long LONGEST_LOOK_NS = 300_000_000;
    private static final double SHORTEST_PUBLISH_NS = 1e6;
    private static final double LONGEST_PUBLISH_NS = 2e9;
    private static final int MOST_WEIGHT = 3;
    private static final int WRONG_WEIGHT = 4;
    private static final int MOST_COMMANDS = 3;
    private static final int UNDO_ONE_OF = 8;
    private static final int KILL_ONE_OF = 4;

    private final SimulatedWorld world;
    private final List<SimulatedNode> nodes;
    private final int fewestAllowed;
    private final PlantedBug bug;
    private RingState ring;
    private long changes;
    /** The true ring, while an operator has put another one in force. */
    private @Nullable RingState hidden;

    SimulatedRing(
            final SimulatedWorld world,
            final List<SimulatedNode> nodes,
            final int fewestAllowed,
            final PlantedBug bug) {
        this.world = world;
        this.nodes = nodes;
        this.ring = nodes.get(0).ringState().withRoster(null).withCluster(null).reportedBy(null);
        // No change may leave less than a majority of the replicas, however small the quorums are.
        final int majority =
                RingFingerprint.parse(String.valueOf(ring.fingerprintText())).replicationFactor() / 2 + 1;
        this.fewestAllowed = Math.max(fewestAllowed, majority);
        this.bug = bug;
    }

    RingState ring() {
        return ring;
    }

    /** How many members there are; of those before and after a change that is under way, the fewer. */
    int fewestMembers() {
        final int present = ring.nodes().size();
        return ring.former().isEmpty()
                ? present
                : Math.min(present, ring.former().size());
    }

    /** How many changes of members have ended. */
    long changeCount() {
        return changes;
    }

    boolean isMember(final String name) {
        return isIn(ring.nodes(), name) || isIn(ring.former(), name);
    }

    private static boolean isIn(final List<NodeDescriptor> members, final String name) {
        return members.stream().anyMatch(member -> member.name().equals(name));
    }

    /** Whether every node that is up serves the ring in force, and no change is under way. */
    boolean isSettled() {
        return hidden == null
                && ring.former().isEmpty()
                && nodes.stream().allMatch(node -> !node.isUp() || node.epoch() == ring.epoch());
    }

    /** Puts a ring in force, unless another one has come since its maker looked. The nodes learn of it one after the other. */
    private boolean publish(final RingState successor, final SeededRandom random) {
        final long epoch = ring.epoch() + 1;
        // Commands refuse a source that the nodes contradict.
        if (hidden != null || (successor.epoch() != epoch && bug != PlantedBug.DRIVERS_UNCHECKED)) {
            return false;
        }
        putInForce(withEpoch(successor, epoch), random);
        return true;
    }

    private static RingState withEpoch(final RingState state, final long epoch) {
        return new RingState(false, epoch, null, state.members(), state.former(), state.fingerprintText(), 0, null);
    }

    /** The source shows an earlier ring. Running nodes take no notice. */
    void goBackTo(final RingState earlier) {
        hidden = ring;
        ring = earlier;
    }

    /** The ring is created again by hand, with a higher epoch and one weight that is wrong. */
    void createWithOtherWeights(final SeededRandom random) {
        final List<NodeDescriptor> members = new ArrayList<>(ring.nodes());
        final int which = random.below(members.size());
        members.set(which, members.get(which).withWeight(members.get(which).weight() + WRONG_WEIGHT));
        hidden = ring;
        putInForce(MemberChange.finish(MemberChange.begin(ring, members, 0), 0), random);
    }

    /** Puts the true ring in force again; with a higher epoch if the wrong one had a higher one. */
    void endSlip(final SeededRandom random) {
        final RingState right = Objects.requireNonNull(hidden);
        hidden = null;
        putInForce(ring.epoch() > right.epoch() ? withEpoch(right, ring.epoch() + 1) : right, random);
    }

    private void putInForce(final RingState next, final SeededRandom random) {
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

    /** Begins to change the members, unless another change is under way. Some nodes and clients may not know of the last one yet. */
    boolean change(final SeededRandom random) {
        if (hidden != null || !ring.former().isEmpty()) {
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
        } else if (kind == 2 && members.size() > fewestAllowed) {
            members.remove(which);
        } else {
            members.set(which, members.get(which).withWeight(1 + random.below(MOST_WEIGHT)));
        }
        if (members.equals(ring.nodes())) {
            return false;
        }
        final RingState changing = MemberChange.begin(ring, members, 0);
        afterPause(random, () -> {
            if (publish(changing, random)) {
                final int commands = 1 + random.below(MOST_COMMANDS);
                for (int i = 0; i < commands; i++) {
                    look(random, random.below(UNDO_ONE_OF) == 0);
                }
            }
        });
        return true;
    }

    /** Between a look at the ring and what follows from it, much can happen. */
    private void afterPause(final SeededRandom random, final Runnable action) {
        world.after((long) random.logUniform(SHORTEST_PUBLISH_NS, LONGEST_PUBLISH_NS), action);
    }

    /** A command reads the source, if it has not been killed. */
    private void look(final SeededRandom random, final boolean undoes) {
        world.after(random.between(SHORTEST_LOOK_NS, LONGEST_LOOK_NS), () -> {
            final RingState seen = ring;
            if (hidden == null && !seen.former().isEmpty()) {
                ask(seen, undoes, random);
            }
        });
    }

    /** Then it asks the nodes, and publishes what follows from their answers. */
    private void ask(final RingState seen, final boolean undoes, final SeededRandom random) {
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
            // Somebody starts a killed command again, sooner or later, which then looks anew.
            final boolean isKilled = random.below(KILL_ONE_OF) == 0;
            if (ends && !isKilled) {
                final RingState next = undoes ? MemberChange.undo(seen, 0) : MemberChange.finish(seen, 0);
                changes += publish(next, random) && !undoes ? 1 : 0;
            } else {
                look(random, undoes);
            }
        });
    }
}
