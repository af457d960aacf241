package io.quorate.engine.internal;

import io.quorate.engine.Explanation;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.Replication;
import io.quorate.engine.RingHealth;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.bulk.BulkBudgets;
import io.quorate.engine.internal.feed.Feeds;
import io.quorate.engine.internal.local.CopyReads;
import io.quorate.engine.internal.local.KeyWatches;
import io.quorate.engine.internal.node.CurrentReplication;
import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.engine.internal.observe.SlowBatch;
import io.quorate.engine.internal.observe.SlowCalls;
import io.quorate.engine.internal.observe.TraceSource;
import io.quorate.engine.internal.operation.Admission;
import io.quorate.engine.internal.operation.ChunkSlot;
import io.quorate.engine.internal.operation.ChunkStart;
import io.quorate.engine.internal.operation.HandOver;
import io.quorate.engine.internal.operation.NewVersions;
import io.quorate.engine.internal.operation.OperationAccounting;
import io.quorate.engine.internal.operation.OperationSetup;
import io.quorate.engine.internal.operation.OperationSlot;
import io.quorate.engine.internal.operation.OperationStart;
import io.quorate.engine.internal.operation.OperationType;
import io.quorate.engine.internal.operation.PhaseStart;
import io.quorate.engine.internal.operation.ReadRepairer;
import io.quorate.engine.internal.operation.RepairQueue;
import io.quorate.engine.internal.operation.RetryBudget;
import io.quorate.engine.internal.operation.Stamps;
import io.quorate.engine.internal.read.ReadPlanner;
import io.quorate.engine.internal.ring.RingManager;
import io.quorate.engine.internal.scan.Scans;
import io.quorate.engine.internal.slot.AdmissionGate;
import io.quorate.engine.internal.slot.SendWindow;
import io.quorate.engine.internal.slot.SendWindows;
import io.quorate.engine.internal.slot.Shards;
import io.quorate.engine.internal.slot.SlotPool;
import io.quorate.engine.internal.window.AdaptiveLimit;
import io.quorate.engine.internal.window.Overload;
import io.quorate.engine.internal.window.SizeClass;
import io.quorate.error.ErrorDetails;
import io.quorate.error.NoNodesException;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.ring.RingSnapshot;
import io.quorate.time.Env;
import io.quorate.transport.Transport;
import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.LentLoop;
import io.quorate.validation.internal.KeyText;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The production {@link Engine}: places keys, runs the quorum state machines over a transport, and tracks the ring and its nodes.
 *
 * <p><b>Threads.</b> Thread-safe. Only {@link #close} blocks. Handlers run on the thread that decides the operation.
 *
 * <p><b>Units.</b> Names that end in {@code Ns} are nanoseconds, instants on the clock of the {@link Env}.
 *
 * <p><b>Allocation.</b> None per operation in steady state; failures allocate an exception.
 *
 * <p><b>Guarantee.</b> Every operation is decided exactly once, by its deadline plus the delay of a timer wake-up. If user code
 * blocks a thread, the {@link Watchdog} sees to that.
 */
public final class QuorumEngine implements Engine {

    /** Code of a get. */
    public static final byte GET = OperationKind.GET.code();

    /** Code of a put. */
    public static final byte PUT = OperationKind.PUT.code();

    /** Code of a delete. */
    public static final byte DELETE = OperationKind.DELETE.code();

    private static final int IN_FLIGHT_PER_PERMIT = 10;

    /** Keeps the send window below the 16,384 requests that a connection takes. */
    private static final int MAX_WINDOW_FACTOR = 8;

    private static final int MAX_CLOSE_POLLS = 1_000;
    private static final byte[] NO_BYTES = {};
    private static final long DRAIN_POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int LAST_CALLS_SHARE = 10;
    private static final long LAST_CALLS_NS = EngineConfig.Timing.DEFAULT.requestTimeoutNs();

    private final Env env;
    private final Transport transport;
    private final ClientMetrics metrics;
    private final Shards shards;

    private final SlotPool<OperationSlot> slots;

    private final ReadRepairer repairer;
    private final OperationStart start;
    private final ChunkStart chunks;
    private final OpenBatches batches;
    private final BulkBudgets budgets;
    private final PhaseStart phases;
    private final AtomicEngine atomic;
    private final Feeds feeds;
    private final Scans scans;
    private volatile Runnable endUpkeep = () -> {};
    private final KeyWatches watches;
    private final RingManager rings;
    private final Heartbeat heartbeat;
    private final Watchdog watchdog;
    private final StuckThreads stuckThreads = new StuckThreads();
    private final AtomicBoolean running = new AtomicBoolean(true);
    private final CurrentTopology topology = new CurrentTopology();
    private final CurrentReplication replication;
    private final AdmissionGate gate;
    private final SendWindows windows;
    private final Overload overload;
    private final Stamps stamps;
    private final EngineParts parts;
    private final GuardedListener listener;
    private final SlowCalls slow;

    /**
     * Creates an engine; {@link #start} starts it.
     *
     * @param config checked configuration
     * @param env clocks, random numbers and timers; closed with the engine
     * @param transport the network; closed with the engine
     * @param clientListener receives events
     */
    public QuorumEngine(
            final EngineConfig config, final Env env, final Transport transport, final ClientListener clientListener) {
        this(config, env, transport, clientListener, Protocol.QUORATE);
    }

    /**
     * Creates an engine with another protocol, for simulations that show what it breaks.
     *
     * @param config checked configuration
     * @param env clocks, random numbers and timers; closed with the engine
     * @param transport the network; closed with the engine
     * @param clientListener receives events
     * @param protocol the protocol to run
     */
    public QuorumEngine(
            final EngineConfig config,
            final Env env,
            final Transport transport,
            final ClientListener clientListener,
            final Protocol protocol) {
        this.env = env;
        this.transport = transport;
        this.replication = new CurrentReplication(config.replication(), config.writeOrder());

        // What is in progress, and who watches it.
        final EngineConfig.Limits limits = config.limits();
        final RepairQueue repairQueue = new RepairQueue(env, limits.maxPendingRepairs(), limits.repairsPerSecond());
        this.gate = newGate(config, env);
        this.batches = new OpenBatches(env);
        this.budgets = new BulkBudgets(env);
        this.windows = new SendWindows(new WindowClient(limits.maxInFlight()), windowSettings(config), env.nowNs());
        final SendWindow window = windows.of(SizeClass.SMALL);
        this.slots = new SlotPool<>(
                limits.maxInFlight() + limits.maxLingering() + Shards.SPARE_SLOTS + ChunkStart.MAX_SLOTS);

        this.metrics = new ClientMetrics(new EngineGauges(
                gate,
                () -> shards().lingeringCount(),
                repairQueue,
                stuckThreads,
                this::windowSize,
                this::atomicWindowSize));
        this.overload = new Overload(env, metrics);
        this.listener = new GuardedListener(clientListener, metrics);
        this.slow = newSlowCalls(config.reports());
        this.shards =
                new Shards(LentLoop.of(transport), slots, gate, window, limits.maxLingering(), env, metrics, listener);

        // Operations.
        final long attemptTimeoutNs = config.timing().attemptTimeoutNs();
        final RetryBudget retryBudget = new RetryBudget(metrics, env.nowNs());
        final ReadPlanner reads = new ReadPlanner(config, env, metrics, overload.pressure());
        final Admission admission = new Admission(config.policy(), replication);
        this.stamps = new Stamps(env);
        this.feeds = new Feeds(env, topology, replication, metrics, listener);
        final OperationAccounting accounting = new OperationAccounting(
                env, stamps, attemptTimeoutNs, metrics, listener, topology, feeds.copies(), overload, slow);
        final OperationSetup setup =
                new OperationSetup(config, replication, protocol, env, admission, stamps, accounting);
        this.repairer = new ReadRepairer(
                repairQueue,
                attemptTimeoutNs,
                env,
                running,
                topology,
                slots,
                setup,
                accounting,
                overload.pressure(),
                metrics,
                listener);
        this.start = new OperationStart(
                config,
                replication,
                gate,
                protocol,
                env,
                running,
                topology,
                admission,
                slots,
                setup,
                reads,
                stamps,
                accounting,
                shards,
                listener);

        final SlotPool<ChunkSlot> chunkSlots =
                newChunkSlots(new HandOver(protocol, slots, setup, reads), setup, reads, accounting);
        this.chunks = new ChunkStart(
                replication,
                gate,
                env,
                running,
                topology,
                admission,
                chunkSlots,
                reads,
                windows.sizes(),
                stamps,
                accounting);
        this.phases = new PhaseStart(env, topology, admission, slots, shards, setup, window);
        this.atomic = newAtomicEngine(config, accounting);
        watchOverload();
        gate.explainBy(overload);
        final CopyReads copyReads = new CopyReads(env, start, atomic);
        this.watches = new KeyWatches(env, feeds, copyReads);
        this.scans = new Scans(env, topology, transport, listener, slow);

        // Nodes and their ring.
        this.rings = newRings(config);
        this.heartbeat = new Heartbeat(
                shards, rings, repairer, reads, atomic, batches, feeds, scans, watches, overload, listener, env);
        this.watchdog = new Watchdog(shards.stuck(), atomic, heartbeat, gate, stuckThreads, env);
        this.parts = newParts(setup, copyReads);

        makeSlots(setup, retryBudget, reads, accounting);
    }

    private EngineParts newParts(final OperationSetup setup, final CopyReads copyReads) {
        final NewVersions versions = new NewVersions(replication, topology, setup, env);
        return new EngineParts(atomic, start, versions, feeds, scans, copyReads, watches, rings, overload.pressure());
    }

    private SlowCalls newSlowCalls(final EngineConfig.Reports reports) {
        return new SlowCalls(reports.slowCallNs(), reports.showsKeys(), env, listener);
    }

    private RingManager newRings(final EngineConfig config) {
        // Its first writer id is random, and so tells it from other clients of its name.
        final Introduction client =
                new Introduction(config.reports().name(), stamps.clock().writerId());
        return new RingManager(
                config,
                replication,
                env,
                overload,
                metrics,
                listener,
                topology,
                (descriptor, watcher) -> new Node(
                        descriptor,
                        config,
                        client,
                        replication,
                        env,
                        transport,
                        metrics,
                        listener,
                        watcher,
                        shards,
                        scans.pages().beside(feeds),
                        overload.pressure()),
                start::longestTimeoutNs,
                shards::onRingChanged);
    }

    private void makeSlots(
            final OperationSetup setup,
            final RetryBudget retryBudget,
            final ReadPlanner reads,
            final OperationAccounting accounting) {
        slots.makeSlotsWith(index -> new OperationSlot(
                index,
                slots,
                windows,
                gate,
                shards,
                topology,
                setup,
                retryBudget,
                reads,
                repairer,
                accounting,
                env,
                metrics,
                listener));
    }

    private void watchOverload() {
        overload.watch(Stream.of(SizeClass.values())
                .flatMap(size -> Stream.of(windows.of(size).limit(), atomic.limit(size)))
                .toList());
    }

    private AtomicEngine newAtomicEngine(final EngineConfig config, final OperationAccounting accounting) {
        return new AtomicEngine(
                config.policy(),
                env,
                running,
                gate,
                start::noteTimeout,
                phases,
                windowSettings(config),
                overload.pressure(),
                stamps,
                shards,
                feeds,
                accounting,
                metrics,
                listener);
    }

    private SlotPool<ChunkSlot> newChunkSlots(
            final HandOver handOver,
            final OperationSetup setup,
            final ReadPlanner reads,
            final OperationAccounting accounting) {
        final SlotPool<ChunkSlot> chunkSlots = new SlotPool<>(slots, ChunkStart.MAX_SLOTS);
        chunkSlots.makeSlotsWith(index -> new ChunkSlot(
                index,
                chunkSlots.ownCount(),
                windows,
                gate,
                shards,
                setup,
                handOver,
                reads,
                accounting,
                env,
                metrics,
                listener));
        return chunkSlots;
    }

    private AdmissionGate newGate(final EngineConfig config, final Env clock) {
        final AdmissionGate created =
                new AdmissionGate(config.limits().maxInFlight(), config.limits().maxInFlightBytes(), clock);
        if (config.start().inBackground()) {
            created.closeUntilStarted(() -> rings().startProblem());
        }
        return created;
    }

    @Override
    public void start(final StartHandler handler) {
        env.start(heartbeat::beat);
        endUpkeep = new UpkeepClient(this, listener).begin(transport, env);
        rings.start(error -> {
            gate.open();
            handler.onStarted(error);
        });
    }

    private static AdaptiveLimit.Settings windowSettings(final EngineConfig config) {
        return new AdaptiveLimit.Settings(
                config.timing().requestTimeoutNs(), config.limits().hasAdaptiveWindow());
    }

    private int windowSize() {
        return topology.get() == null
                ? 0
                : sizeOf(windows.of(SizeClass.SMALL).capacity(), size -> windows.of(size)
                        .limit());
    }

    private int atomicWindowSize() {
        return sizeOf(phases.capacity(), atomic::limit);
    }

    /** The window of large values counts only under overload, since a client may use it too seldom to keep it current. */
    private static int sizeOf(final int capacity, final Function<SizeClass, AdaptiveLimit> limits) {
        return Math.min(
                capacity,
                Math.min(
                        limits.apply(SizeClass.SMALL).get(),
                        limits.apply(SizeClass.LARGE).underOverload()));
    }

    private final class WindowClient implements SendWindow.Client {
        private final int maxInFlight;

        WindowClient(final int maxInFlight) {
            this.maxInFlight = maxInFlight;
        }

        /** It grows with maxInFlight, because distant nodes need more requests in flight to stay busy. */
        @Override
        public int capacity() {
            final int usual = Objects.requireNonNull(topology.get()).capacity();
            return Math.max(usual, Math.min(maxInFlight / IN_FLIGHT_PER_PERMIT, usual * MAX_WINDOW_FACTOR));
        }

        @Override
        public int stuckCount() {
            return shards.stuck().countBesideFree();
        }

        @Override
        public long endedCount() {
            return metrics.value(Counter.GETS)
                    + metrics.value(Counter.PUTS)
                    + metrics.value(Counter.DELETES)
                    - windows.of(SizeClass.SMALL).inFlight();
        }
    }

    @Override
    public long begin(
            final OperationKind kind,
            final byte[] key,
            final int keyOffset,
            final int keyLength,
            final byte[] value,
            final int valueOffset,
            final int valueLength,
            final boolean wantPrevious,
            final long timeoutNs,
            final DecisionHandler handler,
            final Object attachment) {
        if (kind == OperationKind.GET) {
            return start.get(OperationStart.Intent.NEW, key, keyOffset, keyLength, timeoutNs, handler, attachment);
        }
        return start.write(
                OperationType.of(kind),
                OperationStart.Intent.NEW,
                Version.NONE,
                key,
                keyOffset,
                keyLength,
                value,
                valueOffset,
                valueLength,
                wantPrevious,
                timeoutNs,
                handler,
                attachment);
    }

    @Override
    public long resume(
            final OperationKind kind,
            final byte[] key,
            final byte[] value,
            final Version version,
            final long timeoutNs,
            final DecisionHandler handler,
            final Object attachment) {
        return writeVersion(kind, OperationStart.Intent.RESUME, version, key, value, timeoutNs, handler, attachment);
    }

    @Override
    public long purge(
            final byte[] key,
            final Version version,
            final long timeoutNs,
            final DecisionHandler handler,
            final Object attachment) {
        return writeVersion(
                OperationKind.DELETE,
                OperationStart.Intent.PURGE,
                version,
                key,
                NO_BYTES,
                timeoutNs,
                handler,
                attachment);
    }

    @Override
    public long getConfirmed(
            final byte[] key, final long timeoutNs, final DecisionHandler handler, final Object attachment) {
        return start.get(OperationStart.Intent.CONFIRM, key, 0, key.length, timeoutNs, handler, attachment);
    }

    private long writeVersion(
            final OperationKind kind,
            final OperationStart.Intent intent,
            final Version version,
            final byte[] key,
            final byte[] value,
            final long timeoutNs,
            final DecisionHandler handler,
            final Object attachment) {
        return start.write(
                OperationType.of(kind),
                intent,
                version,
                key,
                0,
                key.length,
                value,
                0,
                value.length,
                false,
                timeoutNs,
                handler,
                attachment);
    }

    @Override
    public boolean takesChunks(final OperationKind kind) {
        return chunks.takes(kind);
    }

    @Override
    public long beginChunk(final Chunk chunk, final long timeoutNs) {
        start.noteTimeout(timeoutNs);
        return chunks.begin(chunk, timeoutNs);
    }

    @Override
    public TraceSource traceBatch(final OperationKind kind, final int keyCount) {
        return listener.onBatchStart(kind, keyCount);
    }

    @Override
    public void reportBatch(
            final OperationKind kind, final SlowBatch batch, final long latencyNs, final boolean hasFailed) {
        final Runnable report = slow.reportOf(kind, batch, latencyNs, hasFailed);
        if (report != null) {
            // As a continuation, since listeners and logs may block, and this thread may be at work for all atomic
            // keys.
            atomic.report(batch, report);
        }
    }

    @Override
    public int keysUnderOverload(final OperationKind kind, final SizeClass size) {
        return (OperationType.of(kind).isPhase()
                        ? atomic.limit(size)
                        : windows.of(size).limit())
                .underOverload();
    }

    @Override
    public boolean mayLackQuorum(final int quorum) {
        final Topology current = topology.get();
        return current != null && current.mayLackQuorum(quorum);
    }

    @Override
    public boolean mayHaveQuorum(final int quorum) {
        final Topology current = topology.get();
        return current != null && current.mayHaveQuorum(quorum);
    }

    @Override
    public boolean hearsQuorum(final int quorum) {
        final Topology current = topology.get();
        return current != null && current.hearsQuorum(quorum, env.nowNs());
    }

    @Override
    public boolean lacksQuorum(final byte[] key, final int quorum) {
        final Topology current = topology.get();
        return current != null && current.lacksQuorum(key, quorum);
    }

    @Override
    public boolean beginBurst() {
        return shards.beginBurst();
    }

    @Override
    public void endBurst() {
        shards.endBurst();
    }

    @Override
    public void cancel(final long operationId) {
        shards.cancel(operationId);
    }

    @Override
    public void cancelNow(final long operationId) {
        shards.cancelNow(operationId);
    }

    /** {@return the watchdog, which does nothing until it is started} */
    public Watchdog watchdog() {
        return watchdog;
    }

    @Override
    public boolean onTransportThread() {
        return shards.isOwner() || atomic.isCurrentThread() || heartbeat.isCurrent() || transport.onTransportThread();
    }

    @Override
    public Explanation explain(final byte[] key) {
        final Topology current = topology.get();
        if (current == null) {
            throw new NoNodesException("there is no ring yet", ErrorDetails.TRANSIENT);
        }
        final RingSnapshot ring = current.ring();
        final long hash = ring.hash(key, 0, key.length);
        final int slot = ring.slotOf(hash);
        final List<NodeStatus> replicas = new ArrayList<>();
        for (int i = 0; i < ring.replicaCount(slot); i++) {
            replicas.add(current.node(ring.replica(slot, i)).status(env.nowNs()));
        }
        return new Explanation(KeyText.withItsEnd(key), hash, ring.token(slot), ring.epoch(), List.copyOf(replicas));
    }

    @Override
    public List<NodeStatus> nodes() {
        final long nowNs = env.nowNs();
        return rings.nodes().stream().map(node -> node.status(nowNs)).toList();
    }

    @Override
    public RingHealth ringHealth() {
        return stuckThreads.addTo(rings.health());
    }

    @Override
    public AdmissionGate gate() {
        return gate;
    }

    @Override
    public OpenBatches batches() {
        return batches;
    }

    @Override
    public BulkBudgets budgets() {
        return budgets;
    }

    @Override
    public EngineParts parts() {
        return parts;
    }

    @Override
    public Replication replication() {
        return replication.get();
    }

    @Override
    public ClientMetrics metrics() {
        return metrics;
    }

    @Override
    public void close(final long drainNs) {
        final boolean isFirst = atomic.work().tryBeginClose();
        final long deadlineNs = env.nowNs() + drainNs;
        if (!isFirst && atomic.work().isOnThread()) {
            // The first close may be waiting for this very thread, and for other work.
            return;
        }
        if (hasWorkToAwait()) {
            // Nothing tells the work's calls from others, so all go on. The last of them need time to end too.
            atomic.endWaitsOutsideWork();
            awaitWhile(this::hasWorkToAwait, deadlineNs - Math.min(drainNs / LAST_CALLS_SHARE, LAST_CALLS_NS));
        }
        running.set(false);
        batches.beginDrain();
        if (isFirst) {
            drainAndStop(deadlineNs);
        }
    }

    private boolean hasWorkToAwait() {
        return running.get() && atomic.work().hasOthers();
    }

    private void drainAndStop(final long deadlineNs) {
        endUpkeep.run();
        shards.beginDrain();
        atomic.background().close();
        watches.close();
        scans.close();
        atomic.endWaits();
        awaitWhile(this::isBusy, deadlineNs);
        if (deadlineNs - env.nowNs() > 0) {
            // After the calls in flight, since those may still bring blocks.
            awaitWhile(atomic.returnPermits(LAST_CALLS_NS)::advance, deadlineNs);
        }
        windows.close();
        batches.close();
        // Wakes the callers that still wait for the start.
        gate.open();
        atomic.close();
        shards.close();
        awaitDecisions();
        repairer.close();
        rings.close();
        transport.close();
        env.close();
        shards.onTimerStopped();
        watchdog.close();
    }

    /**
     * Gives the owners of shards a moment to fail their operations. The watchdog does so for one that is stuck.
     */
    private void awaitDecisions() {
        boolean wasInterrupted = false;
        for (int i = 0;
                i < MAX_CLOSE_POLLS
                        && (!batches.isEmpty() || gate.operations() > 0 || !shards.hasClosed())
                        && !onTransportThread();
                i++) {
            wasInterrupted |= Thread.interrupted();
            LockSupport.parkNanos(this, DRAIN_POLL_NS);
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isBusy() {
        return !batches.isEmpty() || !atomic.haveWaitsEnded() || gate.operations() + shards.lingeringCount() > 0;
    }

    /** An interrupt ends the wait and stays set. */
    private void awaitWhile(final BooleanSupplier condition, final long deadlineNs) {
        while (condition.getAsBoolean()
                && deadlineNs - env.nowNs() > 0
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(this, DRAIN_POLL_NS);
        }
    }

    // ---- for tests

    SlotPool<OperationSlot> slots() {
        return slots;
    }

    Shards shards() {
        return shards;
    }

    RingManager rings() {
        return rings;
    }

    @Nullable
    Topology topology() {
        return topology.get();
    }

    long longestTimeoutNs() {
        return start.longestTimeoutNs();
    }
}
