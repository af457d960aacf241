package io.quorate.quorum.internal;

import io.quorate.quorum.internal.ModelOperation.Decided;
import io.quorate.quorum.internal.ModelOperation.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * Goes through every order in which one replica loses its store and gets it back while a few operations on one key are under way: at most one put,
 * and gets.
 *
 * <p>The operations are the real machines. The rest is the protocol of {@code docs/internals/sync-before-vote.md} in a few lines: a new store fences the
 * other replicas, takes stores, pulls from them, and votes. Requests carry the number that their operation knows of the replica.
 */
final class RebuildSearch {

    /*
     * A state is two longs. First: 12 bits per operation, the number of its state; 3 bits per operation, of which replicas it knows the number
     * after the fence, or the new store; 3 bits per operation, where a store from before its last restart is under way; 6 bits, how far the
     * rebuild is. Second: 3 bits per operation, replica and phase, what is under way; 1 bit per replica, whether it holds the put's version;
     * 6 bits, which operation was over before which began.
     *
     * A store from before a restart that carries an old number can be forgotten as soon as its replica refuses that number.
     */
    enum Bug {
        NONE,
        /** Nobody refuses anything. */
        NO_FENCE,
        FENCE_AFTER_PULL,
        /** An operation that is refused learns the number and sends again, but keeps the acks that it has. */
        OLD_ACKS_COUNT,
        VOTE_WHILE_JOINING
    }

    /** An order of events after which something is wrong. */
    static final class Found extends RuntimeException {
        private static final long serialVersionUID = 1;

        Found(final String message) {
            super(message);
        }
    }

    private static final int N = 3;
    /** The replica that loses its store. */
    private static final int J = 2;

    private static final int MAX_OPERATIONS = 3;
    private static final int STATE_BITS = 12;
    private static final int KNOWN_SHIFT = MAX_OPERATIONS * STATE_BITS;
    private static final int LATE_SHIFT = KNOWN_SHIFT + MAX_OPERATIONS * N;
    private static final int REBUILD_SHIFT = LATE_SHIFT + MAX_OPERATIONS * N;
    private static final long LOST = 1L << REBUILD_SHIFT;
    private static final long FENCED = LOST << 1;
    private static final long PULLED = FENCED << J;
    private static final long VOTES = PULLED << J;
    private static final int MESSAGE_BITS = 3;
    private static final int MESSAGE_MASK = 7;
    private static final int HELD_SHIFT = MAX_OPERATIONS * N * 2 * MESSAGE_BITS;
    private static final int ORDER_SHIFT = HELD_SHIFT + N;
    private static final int NOTHING = 0;
    private static final int REQUEST = 1;
    private static final int ANSWER = 2;
    private static final int REFUSAL = 4;
    private static final int MAX_DEPTH = 200;
    private static final int[][] IN_PLACE = {{0, 1, 2}};

    private final Bug bug;
    private final ModelOperation[] operations;
    private final StateSet seen = new StateSet();
    private final String[] trace = new String[MAX_DEPTH];

    /** With R = W = 2. */
    RebuildSearch(final Bug bug, final Kind... kinds) {
        this.bug = bug;
        this.operations = new ModelOperation[kinds.length];
        final ModelVersions versions = new ModelVersions(0);
        for (int i = 0; i < kinds.length; i++) {
            final int writer = kinds[i] == Kind.GET ? 0 : 1;
            operations[i] = new ModelOperation(
                    new ModelOperation.Setting(kinds[i], writer, N, 2, 2, false, versions), IN_PLACE);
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

    private void next(final long a, final long b, final int depth, final String event) {
        trace[depth] = event;
        visit(a, b, depth + 1);
    }

    private void visit(final long a, final long b, final int depth) {
        if (!seen.add(a, b)) {
            return;
        }
        checkQuorums(a, b, depth);
        rebuild(a, b, depth);
        for (int i = 0; i < operations.length; i++) {
            final int state = state(a, i);
            if (state == ModelOperation.NOT_BEGUN) {
                begin(i, a, b, depth);
            } else {
                for (int replica = 0; replica < N; replica++) {
                    late(i, replica, a, b, depth);
                    if (!operations[i].isDecided(state)) {
                        message(i, replica, ModelOperation.READ, a, b, depth);
                        message(i, replica, ModelOperation.STORE, a, b, depth);
                    }
                }
                if (operations[i].isPatient(state)) {
                    step(i, ModelOperation.TICK, a, b, depth, "patience is over");
                }
                if (operations[i].awaitsRing(state)) {
                    restart(i, a, b, depth);
                }
            }
        }
    }

    // ---- the store that is lost

    private void rebuild(final long a, final long b, final int depth) {
        if ((a & LOST) == 0) {
            next(forgetLate(a, J) | LOST, b & ~held(J), depth, "J loses its store");
            return;
        }
        for (int x = 0; x < J; x++) {
            final boolean fenced = (a & FENCED << x) != 0;
            final boolean pulled = (a & PULLED << x) != 0;
            if (!fenced && (bug != Bug.FENCE_AFTER_PULL || pulled)) {
                next(forgetLate(a, x) | FENCED << x, b, depth, "J fences " + x);
            }
            if (!pulled && (fenced || bug == Bug.FENCE_AFTER_PULL)) {
                next(a | PULLED << x, (b & held(x)) != 0 ? b | held(J) : b, depth, "J pulls from " + x);
            }
        }
        final long all = FENCED | FENCED << 1 | PULLED | PULLED << 1;
        if ((a & all) == all && (a & VOTES) == 0) {
            next(a | VOTES, b, depth, "J votes");
        }
    }

    /** Stores with an old number are refused from now on. */
    private long forgetLate(final long a, final int replica) {
        long left = a;
        for (int i = 0; i < operations.length && bug != Bug.NO_FENCE; i++) {
            left &= ~late(i, replica);
        }
        return left;
    }

    /** Whether a replica refuses the number that a client knew before it was fenced, or before its store was lost. */
    private static boolean hasNewNumber(final long a, final int replica) {
        return (a & (replica == J ? LOST : FENCED << replica)) != 0;
    }

    private boolean takesStores(final long a) {
        return (a & (FENCED | FENCED << 1)) == (FENCED | FENCED << 1) || bug == Bug.FENCE_AFTER_PULL;
    }

    // ---- operations

    /** Its client may or may not have heard of each new number. */
    private void begin(final int i, final long a, final long b, final int depth) {
        long order = b;
        for (int other = 0; other < operations.length; other++) {
            if (operations[other].isDecided(state(a, other))) {
                order |= before(other, i);
            }
        }
        for (int known = 0; known < 1 << N; known++) {
            if (isPossible(known, a)) {
                step(i, ModelOperation.begin(1), withKnown(a, i, known), order, depth, "begins, knows " + known);
            }
        }
    }

    /** To know of the new store late is no different from a request to it that takes long. */
    private static boolean isPossible(final int known, final long a) {
        for (int replica = 0; replica < J; replica++) {
            if ((known & 1 << replica) != 0 && !hasNewNumber(a, replica)) {
                return false;
            }
        }
        return (known & 1 << J) != 0 == hasNewNumber(a, J);
    }

    /** It starts again as soon as its client has heard of any new number. */
    private void restart(final int i, final long a, final long b, final int depth) {
        final int before = known(a, i);
        for (int known = before + 1; known < 1 << N; known++) {
            if ((known & before) == before && isPossible(known, a)) {
                long left = a;
                long sent = b;
                for (int replica = 0; replica < N; replica++) {
                    final boolean old = hasNewNumber(a, replica) && (before & 1 << replica) == 0;
                    if (under(b, i, replica, ModelOperation.STORE) == REQUEST && !old) {
                        left |= late(i, replica);
                    }
                    sent = with(sent, i, replica, ModelOperation.READ, NOTHING);
                    sent = with(sent, i, replica, ModelOperation.STORE, NOTHING);
                }
                step(i, ModelOperation.RESTART, withKnown(left, i, known), sent, depth, "starts again, knows " + known);
            }
        }
    }

    /** A store from before a restart, or of a decided operation, arrives. */
    private void late(final int i, final int replica, final long a, final long b, final int depth) {
        if ((a & late(i, replica)) != 0 && (replica != J || (a & LOST) == 0 || takesStores(a))) {
            next(a & ~late(i, replica), b | held(replica), depth, name(i) + " is stored late at " + replica);
        }
    }

    private void message(final int i, final int replica, final int round, final long a, final long b, final int depth) {
        final int message = under(b, i, replica, round);
        final long taken = with(b, i, replica, round, NOTHING);
        if (message == REQUEST) {
            handle(i, replica, round, a, b, depth);
        } else if (message == REFUSAL) {
            if (bug == Bug.OLD_ACKS_COUNT) {
                final int known = known(a, i) | 1 << replica;
                next(withKnown(a, i, known), with(b, i, replica, round, REQUEST), depth, name(i) + " asks again");
            } else {
                step(i, ModelOperation.refusal(replica, round), a, taken, depth, "is refused by " + replica);
            }
        } else if (message >= ANSWER) {
            step(i, ModelOperation.reply(replica, round, message - ANSWER), a, taken, depth, "hears " + replica);
        }
    }

    private void handle(final int i, final int replica, final int round, final long a, final long b, final int depth) {
        final boolean knows = (known(a, i) & 1 << replica) != 0;
        if (replica == J && (a & LOST) != 0) {
            if (!knows) {
                // The connection has broken.
                final long left = with(b, i, replica, round, NOTHING);
                step(i, ModelOperation.failure(replica, round), a, left, depth, "gives up " + replica);
                return;
            }
            final boolean votes = (a & VOTES) != 0 || (bug == Bug.VOTE_WHILE_JOINING && takesStores(a));
            if (round == ModelOperation.READ ? !votes : !takesStores(a)) {
                return;
            }
        } else if (hasNewNumber(a, replica) && !knows && bug != Bug.NO_FENCE) {
            next(a, with(b, i, replica, round, REFUSAL), depth, replica + " refuses " + name(i));
            return;
        }
        if (round == ModelOperation.READ) {
            final int content = (b & held(replica)) == 0 ? 0 : 1;
            next(a, with(b, i, replica, round, ANSWER + content), depth, name(i) + " is read at " + replica);
        } else {
            final long stored = with(b, i, replica, round, ANSWER) | held(replica);
            next(a, stored, depth, name(i) + " is stored at " + replica);
        }
    }

    private void step(
            final int i, final int event, final long a, final long b, final int depth, final String description) {
        final ModelOperation operation = operations[i];
        final int step = operation.step(state(a, i), event);
        final int after = ModelOperation.stateOf(step);
        if (after >= 1 << STATE_BITS) {
            throw new AssertionError("more states of one operation than " + STATE_BITS + " bits can number");
        }
        long sent = b;
        for (int bit = 0; bit < 2 * N; bit++) {
            if ((ModelOperation.sendsOf(step) & (1 << bit)) != 0) {
                sent = with(sent, i, bit / 2, bit % 2, REQUEST);
            }
        }
        final long shift = (long) i * STATE_BITS;
        long changed = (a & ~(((1L << STATE_BITS) - 1) << shift)) | (long) after << shift;
        trace[depth] = name(i) + ' ' + description;
        if (operation.isStoring(after)) {
            // What its first phase still hears changes nothing.
            for (int replica = 0; replica < N; replica++) {
                sent = with(sent, i, replica, ModelOperation.READ, NOTHING);
            }
        }
        if (operation.isDecided(after)) {
            checkDecision(i, operation.decided(after), a, sent, depth + 1);
            for (int replica = 0; replica < N; replica++) {
                final boolean old = hasNewNumber(a, replica) && (known(a, i) & 1 << replica) == 0;
                if (under(sent, i, replica, ModelOperation.STORE) == REQUEST && !(old && bug != Bug.NO_FENCE)) {
                    changed |= late(i, replica);
                }
                sent = with(sent, i, replica, ModelOperation.READ, NOTHING);
                sent = with(sent, i, replica, ModelOperation.STORE, NOTHING);
            }
        }
        visit(changed, sent, depth + 1);
    }

    // ---- what is checked

    /** A get that misses a version which was acknowledged or read before it began. */
    private void checkDecision(final int i, final Decided decided, final long a, final long b, final int depth) {
        if (operations[i].setting().kind() != Kind.GET
                || decided.decision() != Decision.OK
                || decided.found() != ModelVersions.ABSENT) {
            return;
        }
        for (int other = 0; other < operations.length; other++) {
            if ((b & before(other, i)) != 0 && shows(other, a)) {
                throw found(depth, name(i) + " misses what " + name(other) + " has shown");
            }
        }
    }

    /** Every read quorum of replicas that vote must meet what was acknowledged or read. */
    private void checkQuorums(final long a, final long b, final int depth) {
        boolean shown = false;
        for (int i = 0; i < operations.length; i++) {
            shown |= shows(i, a);
        }
        int without = 0;
        for (int replica = 0; replica < N; replica++) {
            final boolean votes = replica != J || (a & LOST) == 0 || (a & VOTES) != 0;
            without += votes && (b & held(replica)) == 0 ? 1 : 0;
        }
        if (shown && without >= 2) {
            throw found(depth, "a read quorum misses what was acknowledged or read");
        }
    }

    /** Whether an operation has told its caller that there is the put's version. */
    private boolean shows(final int i, final long a) {
        final int state = state(a, i);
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

    private String name(final int i) {
        return operations[i].setting().kind() + " " + i;
    }

    // ---- bits

    private static int state(final long a, final int i) {
        return (int) (a >>> (i * STATE_BITS)) & ((1 << STATE_BITS) - 1);
    }

    private static int known(final long a, final int i) {
        return (int) (a >>> (KNOWN_SHIFT + i * N)) & ((1 << N) - 1);
    }

    private static long withKnown(final long a, final int i, final int known) {
        final int shift = KNOWN_SHIFT + i * N;
        return (a & ~(((1L << N) - 1) << shift)) | (long) known << shift;
    }

    private static long late(final int i, final int replica) {
        return 1L << (LATE_SHIFT + i * N + replica);
    }

    private static long held(final int replica) {
        return 1L << (HELD_SHIFT + replica);
    }

    private static long before(final int first, final int second) {
        return 1L << (ORDER_SHIFT + first * (MAX_OPERATIONS - 1) + (second > first ? second - 1 : second));
    }

    private static int under(final long b, final int i, final int replica, final int round) {
        return (int) (b >>> (((i * N + replica) * 2 + round) * MESSAGE_BITS)) & MESSAGE_MASK;
    }

    private static long with(final long b, final int i, final int replica, final int round, final int message) {
        final int shift = ((i * N + replica) * 2 + round) * MESSAGE_BITS;
        return (b & ~((long) MESSAGE_MASK << shift)) | (long) message << shift;
    }
}
