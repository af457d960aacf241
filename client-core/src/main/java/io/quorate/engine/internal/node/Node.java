package io.quorate.engine.internal.node;

import io.quorate.engine.NodeStatus;
import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.window.ClientPressure;
import io.quorate.metrics.Counter;
import io.quorate.metrics.LatencySnapshot;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.metrics.internal.NodeLatency;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.NodeFeature;
import io.quorate.ring.NodeSpace;
import io.quorate.ring.RingState;
import io.quorate.time.Env;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import io.quorate.transport.internal.FrameListener;
import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.ReplyRun;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The engine's view of one node: its connection, its health, and when to dial or probe it next.
 *
 * <p><b>Threads.</b> Listener methods run on any thread, {@link #tick} only on the timer thread.
 */
public final class Node {

    /** How long a dial of a member's own address may stay silent, after the member has answered at a seed. */
    private static final long HEAD_START_NS = TimeUnit.SECONDS.toNanos(1);

    private final EngineConfig.Timing timing;
    private final Introduction client;
    private final Env env;
    private final Transport transport;
    private final ClientMetrics metrics;
    private final GuardedListener listener;
    private final RingWatcher rings;
    private final ReplyReceiver replies;
    private final FeedReceiver feeds;
    private final ClientPressure pressure;

    private final NodeHealth health;
    private final NodeRecovery recovery;
    private final NodeTrust trust;
    private final NodeClock clock;
    private final ReadSpeed readSpeed = new ReadSpeed();
    private final ReadSpeed largeValueSpeed = new ReadSpeed();
    private final RingRoundTrip ringRoundTrip = new RingRoundTrip();
    private final NodeAddresses addresses = new NodeAddresses();
    private volatile NodeDescriptor descriptor;
    /** Replaced only by the timer thread, under this object's lock. */
    private volatile Route route;
    /** The same member at its former address, which is used until this connection is ready. */
    private volatile @Nullable Node former;

    /** Whether it is the {@link #former} of another node, whose replies may then arrive here. */
    private volatile boolean hasSuccessor;

    private volatile NodeLatency latency;
    private volatile boolean connected;
    private volatile boolean closed;
    /** The capabilities at the last connection; unknown while {@link #everConnected} is false. */
    private volatile long lastCapabilities;

    private volatile boolean everConnected;
    private volatile boolean dialFailed;
    private volatile boolean isReliable;

    /** Whether the connection has broken, and no dial was refused since. */
    private volatile boolean isReconnecting;
    /** How many roster refreshes were requested since the node's last ring answer. */
    private final AtomicInteger rosterRequests = new AtomicInteger();

    private final AtomicLong refusedEpoch = new AtomicLong();
    private final AtomicBoolean isRingWanted = new AtomicBoolean();
    private final AtomicBoolean isRedialWanted = new AtomicBoolean();

    /** Whether the member has answered at a seed that it has not been dialled at yet. */
    private volatile boolean hasOffer;

    private volatile long offerDueNs;

    /** Keeps a flapping connection from flooding the other members with ring requests. */
    private volatile long nextLossReportNs;

    /** The ring states of the present connection that are being evaluated. Under this object's lock. */
    private int adoptionCount;

    private volatile @Nullable String lastProblem = "not connected yet";
    /** Whether the first ring request on this connection has ended, and why it failed, if it did. */
    private volatile boolean ringAnswered;

    /** Whether probes begin at {@link #firstRingDueNs} if the first ring request has not ended by then. */
    private volatile boolean watchesFirstRing;

    private volatile long firstRingDueNs;

    private volatile @Nullable String ringProblem;
    private volatile @Nullable NodeSpace space;

    /** As last told. It outlasts the connection, so that a node that is down does not slow sets. */
    private volatile long features;

    private volatile boolean hasToldFeatures;
    private volatile int declaredWriteQuorum;

    private final ProbeSchedule probes;

    /** For each shard, and only used by it: whether it has sent since its last flush. */
    private final boolean[] isUnflushed = new boolean[Correlation.MAX_SHARDS];

    /** Opens the connection, but does not dial yet. */
    public Node(
            final NodeDescriptor descriptor,
            final EngineConfig config,
            final Introduction client,
            final CurrentReplication replication,
            final Env env,
            final Transport transport,
            final ClientMetrics metrics,
            final GuardedListener listener,
            final RingWatcher rings,
            final ReplyReceiver replies,
            final FeedReceiver feeds,
            final ClientPressure pressure) {
        this.descriptor = descriptor;
        this.timing = config.timing();
        this.client = client;
        this.env = env;
        this.nextLossReportNs = env.nowNs();
        this.transport = transport;
        this.metrics = metrics;
        this.listener = listener;
        this.rings = rings;
        this.replies = replies;
        this.feeds = feeds;
        this.pressure = pressure;
        this.health = new NodeHealth(config.limits().failuresUntilSick());
        this.recovery = new NodeRecovery(health, timing.attemptTimeoutNs() / 2, env.nowNs());
        this.latency = metrics.node(descriptor.name());
        this.trust = new NodeTrust(replication::isLinearizable);
        this.clock = new NodeClock(env);
        this.probes = new ProbeSchedule(timing, env);
        this.route = new Route(descriptor);
    }

    /** Makes a new node that of a ring member. {@code before} is the member's node at its former address, if any. */
    public void becomeMember(final @Nullable Node before) {
        addresses.identify(descriptor.address(), descriptor.address());
        if (before != null) {
            before.hasSuccessor = true;
        }
        former = before;
    }

    public NodeDescriptor descriptor() {
        return descriptor;
    }

    public String name() {
        return descriptor.name();
    }

    /**
     * Whether the member's address in the ring state has changed. A dialled address that always differed from the ring state is not a move: the
     * user's own address may lead through a tunnel. But a seed that has only the member's name, and has not proved to be it, may be a server that
     * was replaced.
     */
    public boolean hasMovedTo(final String address) {
        return !addresses.isOwn(address) && !descriptor.address().equals(address);
    }

    /** Whether a ring state has told this node's address. */
    public boolean isIdentified() {
        return addresses.isIdentified();
    }

    /** Adopts the member's name and weight from the ring state, but keeps the dialled address. */
    public synchronized void identify(final NodeDescriptor member) {
        if (!member.name().equals(descriptor.name())) {
            metrics.removeNode(descriptor.name());
            latency = metrics.node(member.name());
        }
        descriptor = new NodeDescriptor(member.name(), descriptor.address(), member.weight(), member.zone());
        addresses.identify(descriptor.address(), member.address());
    }

    /** Whether it is dialled at an address of the user's that is not the member's own. That may lead to any node next time. */
    public boolean isAtSeedAddress() {
        return addresses.isIdentified() && !addresses.isOwn(descriptor.address());
    }

    /** The member has answered at a seed. That is dialled unless the present address leads to the member soon. */
    public void offer(final String seed) {
        if (!isServing() && addresses.offer(seed)) {
            offerDueNs = env.nowNs() + Math.min(HEAD_START_NS, timing.dialTimeoutNs() / 4);
            hasOffer = true;
            env.wakeAt(env.nowNs());
        }
    }

    /** Whether this member has ever proved its identity, at any address. */
    public boolean wasReached() {
        return addresses.hasArrived();
    }

    /** Whether it is dialled at its own address, which has never led to this cluster for certain. */
    public boolean isAtUnprovenAddress() {
        return !isAtSeedAddress() && !addresses.hasOwnWorked();
    }

    public boolean wasReachedAtOwnAddress() {
        return addresses.hasOwnWorked();
    }

    public boolean isUnflushed(final int shard) {
        return isUnflushed[shard];
    }

    public void markUnflushed(final int shard) {
        isUnflushed[shard] = true;
    }

    public ReplicaConnection connection() {
        return route.connection;
    }

    /** Sends a request of an operation, but only to a peer that has proved to be this member, and never by a withdrawn ring. */
    public int send(
            final long correlationId, final ReplicaRequest request, final Topology placedBy, final long deadlineNs) {
        // In this order: a ring is withdrawn before any peer is trusted under its replacement.
        if (trust.isOpen() && !placedBy.isWithdrawn()) {
            return connection().send(correlationId, request, deadlineNs);
        }
        final Node before = former;
        if (before != null && before.trust.isOpen() && !before.closed && !placedBy.isWithdrawn()) {
            final int result = before.connection().send(correlationId, request, deadlineNs);
            // Flush here, because shards flush only the connection to the new address.
            before.connection().flush();
            return result;
        }
        return closed ? ReplicaConnection.CLOSED : ReplicaConnection.NOT_CONNECTED;
    }

    /** Flushes what a shard has sent. Does not throw. */
    public void flush(final int shard) {
        isUnflushed[shard] = false;
        try {
            connection().flush();
        } catch (final Throwable fault) {
            listener.onTransportFault("a flush of the transport", fault);
        }
    }

    /** Whether an answer comes from this member's known store. If not, asks the peer for its identity. */
    public boolean isItsStore(final long high, final long low) {
        if (trust.isFrom(high, low)) {
            return true;
        }
        final Node before = former;
        if (before != null && before.trust.isFrom(high, low)) {
            return true;
        }
        trust.suspend();
        probes.planSoon();
        return false;
    }

    /** Which peer may take operations, and which store it has. */
    public NodeTrust trust() {
        return trust;
    }

    /** For reads of versions and of small values. */
    public ReadSpeed readSpeed() {
        return readSpeed;
    }

    public ReadSpeed largeValueSpeed() {
        return largeValueSpeed;
    }

    public RingRoundTrip ringRoundTrip() {
        return ringRoundTrip;
    }

    /** The roster number of the peer that {@link #send} sends to. */
    public int roster() {
        final Node before = former;
        return before == null || trust.isOpen() ? trust.roster() : before.trust.roster();
    }

    /**
     * Asks for its ring state: this member, or one that it knows, has a new store. If a question is under way, another one follows, because the
     * answer may be from before.
     */
    public void askAtOnce() {
        if (rosterRequests.getAndIncrement() == 0) {
            rings.ask(this);
        }
    }

    /** Asks for its ring state at the next probe. */
    public void askLater() {
        rosterRequests.incrementAndGet();
        probes.planSoon();
    }

    /** The first ring request of a connection has a long timeout. If it is lost, the node must not stay unused for that long. */
    public void probeAgainUnlessAnsweredWithin(final long periodNs) {
        if (!ringAnswered) {
            firstRingDueNs = env.nowNs() + periodNs;
            watchesFirstRing = true;
            env.wakeAt(firstRingDueNs);
        }
    }

    private void watchFirstRing(final long nowNs) {
        if (!connected || ringAnswered) {
            return;
        }
        if (firstRingDueNs - nowNs > 0) {
            env.wakeAt(firstRingDueNs);
        } else {
            watchesFirstRing = false;
            probes.planSoon();
        }
    }

    /** The peer at the present address is trusted: the former one is not needed any more. It is certain if it has told the very history of the cluster. */
    public void arrived(final boolean isCertain) {
        former = null;
        hasOffer = false;
        addresses.arrivedAt(descriptor.address(), isCertain);
    }

    /** Whether it is connected to a peer that has proved to be this member. */
    public boolean isServing() {
        return connected && trust.isOpen();
    }

    public boolean isConnected() {
        return connected;
    }

    /** Whether it may take requests at any moment: it is being dialled and not known to be down, or it has yet to prove that it is this member. */
    public boolean mayTakeSoon() {
        return hasOffer || (connected ? !trust.isOpen() && !trust.isRefuted() : !dialFailed || isReconnecting);
    }

    /** Whether the node is known to be unreachable, or has answered the ring request. */
    public boolean isSettled() {
        return !hasOffer && hasOutcome();
    }

    private boolean hasOutcome() {
        return connected ? ringAnswered : dialFailed;
    }

    /** Handles the end of a ring request. {@code problem} says why there is no usable ring, or is null. */
    public void ringAnswered(final @Nullable String problem) {
        final int requests = rosterRequests.getAndSet(0);
        if (connected && !trust.isOpen()) {
            if (Capabilities.has(lastCapabilities, Capabilities.EPOCH)) {
                trust.distrust(problem);
                probes.planSoon();
            } else {
                trust.older();
                addresses.arrivedAt(descriptor.address(), false);
            }
        }
        ringProblem = problem;
        ringAnswered = true;
        wakeForOffer();
        if (problem == null && requests > 1) {
            askAtOnce();
        } else if (problem != null && requests > 0 && connected) {
            // The refresh has failed, but operations still wait for the roster, so the next probe asks again.
            rosterRequests.incrementAndGet();
            probes.planSoon();
        }
    }

    /** Why this node could not provide a ring at startup. {@code isOverdue} says whether the dial timeout has passed. */
    public String startProblem(final boolean isOverdue) {
        final String told = ringProblem;
        if (connected && told != null) {
            return "connected, but sent no usable ring: " + told;
        }
        if (connected || !dialFailed) {
            if (!isOverdue) {
                return connected ? "connected, and waiting for its ring" : "still connecting";
            }
            return (connected ? "connected, but sent no ring within" : "no answer to the handshake within")
                    + " dialTimeout ("
                    + TimeUnit.NANOSECONDS.toMillis(timing.dialTimeoutNs()) + " ms)";
        }
        return String.valueOf(lastProblem);
    }

    /** See {@link ReplicaConnection#isReliable()}. */
    public boolean isReliable() {
        return isReliable;
    }

    /**
     * Whether the node has shown no sign of life for an attempt timeout. Answers to other requests count only on a
     * reliable connection: on any other, the missing answer may be lost.
     */
    public boolean isSilent(final long nowNs) {
        final long periodNs = timing.attemptTimeoutNs();
        return !(isReliable && health.hasSucceededSince(nowNs - periodNs))
                && !connection().wasHeardWithin(periodNs);
    }

    public boolean hasAnsweredSince(final long instantNs) {
        return health.hasSucceededSince(instantNs);
    }

    public NodeRecovery recovery() {
        return recovery;
    }

    public boolean isUnhealthy() {
        return health.isUnhealthy();
    }

    public @Nullable String lastProblem() {
        if (!connected || trust.isOpen()) {
            return lastProblem;
        }
        final String why = trust.problem();
        return why == null ? "connected, but its ring is not known yet" : why;
    }

    /**
     * The node's capabilities. Before the first connection they are assumed: a member named by Quorate nodes is a Quorate node. Any other counts
     * as a server that stamps puts itself, which is the safe assumption.
     */
    public long capabilities(final boolean namedByQuorateNodes) {
        if (everConnected) {
            return lastCapabilities;
        }
        return namedByQuorateNodes ? Capabilities.QUORATE_NODE : Capabilities.OWN_TIMESTAMPS;
    }

    boolean wasEverConnected() {
        return everConnected;
    }

    /** Whether the node stamps puts with its own clock. Clients must not follow such timestamps. */
    public boolean stampsItself() {
        return Capabilities.has(lastCapabilities, Capabilities.OWN_TIMESTAMPS);
    }

    /** Requests one dial. There is no other until that has failed or is given up. */
    public void dial() {
        dial(probes.failures());
    }

    private void dial(final int failures) {
        metrics.increment(Counter.DIALS);
        probes.dial(failures);
        try {
            connection().connect();
        } catch (final Throwable fault) {
            probes.dialEnded();
            listener.onTransportFault("a dial of " + name(), fault);
        }
    }

    public void close() {
        closed = true;
        close(route);
    }

    private void close(final Route ended) {
        try {
            ended.connection.close();
        } catch (final Throwable fault) {
            listener.onTransportFault("the close of the connection to " + name(), fault);
        }
    }

    /** Closes the connection because the node has left the ring. */
    public void closeAndUnregister() {
        close();
        metrics.removeNode(name());
    }

    /** Dials or probes if due, and requests the next wake-up from the environment. */
    public void tick(final long nowNs) {
        if (isRingWanted.getAndSet(false) && connected) {
            rings.ask(this);
        }
        if (hasOffer && !closed) {
            takeOffer(nowNs);
        }
        if (watchesFirstRing && !closed) {
            watchFirstRing(nowNs);
        }
        if (closed || !probes.takeDue(nowNs, connected)) {
            return;
        }
        if (hasLedNowhere()) {
            tryOtherAddress();
        }
        if (!connected) {
            // A dial without a reported outcome by then counts as failed too.
            dial(probes.failures() + (probes.isDialling() ? 1 : 0));
        } else if (isUnhealthy() || rosterRequests.get() > 0 || !trust.isOpen()) {
            metrics.increment(Counter.PROBES);
            probes.planNext();
            rings.probe(this);
        }
    }

    private void wakeForOffer() {
        if (hasOffer) {
            env.wakeAt(env.nowNs());
        }
    }

    private void takeOffer(final long nowNs) {
        if (!hasOutcome() && offerDueNs - nowNs > 0) {
            env.wakeAt(offerDueNs);
            return;
        }
        final String seed = addresses.otherThan(descriptor.address(), rings.memberCount());
        if (seed == null || addresses.isOwn(seed) || isServing()) {
            hasOffer = false;
        } else if (reroute(seed)) {
            dialFailed = false;
            hasOffer = false;
            dial();
        }
    }

    /** Whether a peer at this address is not trusted, or a dial has failed. A lost connection alone counts as the first failure. */
    private boolean hasLedNowhere() {
        return connected ? ringAnswered && trust.problem() != null : !probes.isDialling() && probes.failures() > 1;
    }

    /** Replaces the connection by one to the member's other address, if it has one, or else by a new one if that is wanted. */
    private void tryOtherAddress() {
        final boolean redials = isRedialWanted.getAndSet(false) && connected;
        final String other = addresses.otherThan(descriptor.address(), rings.memberCount());
        if (other != null) {
            reroute(other);
        } else if (redials) {
            reroute(descriptor.address());
        }
    }

    /**
     * If the peer belongs to another cluster, makes the next probe reconnect. Only a dial resolves the address again,
     * which may lead elsewhere by now.
     */
    public void redialIfForeign() {
        isRedialWanted.set(connected && trust.isForeign() && hasLedNowhere());
    }

    /** Returns false if the present peer is just proving its identity, or has done so. */
    private boolean reroute(final String other) {
        final NodeDescriptor next = descriptor.withAddress(other);
        final Route before = route;
        // As at the start, a certificate at the first seed has to name that address. Anywhere else it has to name the
        // member.
        final Route opened = new Route(addresses.isFirstSeed(other) ? NodeDescriptor.of(other) : next);
        final boolean moves;
        synchronized (this) {
            moves = adoptionCount == 0 && !isServing();
            if (moves) {
                trust.suspend();
                descriptor = next;
                route = opened;
                connected = false;
            }
        }
        close(moves ? before : opened);
        if (closed) {
            close(opened);
        }
        return moves;
    }

    /** Records replies that have all taken the same time. */
    public void recordReplies(final long replyNs, final int count) {
        latency.recordReplies(replyNs, count);
    }

    /** Records an answer, even if it does not belong to an operation. */
    public void answered(final long nowNs) {
        if (health.succeeded(nowNs)) {
            probes.resetFailures();
            metrics.increment(Counter.NODES_RECOVERED);
            listener.onRecovered(name());
        }
    }

    /**
     * Handles a send that timed out. It counts as a failure only if the node has been silent for a whole attempt timeout: a single deadline may
     * have been too short for any node, but many short ones in a row add up.
     */
    public void unanswered(final long sentNs, final long nowNs) {
        // Long queues are no fault of a node, and its probes would add to them.
        final long patienceNs = pressure.isControlled() ? 2 * timing.requestTimeoutNs() : timing.attemptTimeoutNs();
        if (health.unanswered(sentNs, nowNs) >= patienceNs) {
            failed("no answer within the attempt timeout");
        }
    }

    public void failed(final @Nullable String detail) {
        if (health.failed()) {
            metrics.increment(Counter.NODES_SICK);
            final String cause = detail == null ? lastProblem() : detail;
            listener.onSick(name(), health.failuresInRow(), cause, health.isWorthALine(env.nowNs()));
            if (connected) {
                probes.plan(1);
            }
            rings.refreshSoon();
        }
    }

    /**
     * If the node has refused the epoch as stale, asks for its ring at once, because operations wait for it. Asks only
     * once per epoch, since the node may be wrong.
     */
    public void failedInEpoch(final long epoch, final int code) {
        if (code == ReplicaListener.CODE_STALE_EPOCH && refusedEpoch.getAndAccumulate(epoch, Math::max) < epoch) {
            isRingWanted.set(true);
            env.wakeAt(env.nowNs());
        }
    }

    /** Forgets what held under a ring that is being withdrawn. The next one may have a lower epoch. */
    public void startOver() {
        trust.suspend();
        trust.clearStores();
        trust.unpin();
        refusedEpoch.set(0);
    }

    /** Handles a report that this node's ring is newer than the client's. */
    public void knowsNewerRing() {
        rings.refreshSoonFrom(this);
    }

    public void reported(final RingState state) {
        space = state.space();
        features = state.features();
        hasToldFeatures = true;
        declaredWriteQuorum = state.cluster() == null ? 0 : state.cluster().safeWriteQuorum();
    }

    /** The lowest W that its cluster provides for, or 0 if it has not said. */
    public int declaredWriteQuorum() {
        return declaredWriteQuorum;
    }

    public boolean has(final NodeFeature feature) {
        return feature.isIn(features);
    }

    /** False for a node that has never answered. */
    public boolean isKnownToLack(final NodeFeature feature) {
        return hasToldFeatures && !has(feature);
    }

    public NodeClock clock() {
        return clock;
    }

    /** What the node last said of its space on this connection, or null. */
    public @Nullable NodeSpace space() {
        return connected && !trust.isForeign() ? space : null;
    }

    public NodeStatus status(final long nowNs) {
        final LatencySnapshot replyLatency = latency.reply();
        return new NodeStatus(
                name(),
                descriptor.address(),
                connected,
                everConnected && !Capabilities.has(lastCapabilities, Capabilities.EPOCH),
                isUnhealthy(),
                health.failuresInRow(),
                health.everSucceeded() ? Math.max(0, nowNs - health.lastSuccessNs()) : -1,
                lastProblem(),
                trust.noVote(),
                replyLatency,
                space(),
                clock().offsetMs());
    }

    private void onConnected(final Route by, final @Nullable String warning) {
        synchronized (this) {
            if (by != route) {
                return;
            }
            trust.connected();
            lastCapabilities = by.connection.capabilities();
            isReliable = by.connection.isReliable();
            everConnected = true;
            ringAnswered = false;
            watchesFirstRing = false;
            space = null;
            connected = true;
        }
        lastProblem = null;
        probes.dialEnded();
        probes.resetFailures();
        probes.cancel();
        metrics.increment(Counter.CONNECTS);
        rings.onWarning(this, warning);
        listener.onConnected(name());
        // An unhealthy node has recovered once it answers; the ring request finds that out.
        rings.onConnected(this);
    }

    private void onDisconnected(final Route by, final int state, final @Nullable String detail) {
        final boolean was;
        synchronized (this) {
            if (by != route) {
                return;
            }
            was = connected;
            // A dial that met silence does not show that the node is down: it may be paused.
            final boolean metSilence =
                    probes.dialAgeNs() >= Math.min(timing.attemptTimeoutNs(), timing.dialTimeoutNs() / 2);
            isReconnecting = state == ReplicaListener.DISCONNECTED && (was || (isReconnecting && metSilence));
            connected = false;
        }
        dialFailed = true;
        lastProblem = detail == null ? "connection is closed" : detail;
        if (state == ReplicaListener.CLOSED || closed) {
            return;
        }
        if (was) {
            // The probes of a dead connection say nothing about a new one.
            probes.resetFailures();
        }
        // Schedule the next dial first: the rest may run out of memory, and once this dial counts as ended, another
        // could start ahead of the schedule.
        probes.planNext();
        probes.dialEnded();
        if (was) {
            metrics.increment(Counter.DISCONNECTS);
            listener.onDisconnected(name(), detail);
        }
        if (state == ReplicaListener.UNFIT) {
            rings.onUnfit(this, String.valueOf(detail));
        }
        failed(detail);
        wakeForOffer();
        rings.onDisconnected(this);
        if (was && env.nowNs() - nextLossReportNs >= 0) {
            nextLossReportNs = env.nowNs() + timing.refreshGapNs();
            rings.onConnectionLost();
        }
    }

    /** The connection to one address of the node, and its listener. Once it is replaced, its sends still end, but its state means nothing. */
    private final class Route implements ReplicaListener, FrameListener, ReplyRun.Source, Introduction.Source {
        private final ReplicaConnection connection;

        Route(final NodeDescriptor to) {
            this.connection = transport.open(to, this);
        }

        @Override
        public Introduction introduction() {
            return client;
        }

        @Override
        public @Nullable Replies onFrame(final ReplyFrameReader frame) {
            return !hasSuccessor && trust.isFrom(frame.incarnationHigh(), frame.incarnationLow())
                    ? replies.onFrame(Node.this)
                    : null;
        }

        @Override
        public ReplyRun newRun() {
            return replies.newRun(Node.this);
        }

        @Override
        public void onReply(final long correlationId, final ReplicaReply reply) {
            if (Correlation.isOfFeed(correlationId)) {
                feeds.onReply(correlationId, reply);
            } else if (Correlation.isBackground(correlationId)) {
                onRingReply(correlationId, reply);
            } else {
                replies.onReply(Node.this, correlationId, reply);
            }
        }

        /** The peer of a replaced connection must not prove the identity of the next one. */
        private void onRingReply(final long correlationId, final ReplicaReply reply) {
            final boolean isCurrent;
            synchronized (Node.this) {
                isCurrent = this == route;
                adoptionCount += isCurrent ? 1 : 0;
            }
            if (!isCurrent) {
                rings.onFailure(Node.this, correlationId, CODE_CLOSED, "the connection was replaced");
                return;
            }
            try {
                rings.onReply(Node.this, correlationId, reply);
            } finally {
                synchronized (Node.this) {
                    adoptionCount--;
                }
                wakeForOffer();
            }
        }

        @Override
        public void onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
            if (Correlation.isOfFeed(correlationId)) {
                feeds.onFailure(correlationId, fate, code, detail);
            } else if (Correlation.isBackground(correlationId)) {
                rings.onFailure(Node.this, correlationId, code, detail);
            } else {
                replies.onFailure(Node.this, correlationId, fate, code, detail);
            }
        }

        @Override
        public void onState(final NodeDescriptor node, final int state, final @Nullable String detail) {
            if (state == CONNECTED) {
                onConnected(this, detail);
            } else {
                onDisconnected(this, state, detail);
            }
        }

        @Override
        public void onWarning(final @Nullable String warning) {
            if (this == route) {
                rings.onWarning(Node.this, warning);
            }
        }
    }
}
