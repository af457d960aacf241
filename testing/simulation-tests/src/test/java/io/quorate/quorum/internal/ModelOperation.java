package io.quorate.quorum.internal;

import io.quorate.quorum.ReadFanOut;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * One operation as a table: every state that the real machine reaches gets a number, and every event is brought to it once per state.
 *
 * <p>Time passes by ticks alone, one unit each: for a get's hedge, and for its patience with the silent. No deadline
 * ever comes.
 */
final class ModelOperation {

    /*
     * Two states count as one only where no later event can tell them apart:
     * - a decided operation sends nothing any more, so that what it was decided with is all that is left of it;
     * - a put in its second phase looks at acknowledgements alone, so that what it read before is forgotten but for its version;
     * - which of several replicas with the same version was first is used only with servers that know no writer ids;
     * - a get in its second phase has asked all replicas, so that its plan chooses nothing any more.
     * LateEventsTest brings the late events, too, and checks that nothing comes of them.
     */
    enum Kind {
        GET,
        /** Reads versions first. */
        PUT,
        /** Is given its version when it begins. */
        STAMPED_PUT
    }

    /**
     * What is the same in all states.
     *
     * @param writer whose puts these are, 1 or 2
     * @param required replies that end the first phase
     * @param confirm holders or acknowledgements that end the second
     * @param get the machine of a get
     */
    record Setting(
            Kind kind,
            int writer,
            int n,
            int required,
            int confirm,
            boolean eventual,
            ModelVersions versions,
            ModelReads reads,
            QuorumMachine get) {

        Setting(
                final Kind kind,
                final int writer,
                final int n,
                final int required,
                final int confirm,
                final boolean eventual,
                final ModelVersions versions) {
            this(kind, writer, n, required, confirm, eventual, versions, ModelReads.ALL_VALUES, GetMachine.INSTANCE);
        }

        /** A get reads in that way; a put stays as it is. */
        Setting reading(final ModelReads newReads, final QuorumMachine machine) {
            return kind == Kind.GET
                    ? new Setting(kind, writer, n, required, confirm, eventual, versions, newReads, machine)
                    : this;
        }
    }

    /**
     * The replicas of the key in one ring. While members change, two bit masks tell which of them it has after and before the change; else both are 0.
     */
    record Placement(int n, int present, int former) {}

    static final int READ = 0;
    static final int STORE = 1;
    static final int NOT_BEGUN = 0;
    static final int TICK = 4;
    static final int UNKNOWN = -1;

    private static final int[] IN_PLACE = {0, 1, 2, 3};
    private static final StateImage UNUSED = StateImage.of(new OperationState());
    private static final int MOST_REPLICAS = 4;
    private static final int REPLY = 8;
    private static final int FAIL = REPLY + MOST_REPLICAS * 2 * ModelVersions.COUNT;
    private static final int REFUSE = FAIL + MOST_REPLICAS * 2;
    /** The operation has learnt the numbers of its replicas again, and starts its phases again. */
    static final int RESTART = REFUSE + MOST_REPLICAS * 2;

    /** The costs of three replicas, in every order. */
    private static final int[][] RANKINGS = {{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}};
    /** The begins of a get with a plan, for each ranking. */
    private static final int RANKED = RESTART + TICK;

    private static final int EVENTS = RANKED + RANKINGS.length * TICK;
    private static final int SENDS_SHIFT = 24;
    private static final long BEGIN_NS = 0;
    private static final long PATIENCE_NS = 1;
    private static final long NEVER_NS = 1_000;
    private static final int NOT_COMPUTED = -1;
    private static final int DECIDED_MARK = -1;
    private static final int STORING_MARK = -2;

    /** How an operation was decided. */
    record Decided(int decision, int found, boolean confirmed, int version, boolean mayHaveApplied) {}

    private final Setting setting;
    private final int[][] permutations;
    private final List<Placement> rings;
    private final OperationState op = new OperationState();
    private final Map<Object, Integer> numbers = new HashMap<>();
    private final List<StateImage> images = new ArrayList<>();
    private final List<Decided> decided = new ArrayList<>();
    private final List<Integer> stored = new ArrayList<>();
    private final List<Boolean> impatient = new ArrayList<>();
    private final List<Boolean> storing = new ArrayList<>();
    private final List<Boolean> refused = new ArrayList<>();
    private int[] steps = new int[0];
    private int[] renumbered = new int[0];
    private Decided decidedNow;

    ModelOperation(final Setting setting, final int[][] permutations) {
        this(setting, permutations, List.of(new Placement(setting.n(), 0, 0)));
    }

    /** An operation that can begin in any of these rings, and move on to the later ones. */
    ModelOperation(final Setting setting, final List<Placement> rings) {
        this(setting, new int[][] {IN_PLACE}, rings);
    }

    private ModelOperation(final Setting setting, final int[][] permutations, final List<Placement> rings) {
        this.setting = setting;
        this.permutations = permutations;
        this.rings = rings;
        add(null, null);
    }

    Setting setting() {
        return setting;
    }

    // ---- events

    static int begin(final int timestamp) {
        return timestamp;
    }

    /** With several rings, a put that is given its version has the first one. */
    static int beginIn(final int ring) {
        return 1 + ring;
    }

    /** The ways in which a begin can happen: a get with a plan may rank its replicas in any order. */
    int[] begins(final int begin) {
        if (!setting.reads().hasPlan()) {
            return new int[] {begin};
        }
        return IntStream.range(0, RANKINGS.length)
                .map(ranking -> RANKED + ranking * TICK + begin)
                .toArray();
    }

    static int restartIn(final int ring) {
        return RESTART + ring;
    }

    static int reply(final int replica, final int round, final int content) {
        return REPLY + (replica * 2 + round) * ModelVersions.COUNT + content;
    }

    static int failure(final int replica, final int round) {
        return FAIL + replica * 2 + round;
    }

    /** A replica refuses the number that the request carries. */
    static int refusal(final int replica, final int round) {
        return REFUSE + replica * 2 + round;
    }

    // ---- states

    boolean isDecided(final int state) {
        return decided.get(state) != null;
    }

    Decided decided(final int state) {
        return decided.get(state);
    }

    /** The version that this state's stores carry. */
    int storedVersion(final int state) {
        return stored.get(state);
    }

    /** Whether a get waits for the silent before it hedges, or before it writes to them. */
    boolean isPatient(final int state) {
        return impatient.get(state);
    }

    /** Whether a replica has refused its number, so that it may start again. */
    boolean awaitsRing(final int state) {
        return refused.get(state);
    }

    /** Whether a put is in its second phase. */
    boolean isStoring(final int state) {
        return storing.get(state);
    }

    int size() {
        return images.size();
    }

    /** The state after an event, in the low bits; above them the sends, a bit per replica and round. */
    int step(final int state, final int event) {
        final int at = state * EVENTS + event;
        if (at >= steps.length) {
            final int before = steps.length;
            steps = Arrays.copyOf(steps, Math.max(at + 1, 2 * before));
            Arrays.fill(steps, before, steps.length, NOT_COMPUTED);
        }
        if (steps[at] == NOT_COMPUTED) {
            steps[at] = compute(state, event);
        }
        return steps[at];
    }

    static int stateOf(final int step) {
        return step & ((1 << SENDS_SHIFT) - 1);
    }

    static int sendsOf(final int step) {
        return step >>> SENDS_SHIFT;
    }

    /** The same state after its replicas were renumbered. */
    int renumbered(final int state, final int permutation) {
        final int at = state * permutations.length + permutation;
        if (at >= renumbered.length) {
            final int before = renumbered.length;
            renumbered = Arrays.copyOf(renumbered, Math.max(at + 1, 2 * before));
            Arrays.fill(renumbered, before, renumbered.length, NOT_COMPUTED);
        }
        if (renumbered[at] == NOT_COMPUTED) {
            final boolean same = images.get(state) == null || isDecided(state);
            if (!same) {
                images.get(state).restore(op, permutations[permutation]);
            }
            renumbered[at] = same ? state : number();
        }
        return renumbered[at];
    }

    /** Checks that renumbering replicas before a step or after it makes no difference, for every step taken so far. */
    void checkSymmetry() {
        final int known = size();
        for (int state = 0; state < known; state++) {
            for (int event = 0; event < EVENTS; event++) {
                final int at = state * EVENTS + event;
                if (at >= steps.length || steps[at] == NOT_COMPUTED) {
                    continue;
                }
                final int step = steps[at];
                for (int p = 0; p < permutations.length; p++) {
                    final int other = step(renumbered(state, p), renumberedEvent(event, permutations[p]));
                    if (stateOf(other) != renumbered(stateOf(step), p)
                            || sendsOf(other) != renumberedSends(sendsOf(step), permutations[p])) {
                        throw new AssertionError("replicas are not alike: state " + state + " event " + event);
                    }
                }
            }
        }
    }

    private static int renumberedEvent(final int event, final int[] to) {
        if (event >= RANKED) {
            final int[] costs = new int[to.length];
            for (int i = 0; i < to.length; i++) {
                costs[to[i]] = RANKINGS[(event - RANKED) / TICK][i];
            }
            int ranking = 0;
            while (!Arrays.equals(RANKINGS[ranking], costs)) {
                ranking++;
            }
            return RANKED + ranking * TICK + (event - RANKED) % TICK;
        }
        if (event >= REFUSE) {
            throw new AssertionError("replicas are not alike where one of them is rebuilt");
        }
        if (event >= FAIL) {
            final int which = event - FAIL;
            return failure(to[which / 2], which % 2);
        }
        if (event >= REPLY) {
            final int which = (event - REPLY) / ModelVersions.COUNT;
            return reply(to[which / 2], which % 2, (event - REPLY) % ModelVersions.COUNT);
        }
        return event;
    }

    private static int renumberedSends(final int sends, final int[] to) {
        int moved = 0;
        for (int i = 0; i < 2 * to.length; i++) {
            moved |= ((sends >>> i) & 1) << (2 * to[i / 2] + i % 2);
        }
        return moved;
    }

    // ---- the real machine

    private QuorumMachine machine() {
        return switch (setting.kind()) {
            case GET -> setting.get();
            case PUT -> PutMachine.READING;
            case STAMPED_PUT -> PutMachine.STAMPED;
        };
    }

    private int compute(final int state, final int event) {
        final Recorder out = new Recorder();
        if (event < TICK) {
            reset(event);
            machine().begin(op, out);
        } else if (event >= RANKED) {
            reset((event - RANKED) % TICK);
            setting.reads().plan(op, RANKINGS[(event - RANKED) / TICK]);
            machine().begin(op, out);
        } else {
            images.get(state).restore(op, IN_PLACE);
            out.versionMask = op.read.versionMask;
            if (event == TICK) {
                op.nowNs((op.planned ? op.nowNs() : BEGIN_NS) + PATIENCE_NS);
                machine().onTick(op, out);
            } else if (event >= RESTART) {
                restart(rings.get(event - RESTART), out);
            } else if (event >= REFUSE) {
                final int which = event - REFUSE;
                machine().onFailure(op, which / 2, outstanding(which), ReplicaListener.STALE_EPOCH, out);
            } else if (event >= FAIL) {
                final int which = event - FAIL;
                machine().onFailure(op, which / 2, outstanding(which), ReplicaListener.MAYBE_APPLIED, out);
            } else {
                final int which = (event - REPLY) / ModelVersions.COUNT;
                final int content = (event - REPLY) % ModelVersions.COUNT;
                machine().onReply(op, which / 2, outstanding(which), answer(which / 2, which % 2, content), out);
            }
        }
        final int asked = op.read.mask(Round.ASKED);
        if (op.planned && (op.read.versionMask & asked) != (out.versionMask & asked)) {
            throw new AssertionError("a get is wrong about which of its reads ask for a value");
        }
        return number() | out.sends << SENDS_SHIFT;
    }

    private void reset(final int begin) {
        final Placement placement = rings.get(rings.size() == 1 ? 0 : begin - 1);
        final int timestamp = rings.size() == 1 ? begin : 1;
        // A reset leaves behind what no mask points to. That would make equal states look different.
        UNUSED.restore(op, IN_PLACE);
        op.reset(placement.n(), setting.required(), setting.confirm(), setting.eventual(), 0);
        op.limits(NEVER_NS, NEVER_NS, 1, 1, 1, PATIENCE_NS);
        op.nowNs(BEGIN_NS);
        place(placement);
        if (setting.kind() == Kind.STAMPED_PUT) {
            op.write.version(timestamp, setting.writer());
        }
    }

    /** As the engine does it. What is still under way ends unheard; all that can be learnt from it is that it may have been applied. */
    private void restart(final Placement placement, final Recorder out) {
        final boolean mayBeApplied = op.sender.attempts.isAnyStoreOpen();
        op.sender.attempts.clear();
        if (mayBeApplied) {
            op.sender.noteApplied();
        }
        final boolean isSecondPhase = setting.kind() == Kind.PUT && op.write.storing;
        op.restart(placement.n(), isSecondPhase ? setting.confirm() : setting.required(), setting.confirm());
        place(placement);
        machine().onRing(op, out);
    }

    private void place(final Placement placement) {
        for (int i = 0; i < placement.n(); i++) {
            op.replica(i, 0, true, false, false);
        }
        if (placement.former() != 0) {
            op.changing(placement.present(), placement.former());
        }
    }

    private ReplicaReply answer(final int replica, final int round, final int content) {
        final ModelVersions versions = setting.versions();
        if (round == STORE) {
            return ModelReply.stored(storedVersion(), content, versions);
        }
        return ModelReply.read(content, setting.kind() == Kind.GET && !op.read.asksVersion(replica), versions);
    }

    /** The attempt number of a replica's one outstanding send in a phase; both are given as in events. */
    private int outstanding(final int replicaAndRound) {
        final int replica = replicaAndRound / 2;
        final Attempts attempts = op.sender.attempts;
        final int[] open = IntStream.range(0, OperationLimits.MAX_OUTSTANDING)
                .filter(attempt -> attempts.isOutstanding(replica, attempt)
                        && attempts.isStore(replica, attempt) == (replicaAndRound % 2 == STORE))
                .toArray();
        if (open.length != 1) {
            throw new AssertionError(open.length + " sends of one phase are outstanding at replica " + replica);
        }
        return open[0];
    }

    private int storedVersion() {
        if (setting.kind() == Kind.GET) {
            return op.found.fixed.isKnown() ? versionOf(op.found.fixed) : ModelVersions.ABSENT;
        }
        return op.write.timestamp == 0 ? ModelVersions.ABSENT : ModelVersions.of(op.write.timestamp, op.write.writerId);
    }

    private static int versionOf(final Held held) {
        return held.result == ReplicaReply.ABSENT
                ? ModelVersions.ABSENT
                : ModelVersions.of(held.timestamp, held.writerId);
    }

    // ---- numbers of states

    private int number() {
        if (!op.found.ignoreWriters) {
            op.found.candidateReplica = 0;
        }
        if (op.planned && op.candidateFixed) {
            op.plan.ask(ReadFanOut.ALL, ReadPlan.Values.FROM_EACH);
            for (int i = 0; i < op.n; i++) {
                op.plan.cost(i, 0);
            }
        }
        final Decided end = op.decision == Decision.NONE ? null : decidedNow;
        final Object key;
        if (end != null) {
            key = List.of(DECIDED_MARK, end);
        } else if (op.write.storing) {
            final List<Integer> acks = IntStream.rangeClosed(Round.ASKED, Round.STALE)
                    .mapToObj(op.store::mask)
                    .toList();
            key = List.of(STORING_MARK, storedVersion(), acks, op.awaitsRing());
        } else {
            key = StateImage.of(op);
        }
        final Integer known = numbers.get(key);
        if (known != null) {
            return known;
        }
        numbers.put(key, images.size());
        return add(StateImage.of(op), end);
    }

    private int add(final StateImage image, final Decided end) {
        final int number = images.size();
        images.add(image);
        decided.add(end);
        stored.add(image == null ? ModelVersions.ABSENT : storedVersion());
        impatient.add(image != null && end == null && awaitsTick());
        storing.add(image != null && end == null && op.write.storing);
        refused.add(image != null && end == null && op.awaitsRing());
        return number;
    }

    private boolean awaitsTick() {
        return op.candidateFixed ? op.silentAtNs - op.nowNs() > 0 : op.planned && op.plan.awaitsHedge();
    }

    /** Taken at the decision, because an operation that retires at once goes on to what read repair may spread. */
    private Decided atDecision() {
        final boolean isGet = setting.kind() == Kind.GET;
        final int found = isGet && op.decision == Decision.OK ? versionOf(op.found.candidate) : UNKNOWN;
        if (found != UNKNOWN) {
            final ModelVersions versions = setting.versions();
            if (op.found.candidate.result != versions.result(found)
                    || !Arrays.equals(op.found.value.toByteArray(), versions.value(found))) {
                throw new AssertionError("a get answers what was not written under version " + found);
            }
        }
        return new Decided(op.decision, found, op.confirmed, storedVersion(), op.mayHaveApplied());
    }

    /** What the machine wanted done in one step. */
    private final class Recorder implements Effects {

        private int sends;
        private int decisions;
        /** The replicas whose last read asked for the version alone. */
        private int versionMask;

        @Override
        public void send(final int replica, final int attempt, final byte kind, final long deadlineNs) {
            final int round = kind == ReplicaRequest.READ || kind == ReplicaRequest.READ_VERSION ? READ : STORE;
            final int bit = 1 << (replica * 2 + round);
            if ((sends & bit) != 0 || decisions > 0) {
                throw new AssertionError("an unexpected send: attempt " + attempt + " of round " + round);
            }
            sends |= bit;
            if (kind == ReplicaRequest.READ_VERSION) {
                versionMask |= 1 << replica;
            } else if (kind == ReplicaRequest.READ) {
                versionMask &= ~(1 << replica);
            }
        }

        @Override
        public void wakeAt(final long atNs) {
            // Every tick that matters is an event of the search.
        }

        @Override
        public boolean stamp(final long aboveTimestamp, final long nodeWallMs) {
            op.write.version(aboveTimestamp + 1, setting.writer());
            return true;
        }

        @Override
        public void decide(final int decision) {
            if (++decisions > 1) {
                throw new AssertionError("decided twice in one step");
            }
            decidedNow = atDecision();
        }

        @Override
        public void retire() {
            if (op.decision == Decision.NONE) {
                throw new AssertionError("retired before it was decided");
            }
        }
    }
}
