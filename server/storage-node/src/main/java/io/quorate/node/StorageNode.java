package io.quorate.node;

import io.quorate.ring.ClusterFacts;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.RequestValidator;
import io.quorate.version.HybridLogicalClock;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica, without a network. Checks requests against its limits and answers them from a {@link StorageEngine}.
 *
 * <p><b>Threads.</b> Thread-safe. {@link #handle} does not block, and answers on the calling thread unless the engine answers later on one of
 * its own.
 *
 * <p><b>Allocation.</b> None in steady state if the engine allocates nothing; refusals allocate their text.
 *
 * <p><b>Errors.</b> Bad requests are refused through the sink, never by an exception. An engine failure ends in
 * {@link ReplicaListener#MAYBE_APPLIED}.
 *
 * <p><b>Guarantee.</b> Keeps the highest version of each key: unsigned timestamp, then unsigned writer id. An absent key ranks below (0, 0), so
 * a first store with timestamp 0 is kept. Requests are idempotent. Tombstones end as the configuration says.
 *
 * <p><b>Ownership.</b> The caller owns the request and its buffer; they are not read after {@code handle} has returned.
 */
public final class StorageNode implements AutoCloseable {
    /** The start of 2020. Versions of the plain contract's clients can look far older, so their age says nothing. */
    private static final long FIRST_WALL_MS = 1_577_836_800_000L;

    private static final int MAX_PAGE_BYTES = 256 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(StorageNode.class);

    private final NodeConfig config;
    private final StorageEngine engine;
    private final Env env;
    private final RequestValidator validator;
    private volatile ServedRing ring;
    private volatile @Nullable AnswerListener listener;
    private volatile @Nullable StoreSync sync;
    private volatile Consumer<Standing> onStanding = standing -> {};
    private final PullCounts pulls = new PullCounts();
    private volatile boolean closed;
    /** As in {@link ClusterHistory}: it holds whatever grace this start was given. */
    private volatile long purgedUpTo;
    /** Whether the store remembers each ring that the node gets. Not while it is unclear whether the store belongs to that ring. */
    private boolean remembersRings;
    /** What clients are told of the cluster, by the number of replicas; null for nothing. */
    private @Nullable IntFunction<ClusterFacts> cluster;

    /**
     * Creates a node that is ready to serve.
     *
     * @param config name, ring and limits
     * @param engine stores the keys; closed with the node
     * @param env provides the clock
     * @throws IllegalArgumentException if the engine's store has served a higher epoch, or another ring with the same epoch
     */
    public StorageNode(final NodeConfig config, final StorageEngine engine, final Env env) {
        this.config = config;
        this.engine = engine;
        this.env = env;
        this.validator = new RequestValidator(config.maxKeyBytes(), config.maxValueBytes(), config.maxAheadMs(), env::wallMs);
        final RingState first = config.ringState(Math.max(0, env.wallMs()));
        ServedEpoch.check(engine.facts(), first);
        // The folder of another cluster must stay as it is, and only a StoreSync can find out that it is one.
        this.remembersRings = StoreRoster.summaryOf(engine.facts()) == null && !StoreOrigin.isBackup(engine.facts());
        if (remembersRings) {
            ServedEpoch.remember(engine.facts(), first);
        }
        this.ring = new ServedRing(first, ServedRing.NONE_REFUSED);
    }

    /** Sets who answers other members. */
    void attach(final StoreSync newSync) {
        sync = newSync;
    }

    /** Changes what the node serves, and the roster number that it wants. */
    synchronized void stand(final Roster roster) {
        ring = new ServedRing(ring.state.withRoster(roster), ring.refusedEpoch);
        onStanding.accept(roster.standing());
    }

    /** Takes over what the store knows of the cluster: the latest tombstone that may be gone, and what clients are told. */
    synchronized void describeCluster(final long newPurgedUpTo, final IntFunction<ClusterFacts> factsByReplicas) {
        purgedUpTo = newPurgedUpTo;
        cluster = factsByReplicas;
        ring = new ServedRing(withCluster(ring.state), ring.refusedEpoch);
    }

    private RingState withCluster(final RingState state) {
        final int replicas = Math.min(
                config.placement().replicationFactor(),
                RingSuccession.baseOf(state).size());
        return cluster == null ? state : state.withCluster(cluster.apply(replicas));
    }

    /** The store belongs to the ring of this epoch, and remembers it and those that follow. False if the node has a later one by now. */
    synchronized boolean acceptRing(final long epoch) {
        if (ring.epoch == epoch) {
            // First: what a backup says of its keys holds only for its own ring.
            StoreOrigin.endBackup(engine.facts());
            ServedEpoch.remember(engine.facts(), ring.state);
            remembersRings = true;
        }
        return remembersRings;
    }

    /** It is unclear whether the store belongs to the ring: it remembers none until {@link #acceptRing}. */
    synchronized void doubtRing() {
        remembersRings = false;
    }

    synchronized boolean hasAcceptedRing() {
        return remembersRings;
    }

    /** Whether the store's keys are where a ring expects them, as far as the store remembers. One that joins gets them by that ring. */
    boolean hasKeysFor(final RingState next) {
        final StoreOrigin origin = StoreOrigin.of(engine.facts());
        final RingState served = origin.ring();
        return served == null
                || origin.lacksData()
                || RingSuccession.leadsTo(served, origin.isComplete(), next, config.selfName());
    }

    /**
     * Tells whether the node votes: now, and whenever that may have changed.
     *
     * @param listener called on any thread; must not block
     */
    public synchronized void onStanding(final Consumer<Standing> listener) {
        onStanding = listener;
        listener.accept(standing());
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
        final ServedRing current = ring;
        reply.begin(this, sink, request);
        final AnswerListener hearing = listener;
        if (hearing != null) {
            reply.time(hearing, request.kind(), env.nowNs());
        }
        reply.setNode(engine.incarnationHigh(), engine.incarnationLow(), current.epoch);
        try {
            if (closed) {
                reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_NODE_FAULT, "the node is shutting down");
                return;
            }
            switch (request.kind()) {
                case ReplicaRequest.READ, ReplicaRequest.READ_VERSION -> {
                    if (validator.admitsRead(request, reply, current.epoch) && current.admits(request, reply, false)) {
                        engine.read(request, reply);
                    }
                }
                case ReplicaRequest.STORE, ReplicaRequest.REPAIR -> {
                    if (validator.admitsStore(request, reply, current.epoch) && current.admits(request, reply, true)) {
                        engine.store(isLate(request, current) ? onlyIfHeld(request) : request, reply);
                    }
                }
                case ReplicaRequest.RING_STATE -> {
                    reply.setHeld(ReplicaReply.VALUE, 0, 0);
                    final ByteBuffer encoded = (request.flags() & ReplicaRequest.FLAG_WANT_CLUSTER) == 0
                            ? current.encoded
                            : current.encodedWithCluster;
                    reply.setValue(encoded, 0, encoded.limit());
                    reply.complete();
                }
                default -> validator.refuseKind(request, reply);
            }
        } catch (final Throwable e) {
            LOG.error("the storage engine of {} failed on a request of kind {}", config.selfName(), request.kind(), e);
            reply.fail(
                    ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_NODE_FAULT, "the storage engine failed: " + e);
        }
    }

    /** Whether a request may bring back what a tombstone has deleted that is gone. Nodes know no time of the plain contract's clients. */
    private boolean isLate(final ReplicaRequest request, final ServedRing current) {
        final long purged = purgedUpTo;
        return (endsTombstones() || purged != 0)
                && request.ringEpoch() != 0
                && (request.flags() & ReplicaRequest.FLAG_TOMBSTONE) == 0
                && HybridLogicalClock.wallMsOf(request.timestamp()) > FIRST_WALL_MS
                && (ageMs(request.timestamp()) > config.tombstoneGraceMs() / 2
                        || Long.compareUnsigned(request.timestamp(), purged) <= 0)
                // A get may have to bring old versions to new replicas. No tombstone goes in such an epoch.
                && (request.kind() == ReplicaRequest.STORE
                        || current.state.former().isEmpty());
    }

    private static ReplicaRequest onlyIfHeld(final ReplicaRequest request) {
        return new NodeRequest().copyOf(request).flags(request.flags() | StorageEngine.FLAG_IF_HELD);
    }

    private long ageMs(final long timestamp) {
        return env.wallMs() - HybridLogicalClock.wallMsOf(timestamp);
    }

    /** Whether tombstones end some time. */
    boolean endsTombstones() {
        return config.tombstoneGraceMs() != NodeConfig.KEEP_TOMBSTONES;
    }

    /** Whether a tombstone is so old that it may go. */
    boolean isPastGrace(final long timestamp) {
        return endsTombstones() && ageMs(timestamp) > config.tombstoneGraceMs();
    }

    PullCounts pulls() {
        return pulls;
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
        if (closed) {
            throw new IllegalStateException("node " + config.selfName() + " is closed");
        }
        return engine.scan(start, end, limitCount, wantValues, visitor);
    }

    /**
     * Answers another member, for a node with a {@link StoreSync}. May wait for the disk.
     *
     * @param call what the member asks
     * @return the answer
     * @throws IllegalStateException if the node has none
     */
    public PeerAnswer answer(final PeerCall call) {
        final StoreSync answering = sync;
        if (answering == null || closed) {
            throw new IllegalStateException("node " + config.selfName() + " does not answer other members");
        }
        return answering.answer(call);
    }

    /**
     * Tells how far this node is with comparing its keys with the other replicas, for a node with a {@link StoreSync}.
     *
     * @param begins what to compare now, unless it is comparing already; null to begin nothing
     * @return the state before that
     * @throws IllegalStateException if the node cannot begin, with the reason
     */
    public RepairState repair(final @Nullable RepairScope begins) {
        final StoreSync repairing = sync;
        if (repairing == null || closed) {
            throw new IllegalStateException("does not talk to other members");
        }
        if (begins != null && standing() != Standing.VOTES) {
            throw new IllegalStateException("lacks data, and gets it back now");
        }
        if (begins != null && !ringState().former().isEmpty()) {
            throw new IllegalStateException("the members are changing; repair when that has ended");
        }
        return repairing.repair(begins);
    }

    /** Reads a page of a range; returns the start of the next one, or null. */
    byte @Nullable [] page(
            final byte[] start,
            final byte[] end,
            final int limitCount,
            final boolean wantValues,
            final List<PeerEntry> entries) {
        final int[] bytes = new int[1];
        return scan(start, end, limitCount, wantValues, (key, entry) -> {
            if (bytes[0] > MAX_PAGE_BYTES) {
                return false;
            }
            final byte[] value = new byte[entry.valueLength()];
            entry.bytes().get(entry.valueOffset(), value);
            final boolean tombstone = entry.result() == ReplicaReply.TOMBSTONE;
            entries.add(new PeerEntry(key.clone(), tombstone, entry.timestamp(), entry.writerId(), value));
            bytes[0] += key.length + value.length;
            return true;
        });
    }

    /** Reads the versions of some keys, without those that are absent. */
    void lookUp(final List<PeerEntry> keys, final List<PeerEntry> entries) {
        for (final PeerEntry asked : keys) {
            page(placeOf(asked.key()), placeAfter(asked.key()), 1, false, entries);
        }
    }

    private byte[] placeOf(final byte[] key) {
        return RingPlace.of(config.placement().hash().hash(key, 0, key.length), key, key.length);
    }

    /** No other place lies between that of a key and the same with a 0 behind it. */
    byte[] placeAfter(final byte[] key) {
        final byte[] place = placeOf(key);
        return Arrays.copyOf(place, place.length + 1);
    }

    boolean isClosed() {
        return closed;
    }

    /** Stores what another replica holds, whatever the standing. */
    void take(final PeerEntry entry, final ReplySink taker) {
        store(entry, entry.tombstone() ? ReplicaRequest.FLAG_TOMBSTONE : 0, taker);
    }

    /**
     * Forgets a key that belongs to others, unless it has another version by now.
     *
     * @param entry the key and the version; its value does not matter
     * @param taker takes the end, on any thread; a failure means that the key may still be there
     */
    public void forget(final PeerEntry entry, final ReplySink taker) {
        store(entry, StorageEngine.FLAG_FORGET, taker);
    }

    /** Forgets keys, unless they have other versions by now, and then tells how many are gone, on any thread. */
    void forget(final List<PeerEntry> keys, final IntConsumer then) {
        StoreTally.run(keys, this::forget, tally -> then.accept(tally.changedCount()));
    }

    private void store(final PeerEntry entry, final int flags, final ReplySink taker) {
        final NodeRequest request = new NodeRequest()
                .begin(ReplicaRequest.REPAIR)
                .flags(flags)
                .version(entry.timestamp(), entry.writerId())
                .keyAndValue(entry.key(), entry.value());
        final NodeReply reply = new NodeReply();
        reply.begin(this, taker, request);
        try {
            engine.store(request, reply);
        } catch (final RuntimeException e) {
            reply.fail(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_NODE_FAULT, e.toString());
        }
    }

    ServedRing served() {
        return ring;
    }

    StorageEngine engine() {
        return engine;
    }

    /** {@return whether the node votes; always, unless a {@link StoreSync} looks after it} */
    public Standing standing() {
        return ring.standing;
    }

    /**
     * Whether the ring's epoch or the roster number has left a request behind while it was served: its failure code, or {@link
     * ReplicaListener#CODE_UNKNOWN}. If a store is acknowledged because neither has changed yet, a pull that begins after the change must find it.
     */
    int staleCodeOf(final long epoch, final int rosterNumber, final boolean afterStore) {
        if (epoch == 0) {
            return ReplicaListener.CODE_UNKNOWN;
        }
        if (afterStore) {
            // Otherwise the processor may read the ring before others see what was stored.
            VarHandle.fullFence();
        }
        final ServedRing current = ring;
        if (epoch < current.epoch) {
            return ReplicaListener.CODE_STALE_EPOCH;
        }
        return rosterNumber == current.rosterNumber ? ReplicaListener.CODE_UNKNOWN : ReplicaListener.CODE_STALE_ROSTER;
    }

    /**
     * Replaces the ring that the node reports, once the store remembers it, which may wait for the disk. Needs a higher epoch, or the same epoch and
     * members with a different view of which are active.
     *
     * @param next the new ring
     * @throws IllegalArgumentException if the epoch is lower, or the same with a different placement; a ring change needs a higher epoch
     */
    public synchronized void updateRing(final RingState next) {
        ring.checkSuccessor(next);
        if (remembersRings) {
            ServedEpoch.remember(engine.facts(), next);
        }
        final Roster roster = ring.state.roster();
        final boolean isLater = next.epoch() > ring.epoch;
        ring = new ServedRing(withCluster(roster == null ? next : next.withRoster(roster)), ServedRing.NONE_REFUSED);
        final StoreSync following = sync;
        if (isLater && following != null) {
            following.onRing();
        }
    }

    /**
     * Like {@link #updateRing}, for a ring from a source that moves keys when members change. A node with a vote refuses a ring that places its keys
     * elsewhere without such a change, and from then on all requests by that ring.
     *
     * @param next the new ring
     * @throws IllegalArgumentException if the ring is refused, with what the operator should do
     */
    public synchronized void followRing(final RingState next) {
        ring.checkSuccessor(next);
        if (sync != null && remembersRings && !hasKeysFor(next)) {
            if (RingSuccession.countsOn(next, config.selfName())) {
                ring = new ServedRing(ring.state, Math.min(ring.refusedEpoch, next.epoch()));
                throw new IllegalArgumentException(Advice.otherPlacement(ring.state, next));
            }
            // It may have been removed while it was paused. Either way it stops voting, and its store stays as it is.
            remembersRings = false;
        }
        updateRing(next);
    }

    /** {@return the ring that the node reports} */
    public RingState ringState() {
        return ring.state;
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

    /** {@return the node's wall clock, in milliseconds since 1970} */
    public long wallMs() {
        return env.wallMs();
    }

    long nowNs() {
        return env.nowNs();
    }

    /**
     * Tells a listener of every answer from now on. Without one, the node reads no clock for it.
     *
     * @param newListener replaces the earlier one; null for none
     */
    public void listen(final @Nullable AnswerListener newListener) {
        listener = newListener;
    }

    /** {@return why clients should not rely on this node now, or null if they can} */
    public @Nullable String notReady() {
        if (closed) {
            return "the node is closed";
        }
        final ServedRing current = ring;
        return current.votes() ? null : current.whyNoVote();
    }

    /** {@return what the node can tell about itself at any time} */
    public List<NodeMeter> meters() {
        return List.of(
                NodeMeter.gauge("quorate.node.keys", null, "Keys held, tombstones included.", engine::entryCount),
                NodeMeter.gauge(
                        "quorate.node.used",
                        "bytes",
                        "Space in use, as the limit of the storage engine counts it.",
                        engine::usedBytes),
                NodeMeter.counter(
                        "quorate.node.pulled.writes",
                        "Writes that the node lacked and has pulled: in repairs, rebuilds and changes of members.",
                        pulls::writeCount),
                new NodeMeter(
                        "quorate.node.pulled",
                        true,
                        "bytes",
                        "Keys, versions, values and digests that it has exchanged for that.",
                        pulls::byteCount),
                NodeMeter.gauge(
                        "quorate.node.ring.epoch", null, "Epoch of the ring that the node reports.", () -> ring.epoch),
                NodeMeter.gauge("quorate.node.ring.members", null, "Members of that ring.", () -> ring.state
                        .nodes()
                        .size()));
    }

    /** Refuses further requests and closes the engine. All requests must have been answered before. Idempotent. */
    @Override
    public void close() {
        closed = true;
        final StoreSync ending = sync;
        if (ending != null) {
            ending.close();
        }
        engine.close();
    }
}
