package io.quorate.engine.internal.ring;

import io.quorate.engine.Replication;
import io.quorate.engine.RingHealth;
import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.StartHandler;
import io.quorate.engine.internal.node.CurrentReplication;
import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.RingWatcher;
import io.quorate.engine.internal.node.StoreId;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.ring.PendingRingRequests.Purpose;
import io.quorate.engine.internal.window.Overload;
import io.quorate.error.ClientClosedException;
import io.quorate.error.ErrorDetails;
import io.quorate.metrics.Counter;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Discovers and refreshes the ring: dials the seeds, asks nodes for their ring state, and passes the answers to {@link RingAdoption}.
 *
 * <p><b>Threads.</b> Thread-safe, with one briefly held lock. Operations take it only if a node reports a newer ring or
 * becomes unhealthy. Sends and events happen outside the lock.
 */
public final class RingManager implements RingWatcher {

    private static final int PERCENT = 100;
    private static final int REFRESH_JITTER_PERCENT = 20;

    private final EngineConfig config;
    private final Env env;
    private final Overload overload;
    private final ClientMetrics metrics;
    private final GuardedListener listener;
    private final CurrentTopology topology;
    private final CurrentReplication replication;
    private final Function<NodeDescriptor, Node> newNode;
    private final RingTrust trust;
    private final ClusterStart start;
    private final PendingRingRequests asks = new PendingRingRequests();
    private final Members members;
    private final RingAdoption adoption;
    private final SpaceWatch spaces;
    private boolean closed;
    private long refreshAtNs;
    private long lastAskedNs;
    /** Holds a tick's copy of the members, which a null ends. A tick beside a stuck one finds none, and makes its own. */
    private final AtomicReference<Node @Nullable []> tickBuffer = new AtomicReference<>();

    private boolean refreshPlanned;
    /** Whether the next tick asks for the ring, whatever the refresh gap. */
    private boolean isRingWanted;
    /** The node that has reported a newer ring. */
    private volatile @Nullable Node preferred;

    /** A ring request, ready to be sent. */
    private record Ask(Node node, Purpose purpose, long correlationId) {}

    /**
     * Creates a manager; {@link #start} starts it.
     *
     * @param newNode creates a node that reports to the given watcher
     * @param longestTimeoutNs the longest timeout of any operation so far: that long, former members may be needed
     * @param onRingChanged lets operations that wait for a newer ring or roster continue
     */
    public RingManager(
            final EngineConfig config,
            final CurrentReplication replication,
            final Env env,
            final Overload overload,
            final ClientMetrics metrics,
            final GuardedListener listener,
            final CurrentTopology topology,
            final BiFunction<NodeDescriptor, RingWatcher, Node> newNode,
            final LongSupplier longestTimeoutNs,
            final Runnable onRingChanged) {
        this.config = config;
        this.env = env;
        this.overload = overload;
        this.metrics = metrics;
        this.listener = listener;
        this.topology = topology;
        this.replication = replication;
        this.newNode = descriptor -> newNode.apply(descriptor, this);
        this.trust = new RingTrust(env, metrics, listener);
        this.start = new ClusterStart(config, replication, env);
        this.members = new Members(config.seeds(), env, longestTimeoutNs, this.newNode);
        this.spaces = new SpaceWatch(config);
        this.adoption = new RingAdoption(
                config, replication, metrics, listener, topology, members, trust, start, onRingChanged);
    }

    public void start(final StartHandler handler) {
        final List<Node> seeds = new ArrayList<>();
        for (final String seed : config.seeds()) {
            seeds.add(newNode.apply(NodeDescriptor.of(seed)));
        }
        final long nowNs = env.nowNs();
        synchronized (this) {
            seeds.forEach(members::add);
            start.begin(handler, nowNs);
            spaces.begin(nowNs);
            lastAskedNs = nowNs;
        }
        env.wakeAt(nowNs + config.timing().dialTimeoutNs());
        for (final Node node : seeds) {
            node.dial();
        }
    }

    @Override
    public void onConnected(final Node node) {
        probe(node);
        node.probeAgainUnlessAnsweredWithin(usualTimeoutNs());
        finishStart(env.nowNs());
    }

    @Override
    public void onDisconnected(final Node node) {
        finishStart(env.nowNs());
        refreshSoon();
    }

    /**
     * The replicas of a key may all have been replaced and stopped, so that none is left to refuse the old ring. Its
     * operations would use up their retries within the refresh gap.
     */
    @Override
    public void onConnectionLost() {
        final Topology current = topology.get();
        if (current == null || !current.mayReachOnlyNonReplicas()) {
            return;
        }
        synchronized (this) {
            isRingWanted = true;
        }
        env.wakeAt(env.nowNs());
    }

    @Override
    public void onUnfit(final Node node, final String why) {
        trust.unfit(node.name(), "node " + node.name() + ": " + why);
    }

    @Override
    public void onWarning(final Node node, final @Nullable String text) {
        trust.warned(node.name(), text);
    }

    @Override
    public void ask(final Node node) {
        send(enter(node, Purpose.NEWS));
    }

    @Override
    public void probe(final Node node) {
        send(enter(node, Purpose.PROBE));
    }

    private synchronized Ask enter(final Node node, final Purpose purpose) {
        return new Ask(node, purpose, asks.enter(purpose, env.nowNs()));
    }

    private void send(final Ask ask) {
        final ReplicaConnection connection = ask.node().connection();
        final long deadlineNs = env.nowNs() + timeoutNs(ask);
        String problem = "the request for its ring could not be sent";
        try {
            if (connection.send(ask.correlationId(), RingRequest.INSTANCE, deadlineNs) == ReplicaConnection.ACCEPTED) {
                connection.flush();
                return;
            }
        } catch (final Throwable fault) {
            listener.onTransportFault("a question for the ring to " + ask.node().name(), fault);
            problem = fault.toString();
        }
        final PendingRingRequests.Request request = claim(ask.correlationId());
        if (request != null) {
            ended(ask.node(), request.partOfRefresh(), problem);
        }
    }

    /** A probe may wait long, since it holds up no refresh, and the next probe does not wait for its end. */
    private long timeoutNs(final Ask ask) {
        final long dialNs = config.timing().dialTimeoutNs();
        return Math.max(
                usualTimeoutNs(),
                ask.purpose() == Purpose.PROBE
                        ? dialNs
                        : Math.min(dialNs, ask.node().ringRoundTrip().timeoutNs()));
    }

    /** The time within which a node that is near and healthy tells its ring. */
    private long usualTimeoutNs() {
        final EngineConfig.Timing timing = config.timing();
        if (overload.pressure().isControlled()) {
            return Math.max(timing.requestTimeoutNs(), EngineConfig.Timing.DEFAULT.attemptTimeoutNs());
        }
        // A short request timeout must not keep the client from its ring.
        return (config.start().allowsSlowRing() ? EngineConfig.Timing.DEFAULT : timing).attemptTimeoutNs();
    }

    @Override
    public void refreshSoonFrom(final Node node) {
        preferred = node;
        refreshSoon();
    }

    @Override
    public void refreshSoon() {
        final long atNs;
        synchronized (this) {
            if (topology.get() == null) {
                return;
            }
            final long earliestNs = lastAskedNs + config.timing().refreshGapNs();
            final long nowNs = env.nowNs();
            atNs = earliestNs - nowNs > 0 ? earliestNs : nowNs;
            if (refreshPlanned && refreshAtNs - atNs <= 0) {
                return;
            }
            refreshAtNs = atNs;
            refreshPlanned = true;
        }
        env.wakeAt(atNs);
    }

    public void tick(final long nowNs) {
        finishStart(nowNs);
        // Allocates only if there is something to do: gets that may hedge bring a tick every millisecond.
        List<Ask> toAsk = List.of();
        List<Node> toDial = List.of();
        final List<Node> toClose;
        final Node[] buffer = tickBuffer.getAndSet(null);
        final Node[] toTick;
        synchronized (this) {
            if (start.hasDeadline()) {
                env.wakeAt(start.deadlineNs());
            }
            toTick = members.all().toArray(buffer == null ? new Node[0] : buffer);
            if (refreshPlanned && refreshAtNs - nowNs <= 0) {
                if (asks.isRefreshing()) {
                    refreshAtNs = nowNs + config.timing().refreshGapNs();
                    env.wakeAt(refreshAtNs);
                } else {
                    toAsk = new ArrayList<>();
                    toDial = new ArrayList<>();
                    beginRefresh(nowNs, toAsk, toDial);
                }
            } else if (refreshPlanned) {
                env.wakeAt(refreshAtNs);
            }
            if (isRingWanted && toAsk.isEmpty()) {
                toAsk = members.someConnected(null).stream()
                        .map(node -> enter(node, Purpose.NEWS))
                        .toList();
            }
            isRingWanted = false;
            toClose = members.takeLeft(nowNs);
        }
        for (int i = 0; i < toTick.length && toTick[i] != null; i++) {
            toTick[i].tick(nowNs);
        }
        Arrays.fill(toTick, null);
        tickBuffer.set(toTick);
        for (int i = 0; i < toAsk.size(); i++) {
            send(toAsk.get(i));
        }
        if (!toDial.isEmpty() || !toClose.isEmpty()) {
            toDial.forEach(Node::dial);
            toClose.forEach(Node::closeAndUnregister);
        }
    }

    private void beginRefresh(final long nowNs, final List<Ask> toAsk, final List<Node> toDial) {
        planRefresh(nowNs);
        lastAskedNs = nowNs;
        metrics.increment(Counter.RING_REFRESHES);
        final Node first = preferred;
        preferred = null;
        final List<Node> asked = members.someConnected(first);
        for (final Node node : asked) {
            toAsk.add(enter(node, Purpose.REFRESH));
        }
        for (final Node node : spaces.takeDue(members.all(), asked, nowNs)) {
            toAsk.add(enter(node, Purpose.NEWS));
        }
        if (toAsk.isEmpty()) {
            trust.refreshFailed("no node is connected", false);
        }
        if (trust.isFailing()) {
            // All members that this client knows may have left meanwhile, and be down. The user's servers may know
            // others.
            toDial.addAll(members.addMissingSeeds());
        } else if (adoption.lacksForwardedMember()) {
            toDial.addAll(members.addUnusedSeeds());
        }
        members.all().forEach(Node::redialIfForeign);
    }

    @Override
    public void onReply(final Node node, final long correlationId, final ReplicaReply reply) {
        final PendingRingRequests.Request request = claim(correlationId);
        if (request == null) {
            metrics.increment(Counter.STRAY_REPLIES);
            return;
        }
        final long nowNs = env.nowNs();
        final boolean isUnusuallySlow = node.ringRoundTrip().answered(request.askedNs(), nowNs, usualTimeoutNs());
        String problem;
        try {
            final RingState state = RingStateCodec.decode(reply.bytes(), reply.valueOffset(), reply.valueLength());
            node.reported(state);
            node.clock().heard(reply.nodeWallMs(), nowNs, nowNs - request.askedNs());
            overload.onRingAnswer(nowNs - request.askedNs());
            problem = adopt(node, state, new StoreId(reply.incarnationHigh(), reply.incarnationLow()));
        } catch (final IllegalArgumentException | IndexOutOfBoundsException e) {
            problem = "its ring state is invalid: " + e.getMessage();
            trust.problem(node.name(), "node " + node.name() + ": " + problem);
        } catch (final Throwable fault) {
            listener.onTransportFault("the adoption of a ring from " + node.name(), fault);
            problem = fault.toString();
        }
        // Record the answer after the ring is adopted, because only now may operations be sent to the node.
        node.answered(env.nowNs());
        ended(node, request.partOfRefresh(), problem);
        if (isUnusuallySlow) {
            probeIfConnected(node);
        }
    }

    @Override
    public void onFailure(final Node node, final long correlationId, final int code, final @Nullable String detail) {
        final PendingRingRequests.Request request = claim(correlationId);
        if (request == null) {
            metrics.increment(Counter.STRAY_REPLIES);
            return;
        }
        final boolean isTimeout = code == ReplicaListener.CODE_DEADLINE;
        final boolean isProbe = request.purpose() == Purpose.PROBE;
        if (isTimeout && isProbe && node.hasAnsweredSince(request.askedNs())) {
            // It was lost, and that says nothing about the node any more.
            return;
        }
        if (code != ReplicaListener.CODE_OVERLOADED) {
            node.failed(detail);
        }
        ended(node, request.partOfRefresh(), detail == null ? "it did not answer, failure code " + code : detail);
        // An unhealthy node is probed anyway.
        if (isTimeout && !isProbe && !node.isUnhealthy()) {
            probeIfConnected(node);
        }
    }

    /** Finds out whether a node is further away than its timeout allows. */
    private void probeIfConnected(final Node node) {
        if (node.isConnected()) {
            probe(node);
        }
    }

    public synchronized List<Node> nodes() {
        return List.copyOf(members.all());
    }

    @Override
    public int memberCount() {
        final Topology current = topology.get();
        return current == null ? 0 : current.ring().nodeCount();
    }

    /** Why the start has not ended; null if it has. */
    public synchronized @Nullable String startProblem() {
        return start.isUnderWay() ? start.problem(members.all()) : null;
    }

    public RingHealth health() {
        final String problem = config.start().inBackground() ? startProblem() : null;
        if (problem != null) {
            return new RingHealth(false, "not connected yet: " + problem, null, 0, 0, 0, 0, 0);
        }
        final Replication own = replication.get();
        return trust.health(
                topology.get(),
                Math.max(own.readQuorum(), own.writeQuorum()),
                overload.pressure().isServedSlowly(),
                env.nowNs());
    }

    /** By name, for the members that refuse new rate limits, or soon will. */
    public Map<String, String> limiterWarnings() {
        final Topology current = topology.get();
        final Map<String, String> warnings = new TreeMap<>();
        for (int i = 0; current != null && i < current.ring().nodeCount(); i++) {
            final String warning = SpaceWatch.limiterWarningOf(current.node(i));
            if (warning != null) {
                warnings.put(current.node(i).name(), warning);
            }
        }
        return warnings;
    }

    /** Null while there is no ring. */
    public synchronized @Nullable FoundCluster found() {
        final Topology current = topology.get();
        return current == null ? null : adoption.found(current);
    }

    public void close() {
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

    private synchronized PendingRingRequests.@Nullable Request claim(final long correlationId) {
        return asks.claim(correlationId);
    }

    /** Handles the end of a ring request; {@code problem} is null on success. */
    private void ended(final Node node, final boolean partOfRefresh, final @Nullable String problem) {
        final boolean inVain;
        final boolean isConfirmed;
        final List<Node> toRemove;
        synchronized (this) {
            inVain = asks.endsRefreshInVain(partOfRefresh, problem == null);
            isConfirmed = adoption.isConfirmed();
            final Topology current = topology.get();
            toRemove = problem == null && current != null && current.includes(node)
                    ? members.takeExtraSeeds(current)
                    : List.of();
            for (final Node seed : toRemove) {
                if (members.named(seed.name()) == null) {
                    // The seed is not asked again, so clear any contradiction that it has reported.
                    trust.agrees(seed.name());
                }
            }
        }
        toRemove.forEach(Node::closeAndUnregister);
        node.ringAnswered(problem);
        if (problem != null && config.start().inBackground() && topology.get() == null) {
            node.askLater();
        }
        if (problem == null) {
            trust.confirmed(env.nowNs());
            if (!isConfirmed) {
                // Only a node with a vote can tell whether this is the cluster's ring and history.
                refreshSoon();
            }
        } else if (inVain) {
            trust.refreshFailed(
                    node.name() + ": " + problem, overload.pressure().isServedSlowly());
        }
        finishStart(env.nowNs());
    }

    private void planRefresh(final long nowNs) {
        final long intervalNs = config.timing().refreshIntervalNs();
        final long spread = 2 * REFRESH_JITTER_PERCENT + 1L;
        final long percent = PERCENT - REFRESH_JITTER_PERCENT + Long.remainderUnsigned(env.random(), spread);
        refreshAtNs = nowNs + intervalNs / PERCENT * percent;
        refreshPlanned = true;
        env.wakeAt(refreshAtNs);
    }

    /** Evaluates an answer. Returns why it does not support the current ring, or null if it does. */
    private @Nullable String adopt(final Node node, final RingState state, final StoreId store) {
        final List<Runnable> afterwards = new ArrayList<>();
        // Outside the lock, because operations may wait for it and a large ring is slow to build.
        final RingSnapshot prepared = adoption.prepare(state);
        final String problem;
        synchronized (this) {
            if (closed) {
                return "the client is closed";
            }
            problem = adoption.adopt(node, state, store, prepared, afterwards);
            if (problem != null && adoption.isLeftBehindBy(state)) {
                // Members that have left stay connected, so nothing else makes this client turn to its seeds.
                afterwards.add(this::refreshSoon);
            }
        }
        afterwards.forEach(Runnable::run);
        final Topology current = topology.get();
        if (problem == null && current != null) {
            trust.checkClocks(current);
        }
        return problem;
    }

    private void finishStart(final long nowNs) {
        final ClusterStart.End end;
        synchronized (this) {
            end = start.poll(nowNs, topology.get(), members.all());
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
            listener.onHandlerFault(fault);
        }
    }
}
