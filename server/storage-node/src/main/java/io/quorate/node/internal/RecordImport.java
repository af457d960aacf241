package io.quorate.node.internal;

import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.history.RestoreMark;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.store.InFlight;
import io.quorate.ring.RingState;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the records of backups in a node, with their versions.
 *
 * <p>Unlike a client's write, a record is accepted however old it is. So it may bring back a key whose tombstone has
 * been purged, and only an operator may send it.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Guarantee.</b> The higher version wins, so records may be sent again.
 */
public final class RecordImport {
    /**
     * What callers are told while {@link #isRestoring} holds.
     *
     * @since 0.10.0
     */
    public static final String RESTORE_REFUSAL = RestoreMark.REFUSAL;

    /** The largest number of records in one call. */
    public static final int MAX_RECORDS = 4_096;

    /**
     * Why a call has failed. Some of its records may have been stored.
     *
     * @param reason for the operator
     * @param isRetryable whether the same records may be accepted later
     */
    public record Refusal(String reason, boolean isRetryable) {}

    /** What has become of a record. */
    public enum Effect {
        /** The node had this version already. */
        EQUAL,
        /** The node has taken it. */
        STORED,
        /** The node has kept a newer version. */
        KEPT_NEWER
    }

    private static final Refusal OUT_OF_MEMORY = new Refusal("it is out of memory", true);

    private static final Refusal OUTLIVED_GRACE = new Refusal(
            "the backups have become older than its --tombstone-grace, so deleted keys would come back: restore into a new"
                    + " cluster, or add --doubtful-keys=keep",
            false);

    private final StorageNode node;
    private final NodeParts parts;

    /**
     * Creates an import into a node.
     *
     * @param node stores the records
     */
    public RecordImport(final StorageNode node) {
        this.node = node;
        this.parts = Nodes.partsOf(node);
    }

    /**
     * Tells which cluster and ring the node's data belongs to. May wait for the disk.
     *
     * @return the origin of its store
     */
    public StoreOrigin origin() {
        return StoreOrigin.of(parts.store().engine().facts());
    }

    /**
     * Stores records. Does not block.
     *
     * @param epoch epoch of the ring by which the sender has placed the keys
     * @param fingerprint that ring's fingerprint
     * @param records at most {@link #MAX_RECORDS}
     * @param callback called once, on any thread: with null when all records are durable
     */
    public void take(
            final long epoch,
            final String fingerprint,
            final List<PeerEntry> records,
            final Consumer<@Nullable Refusal> callback) {
        take(epoch, fingerprint, records, false, 0, (refusal, effects) -> callback.accept(refusal));
    }

    /**
     * Stores records, and tells what has become of each. Does not block.
     *
     * @param epoch epoch of the ring by which the sender has placed the keys
     * @param fingerprint that ring's fingerprint
     * @param records at most {@link #MAX_RECORDS}
     * @param refusesDeleted whether to store none of the records if one {@link #mayBeDeleted}
     * @param backupMs since when the records' backups may lack deletes of this cluster, in milliseconds since 1970. All records are
     *     refused if one is a plain value that such a delete, with its tombstone purged, may have removed. 0 to take them anyway
     * @param callback called once, on any thread. The effects count only without a refusal
     */
    public void take(
            final long epoch,
            final String fingerprint,
            final List<PeerEntry> records,
            final boolean refusesDeleted,
            final long backupMs,
            final BiConsumer<@Nullable Refusal, List<Effect>> callback) {
        final Refusal ofRecords = check(records);
        final Refusal refusal = ofRecords == null ? check(epoch, fingerprint) : ofRecords;
        if (refusal != null) {
            callback.accept(refusal, List.of());
            return;
        }
        // Check again: a change of members that began meanwhile may have moved these keys without the records.
        final Tally tally = new Tally(
                records.size(),
                (failed, effects) -> callback.accept(failed == null ? check(epoch, fingerprint) : failed, effects));
        // A write that never ends would hold up every purge.
        try {
            if (refusesDeleted
                    && records.stream()
                            .anyMatch(record ->
                                    mayBeDeleted(record, parts.store().ballots().get(), parts.wallMs()))) {
                tally.fail(new Refusal("it has purged atomic keys since the backups were checked", false));
            } else if (hasOutlivedGrace(records, backupMs)) {
                tally.fail(OUTLIVED_GRACE);
            } else {
                IntStream.range(0, records.size())
                        .forEach(index -> tally.write(index, markedIfForgotten(records.get(index))));
            }
        } catch (final OutOfMemoryError e) {
            tally.fail(OUT_OF_MEMORY);
        }
        tally.ended();
    }

    /**
     * Whether a record would give an atomic key a value that may have been deleted without a trace.
     *
     * @param record any record
     * @param purgedUpTo as in {@link StoreOrigin#atomicPurgedUpTo}
     * @param nowMs the time, in milliseconds since 1970; an expired value cannot come back
     * @return false for plain keys
     */
    public static boolean mayBeDeleted(final PeerEntry record, final long purgedUpTo, final long nowMs) {
        return AtomicNames.isState(record.key())
                && Long.compareUnsigned(record.timestamp(), purgedUpTo) <= 0
                && AtomicStates.valueLength(record.value()) >= 0
                && AtomicStates.expiresAtMs(record.value()) > nowMs;
    }

    /**
     * Makes the node refuse clients, also after a restart, or serve them again. Waits for the disk.
     *
     * @param value true while a restore fills a cluster that was empty
     * @throws java.io.UncheckedIOException if that may not be durable
     * @since 0.10.0
     */
    public void setRestoring(final boolean value) {
        setRestoring(value, "");
    }

    /** The same, with a word by which the restore knows its own work when it is repeated. */
    public void setRestoring(final boolean value, final String label) {
        parts.restoreMark().set(value, label);
    }

    /** {@return that word; empty if there is none} */
    public String restoreLabel() {
        return parts.restoreMark().label();
    }

    /**
     * Tells what {@link #setRestoring} has set.
     *
     * @return whether the node refuses clients
     * @since 0.10.0
     */
    public boolean isRestoring() {
        return parts.restoreMark().isSet();
    }

    /** {@return whether the node has, or has had, records of atomic keys} */
    public boolean hasAtomicKeys() {
        return parts.store().mayHaveAtomicKeys();
    }

    /**
     * Tells whether a reset of the clock has begun, and has not ended.
     *
     * @return whether the reset must be repeated
     * @since 0.7.0
     */
    public boolean hasOpenClockReset() {
        final StoreHistory history = parts.history();
        return history != null && history.hasOpenClockReset();
    }

    /** Every member records a purge before any tombstone is gone. The clock of a delete may be behind that of a backup. */
    private boolean hasOutlivedGrace(final List<PeerEntry> records, final long backupMs) {
        final long purgedUpTo = parts.store().grace().plainPurgedUpTo();
        return backupMs != 0
                && purgedUpTo != 0
                && HybridLogicalClock.wallMsOf(purgedUpTo) >= backupMs - HybridLogicalClock.DEFAULT_MAX_AHEAD_MS
                && records.stream()
                        .anyMatch(record -> !record.tombstone()
                                && !AtomicNames.isReserved(record.key(), 0, record.key().length)
                                && Long.compareUnsigned(record.timestamp(), purgedUpTo) <= 0);
    }

    /** Later states of the key may have been purged. The restored one must not deny that their changes were applied. */
    private PeerEntry markedIfForgotten(final PeerEntry record) {
        final long purgedUpTo = parts.store().ballots().get();
        if (!AtomicNames.isState(record.key()) || Long.compareUnsigned(record.timestamp(), purgedUpTo) > 0) {
            return record;
        }
        return new PeerEntry(
                record.key(),
                record.tombstone(),
                record.timestamp(),
                record.writerId(),
                AtomicStates.forgottenUpTo(purgedUpTo, record.value()));
    }

    @Nullable
    Refusal check(final long epoch, final String fingerprint) {
        final RingState ring = node.ringState();
        if (ring.epoch() != epoch || !fingerprint.equals(ring.fingerprintText())) {
            return new Refusal(
                    ring.epoch() == epoch
                            ? "it serves another ring of epoch " + epoch
                            : "it serves the ring of epoch " + ring.epoch() + ", not of epoch " + epoch,
                    ring.epoch() < epoch);
        }
        final String notReady = node.notReady();
        return notReady == null ? null : new Refusal(notReady, true);
    }

    private @Nullable Refusal check(final List<PeerEntry> records) {
        if (records.size() > MAX_RECORDS) {
            return new Refusal("a call has " + records.size() + " records, this node takes " + MAX_RECORDS, false);
        }
        for (final PeerEntry record : records) {
            final String problem =
                    problemOf(record, node.config().maxKeyBytes(), node.config().maxValueBytes());
            if (problem != null) {
                return new Refusal(problem, false);
            }
        }
        return null;
    }

    /**
     * Checks a record against the limits of a node.
     *
     * @param record the record
     * @param maxKeyBytes the node's longest key
     * @param maxValueBytes its longest value
     * @return why the node would refuse it, or null
     */
    public static @Nullable String problemOf(final PeerEntry record, final int maxKeyBytes, final int maxValueBytes) {
        // The limits are for what users write, without what an atomic key adds to it.
        final boolean isAtomic = AtomicNames.isReserved(record.key(), 0, record.key().length);
        final int keyBytes = record.key().length - (isAtomic ? AtomicNames.SUFFIX_BYTES : 0);
        final int valueBytes = record.value().length;
        if (keyBytes == 0 || keyBytes > maxKeyBytes) {
            return "a key has " + keyBytes + " bytes, and the node takes 1 to " + maxKeyBytes;
        }
        if (valueBytes - (isAtomic ? AtomicStates.MAX_OVERHEAD_BYTES : 0) > maxValueBytes) {
            return "a value has " + valueBytes + " bytes, and the node takes " + maxValueBytes;
        }
        return record.tombstone() && valueBytes > 0 ? "a tombstone has a value, and must have none" : null;
    }

    /** Waits for the writes of a call, and keeps the first failure. */
    private final class Tally {

        private final AtomicInteger left = new AtomicInteger(1);
        private final AtomicReference<@Nullable Refusal> failure = new AtomicReference<>();
        private final List<Effect> effects;
        private final BiConsumer<@Nullable Refusal, List<Effect>> callback;
        private final InFlight.Group inFlight;
        private final InFlight.Group asPage;

        Tally(final int count, final BiConsumer<@Nullable Refusal, List<Effect>> callback) {
            this.effects = new ArrayList<>(Collections.nCopies(count, Effect.EQUAL));
            this.callback = callback;
            // Before the floor is read, as for a client's write.
            this.inFlight = parts.store().ballots().beginWrite();
            // Counts as a pull: no tombstone may be purged while older versions are in flight.
            parts.store().pulls().begin();
            this.asPage = parts.store().pulls().pages().enter();
        }

        void write(final int index, final PeerEntry record) {
            left.incrementAndGet();
            try {
                parts.store().put(record, sinkOf(index));
            } catch (final OutOfMemoryError e) {
                fail(OUT_OF_MEMORY);
                ended();
            }
        }

        private ReplySink sinkOf(final int index) {
            return new ReplySink() {
                @Override
                public void onReply(final NodeReply reply) {
                    if (reply.result() != ReplicaReply.EQUAL) {
                        effects.set(index, reply.result() == ReplicaReply.STORED ? Effect.STORED : Effect.KEPT_NEWER);
                    }
                    ended();
                }

                @Override
                public void onFailure(
                        final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                    fail(new Refusal(detail == null ? "a store failed" : detail, fate != ReplicaListener.REFUSED));
                    ended();
                }
            };
        }

        void fail(final Refusal refusal) {
            failure.compareAndSet(null, refusal);
        }

        void ended() {
            if (left.decrementAndGet() == 0) {
                parts.store().pulls().end();
                inFlight.leave();
                asPage.leave();
                callback.accept(failure.get(), effects);
            }
        }
    }
}
