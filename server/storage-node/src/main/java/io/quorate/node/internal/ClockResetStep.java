package io.quorate.node.internal;

import io.quorate.node.Reserve;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.StoreTally;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.AtomicStates;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What {@code quorate cluster reset-clock} asks of one node. Each step may be repeated.
 *
 * <p><b>Threads.</b> Immutable, if nobody changes the records.
 *
 * @param kind what to do
 * @param number identifies the reset, and is above that of every earlier one
 * @param nowMs the right time, in milliseconds since 1970
 * @param records versions from the future; at most {@link RecordImport#MAX_RECORDS}
 */
public record ClockResetStep(Kind kind, long number, long nowMs, List<PeerEntry> records) {

    private static final RecordImport.Refusal REFUSED =
            new RecordImport.Refusal("its store refuses records: see its log", true);

    /** The steps, in their order. */
    public enum Kind {
        /** Drop the records, of which the node is no replica. */
        DROP,
        /** Store the records, even if the node is full. The higher version wins. */
        COPY,
        /** Replace the records by copies of the present time. */
        REDATE,
        /** Remember that the store has taken part. */
        JOIN,
        /** Lower the purge limits, and refuse the stores that have not taken part. */
        COMMIT
    }

    /**
     * Takes the step. May wait for the disk.
     *
     * @param node a member that votes
     * @param epoch epoch of the ring by which the sender has placed the keys
     * @param fingerprint that ring's fingerprint
     * @param callback called once, on any thread: with null when the step is durable
     */
    public void applyTo(
            final StorageNode node,
            final long epoch,
            final String fingerprint,
            final Consumer<RecordImport.@Nullable Refusal> callback) {
        final RecordImport.Refusal ofRing = new RecordImport(node).check(epoch, fingerprint);
        final RecordImport.Refusal refusal =
                ofRing == null ? checkTime(Nodes.partsOf(node).wallMs()) : ofRing;
        if (refusal != null) {
            callback.accept(refusal);
        } else if (kind == Kind.JOIN || kind == Kind.COMMIT) {
            callback.accept(changeHistory(Nodes.partsOf(node).history()));
        } else if (kind == Kind.REDATE
                && (node.ringState().nodes().size() == 1
                        || node.config().placement().replicationFactor() == 1)) {
            // No other replica has the record meanwhile, so it must change in one write.
            StoreTally.run(redated(), Nodes.partsOf(node).store()::redate, tally -> {
                if (tally.refusedCount() == 0) {
                    changeRecords(Nodes.partsOf(node).store(), callback);
                } else {
                    callback.accept(REFUSED);
                }
            });
        } else {
            // A page in flight may hold an older version from the future, which must still meet the newest.
            Nodes.partsOf(node)
                    .store()
                    .pulls()
                    .pages()
                    .afterCurrent(() -> changeRecords(Nodes.partsOf(node).store(), callback));
        }
    }

    private RecordImport.@Nullable Refusal checkTime(final long wallMs) {
        if (nowMs < 0 || nowMs - wallMs > HybridLogicalClock.DEFAULT_MAX_AHEAD_MS) {
            return new RecordImport.Refusal(
                    "its clock says " + Instant.ofEpochMilli(wallMs) + ", not " + Instant.ofEpochMilli(nowMs), false);
        }
        return records.stream().allMatch(record -> HybridLogicalClock.wallMsOf(record.timestamp()) > nowMs)
                ? null
                : new RecordImport.Refusal("a record is not from the future", false);
    }

    private RecordImport.@Nullable Refusal changeHistory(final @Nullable StoreHistory history) {
        try {
            if (history != null && kind == Kind.JOIN) {
                history.joinClockReset(number);
            } else if (history != null) {
                history.resetClock(number, HybridLogicalClock.of(nowMs, 0));
            }
            return null;
        } catch (final UncheckedIOException e) {
            return new RecordImport.Refusal("it cannot write to its directory: " + e.getMessage(), true);
        }
    }

    private void changeRecords(final LocalStore store, final Consumer<RecordImport.@Nullable Refusal> callback) {
        final List<PeerEntry> copies =
                switch (kind) {
                    case COPY -> records;
                    case REDATE -> redated();
                    default -> List.of();
                };
        StoreTally.run(
                kind == Kind.COPY ? List.of() : records,
                store::drop,
                dropped -> StoreTally.run(
                        copies,
                        (copy, sink) -> store.put(copy, Reserve.ALL, sink),
                        stored ->
                                callback.accept(dropped.refusedCount() + stored.refusedCount() == 0 ? null : REFUSED)));
    }

    private List<PeerEntry> redated() {
        return records.stream().map(this::redated).toList();
    }

    private PeerEntry redated(final PeerEntry record) {
        final long timestamp = HybridLogicalClock.of(nowMs, 0);
        final byte[] value = AtomicNames.isState(record.key())
                ? AtomicStates.redated(record.value(), record.timestamp(), timestamp)
                : record.value();
        return new PeerEntry(record.key(), record.tombstone(), timestamp, record.writerId(), value);
    }
}
