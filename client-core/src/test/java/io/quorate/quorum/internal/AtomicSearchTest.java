package io.quorate.quorum.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.quorum.internal.SearchedClient.Role;
import io.quorate.quorum.internal.SearchedClient.Told;
import io.quorate.quorum.internal.atomic.Ballots;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Envelope;
import io.quorate.quorum.internal.atomic.Phase;
import io.quorate.quorum.internal.atomic.PhaseResult;
import io.quorate.quorum.internal.atomic.Proposer;
import io.quorate.quorum.internal.atomic.Reader;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.ReplyFields;
import io.quorate.transport.internal.fields.TurnFields;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every order of events for two proposers and a reader on three replicas, with the real {@link Proposer}, {@link Reader}
 * and {@link PhaseMachine}. The proposers increment a counter, and the history must be linearizable.
 *
 * <p>A replica serves a request in two steps, between which anything can happen. A phase hears any two replicas. Any
 * record that was ever sent can arrive at any replica at any time, which covers late and duplicate messages, and repair.
 * A replica serves a conditional prepare as a prepare or as a read, whatever it holds.
 *
 * <p>With a queue, a replica may hold a prepare for any time, or decline it. It may repeat any vote that it has given, to a read or an accept.
 * An accept that shares a sync is one whose second step comes right before the next prepare's first.
 */
final class AtomicSearchTest {

    private static final int REPLICAS = 3;
    private static final int MAJORITY = 2;
    private static final Phase NOTHING = new Phase(ReplicaRequest.ACCEPT, Version.NONE, null);

    /** The records of a replica, or what a request has seen of them; -1 for one that it has not seen yet. */
    private record Pair(int promise, int state, boolean isOfPrepare) {
        static final Pair UNSEEN = new Pair(-1, -1);
        static final Pair DECLINED = new Pair(0, 0);

        Pair(final int promise, final int state) {
            this(promise, state, false);
        }

        boolean isWhole() {
            return promise >= 0 && state >= 0;
        }

        /** The default collides too often for small numbers. */
        @Override
        public int hashCode() {
            final int mixed = (promise * 1_021 + state + (isOfPrepare ? 509 : 0)) * 0x9E3779B9;
            return ((mixed ^ (mixed >>> 15)) * 0x85EBCA6B) >>> 3;
        }

        @Override
        public boolean equals(final Object other) {
            return other instanceof Pair that
                    && promise == that.promise
                    && state == that.state
                    && isOfPrepare == that.isOfPrepare;
        }
    }

    /**
     * One replica, and what each client's phase has seen of it.
     *
     * @param held its records, as numbers in {@link #records}
     * @param seen by client
     * @param votes the states that it has granted, if it has a queue
     * @param hash computed once
     */
    private record Replica(Pair held, List<Pair> seen, Set<Integer> votes, int hash) {

        Replica(final Pair held, final List<Pair> seen, final Set<Integer> votes) {
            this(
                    held,
                    seen,
                    votes,
                    Integer.rotateLeft((held.hashCode() + 31 * seen.hashCode() + votes.hashCode()) * 0x9E3779B9, 13));
        }

        Replica showing(final int client, final Pair pair) {
            return new Replica(held, with(seen, client, pair), votes);
        }

        Replica holding(final int promise, final int state) {
            return new Replica(new Pair(promise, state), seen, votes);
        }

        Replica votingFor(final int state) {
            final Set<Integer> more = new HashSet<>(votes);
            more.add(state);
            return new Replica(held, seen, Set.copyOf(more));
        }

        @Override
        public int hashCode() {
            return hash;
        }

        @Override
        public boolean equals(final Object other) {
            return other instanceof final Replica that
                    && hash == that.hash
                    && held.equals(that.held)
                    && seen.equals(that.seen)
                    && votes.equals(that.votes);
        }
    }

    /**
     * A state of the search.
     *
     * @param clients where each is
     * @param least for each client: the highest number told before its operation was called; -1 until it is called
     * @param replicas sorted, since they are interchangeable
     * @param sent bit mask of the records that were sent
     */
    private record World(List<SearchedClient> clients, List<Long> least, List<Replica> replicas, BitSet sent) {}

    private final List<Phase> records = new ArrayList<>(List.of(NOTHING));
    private final Map<String, Integer> recordNumbers = new HashMap<>();
    private final IdentityHashMap<Phase, Integer> numbersOfPhases = new IdentityHashMap<>();
    private final Map<List<Object>, SearchedClient> successors = new HashMap<>();
    private final Set<World> visited = new HashSet<>();
    private final Deque<World> open = new ArrayDeque<>();
    private final Set<List<List<Told>>> outcomes = new HashSet<>();
    private boolean readsPromiseFirst;
    private boolean acceptIgnoresPromise;
    private boolean readClaimsPromise;
    private boolean releaseBeatsAll;
    private boolean hasRelease;
    private boolean hasSet;
    private boolean impliesPromise;
    private boolean hasQueue;
    private boolean lostAcceptIsAVote;

    /** With {@code quorate.search.deep} the get may also write back, which takes some minutes and 2 GB. */
    @Test
    @Tag("slow")
    @Tag("full")
    void shouldBeLinearizableWhenTwoProposersMeetAReader() {
        final int phases = Boolean.getBoolean("quorate.search.deep") ? 2 : 1;

        assertNull(search(new Role(1, false, 1, 2), new Role(2, false, 1, 2), new Role(3, true, 1, phases)));
        assertTrue(outcomes.stream()
                .anyMatch(told ->
                        told.get(0).get(0).isInDoubt() && told.get(2).get(0).number() == 11));
    }

    @Test
    void shouldApplyOnceWhenAProposerRetriesOrTakesASecondStep() {
        assertNull(search(new Role(1, false, 2, 4), new Role(2, false, 1, 2)));
        assertTrue(outcomes.stream().anyMatch(told -> told.get(1).get(0).number() == 12));
    }

    @Test
    void shouldNeverGoBackWhenGetsWriteBackOrTakePartInARound() {
        assertNull(search(new Role(1, false, 1, 2), new Role(3, true, 2, 6)));
        assertTrue(outcomes.stream()
                .anyMatch(told ->
                        told.get(0).get(0).isInDoubt() && told.get(1).get(0).number() == 1));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldFindAViolationWhenAReadTakesThePromiseFirst() {
        readsPromiseFirst = true;

        assertNotNull(search(new Role(1, false, 1, 2), new Role(2, false, 1, 2), new Role(3, true, 1, 1)));
    }

    @Test
    void shouldFindAViolationWhenAnAcceptIgnoresThePromise() {
        acceptIgnoresPromise = true;

        assertNotNull(search(new Role(1, false, 1, 2), new Role(2, false, 1, 2)));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldBeLinearizableWhenPreparesAreConditional() {
        assertNull(search(new Role(1, false, 1, 3).updating(), new Role(2, false, 1, 2).updating()));
        assertTrue(outcomes.stream().anyMatch(told -> told.get(0).get(0).number() == 11));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldApplyOnceWhenProposersQueue() {
        assertNull(search(new Role(1, false, 1, 4).queueing(), new Role(2, false, 1, 2).queueing()));
        assertTrue(outcomes.stream().anyMatch(told -> told.get(0).get(0).number() == 11));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldBeLinearizableWhenAReaderGetsRepeatedVotes() {
        assertNull(searchQueueAndReader());
        assertTrue(outcomes.stream().anyMatch(told -> told.get(2).get(0).number() == 11));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldFindAViolationWhenALostAcceptIsRepeatedAsAVote() {
        lostAcceptIsAVote = true;

        assertNotNull(searchQueueAndReader());
    }

    private String searchQueueAndReader() {
        return search(
                new Role(1, false, 1, 2).queueing(), new Role(2, false, 1, 2).queueing(), new Role(3, true, 1, 1));
    }

    @Test
    void shouldFindAViolationWhenAReadThatFindsItsBallotCountsAsAPromise() {
        readClaimsPromise = true;

        assertNotNull(search(new Role(1, false, 1, 2), new Role(2, false, 1, 2).updating()));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldEndOnlyItsOwnValueWhenAHolderReleasesWithoutAPrepare() {
        assertNull(searchRelease());
        assertTrue(records.stream().skip(1).anyMatch(AtomicSearchTest::isShortRelease));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldFindAViolationWhenAReleaseIsNotTheNextStep() {
        releaseBeatsAll = true;

        assertNotNull(searchRelease());
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {1, 3})
    @Tag("full")
    void shouldBuildOnNoReplacedValueWhenASetSkipsItsPrepare(final int clockOfSetter) {
        impliesPromise = true;
        assertNull(searchSet(clockOfSetter));

        assertTrue(outcomes.stream().anyMatch(told -> told.get(1).stream().anyMatch(one -> one.number() == 110)));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldFindAViolationWhenAStateImpliesNoPromise() {
        assertNotNull(searchSet(3));
    }

    /** One client sets the key to 100, and reads it. The other adds 10 twice. */
    private String searchSet(final int clockOfSetter) {
        hasSet = true;
        final Change add = Changes.increment(10, Ttl.NONE);
        return search(
                new Role(clockOfSetter, List.of(Changes.set(new byte[] {'1', '0', '0'}, Ttl.NONE), Changes.GET), 4),
                new Role(2, List.of(add, add), 4, true));
    }

    /** Once anybody was told of the set, nothing older is found. No increment applies twice. */
    private void checkSet(final World world, final int client, final long number, final long least) {
        final List<List<Told>> told =
                world.clients().stream().map(one -> one.told).toList();
        final long found = number - (client == 0 ? 0 : 10);
        final boolean isSet = client == 0 && told.get(0).size() == 1;
        final boolean isOld = number != Told.NOTHING && !isSet && found < Math.min(least, 100);
        final boolean hasAppliedTwice = number % 100 > 10L * (told.get(1).size() + (client == 0 ? 1 : 0));
        if (isOld || hasAppliedTwice) {
            throw new IllegalStateException(
                    "client " + client + " was called after " + least + "; all were told " + told);
        }
        outcomes.add(told);
    }

    /** One client claims the key with 1, releases it, and reads it. The other adds 10. */
    private String searchRelease() {
        hasRelease = true;
        final byte[] one = {'1'};
        return search(
                new Role(
                        1,
                        List.of(Changes.ifAbsent(Changes.put(one, Ttl.of(60_000))), Changes.release(one), Changes.GET),
                        Boolean.getBoolean("quorate.search.deep") ? 5 : 4),
                new Role(2, false, 1, 2));
    }

    /** The claim is the ballot's first step, and its tombstone the second. */
    private static boolean isShortRelease(final Phase record) {
        return record.kind() == ReplicaRequest.ACCEPT
                && record.state() != null
                && record.version().writerId() - Ballots.writerOf(record.version()) == 3
                && Envelope.decode(record.state()).entry() == null;
    }

    private static boolean isConditional(final Phase phase) {
        return phase.kind() == ReplicaRequest.READ_PAIR && !phase.onlyReads();
    }

    /** Returns a violation, or null. */
    private String search(final Role... roles) {
        final Replica empty = new Replica(new Pair(0, 0), Collections.nCopies(roles.length, Pair.UNSEEN), Set.of());
        hasQueue = Stream.of(roles).anyMatch(Role::queues);
        visit(new World(
                Stream.of(roles).map(this::start).toList(),
                Collections.nCopies(roles.length, -1L),
                Collections.nCopies(REPLICAS, empty),
                new BitSet()));
        try {
            while (!open.isEmpty()) {
                final World world = open.pop();
                for (int client = 0; client < roles.length; client++) {
                    expand(world, client);
                }
            }
            return null;
        } catch (final IllegalStateException violation) {
            return violation.getMessage();
        } finally {
            System.out.println(visited.size() + " states, " + outcomes.size() + " outcomes");
        }
    }

    private SearchedClient start(final Role role) {
        SearchedClient client = new SearchedClient(role);
        while (role.queues() && client.phase.kind() != ReplicaRequest.QUEUED_PREPARE) {
            client = client.after(count(client.phase, Collections.nCopies(MAJORITY, Pair.DECLINED)));
        }
        return client;
    }

    private static boolean isPrepare(final Phase phase) {
        return phase.kind() == ReplicaRequest.PREPARE || phase.kind() == ReplicaRequest.QUEUED_PREPARE;
    }

    private void visit(final World world) {
        if (visited.add(world)) {
            open.push(world);
        }
    }

    private void expand(final World world, final int client) {
        final Phase phase = world.clients().get(client).phase;
        if (phase == null) {
            return;
        }
        final BitSet sent = (BitSet) world.sent().clone();
        if (!phase.onlyReads()) {
            sent.set(numberOf(phase));
        }
        final List<Long> least =
                world.least().get(client) >= 0 ? world.least() : with(world.least(), client, highestTold(world));
        final World begun = new World(world.clients(), least, world.replicas(), sent);
        final long asked = world.replicas().stream()
                .filter(replica -> !replica.seen().get(client).equals(Pair.UNSEEN))
                .count();
        for (int i = 0; i < REPLICAS; i++) {
            final Pair seen = world.replicas().get(i).seen().get(client);
            if (!seen.isWhole() && (asked < MAJORITY || !seen.equals(Pair.UNSEEN))) {
                step(begun, client, i, isPrepare(phase) || seen.isOfPrepare());
                if (hasQueue && isPrepare(phase) && seen.equals(Pair.UNSEEN)) {
                    afterStep(begun, client, i, world.replicas().get(i).showing(client, Pair.DECLINED));
                }
                if (isConditional(phase) && seen.equals(Pair.UNSEEN)) {
                    step(begun, client, i, true);
                }
            }
        }
    }

    /** The next step of a request. Records that are on their way matter only when they are read, so they arrive now. */
    private void step(final World world, final int client, final int number, final boolean isPrepare) {
        final Phase phase = world.clients().get(client).phase;
        final Replica replica = world.replicas().get(number);
        if (!hasSet
                && phase.kind() == ReplicaRequest.ACCEPT
                && replica.seen().get(client).equals(Pair.UNSEEN)) {
            // Without sets, its store tells it nothing, and may as well have come earlier. So it needs no step of its
            // own.
            final int state = isAbove(numberOf(phase), replica.held().state())
                    ? numberOf(phase)
                    : replica.held().state();
            final Replica stored =
                    replica.holding(replica.held().promise(), state).showing(client, new Pair(-1, numberOf(phase)));
            step(
                    new World(world.clients(), world.least(), with(world.replicas(), number, stored), world.sent()),
                    client,
                    number,
                    false);
            return;
        }
        final Pair seen = replica.seen().get(client);
        final boolean isFirst = seen.equals(Pair.UNSEEN);
        final boolean beginsWithPromise = isPrepare || (readsPromiseFirst && phase.kind() == ReplicaRequest.READ_PAIR);
        final boolean isPromise = isFirst == beginsWithPromise;
        int held = isPromise ? replica.held().promise() : replica.held().state();
        if (isFirst && (isPrepare || phase.kind() == ReplicaRequest.ACCEPT) && isAbove(numberOf(phase), held)) {
            held = numberOf(phase);
        }
        for (int record = 0; record < records.size(); record++) {
            final boolean mayArrive = world.sent().get(record)
                    && (records.get(record).kind() == ReplicaRequest.PREPARE) == isPromise
                    && isAbove(record, held);
            final boolean startsOverAsRead = isFirst && isPrepare && isConditional(phase) && record != numberOf(phase);
            if ((record == held || mayArrive) && !startsOverAsRead) {
                final Replica next = isPromise
                        ? replica.holding(record, replica.held().state())
                                .showing(client, new Pair(record, seen.state(), isPrepare))
                        : replica.holding(replica.held().promise(), record)
                                .showing(client, new Pair(seen.promise(), record, isPrepare));
                if (hasQueue && !isPrepare && !isFirst) {
                    vote(world, client, number, next);
                } else {
                    afterStep(world, client, number, next);
                }
            }
        }
    }

    /** Ends a read or an accept on a replica with a queue. */
    private void vote(final World world, final int client, final int number, final Replica replica) {
        final Pair seen = replica.seen().get(client);
        final boolean isOutbid = isAbove(seen.promise(), seen.state());
        final boolean isVote =
                world.clients().get(client).phase.kind() == ReplicaRequest.ACCEPT && (!isOutbid || lostAcceptIsAVote);
        afterStep(world, client, number, isVote ? replica.votingFor(seen.state()) : replica);
        if (isOutbid && replica.votes().contains(seen.state())) {
            afterStep(world, client, number, replica.showing(client, new Pair(0, seen.state())));
        }
    }

    /** A phase ends as soon as it can: a later return only allows more orders, and its next phase can wait anyway. */
    private void afterStep(final World before, final int client, final int number, final Replica next) {
        final World world = new World(
                before.clients(), before.least(), sorted(with(before.replicas(), number, next)), before.sent());
        final List<Pair> whole = new ArrayList<>(MAJORITY);
        for (final Replica replica : world.replicas()) {
            if (replica.seen().get(client).isWhole()) {
                whole.add(replica.seen().get(client));
            }
        }
        if (whole.size() == MAJORITY) {
            deliver(world, client, whole);
        } else {
            visit(world);
        }
    }

    private void deliver(final World world, final int client, final List<Pair> replies) {
        final SearchedClient before = world.clients().get(client);
        final SearchedClient after = successors.computeIfAbsent(
                List.of(before, replies), none -> before.after(count(before.phase, replies)));
        final boolean hasReturned = after.told.size() > before.told.size();
        final World next = new World(
                with(world.clients(), client, after),
                hasReturned ? with(world.least(), client, -1L) : world.least(),
                sorted(world.replicas().stream()
                        .map(one -> one.showing(client, Pair.UNSEEN))
                        .toList()),
                world.sent());
        if (hasReturned && hasSet) {
            checkSet(
                    next,
                    client,
                    after.told.get(before.told.size()).number(),
                    world.least().get(client));
        } else if (hasReturned && hasRelease) {
            checkRelease(
                    next,
                    client,
                    after.told.get(before.told.size()).number(),
                    world.least().get(client));
        } else if (hasReturned) {
            check(
                    next,
                    client,
                    after.told.get(before.told.size()).number(),
                    world.least().get(client));
        }
        visit(next);
    }

    private static void checkRelease(final World world, final int client, final long number, final long least) {
        final List<Long> holder =
                world.clients().get(0).told.stream().map(Told::number).toList();
        final List<Long> adder =
                world.clients().get(1).told.stream().map(Told::number).toList();
        final boolean hasLostTen = least >= 10 && (number == 0 || number == 1);
        final boolean hasOutlivedRelease = least == Told.RELEASED && number == (client == 0 ? 1 : 11);
        final boolean isReleasedAndChanged = adder.contains(11L) && (holder.contains(0L) || holder.contains(10L));
        if (hasLostTen || hasOutlivedRelease || isReleasedAndChanged) {
            throw new IllegalStateException(
                    "client " + client + " was called after " + least + "; all were told " + holder + adder);
        }
    }

    /**
     * Each proposer adds to a digit of its own, so a number says which increments it has. The history is linearizable if
     * all numbers form one chain, none is below one that was told before its call, and each increment is in it once.
     */
    private void check(final World world, final int client, final long number, final long least) {
        final List<List<Told>> told =
                world.clients().stream().map(one -> one.told).toList();
        final List<Long> numbers = new ArrayList<>();
        final long highest = highestTold(world);
        boolean isRight = number == Told.NOTHING
                || number - world.clients().get(client).role.delta() >= least;
        for (int i = 0; i < told.size(); i++) {
            final long delta = world.clients().get(i).role.delta();
            int mayHaveApplied = world.least().get(i) >= 0 ? 1 : 0;
            for (final Told one : told.get(i)) {
                mayHaveApplied += one.number() != Told.NOTHING || one.isInDoubt() ? 1 : 0;
                if (one.number() != Told.NOTHING) {
                    numbers.addAll(List.of(one.number() - delta, one.number()));
                }
            }
            isRight &= delta == 0 || highest / delta % 10 <= mayHaveApplied;
        }
        Collections.sort(numbers);
        for (int i = 1; i < numbers.size(); i++) {
            isRight &= numbers.get(i) % 10 >= numbers.get(i - 1) % 10;
        }
        if (!isRight) {
            throw new IllegalStateException(
                    "client " + client + " was called after " + least + "; all were told " + told);
        }
        if (world.clients().stream().allMatch(one -> one.phase == null)) {
            outcomes.add(told);
        }
    }

    /** Lets the real machine count two replies, while the third replica refuses. */
    private PhaseResult.Answered count(final Phase phase, final List<Pair> replies) {
        final OperationState op = new OperationState();
        op.reset(REPLICAS, MAJORITY, MAJORITY, false, 0);
        op.limits(Long.MAX_VALUE / 4, 1, 1, 1, 1, 1);
        final Version version = (isShortRelease(phase) ? recordOf(phase) : phase).version();
        PhaseMachine.prepare(op, phase.kind(), version, HybridLogicalClock.MAX_WALL_MS / 2, 0);
        final Effects none = (Effects) Proxy.newProxyInstance(
                Effects.class.getClassLoader(), new Class<?>[] {Effects.class}, (proxy, method, with) -> null);
        PhaseMachine.INSTANCE.begin(op, none);
        PhaseMachine.INSTANCE.onFailure(op, MAJORITY, 0, ReplicaListener.REFUSED, none);
        for (int i = 0; i < MAJORITY; i++) {
            final boolean isAccept = phase.kind() == ReplicaRequest.ACCEPT;
            final Version promise = records.get(
                            isAccept && acceptIgnoresPromise
                                    ? 0
                                    : replies.get(i).promise())
                    .version();
            final Phase state = records.get(replies.get(i).state());
            final ReplyFields reply = new ReplyFields();
            final boolean hasPromised = isConditional(phase)
                    && replies.get(i).promise() == numberOf(phase)
                    && (replies.get(i).isOfPrepare() || readClaimsPromise);
            reply.setHeld(
                    ReplicaReply.STORED, promise.timestamp(), (hasPromised ? phase.version() : promise).writerId());
            final Version implied =
                    Ballots.of(state.version().timestamp(), state.version().writerId());
            if (isAccept
                    && impliesPromise
                    && !AtomicStates.isOfOrderedSet(phase.state(), version.timestamp(), version.writerId())
                    && implied.compareTo(promise) > 0) {
                reply.setHeld(ReplicaReply.STORED, implied.timestamp(), implied.writerId());
            }
            if (phase.kind() == ReplicaRequest.QUEUED_PREPARE) {
                final int marks = replies.get(i).promise() == numberOf(phase) ? TurnFields.PROMISED : 0;
                reply.setHeld(ReplicaReply.STORED, promise.timestamp(), TurnFields.answer(marks, 0));
            } else if (isPrepare(phase) && replies.get(i).equals(Pair.DECLINED)) {
                reply.setHeld(ReplicaReply.STORED, version.timestamp() + 1, TurnFields.TURNED_AWAY);
            }
            reply.setPrevious(
                    state.state() == null ? ReplicaReply.ABSENT : ReplicaReply.VALUE,
                    state.version().timestamp(),
                    state.version().writerId());
            if (state.state() != null && !isAccept) {
                reply.wrapValue(ByteBuffer.wrap(state.state()), 0, state.state().length);
            }
            PhaseMachine.INSTANCE.onReply(op, i, 0, reply, none);
        }
        assertEquals(Decision.OK, op.decision());
        return PhaseMachine.resultOf(op);
    }

    private int numberOf(final Phase phase) {
        return numbersOfPhases.computeIfAbsent(
                phase,
                none -> recordNumbers.computeIfAbsent(
                        phase.kind() + " " + phase.version() + Arrays.toString(phase.state()), text -> {
                            records.add(recordOf(phase));
                            return records.size() - 1;
                        }));
    }

    private Phase recordOf(final Phase phase) {
        final Version version = phase.version();
        if (isConditional(phase) || isPrepare(phase)) {
            return new Phase(ReplicaRequest.PREPARE, Ballots.of(version.timestamp(), version.writerId()), null);
        }
        return releaseBeatsAll && isShortRelease(phase)
                ? new Phase(phase.kind(), new Version(version.timestamp() + 100, 1), phase.state())
                : phase;
    }

    private boolean isAbove(final int record, final int other) {
        return records.get(record).version().compareTo(records.get(other).version()) > 0;
    }

    private static long highestTold(final World world) {
        return Math.max(
                0,
                world.clients().stream()
                        .flatMap(one -> one.told.stream())
                        .mapToLong(Told::number)
                        .max()
                        .orElse(0));
    }

    private static List<Replica> sorted(final List<Replica> replicas) {
        final List<Replica> copy = new ArrayList<>(replicas);
        copy.sort(Comparator.comparingInt(Replica::hash));
        return copy;
    }

    private static <T> List<T> with(final List<T> list, final int index, final T element) {
        final List<T> copy = new ArrayList<>(list);
        copy.set(index, element);
        return copy;
    }
}
