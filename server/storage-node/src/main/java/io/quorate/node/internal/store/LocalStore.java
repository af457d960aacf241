package io.quorate.node.internal.store;

import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.node.Reserve;
import io.quorate.node.RingPlace;
import io.quorate.node.StorageEngine;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.time.Env;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node's records, for its own background work and for its peers. Unlike requests of clients, these reads and writes
 * need no vote.
 *
 * <p><b>Threads.</b> Thread-safe. Reads may wait for the disk; writes do not block, and end on any thread.
 */
public final class LocalStore {

    /** Hands a write to the engine without any check. */
    public interface Writer {
        void write(ReplicaRequest request, Reserve reserve, ReplySink sink);
    }

    static final int MAX_PAGE_BYTES = 256 << 10;

    private final NodeConfig config;
    private final StorageEngine engine;
    private final Env env;
    private final Writer writer;
    private final TombstoneGrace grace;
    private final BallotFloor ballots;
    private final DueRecords due;
    private final PeerClocks clocks;
    private final PullCounts pulls = new PullCounts();
    private final RecentWrites recentWrites = new RecentWrites();
    private final RepairClock repairClock;
    private volatile boolean closed;
    private volatile @Nullable Long overloadedNs;
    private volatile @Nullable String purgeObstacle;

    public LocalStore(final NodeConfig config, final StorageEngine engine, final Env env, final Writer writer) {
        this.config = config;
        this.engine = engine;
        this.env = env;
        this.writer = writer;
        this.ballots = new BallotFloor(config.tombstoneGraceMs(), env);
        this.grace = new TombstoneGrace(config.tombstoneGraceMs(), ballots, env);
        this.clocks = new PeerClocks(config.maxAheadMs(), env);
        this.repairClock = new RepairClock(env::nowNs);
        this.due = new DueRecords(config.placement().hash());
    }

    public NodeConfig config() {
        return config;
    }

    public void noteOverload() {
        overloadedNs = env.nowNs();
    }

    public boolean wasOverloadedWithin(final long periodNs) {
        final Long lastNs = overloadedNs;
        return lastNs != null && env.nowNs() - lastNs < periodNs;
    }

    public StorageEngine engine() {
        return engine;
    }

    public TombstoneGrace grace() {
        return grace;
    }

    public BallotFloor ballots() {
        return ballots;
    }

    public PeerClocks clocks() {
        return clocks;
    }

    public DueRecords due() {
        return due;
    }

    public PullCounts pulls() {
        return pulls;
    }

    public RecentWrites recentWrites() {
        return recentWrites;
    }

    public RepairClock repairClock() {
        return repairClock;
    }

    public boolean isFull() {
        return SpaceFigures.of(engine, null).isFull();
    }

    public boolean isNearlyFull() {
        return SpaceFigures.of(engine, null).isNearlyFull();
    }

    /** What keeps dead atomic keys from being purged, such as "10.0.0.5:7001 does not answer"; null if nothing does. */
    public @Nullable String purgeObstacle() {
        return purgeObstacle;
    }

    public void setPurgeObstacle(final @Nullable String obstacle) {
        purgeObstacle = obstacle;
    }

    /** The node's wall clock, in milliseconds since 1970. */
    public long wallMs() {
        return env.wallMs();
    }

    /** Lets scans fail from now on. Closing the engine is up to the node. */
    public void markClosed() {
        closed = true;
    }

    public boolean isClosed() {
        return closed;
    }

    // ---- reads

    /** See {@code StorageNode.scan}. */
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

    /** Reads a page of a range; returns the start of the next one, or null. */
    public byte @Nullable [] page(
            final byte[] start,
            final byte[] end,
            final int limitCount,
            final boolean wantValues,
            final List<PeerEntry> entries) {
        return scan(start, end, limitCount, wantValues, pageOf(entries));
    }

    /** Adds entries until they fill a page. */
    public static StorageEngine.Visitor pageOf(final List<PeerEntry> entries) {
        final int[] bytes = new int[1];
        return (key, entry) -> {
            if (bytes[0] > MAX_PAGE_BYTES) {
                return false;
            }
            final byte[] value = valueOf(entry);
            entries.add(entryOf(key, entry, value));
            bytes[0] += key.length + value.length;
            return true;
        };
    }

    static byte[] valueOf(final ReplicaReply record) {
        final byte[] value = new byte[record.valueLength()];
        record.bytes().get(record.valueOffset(), value);
        return value;
    }

    static PeerEntry entryOf(final byte[] key, final ReplicaReply record, final byte[] value) {
        return new PeerEntry(
                key.clone(), record.result() == ReplicaReply.TOMBSTONE, record.timestamp(), record.writerId(), value);
    }

    public boolean mayHaveAtomicKeys() {
        return engine.mayHaveAtomicKeys();
    }

    /** Adds the versions that this store holds of some keys. Absent keys are left out. */
    public void lookUp(final List<PeerEntry> keys, final List<PeerEntry> entries) {
        for (final PeerEntry asked : keys) {
            readOne(asked.key(), false, entries);
        }
    }

    /** Adds the record of a key, unless it is absent. */
    void readOne(final byte[] key, final boolean wantValue, final List<PeerEntry> entries) {
        final byte[] place = placeOf(key);
        page(place, Arrays.copyOf(place, place.length + 1), 1, wantValue, entries);
    }

    /** Like {@link #readOne} without the value. It may not notice that the copy on disk is damaged. */
    void readVersion(final byte[] key, final List<PeerEntry> entries) {
        if (engine instanceof final CleanupReader reader && !closed) {
            reader.lookUpVersion(placeOf(key), pageOf(entries));
        } else {
            readOne(key, false, entries);
        }
    }

    private byte[] placeOf(final byte[] key) {
        return RingPlace.of(config.placement().hash().hash(key, 0, key.length), key, key.length);
    }

    /** The place right after that of a key: the same bytes with a 0 appended. */
    byte[] placeAfter(final byte[] key) {
        final byte[] place = placeOf(key);
        return Arrays.copyOf(place, place.length + 1);
    }

    // ---- writes

    /** Stores a record of another replica or of a backup, however old it is. The higher version wins. */
    public void put(final PeerEntry entry, final ReplySink sink) {
        put(entry, Reserve.NONE, sink);
    }

    public void put(final PeerEntry entry, final Reserve reserve, final ReplySink sink) {
        put(entry, 0, reserve, sink);
    }

    /** See {@link StorageEngine#FLAG_REDATE}. */
    public void redate(final PeerEntry entry, final ReplySink sink) {
        put(entry, StorageEngine.FLAG_REDATE, Reserve.ALL, sink);
    }

    private void put(final PeerEntry entry, final int flags, final Reserve reserve, final ReplySink sink) {
        write(entry, flags | (entry.tombstone() ? ReplicaRequest.FLAG_TOMBSTONE : 0), reserve, new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                if (reply.result() == ReplicaReply.STORED) {
                    due.note(entry);
                }
                sink.onReply(reply);
            }

            @Override
            public void onFailure(
                    final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                if (fate == ReplicaListener.MAYBE_APPLIED) {
                    due.note(entry);
                }
                sink.onFailure(reply, fate, code, detail);
            }
        });
    }

    /** Drops a key, unless it has another version by now. */
    public void drop(final PeerEntry entry, final ReplySink sink) {
        if (AtomicNames.isPromise(entry.key())) {
            ballots.countPurge(AtomicNames.keyOf(entry.key()));
        }
        write(entry, StorageEngine.FLAG_FORGET, Reserve.ALL, sink);
    }

    /**
     * Drops keys, unless they have other versions by now. A page that is in flight may hold a deleted value, which must still meet its
     * tombstone. So tombstones wait for those pages.
     */
    public void dropAll(final List<PeerEntry> keys, final Consumer<StoreTally> callback) {
        final Runnable dropNow = () -> StoreTally.run(keys, this::drop, callback);
        if (keys.stream().anyMatch(PeerEntry::tombstone)) {
            pulls.pages().afterCurrent(dropNow);
        } else {
            dropNow.run();
        }
    }

    private void write(final PeerEntry entry, final int flags, final Reserve reserve, final ReplySink sink) {
        final NodeRequest request = new NodeRequest()
                .begin(ReplicaRequest.REPAIR)
                .flags(flags)
                .version(entry.timestamp(), entry.writerId())
                .keyAndValue(entry.key(), entry.value());
        writer.write(request, reserve, sink);
    }
}
