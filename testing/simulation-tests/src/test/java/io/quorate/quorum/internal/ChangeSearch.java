package io.quorate.quorum.internal;

import io.quorate.quorum.internal.ModelOperation.Decided;
import io.quorate.quorum.internal.ModelOperation.Kind;
import io.quorate.quorum.internal.ModelOperation.Placement;
import java.util.ArrayList;
import java.util.List;

/**
 * Goes through every order in which one of three replicas is replaced while two operations on one key are under way: at most one put, and gets.
 *
 * <p>The operations are the real machines. The rest is the protocol of a change of members in a few lines: the changing ring is published, nodes take
 * it over, the new replica pulls, the final ring is published. The replaced replica may die at any moment. Clients may know any ring that was ever
 * published.
 */
final class ChangeSearch {

    /*
     * A state is two longs. First, per operation: 16 bits for the number of its state, and 2 bits for its ring; then 2 bits per node for the ring that it
     * serves, and 2 bits for the published one. Second: 1 bit per operation, node and phase for a request under way; 1 bit per node for whether it holds the
     * put's version; 2 bits for which operation was over before the other began; 3 bits for the nodes that were pulled from; 1 bit each for whether the
     * replaced node has dropped its data, and is dead.
     *
     * What is left out:
     * - An answer arrives at once. One that is late only delays what its operation does next, and requests can be late anyway.
     * - What an operation has sent, and does not wait for any more, arrives nowhere. It would only bring a version, of which the same operation has sent
     *   more, to one more node.
     */
    enum Bug {
        NONE,
        /** While members change, only the new replicas count. */
        NEW_QUORUM_ONLY,
        /** While members change, only the old replicas count. */
        OLD_QUORUM_ONLY,
        /** Nodes serve requests of older rings. */
        NO_FENCE,
        /** The new replica pulls before all nodes have taken over the changing ring. */
        PULL_BEFORE_FENCE,
        /** The new replica pulls from fewer nodes than a quorum. */
        PULL_FROM_ONE,
        FINAL_RING_BEFORE_PULL,
        /** The replaced node drops its data while it still serves the changing ring. */
        DROP_BEFORE_REFUSING
    }

    /** An order of events after which something is wrong. */
    static final class Found extends RuntimeException {
        private static final long serialVersionUID = 1;

        Found(final String message) {
            super(message);
        }
    }

    private record Event(String subject, String verb, String object) {
        @Override
        public String toString() {
            return (subject + ' ' + verb + ' ' + object).strip();
        }
    }

    private static final int OPERATIONS = 2;
    private static final int NODES = 4;
    private static final String[] NODE_NAMES = {"A", "B", "C", "D"};
    /** The replica that is replaced, and the one that takes its place. */
    private static final int C = 2;

    private static final int D = 3;
    private static final int QUORUM = 2;
    private static final int OLD = 0;
    private static final int CHANGING = 1;
    private static final int FINAL = 2;
    private static final String[] RING_NAMES = {"the old ring", "the changing ring", "the final ring"};
    /** The nodes behind the replicas of each ring: the new ones first, then those that are only old ones. */
    private static final int[][] NODE_AT = {{0, 1, C}, {0, 1, D, C}, {0, 1, D}};

    private static final int OLD_REPLICAS = 0b0111;
    private static final int NEW_REPLICAS = 0b1011;

    private static final int STATE_BITS = 16;
    private static final int RING_BITS = 2;
    private static final int RING_MASK = 3;
    private static final int RING_SHIFT = OPERATIONS * STATE_BITS;
    private static final int NODE_SHIFT = RING_SHIFT + OPERATIONS * RING_BITS;
    private static final int PUBLISHED_SHIFT = NODE_SHIFT + NODES * RING_BITS;

    private static final int HELD_SHIFT = OPERATIONS * NODES * 2;
    private static final int ORDER_SHIFT = HELD_SHIFT + NODES;
    private static final int PULLED_SHIFT = ORDER_SHIFT + OPERATIONS;
    private static final long DROPPED = 1L << (PULLED_SHIFT + D);
    private static final long DEAD = DROPPED << 1;
    private static final int MAX_DEPTH = 200;

    private final Bug bug;
    private final ModelOperation[] operations;
    private final String[] names = new String[OPERATIONS];
    private final StateSet seen = new StateSet();
    /** The events that led here. Texts are joined only for a report, since a search has millions of events. */
    private final Event[] trace = new Event[MAX_DEPTH];
    /** The state that is being visited: decided operations do not change in those that follow. */
    private long current;

    /** With N = 3 and R = W = 2. */
    ChangeSearch(final Bug bug, final Kind... kinds) {
        this.bug = bug;
        this.operations = new ModelOperation[kinds.length];
        // Ranks in the changing ring: A, B, D, C.
        final int present = bug == Bug.OLD_QUORUM_ONLY ? 0b1011 : 0b0111;
        final int former = bug == Bug.NEW_QUORUM_ONLY ? 0b0111 : 0b1011;
        final List<Placement> rings =
                List.of(new Placement(3, 0, 0), new Placement(NODES, present, former), new Placement(3, 0, 0));
        final ModelVersions versions = new ModelVersions(0);
        for (int i = 0; i < kinds.length; i++) {
            names[i] = kinds[i] + " " + i;
            final int writer = kinds[i] == Kind.GET ? 0 : 1;
            operations[i] = new ModelOperation(
                    new ModelOperation.Setting(kinds[i], writer, 3, QUORUM, QUORUM, false, versions), rings);
        }
    }

    /**
     * Searches everything.
     *
     * @return the number of states
     * @throws Found at the first thing that is wrong
     */
    long run() {
        visit(0, 0, 0);
        return seen.size();
    }

    private void next(final long a, final long b, final int depth, final Event event) {
        trace[depth] = event;
        visit(a, b, depth + 1);
    }

    /** Leaves out what cannot matter any more, so that fewer states differ. */
    private void visit(final long full, final long allBits, final int depth) {
        long a = full;
        long b = allBits;
        if ((b & DEAD) != 0) {
            a = withRing(a, C, FINAL);
            b = (b | DROPPED) & ~held(C);
            for (int i = 0; i < OPERATIONS; i++) {
                b &= ~(request(i, C, ModelOperation.READ) | request(i, C, ModelOperation.STORE));
            }
        }
        if (published(a) == FINAL) {
            b &= ~(pulled(0) | pulled(1) | pulled(C));
        }
        if (seen.add(a, b)) {
            follow(a, b, depth);
        }
    }

    private void follow(final long a, final long b, final int depth) {
        checkQuorums(a, b, depth);
        change(a, b, depth);
        for (int i = 0; i < operations.length; i++) {
            final int state = state(a, i);
            if (state == ModelOperation.NOT_BEGUN) {
                begin(i, a, b, depth);
                continue;
            }
            for (int node = 0; node < NODES; node++) {
                handle(i, node, ModelOperation.READ, a, b, depth);
                handle(i, node, ModelOperation.STORE, a, b, depth);
            }
            if (operations[i].isPatient(state)) {
                step(i, ModelOperation.TICK, a, b, depth, "loses", "patience");
            }
            if (operations[i].awaitsRing(state)) {
                restart(i, a, b, depth);
            }
        }
    }

    // ---- the change of members

    private void change(final long a, final long b, final int depth) {
        final int published = published(a);
        if (published == OLD) {
            // The new node knows no other ring.
            next(
                    withRing(withPublished(a, CHANGING), D, CHANGING),
                    b,
                    depth,
                    new Event(RING_NAMES[CHANGING], "is published", ""));
        }
        for (int node = 0; node < NODES; node++) {
            for (int ring = ringOf(a, node) + 1; isAlive(b, node) && ring <= published; ring++) {
                next(withRing(a, node, ring), b, depth, new Event(NODE_NAMES[node], "serves", RING_NAMES[ring]));
            }
        }
        if ((b & DEAD) == 0) {
            next(a, b | DEAD, depth, new Event("C", "dies", ""));
        }
        if (published == CHANGING && (bug == Bug.PULL_BEFORE_FENCE || isFenced(a, b))) {
            for (int source = 0; source < D; source++) {
                if ((b & pulled(source)) == 0 && isAlive(b, source)) {
                    final long copied = (b & held(source)) == 0 ? b : b | held(D);
                    next(a, copied | pulled(source), depth, new Event("D", "pulls from", NODE_NAMES[source]));
                }
            }
        }
        final int sources = Long.bitCount(b & (pulled(0) | pulled(1) | pulled(C)));
        final int needed = bug == Bug.FINAL_RING_BEFORE_PULL ? 0 : bug == Bug.PULL_FROM_ONE ? 1 : QUORUM;
        if (published == CHANGING && sources >= needed) {
            next(withPublished(a, FINAL), b, depth, new Event(RING_NAMES[FINAL], "is published", ""));
        }
        // Not as soon as the final ring is published: a get in the changing ring may still count on it.
        final boolean mayDrop = ringOf(a, C) == FINAL || (published == FINAL && bug == Bug.DROP_BEFORE_REFUSING);
        if (mayDrop && (b & DROPPED) == 0) {
            next(a, (b | DROPPED) & ~held(C), depth, new Event("C", "drops", "its data"));
        }
    }

    /** Whether every node that is alive serves the changing ring. */
    private static boolean isFenced(final long a, final long b) {
        for (int node = 0; node < NODES; node++) {
            if (isAlive(b, node) && ringOf(a, node) == OLD) {
                return false;
            }
        }
        return true;
    }

    private static boolean isAlive(final long b, final int node) {
        return node != C || (b & DEAD) == 0;
    }

    private static long withRing(final long a, final int node, final int ring) {
        final int shift = NODE_SHIFT + node * RING_BITS;
        return (a & ~((long) RING_MASK << shift)) | (long) ring << shift;
    }

    private boolean refuses(final long a, final int node, final int ring) {
        return ringOf(a, node) > ring && bug != Bug.NO_FENCE;
    }

    // ---- operations

    private void begin(final int i, final long a, final long b, final int depth) {
        long order = b;
        for (int other = 0; other < operations.length; other++) {
            if (operations[other].isDecided(state(a, other))) {
                order |= before(other);
            }
        }
        for (int ring = 0; ring <= published(a); ring++) {
            final long known = withOperationRing(a, i, ring);
            step(i, ModelOperation.beginIn(ring), known, order, depth, "begins in", RING_NAMES[ring]);
        }
    }

    /** It was refused, and starts again in a newer ring. */
    private void restart(final int i, final long a, final long b, final int depth) {
        for (int ring = operationRing(a, i) + 1; ring <= published(a); ring++) {
            final long moved = withOperationRing(a, i, ring);
            step(i, ModelOperation.restartIn(ring), moved, quiet(i, b), depth, "starts again in", RING_NAMES[ring]);
        }
    }

    /** What it has sent is not waited for any more. */
    private static long quiet(final int i, final long b) {
        return b & ~(((1L << (2 * NODES)) - 1) << (i * 2 * NODES));
    }

    /** A node takes a request and answers it. */
    private void handle(final int i, final int node, final int round, final long a, final long b, final int depth) {
        final long request = request(i, node, round);
        // A put in its second phase does not look at answers to the first.
        final boolean isOver = round == ModelOperation.READ && operations[i].isStoring(state(a, i));
        if ((b & request) == 0 || !isAlive(b, node) || isOver) {
            return;
        }
        final int replica = replicaOf(operationRing(a, i), node);
        final String where = NODE_NAMES[node];
        if (refuses(a, node, operationRing(a, i))) {
            step(i, ModelOperation.refusal(replica, round), a, b & ~request, depth, "is refused at", where);
        } else if (round == ModelOperation.READ) {
            final int content = (b & held(node)) == 0 ? 0 : 1;
            step(i, ModelOperation.reply(replica, round, content), a, b & ~request, depth, "reads at", where);
        } else {
            final long stored = (b & ~request) | held(node);
            step(i, ModelOperation.reply(replica, round, 0), a, stored, depth, "is stored at", where);
        }
    }

    private void step(
            final int i,
            final int event,
            final long a,
            final long b,
            final int depth,
            final String verb,
            final String object) {
        final ModelOperation operation = operations[i];
        final int step = operation.step(state(a, i), event);
        final int after = ModelOperation.stateOf(step);
        if (after >= 1 << STATE_BITS) {
            throw new AssertionError("more states of one operation than " + STATE_BITS + " bits can number");
        }
        final int[] nodes = NODE_AT[operationRing(a, i)];
        long sent = b;
        for (int bit = 0; bit < 2 * nodes.length; bit++) {
            if ((ModelOperation.sendsOf(step) & (1 << bit)) != 0) {
                sent |= request(i, nodes[bit / 2], bit % 2);
            }
        }
        final long shift = (long) i * STATE_BITS;
        final long changed = (a & ~(((1L << STATE_BITS) - 1) << shift)) | (long) after << shift;
        trace[depth] = new Event(names[i], verb, object);
        if (operation.isDecided(after)) {
            checkDecision(i, operation.decided(after), sent, depth + 1);
            sent = quiet(i, sent);
        }
        visit(changed, sent, depth + 1);
    }

    private static int replicaOf(final int ring, final int node) {
        for (int replica = 0; replica < NODE_AT[ring].length; replica++) {
            if (NODE_AT[ring][replica] == node) {
                return replica;
            }
        }
        return -1;
    }

    // ---- what is checked

    /** A get that misses a version which was acknowledged or read before it began. */
    private void checkDecision(final int i, final Decided decided, final long b, final int depth) {
        if (operations[i].setting().kind() != Kind.GET
                || decided.decision() != Decision.OK
                || decided.found() != ModelVersions.ABSENT) {
            return;
        }
        for (int other = 0; other < operations.length; other++) {
            if (other != i && (b & before(other)) != 0 && shows(other)) {
                throw found(depth, names[i] + " misses what " + names[other] + " has shown");
            }
        }
    }

    /** Whoever reads from now on must meet what was acknowledged or read, whatever ring he knows. */
    private void checkQuorums(final long a, final long b, final int depth) {
        current = a;
        boolean shown = false;
        for (int i = 0; i < operations.length; i++) {
            shown |= shows(i);
        }
        for (int ring = 0; shown && ring <= published(a); ring++) {
            int without = 0;
            for (int node = 0; node < NODES; node++) {
                without |= isAlive(b, node) && !refuses(a, node, ring) && (b & held(node)) == 0 ? 1 << node : 0;
            }
            final boolean missesOld = Integer.bitCount(without & OLD_REPLICAS) >= QUORUM;
            final boolean missesNew = Integer.bitCount(without & NEW_REPLICAS) >= QUORUM;
            if (ring == OLD ? missesOld : ring == FINAL ? missesNew : missesOld && missesNew) {
                throw found(depth, "a read in " + RING_NAMES[ring] + " can miss what was acknowledged or read");
            }
        }
    }

    private boolean shows(final int i) {
        final int state = state(current, i);
        if (!operations[i].isDecided(state)) {
            return false;
        }
        final Decided decided = operations[i].decided(state);
        return decided.decision() == Decision.OK
                && (operations[i].setting().kind() != Kind.GET || decided.found() != ModelVersions.ABSENT);
    }

    private Found found(final int depth, final String what) {
        final List<String> lines = new ArrayList<>();
        lines.add(what);
        for (int i = 0; i < depth; i++) {
            lines.add((i + 1) + ". " + trace[i]);
        }
        return new Found(String.join(System.lineSeparator() + "  ", lines));
    }

    // ---- bits

    private static int state(final long a, final int i) {
        return (int) (a >>> (i * STATE_BITS)) & ((1 << STATE_BITS) - 1);
    }

    private static int operationRing(final long a, final int i) {
        return (int) (a >>> (RING_SHIFT + i * RING_BITS)) & RING_MASK;
    }

    private static long withOperationRing(final long a, final int i, final int ring) {
        final int shift = RING_SHIFT + i * RING_BITS;
        return (a & ~((long) RING_MASK << shift)) | (long) ring << shift;
    }

    private static int ringOf(final long a, final int node) {
        return (int) (a >>> (NODE_SHIFT + node * RING_BITS)) & RING_MASK;
    }

    private static int published(final long a) {
        return (int) (a >>> PUBLISHED_SHIFT) & RING_MASK;
    }

    private static long withPublished(final long a, final int ring) {
        return (a & ~((long) RING_MASK << PUBLISHED_SHIFT)) | (long) ring << PUBLISHED_SHIFT;
    }

    private static long held(final int node) {
        return 1L << (HELD_SHIFT + node);
    }

    private static long pulled(final int node) {
        return 1L << (PULLED_SHIFT + node);
    }

    /** Set for an operation that was over before the other one began. */
    private static long before(final int i) {
        return 1L << (ORDER_SHIFT + i);
    }

    private static long request(final int i, final int node, final int round) {
        return 1L << ((i * NODES + node) * 2 + round);
    }
}
