package io.quorate.node;

import io.quorate.node.internal.AnswerListener;
import io.quorate.node.internal.NodeParts;
import io.quorate.node.internal.PartsAccessor;
import io.quorate.node.internal.PeerProtocol;
import io.quorate.node.internal.history.RestoreMark;
import io.quorate.node.internal.ring.NodeRing;
import io.quorate.node.internal.ring.ServedRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.SpaceFigures;
import io.quorate.ring.NodeFeature;
import io.quorate.ring.NodeSpace;
import io.quorate.ring.RepairAge;
import io.quorate.ring.RingState;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreCondition;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.RequestValidator;
import io.quorate.transport.internal.fields.SpaceShare;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica, without a network. Checks requests against its limits and answers them from a {@link StorageEngine}.
 *
 * <p>On its own, a node <b>always votes and never repairs</b>: it answers reads even if it has lost its data, and never
 * fetches a write that it has missed. To start a complete node, with store, sync, peers
 * and gRPC server, use {@code io.quorate.server.NodeServer} of {@code quorate-node-server}.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #handle} does not block, and answers on the calling thread unless the engine
 * answers later on one of its own.
 *
 * <p><b>Allocation.</b> None in steady state if the engine allocates nothing; refusals allocate their text.
 *
 * <p><b>Errors.</b> Bad requests are refused through the sink, never by an exception. An engine failure ends in
 * {@link ReplicaListener#MAYBE_APPLIED}.
 *
 * <p><b>Guarantee.</b> Keeps the highest version of each key: unsigned timestamp, then unsigned writer id. An absent
 * key ranks below (0, 0), so a first write with timestamp 0 is kept. Requests are idempotent. Only a complete node
 * purges tombstones, after the configured grace.
 *
 * <p><b>Ownership.</b> The caller owns the request and its buffer; they are not read after {@code handle} has returned.
 */
public final class StorageNode implements AutoCloseable {
    /**
     * A server sets this flag on the {@link ReplicaRequest#READ_PAIR} of a client that may not write. The node then writes the expiry of the key
     * for it. The flag is not on the wire.
     *
     * @since 0.11.0
     */
    public static final int FLAG_READ_ONLY_CLIENT = 1 << 19;

    private static final Logger LOG = LoggerFactory.getLogger(StorageNode.class);
    private static final String ATOMIC_KEYS_ARE_OFF =
            "atomic keys are off, since an older release bootstrapped this cluster:"
                    + " upgrade all nodes, then restart one with --atomic";

    static {
        PartsAccessor.register(StorageNode.class, node -> node.parts);
    }

    private final NodeConfig config;
    private final StorageEngine engine;
    private final Env env;
    private final LongSupplier wallClock;
    private final RequestValidator validator;
    private final NodeRing ring;
    private final LocalStore store;
    private final ContestedKeys contested = new ContestedKeys();
    private final HeldRequests held;
    private final KeyQueues queues;
    private final ChangeFeeds feeds;
    private final ScanPages pages;
    private final ReaderExpiry readerExpiry;
    private final RestoreMark restoreMark;
    private final NodeParts parts;

    private volatile boolean servesLimiters;

    /**
     * Creates a node that is ready to serve.
     *
     * @param config name, ring and limits
     * @param engine stores the keys; closed with the node
     * @param env provides the clock
     * @throws IllegalArgumentException if the engine's store has served a higher epoch, or another ring with the same
     *     epoch
     */
    public StorageNode(final NodeConfig config, final StorageEngine engine, final Env env) {
        this.config = config;
        this.engine = engine;
        this.env = env;
        this.wallClock = env::wallMs;
        this.validator = validatorWith(wallClock);
        this.ring = new NodeRing(config, engine.facts(), env.wallMs());
        this.store = new LocalStore(config, engine, env, this::writeUnchecked);
        this.restoreMark = new RestoreMark(engine.facts());
        if (restoreMark.isSet()) {
            LOG.warn("{} refuses clients: {}", config.selfName(), RestoreMark.REFUSAL);
        }
        this.parts = new NodeParts(store, ring, restoreMark);
        this.readerExpiry = new ReaderExpiry(store, ring::state);
        this.held = new HeldRequests(env);
        this.queues = new KeyQueues(held, engine.syncsInOrder());
        this.feeds = new ChangeFeeds(held, store.ballots(), env::random);
        this.pages = new ScanPages(store, engine, ring, config.placement().hash(), held::soon);
    }

    /**
     * Handles a request and answers it through the sink, exactly once.
     *
     * @param request the request; unknown kinds are refused
     * @param reply takes the answer; must not be in use for another request
     * @param sink called when the answer is ready
     * @throws IllegalStateException if {@code reply} is still in use for another request; the sink is then not called
     */
    public void handle(final ReplicaRequest request, final NodeReply reply, final ReplySink sink) {
        final ServedRing current = ring.served();
        reply.begin(this, sink, request);
        final AnswerListener answerListener = parts.listener();
        if (answerListener != null) {
            reply.startTiming(answerListener, env.nowNs());
        }
        reply.setNode(engine.incarnationHigh(), engine.incarnationLow(), current.epoch);
        try {
            if (store.isClosed()) {
                reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_NODE_FAULT, "the node is shutting down");
                return;
            }
            if (restoreMark.isSet() && request.kind() != ReplicaRequest.RING_STATE) {
                reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_NO_VOTE, RestoreMark.REFUSAL);
                return;
            }
            switch (request.kind()) {
                case ReplicaRequest.READ, ReplicaRequest.READ_VERSION -> {
                    if (validator.admitsRead(request, reply, current.epoch) && current.admits(request, reply, false)) {
                        engine.read(request, reply);
                    }
                }
                case ReplicaRequest.STORE, ReplicaRequest.REPAIR -> handleStore(request, reply, current);
                case ReplicaRequest.PREPARE,
                        ReplicaRequest.ACCEPT,
                        ReplicaRequest.READ_PAIR,
                        ReplicaRequest.QUEUED_PREPARE,
                        ReplicaRequest.WITHDRAW -> handleAtomic(request, reply, current);
                case ReplicaRequest.RING_STATE -> {
                    reply.setHeld(ReplicaReply.VALUE, 0, 0);
                    final ByteBuffer encoded = current.encodedFor(request.flags(), this::space, features());
                    reply.setValue(encoded, 0, encoded.limit());
                    reply.complete();
                }
                case ReplicaRequest.CHANGES -> {
                    if (current.admits(request, reply, false)) {
                        feeds.serve(request, config.maxKeyBytes(), reply);
                    }
                }
                case ReplicaRequest.SCAN -> {
                    if (current.admits(request, reply, false)) {
                        pages.serve(request, reply);
                    }
                }
                default -> validator.refuseKind(request, reply);
            }
        } catch (final Throwable e) {
            LOG.error("the storage engine of {} failed on a request of kind {}", config.selfName(), request.kind(), e);
            reply.fail(
                    ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_NODE_FAULT, "the storage engine failed: " + e);
        }
    }

    private long features() {
        return NodeFeature.CACHE_WRITES.bit()
                | NodeFeature.LIMITER_WRITES.bit()
                | (servesLimiters ? NodeFeature.SERVES_LIMITERS.bit() : 0)
                | (held.isOn() ? NodeFeature.TURNS.bit() | NodeFeature.CHANGE_FEED.bit() | NodeFeature.SCANS.bit() : 0)
                | (parts.takesShortSets() ? NodeFeature.SHORT_SETS.bit() : 0);
    }

    private void serveWithinShare(final ReplicaRequest request, final NodeReply reply) {
        final SpaceShare share = SpaceShare.of(request.flags());
        if (share == SpaceShare.LIMITER && !servesLimiters) {
            servesLimiters = true;
        }
        final AtomicExchange exchange =
                new AtomicExchange(engine, store.ballots(), store.due(), contested, request, reply);
        if ((request.flags() & FLAG_READ_ONLY_CLIENT) != 0) {
            exchange.expireBy(readerExpiry);
        }
        if (share == null || share.hasSpace(engine.usedBytes(), engine.allowedBytes())) {
            queues.serve(request, exchange, reply);
            return;
        }
        // A refusal, not an overload: it must cause no retry, and say nothing of the node's health.
        final Runnable refuse =
                () -> reply.fail(ReplicaListener.REFUSED, ReplicaListener.CODE_OVERLOADED, share.refusal(space()));
        if (share == SpaceShare.CACHE) {
            refuse.run();
            return;
        }
        // A flood of new keys must not switch off the limits of the others.
        final ReplicaRequest copy = new NodeRequest().copyOf(request);
        AtomicReserve.read(
                engine,
                AtomicNames.stateOf(exchange.key()),
                state -> {
                    if (state == null || state.length == 0) {
                        refuse.run();
                    } else {
                        try {
                            queues.serve(copy, exchange, reply);
                        } catch (final RuntimeException | Error e) {
                            reply.fail(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_NODE_FAULT, e.toString());
                        }
                    }
                },
                refuse);
    }

    /** Storing a key with a reserved name would raise the folder's format. */
    private boolean admitsName(final ReplicaRequest request, final NodeReply reply) {
        if (parts.hasClusterAtomicKeys()
                || !AtomicNames.isReserved(request.bytes(), request.keyOffset(), request.keyLength())) {
            return true;
        }
        reply.fail(ReplicaListener.REFUSED, ReplicaListener.CODE_UNSUPPORTED, ATOMIC_KEYS_ARE_OFF);
        return false;
    }

    private void handleStore(final ReplicaRequest request, final NodeReply reply, final ServedRing current) {
        final NodeFrame frame = reply.openFrame();
        final RequestValidator checks = frame == null ? validator : frame.validator();
        if (checks.admitsStore(request, reply, current.epoch)
                && current.admits(request, reply, true)
                && admitsName(request, reply)
                && (!isDatedByItsSender(request) || store.clocks().admits(request, reply))) {
            if (request.kind() == ReplicaRequest.REPAIR
                    || (request.flags() & (ReplicaRequest.FLAG_TOMBSTONE | ReplicaRequest.FLAG_PURGE)) != 0) {
                reply.allow(Reserve.PART);
            }
            final LongSupplier clock = frame == null ? wallClock : frame.wallClock();
            reply.noteEndIn(feeds, request);
            store.recentWrites().note();
            engine.store(store.grace().isLate(request, current.state, clock) ? onlyIfHeld(request) : request, reply);
        }
    }

    /** Repairs and purges name a version that exists. Clients of the plain contract may use another unit of time. */
    private static boolean isDatedByItsSender(final ReplicaRequest store) {
        return store.kind() == ReplicaRequest.STORE
                && store.ringEpoch() != 0
                && (store.flags() & ReplicaRequest.FLAG_PURGE) == 0;
    }

    private void handleAtomic(final ReplicaRequest request, final NodeReply reply, final ServedRing current) {
        final int flags =
                (parts.takesShortSets() && request.kind() == ReplicaRequest.ACCEPT ? ReplicaRequest.FLAG_UNPREPARED : 0)
                        | (ReplicaRequest.mayWrite(request) ? 0 : FLAG_READ_ONLY_CLIENT);
        final NodeFrame frame = reply.openFrame();
        final RequestValidator checks = frame == null ? validator : frame.validator();
        // Every atomic request includes a read. So it is not admitted as a write, which a joining node would accept.
        if (!checks.admitsAtomic(
                        request, reply, current.epoch, flags | SpaceShare.FLAGS | ReplicaRequest.FLAG_TAKES_TURNS)
                || !current.admits(request, reply, false)
                || (ReplicaRequest.mayWrite(request) && !store.clocks().admits(request, reply))) {
            return;
        }
        final String refusal = parts.hasClusterAtomicKeys() ? parts.whyNoAtomicKeys() : ATOMIC_KEYS_ARE_OFF;
        if (refusal == null) {
            serveWithinShare(request, reply);
        } else {
            reply.fail(ReplicaListener.REFUSED, ReplicaListener.CODE_UNSUPPORTED, refusal);
        }
    }

    /**
     * Makes the node refuse requests for atomic keys. Call it if the engine can lose a write that it has acknowledged,
     * and keep its identity: a lost promise lets two clients win.
     *
     * @param reason what clients are told, with what the operator can do
     */
    public void refuseAtomicKeys(final String reason) {
        parts.refuseAtomicKeys(Objects.requireNonNull(reason, "reason"));
    }

    /**
     * Lets the node hold requests back, so that rivals for an atomic key can queue, and clients can follow changes and scan. Its server calls this. Their answers then come on the
     * timer's thread, or on one that handles another request.
     *
     * @param timer runs until {@link #releaseHeldRequests}
     */
    public void holdRequests(final NodeTimer timer) {
        held.use(Objects.requireNonNull(timer, "timer"));
    }

    /**
     * Has the pages of scans read by an executor, instead of the timer of {@link #holdRequests}. A server calls this, since a page may wait for the disk.
     *
     * @param worker must run each task that it does not reject
     * @since 0.10.0
     */
    public void readPagesOn(final Executor worker) {
        pages.use(Objects.requireNonNull(worker, "worker"));
    }

    /**
     * Answers all held requests, and holds no more. A server calls this when it stops.
     *
     */
    public void releaseHeldRequests() {
        held.use(null);
        queues.release();
        feeds.release();
    }

    private static ReplicaRequest onlyIfHeld(final ReplicaRequest request) {
        return new NodeRequest().copyOf(request).flags(request.flags() | StorageEngine.FLAG_IF_HELD);
    }

    /**
     * Scans this node's keys, like {@link StorageEngine#scan}. May block on disk I/O.
     *
     * @param start first {@link RingPlace} of the range, inclusive; empty for the lowest
     * @param end end of the range, exclusive; empty for no end
     * @param limitCount largest number of visits, 1 or more
     * @param wantValues whether visits include values
     * @param visitor receives the entries
     * @return start of the next page, or null at the end of the range
     * @throws IllegalStateException if the node is closed
     */
    public byte @Nullable [] scan(
            final byte[] start,
            final byte[] end,
            final int limitCount,
            final boolean wantValues,
            final StorageEngine.Visitor visitor) {
        return store.scan(start, end, limitCount, wantValues, visitor);
    }

    /** {@return whether the node votes; on its own it always does} */
    public Standing standing() {
        return ring.standing();
    }

    /**
     * Replaces the ring that the node reports. May wait for the disk, because the store remembers the ring first. Needs
     * a higher epoch, or the same epoch and members with a different view of which members are active.
     *
     * @param next the new ring
     * @throws IllegalArgumentException if the epoch is lower, or the same with a different placement; a ring change
     *     needs a higher epoch
     */
    public void updateRing(final RingState next) {
        ring.update(next);
    }

    /** {@return the ring that the node reports} */
    public RingState ringState() {
        return ring.state();
    }

    /** {@return the configuration that the node started with} */
    public NodeConfig config() {
        return config;
    }

    /** {@return the upper half of the store's UUID; the two halves are never both 0} */
    public long incarnationHigh() {
        return engine.incarnationHigh();
    }

    /** {@return the lower half of the store's UUID; the two halves are never both 0} */
    public long incarnationLow() {
        return engine.incarnationLow();
    }

    /** {@return the number of keys, tombstones included} */
    public long entryCount() {
        return engine.entryCount();
    }

    /** {@return the space in use, as the engine's own limit counts it, in bytes} */
    public long usedBytes() {
        return engine.usedBytes();
    }

    /** {@return how full the store is now} */
    public NodeSpace space() {
        return SpaceFigures.of(engine, store.purgeObstacle());
    }

    /**
     * Tells whether the store is stalled or damaged. Does not block.
     *
     * @return its present condition
     * @since 0.9.0
     */
    public StoreCondition condition() {
        return engine.condition();
    }

    /**
     * Tells how long ago the node was last known to have every write. Does not block.
     *
     * @return its repair age, which stays unknown for a node on its own
     * @since 0.9.0
     */
    public RepairAge repairAge() {
        return store.repairClock().age();
    }

    /** {@return why clients should not rely on this node now, or null if they can} */
    public @Nullable String notReady() {
        if (store.isClosed()) {
            return "the node is closed";
        }
        final ServedRing current = ring.served();
        final String stall = condition().stall();
        if (stall != null) {
            return "the store is stalled: " + stall;
        }
        return current.votes() ? null : current.whyNoVote();
    }

    /** {@return the node's metrics} */
    public List<NodeMeter> meters() {
        return Stream.concat(metersOfStore().stream(), metersOfMember().stream())
                .toList();
    }

    private List<NodeMeter> metersOfStore() {
        return List.of(
                NodeMeter.gauge("quorate.node.keys", null, "Keys held, tombstones included.", engine::entryCount),
                NodeMeter.gauge(
                        "quorate.node.used",
                        "bytes",
                        "Space in use, as the limit of the storage engine counts it.",
                        engine::usedBytes),
                NodeMeter.gauge(
                        "quorate.node.allowed",
                        "bytes",
                        "Space in use from which new data is refused; NaN if unknown.",
                        () -> SpaceFigures.orNaN(space().allowedBytes())),
                NodeMeter.gauge(
                        "quorate.node.records.live",
                        null,
                        "Records with a value, expired ones included until they are cleaned; NaN if unknown.",
                        () -> SpaceFigures.orNaN(space().liveCount())),
                NodeMeter.gauge(
                        "quorate.node.records.dead",
                        null,
                        "Tombstones, the promises of atomic keys included; NaN if unknown.",
                        () -> SpaceFigures.orNaN(space().deadCount())),
                NodeMeter.gauge(
                        "quorate.node.cache.fill",
                        null,
                        "Share of its limit to which the record cache has grown; at 1, it drops records. NaN without --data.",
                        engine::cacheFill),
                NodeMeter.counter(
                        "quorate.node.cache.misses",
                        "Reads that the record cache could not answer.",
                        engine::cacheMissCount),
                NodeMeter.gauge(
                        "quorate.node.stalled",
                        null,
                        "1 while the store gets no work done, since its disk hangs or has failed, else 0.",
                        () -> condition().isStalled() ? 1 : 0),
                NodeMeter.gauge(
                        "quorate.node.damaged",
                        null,
                        "1 if the store has met a damaged record or block, else 0.",
                        () -> condition().isDamaged() ? 1 : 0));
    }

    private List<NodeMeter> metersOfMember() {
        return List.of(
                NodeMeter.gauge(
                        "quorate.node.repair.age",
                        "seconds",
                        "Time since the node's last complete comparison with the other replicas began; NaN before the first.",
                        () -> SpaceFigures.orNaN(repairAge().ageMs()) / 1e3),
                NodeMeter.gauge(
                        "quorate.node.repair.skipped",
                        null,
                        "Members that could not serve the last complete comparison. The repair age leaves out their writes.",
                        () -> repairAge().skipped().size()),
                NodeMeter.gauge(
                        "quorate.node.behind",
                        null,
                        "1 while the node's next complete comparison is overdue, so that it may lack writes, else 0.",
                        () -> repairAge().isBehind() ? 1 : 0),
                NodeMeter.gauge(
                        "quorate.node.rate.limits",
                        null,
                        "1 if a rate limiter has used the node since its start, else 0.",
                        () -> servesLimiters ? 1 : 0),
                NodeMeter.gauge(
                        "quorate.node.purge.blocked",
                        null,
                        "1 if dead atomic keys cannot be purged, else 0. 'quorate ring' tells why.",
                        () -> store.purgeObstacle() == null ? 0 : 1),
                NodeMeter.gauge(
                        "quorate.node.clock.offset",
                        "seconds",
                        "How far the node's clock is ahead of the median of all members; negative if it is behind.",
                        () -> store.clocks().offsetMs() / 1e3),
                NodeMeter.gauge(
                        "quorate.node.floor.lead",
                        "seconds",
                        "For how long the node refuses all atomic writes, because its clock was set back; else 0.",
                        () -> parts.floorLeadMs() / 1e3),
                NodeMeter.gauge(
                        "quorate.node.held", null, "Requests that the node holds back on purpose.", held::count),
                NodeMeter.gauge(
                        "quorate.node.subscriptions",
                        null,
                        "Subscriptions to the change feed: of near caches, and of clients with watches.",
                        feeds::count),
                NodeMeter.counter(
                        "quorate.node.pulled.writes",
                        "Writes that the node lacked and has pulled: in repairs, rebuilds and changes of members.",
                        store.pulls()::writeCount),
                new NodeMeter(
                        "quorate.node.pulled",
                        true,
                        "bytes",
                        "Keys, versions, values and digests that the node has exchanged with its peers in pulls.",
                        store.pulls()::byteCount),
                NodeMeter.gauge(
                        "quorate.node.ring.epoch", null, "Epoch of the ring that the node reports.", () -> ring.state()
                                .epoch()),
                NodeMeter.gauge(
                        "quorate.node.ring.members",
                        null,
                        "Members of the ring that the node reports.",
                        () -> ring.state().nodes().size()),
                NodeMeter.gauge(
                        "quorate.node.ring.spare.replicas",
                        null,
                        "How many replicas of a key can be absent while it keeps a majority.",
                        this::spareReplicas));
    }

    private int spareReplicas() {
        final int replicas = config.placement().replicationFactor();
        return Math.max(0, Math.min(replicas, ring.state().nodes().size()) - (replicas / 2 + 1));
    }

    /** Refuses further requests and closes the engine. All requests must have been answered before. Idempotent. */
    @Override
    public void close() {
        store.markClosed();
        releaseHeldRequests();
        final PeerProtocol current = parts.sync();
        if (current != null) {
            current.close();
        }
        engine.close();
    }

    // ---- for the other classes of this package

    StorageEngine engine() {
        return engine;
    }

    RequestValidator validatorWith(final LongSupplier clock) {
        return new RequestValidator(config.maxKeyBytes(), config.maxValueBytes(), config.maxAheadMs(), clock);
    }

    ChangeFeeds feeds() {
        return feeds;
    }

    NodeRing ring() {
        return ring;
    }

    LocalStore store() {
        return store;
    }

    long wallMs() {
        return env.wallMs();
    }

    long nowNs() {
        return env.nowNs();
    }

    private void writeUnchecked(final ReplicaRequest request, final Reserve reserve, final ReplySink sink) {
        final NodeReply reply = new NodeReply();
        reply.begin(this, sink, request);
        reply.allow(reserve);
        try {
            reply.noteEndIn(feeds, request);
            if (feeds.hasSubscribers()
                    && AtomicNames.isReserved(request.bytes(), request.keyOffset(), request.keyLength())) {
                // A pulled state can complete a write too, so questions for changes wait for it.
                reply.leaveAtEnd(store.ballots().beginWrite());
            }
            store.recentWrites().note();
            engine.store(request, reply);
        } catch (final Error e) {
            reply.leaveGroup();
            throw e;
        } catch (final RuntimeException e) {
            reply.fail(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_NODE_FAULT, e.toString());
        }
    }
}
