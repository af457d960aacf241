package io.quorate.engine;

import io.quorate.error.ClientClosedException;
import io.quorate.error.ErrorDetails;
import io.quorate.error.RingMismatchException;
import io.quorate.metrics.Counter;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import io.quorate.ring.Roster;
import io.quorate.ring.StoreRecord;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Discovers and refreshes the ring: dials the seeds, asks nodes for their ring state, and decides which ring to use.
 *
 * <p><b>Threads.</b> Thread-safe, with one briefly held lock. Operations take it only if a node reports a newer ring or becomes sick. Sends and
 * events happen outside the lock.
 */
final class RingManager {

    /*
     * The ring's members change only with a higher epoch from Quorate nodes. If no Quorate node has answered, they are the user's own server
     * list. A node that is down, missing from an answer or reported inactive is sick, not gone: dropping it would move quorums and hide
     * acknowledged writes.
     */
    private static final int PERCENT = 100;
    private static final int REFRESH_JITTER_PERCENT = 20;

    private final QuorumEngine engine;
    private final RingTrust trust;
    private final RingClaims claims;
    private final ClusterStart start;
    private final ClusterChoice choice = new ClusterChoice();
    private final RingAsks asks = new RingAsks();
    private final Members members;
    private boolean closed;
    private long refreshAtNs;
    private long lastAskedNs;
    private boolean refreshPlanned;
    /** The node that has reported a newer ring. */
    private volatile @Nullable Node preferred;

    /** A ring request, ready to be sent. */
    private record Ask(Node node, long correlationId) {}

    RingManager(final QuorumEngine engine) {
        this.engine = engine;
        this.trust = new RingTrust(engine);
        this.claims = new RingClaims(engine.config());
        this.start = new ClusterStart(engine);
        this.members = new Members(engine);
    }

    void start(final StartHandler handler) {
        final List<Node> seeds = new ArrayList<>();
        for (final String seed : engine.config().seeds()) {
            seeds.add(new Node(engine, NodeDescriptor.of(seed)));
        }
        final long nowNs = engine.nowNs();
        synchronized (this) {
            seeds.forEach(members::add);
            start.begin(handler, nowNs);
            lastAskedNs = nowNs;
        }
        engine.env().wakeAt(nowNs + engine.config().timing().dialTimeoutNs());
        for (final Node node : seeds) {
            node.dial();
        }
    }

    void onConnected(final Node node) {
        ask(node);
        finishStart(engine.nowNs());
    }

    void onDisconnected(final Node node) {
        finishStart(engine.nowNs());
        refreshSoon();
    }

    /** Names a node that answers, but must not be used. */
    void onUnfit(final Node node, final String why) {
        trust.unfit(node.name(), "node " + node.name() + ": " + why);
    }

    /** Handles what operators should know of a node that has connected, if anything. */
    void onWarning(final Node node, final @Nullable String text) {
        trust.warned(node.name(), text);
    }

    /** Asks one node for its ring state. The answer shows that the node is alive, and whether the current ring is still valid. */
    void ask(final Node node) {
        final long correlationId;
        synchronized (this) {
            correlationId = asks.enter(false);
        }
        send(new Ask(node, correlationId));
    }

    private void send(final Ask ask) {
        final ReplicaConnection connection = ask.node().connection();
        final long deadlineNs = engine.nowNs() + engine.config().timing().attemptTimeoutNs();
        String problem = "the question for its ring could not be sent";
        try {
            if (connection.send(ask.correlationId(), RingRequest.INSTANCE, deadlineNs) == ReplicaConnection.ACCEPTED) {
                connection.flush();
                return;
            }
        } catch (final Throwable fault) {
            engine.transportFault("a question for the ring to " + ask.node().name(), fault);
            problem = fault.toString();
        }
        final Boolean partOfRefresh = claim(ask.correlationId());
        if (partOfRefresh != null) {
            ended(ask.node(), partOfRefresh, problem);
        }
    }

    /** Schedules a refresh that includes this node. */
    void refreshSoonFrom(final Node node) {
        preferred = node;
        refreshSoon();
    }

    /** Schedules a refresh as soon as the minimum gap allows. */
    void refreshSoon() {
        final long atNs;
        synchronized (this) {
            if (engine.topology() == null) {
                return;
            }
            final long earliestNs = lastAskedNs + engine.config().timing().refreshGapNs();
            final long nowNs = engine.nowNs();
            atNs = earliestNs - nowNs > 0 ? earliestNs : nowNs;
            if (refreshPlanned && refreshAtNs - atNs <= 0) {
                return;
            }
            refreshAtNs = atNs;
            refreshPlanned = true;
        }
        engine.env().wakeAt(atNs);
    }

    void tick(final long nowNs) {
        finishStart(nowNs);
        final List<Ask> toAsk = new ArrayList<>();
        final List<Node> toDial = new ArrayList<>();
        final List<Node> toClose;
        final List<Node> toTick;
        synchronized (this) {
            if (start.isUnderWay()) {
                engine.env().wakeAt(start.deadlineNs());
            }
            toTick = List.copyOf(members.all());
            if (refreshPlanned && refreshAtNs - nowNs <= 0) {
                if (asks.isRefreshing()) {
                    refreshAtNs = nowNs + engine.config().timing().refreshGapNs();
                    engine.env().wakeAt(refreshAtNs);
                } else {
                    beginRefresh(nowNs, toAsk, toDial);
                }
            } else if (refreshPlanned) {
                engine.env().wakeAt(refreshAtNs);
            }
            toClose = members.takeLeft(nowNs);
        }
        toTick.forEach(node -> node.tick(nowNs));
        toAsk.forEach(this::send);
        toDial.forEach(Node::dial);
        toClose.forEach(Node::forget);
    }

    private void beginRefresh(final long nowNs, final List<Ask> toAsk, final List<Node> toDial) {
        planRefresh(nowNs);
        lastAskedNs = nowNs;
        engine.metrics().increment(Counter.RING_REFRESHES);
        final Node first = preferred;
        preferred = null;
        for (final Node node : members.someConnected(first)) {
            toAsk.add(new Ask(node, asks.enter(true)));
        }
        if (toAsk.isEmpty()) {
            trust.refreshFailed("no node is connected");
        }
        if (trust.isFailing()) {
            // All members that this client knows may have left meanwhile, and be down. The user's servers may know
            // others.
            toDial.addAll(members.addMissingSeeds());
        }
    }

    void onReply(final Node node, final long correlationId, final ReplicaReply reply) {
        final Boolean partOfRefresh = claim(correlationId);
        if (partOfRefresh == null) {
            engine.metrics().increment(Counter.STRAY_REPLIES);
            return;
        }
        String problem;
        try {
            final RingState state = RingStateCodec.decode(reply.bytes(), reply.valueOffset(), reply.valueLength());
            problem = adopt(node, state, new StoreId(reply.incarnationHigh(), reply.incarnationLow()));
        } catch (final IllegalArgumentException | IndexOutOfBoundsException e) {
            problem = "its ring state is invalid: " + e.getMessage();
            trust.problem(node.name(), "node " + node.name() + ": " + problem);
        } catch (final Throwable fault) {
            engine.transportFault("the adoption of a ring from " + node.name(), fault);
            problem = fault.toString();
        }
        // After that, because only now may operations be sent to the node.
        node.answered(engine.nowNs());
        ended(node, partOfRefresh, problem);
    }

    void onFailure(final Node node, final long correlationId, final int code, final @Nullable String detail) {
        final Boolean partOfRefresh = claim(correlationId);
        if (partOfRefresh == null) {
            engine.metrics().increment(Counter.STRAY_REPLIES);
            return;
        }
        node.failed(detail);
        ended(node, partOfRefresh, detail == null ? "it did not answer, failure code " + code : detail);
    }

    synchronized List<Node> nodes() {
        return List.copyOf(members.all());
    }

    RingHealth health() {
        return trust.health(engine.topology(), engine.nowNs());
    }

    void close() {
        final List<Node> all;
        final ClusterStart.End end;
        synchronized (this) {
            closed = true;
            all = members.clear();
            end = start.abandon(new ClientClosedException(
                    "the client was closed before it had found its cluster", ErrorDetails.PERMANENT));
        }
        all.forEach(Node::close);
        tell(end);
    }

    private synchronized @Nullable Boolean claim(final long correlationId) {
        return asks.claim(correlationId);
    }

    /** Handles the end of a ring request; {@code problem} is null on success. */
    private void ended(final Node node, final boolean partOfRefresh, final @Nullable String problem) {
        final boolean inVain;
        final boolean isConfirmed;
        final List<Node> toForget;
        synchronized (this) {
            inVain = asks.endsRefreshInVain(partOfRefresh, problem == null);
            isConfirmed = choice.isConfirmed();
            final Topology current = engine.topology();
            toForget = problem == null && current != null && current.includes(node)
                    ? members.takeExtraSeeds(current)
                    : List.of();
        }
        toForget.forEach(Node::forget);
        node.ringAnswered(problem);
        if (problem == null) {
            trust.confirmed(engine.nowNs());
            if (!isConfirmed) {
                // Only a node with a vote can tell whether this is the cluster's ring and history.
                refreshSoon();
            }
        } else if (inVain) {
            trust.refreshFailed(node.name() + ": " + problem);
        }
        finishStart(engine.nowNs());
    }

    private void planRefresh(final long nowNs) {
        final long intervalNs = engine.config().timing().refreshIntervalNs();
        final long spread = 2 * REFRESH_JITTER_PERCENT + 1L;
        final long percent = PERCENT
                - REFRESH_JITTER_PERCENT
                + Long.remainderUnsigned(engine.env().random(), spread);
        refreshAtNs = nowNs + intervalNs / PERCENT * percent;
        refreshPlanned = true;
        engine.env().wakeAt(refreshAtNs);
    }

    // ---- which ring

    /** Evaluates an answer. Returns why it does not support the current ring, or null if it does. */
    private @Nullable String adopt(final Node node, final RingState state, final StoreId store) {
        final List<Runnable> afterwards = new ArrayList<>();
        // Outside the lock, because operations may wait for it and a large ring is slow to build.
        final RingSnapshot prepared =
                !state.legacy() && RingClaims.isNewer(state, engine.topology()) && claims.differenceOf(state) == null
                        ? RingSnapshot.of(state, engine.config().ring())
                        : null;
        final String problem;
        synchronized (this) {
            if (closed) {
                return "the client is closed";
            }
            problem = state.legacy() ? adoptLegacy(afterwards) : adoptQuorate(node, state, store, prepared, afterwards);
        }
        afterwards.forEach(Runnable::run);
        return problem;
    }

    private @Nullable String adoptLegacy(final List<Runnable> afterwards) {
        final Topology current = engine.topology();
        if (current != null) {
            return current.quorate() ? "an older server cannot tell the ring of this cluster" : null;
        }
        publish(RingSnapshot.build(seedDescriptors(), engine.config().ring(), 0), false, afterwards);
        afterwards.add(() -> engine.listener()
                .onConfigurationWarning(
                        "the servers know no ring epoch: keys are placed on the servers that this client was given, so"
                                + " give every client the same ones"));
        return null;
    }

    private @Nullable String adoptQuorate(
            final Node node,
            final RingState state,
            final StoreId store,
            final @Nullable RingSnapshot prepared,
            final List<Runnable> afterwards) {
        final Topology current = engine.topology();
        final String difference = claims.differenceOf(state);
        if (difference != null) {
            final String problem = "node " + node.name() + " belongs to a cluster with different settings: "
                    + difference + "; give client and nodes the same settings";
            node.trust().refute(problem);
            refuse(node, problem, afterwards);
            return problem;
        }
        final boolean isThisMember = node.name().equals(state.selfName());
        final UUID history = ClusterChoice.historyOf(state);
        final boolean isNews = !node.trust().votesIn(history);
        node.trust().noteVote(isThisMember && ClusterChoice.votes(state) ? history : null);
        if (current != null && current.quorate()) {
            if ((isThisMember || !current.includes(node)) && choice.startsOver(state, current)) {
                startOver(node, state, afterwards);
            } else {
                final String objection = choice.objection(node, state, current);
                if (objection != null) {
                    if (isNews && node.trust().votesIn(history) && choice.isOfOtherHistory(state)) {
                        // If all members say the same, the cluster has been founded anew.
                        askOthers(node, afterwards);
                    }
                    node.trust().roster(state.roster());
                    node.trust().forgetStores();
                    return contradiction(node, objection, afterwards);
                }
            }
        } else {
            choice.start(state);
        }
        return adoptFromMember(node, state, store, prepared, afterwards);
    }

    /** Replaces the ring in use by this node's. Every other node has to prove again that it is a member. */
    private void startOver(final Node node, final RingState state, final List<Runnable> afterwards) {
        for (final Node other : members.all()) {
            other.trust().doubt();
            other.trust().forgetStores();
        }
        if (choice.isOfOtherHistory(state)) {
            final String text = "node " + node.name() + " belongs to a cluster of another history, "
                    + ClusterChoice.historyOf(state) + ", which this client uses from now on";
            afterwards.add(() -> engine.listener().onConfigurationWarning(text));
        }
        choice.start(state);
        members.identify(node, state, afterwards);
        askOthers(node, afterwards);
        publish(RingSnapshot.of(state, engine.config().ring()), true, afterwards);
    }

    private void askOthers(final Node node, final List<Runnable> afterwards) {
        for (final Node other : members.all()) {
            if (other != node && other.isConnected()) {
                afterwards.add(other::askAtOnce);
            }
        }
    }

    private @Nullable String adoptFromMember(
            final Node node,
            final RingState state,
            final StoreId store,
            final @Nullable RingSnapshot prepared,
            final List<Runnable> afterwards) {
        final Topology current = engine.topology();
        final String wrong = claims.contradiction(node, state, store, current, members);
        if (wrong != null) {
            node.trust().refute(wrong);
            return contradiction(node, wrong, afterwards);
        }
        members.identify(node, state, afterwards);
        if (RingClaims.isNewer(state, current)) {
            publish(prepared == null ? RingSnapshot.of(state, engine.config().ring()) : prepared, true, afterwards);
        }
        final Topology used = Objects.requireNonNull(engine.topology());
        final String replaced = learnStores(node, state, store, used.ring().epoch(), afterwards);
        if (replaced != null) {
            return contradiction(node, "node " + node.name() + ": " + replaced, afterwards);
        }
        trust.agrees(node.name());
        if (state.epoch() == used.ring().epoch()) {
            choice.agreed(state);
            final String unsafe = claims.unsafeWriteQuorum(state);
            afterwards.add(() -> trust.warnOfCluster(unsafe));
        }
        return state.epoch() < used.ring().epoch() ? "its ring is of the older epoch " + state.epoch() : null;
    }

    /**
     * Takes over what a node says of its own store and of others. Stores that were replaced lose their trust before the new roster number is used:
     * no operation that knows the number may count on them. Returns why the node itself is not trusted, or null.
     */
    private @Nullable String learnStores(
            final Node node,
            final RingState state,
            final StoreId store,
            final long epoch,
            final List<Runnable> afterwards) {
        final Roster roster = state.roster();
        for (final StoreRecord known : roster == null ? List.<StoreRecord>of() : roster.stores()) {
            final Node member = members.named(known.member());
            if (member == null || member == node) {
                continue;
            }
            final StoreRecord own = member.trust().own();
            if (own != null && !own.isSameStore(known) && known.isLaterThan(own)) {
                member.trust().doubt();
                afterwards.add(member::askAtOnce);
            }
        }
        if (node.trust().roster(roster)) {
            afterwards.add(engine::ringChanged);
        }
        final String problem =
                node.trust().agreed(store, Members.toldOf(node.name(), node), members.latestStoreOf(node), epoch);
        if (problem == null) {
            members.trusted(store);
            node.arrived();
        }
        return problem;
    }

    /** Handles a node whose claims do not fit the expected member: it gets no operations. */
    private String contradiction(final Node node, final String problem, final List<Runnable> afterwards) {
        engine.metrics().increment(Counter.RING_CONFLICTS);
        node.trust().distrust(problem);
        afterwards.add(() -> trust.problem(node.name(), problem));
        return problem;
    }

    private void refuse(final Node node, final String why, final List<Runnable> afterwards) {
        if (engine.topology() == null) {
            start.refuse(new RingMismatchException(why, ErrorDetails.PERMANENT));
        } else {
            afterwards.add(() -> trust.problem(node.name(), why));
        }
    }

    private void publish(final RingSnapshot ring, final boolean quorate, final List<Runnable> afterwards) {
        final Topology before = engine.topology();
        final Node[] byIndex = new Node[ring.nodeCount()];
        for (int i = 0; i < byIndex.length; i++) {
            byIndex[i] = members.join(ring.node(i), afterwards);
        }
        if (before != null) {
            members.leave(before, ring);
        }
        engine.publish(new Topology(ring, byIndex, quorate));
        trust.adopted(ring);
        engine.metrics().increment(Counter.RING_CHANGES);
        final long epochBefore = before == null ? 0 : before.ring().epoch();
        afterwards.add(
                () -> engine.listener().onRingChanged(epochBefore, ring.epoch(), RingClaims.names(ring.nodes())));
        afterwards.add(engine::ringChanged);
    }

    private List<NodeDescriptor> seedDescriptors() {
        return engine.config().seeds().stream().map(NodeDescriptor::of).toList();
    }

    // ---- start

    private void finishStart(final long nowNs) {
        final ClusterStart.End end;
        synchronized (this) {
            end = start.poll(nowNs, engine.topology(), members.all());
            if (end != null && end.error() == null && !refreshPlanned) {
                planRefresh(nowNs);
            }
        }
        tell(end);
    }

    private void tell(final ClusterStart.@Nullable End end) {
        if (end == null) {
            return;
        }
        try {
            end.handler().onStarted(end.error());
        } catch (final Throwable fault) {
            engine.handlerFault(fault);
        }
    }
}
