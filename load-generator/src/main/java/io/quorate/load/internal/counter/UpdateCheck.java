package io.quorate.load.internal.counter;

import io.quorate.load.internal.check.CheckMode;
import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.workload.Documents;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Outcome;
import io.quorate.target.Promise;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Finds a lost update. Each update adds 1 to the revision in its document, so the revisions are {@link Counters}. A get must not show a
 * lower one than was known when it began, if the target promises that.
 */
public final class UpdateCheck implements DocumentCheck {

    private final Workload workload;
    private final CounterFindings findings;
    private final Counters revisions;
    private final boolean areGetsFresh;
    private final boolean areGetsAtomic;
    private final LongAdder reads = new LongAdder();
    private volatile boolean isPreloaded;

    /** Creates the check of documents that this run has not written yet. Mode and promise say only how to judge gets. */
    public UpdateCheck(
            final Workload workload,
            final CheckMode mode,
            final Promise promise,
            final Consumer<CounterViolation> sink) {
        this.workload = workload;
        this.findings = new CounterFindings(workload::plainKey, sink, System.nanoTime());
        this.revisions = new Counters(workload.keyCount(), findings);
        this.areGetsFresh = mode.knowsOrder() && promise != Promise.EVENTUAL;
        this.areGetsAtomic = mode == CheckMode.ATOMIC;
    }

    /** A preload has written all documents. A shard may say so, because it uses only its own. */
    public void preloaded() {
        isPreloaded = true;
        final long nowNs = System.nanoTime();
        for (int key = 0; key < workload.keyCount(); key++) {
            revisions.onRead(key, Documents.PRELOADED, nowNs);
        }
    }

    @Override
    public String name() {
        return "documents";
    }

    @Override
    public CounterFindings findings() {
        return findings;
    }

    @Override
    public OperationCheck beside(final OperationCheck others) {
        return new MixedCheck(EnumSet.of(OperationType.GET, OperationType.UPDATE), this, others);
    }

    /** Returns the revision that is known before the request is sent. */
    @Override
    public long begin(final PlannedOperation operation, final long nowNs) {
        if (operation.type() == OperationType.UPDATE) {
            return revisions.beginChange(operation.keyIndex());
        }
        return operation.isChecked() ? revisions.known(operation.keyIndex()) : 0;
    }

    @Override
    public void onValue(
            final PlannedOperation operation,
            final long before,
            final ByteBuffer source,
            final int offset,
            final int length) {
        if (operation.isChecked()) {
            onFound(operation, before, revisionOf(operation.keyIndex(), source, offset, length), System.nanoTime());
        }
    }

    @Override
    public void onEnd(final PlannedOperation operation, final long before, final Outcome outcome, final long nowNs) {
        if (outcome == Outcome.ABSENT && operation.isChecked()) {
            onFound(operation, before, 0, nowNs);
        } else if (!outcome.isSuccess() && operation.type() == OperationType.UPDATE) {
            revisions.onFailure(operation.keyIndex(), outcome);
        }
    }

    private void onFound(final PlannedOperation operation, final long before, final long revision, final long nowNs) {
        final int key = operation.keyIndex();
        if (operation.type() == OperationType.UPDATE) {
            revisions.onResult(OperationType.UPDATE, key, before, Documents.after(revision), true, nowNs);
            return;
        }
        reads.increment();
        if (areGetsFresh && revision != Documents.CORRUPT) {
            revisions.onRacingRead(key, before, revision, areGetsAtomic, nowNs);
        }
    }

    private long revisionOf(final int key, final ByteBuffer source, final int offset, final int length) {
        final long found = workload.documents().revisionOf(key, source, offset, length);
        // Damage may hide which run has written a value. Before a preload, a key may hold anything.
        final long revision =
                found == 0 && isPreloaded && !Documents.isWhole(source, offset, length) ? Documents.CORRUPT : found;
        if (revision == Documents.CORRUPT) {
            findings.add(
                    CounterViolation.Kind.CORRUPT, key, 0, "it was damaged, or that of another key", System.nanoTime());
        }
        return revision;
    }

    @Override
    public int keyCount() {
        return workload.keyCount();
    }

    @Override
    public byte[] keyOf(final int index) {
        return workload.plainKey(index);
    }

    @Override
    public boolean isWritten(final int index) {
        return revisions.isUsed(index);
    }

    @Override
    public void onReadBack(final int index, final ByteBuffer source, final int offset, final int length) {
        final long revision = revisionOf(index, source, offset, length);
        if (revision != Documents.CORRUPT) {
            revisions.onRead(index, revision, System.nanoTime());
        }
    }

    @Override
    public Map<String, Long> finish() {
        final Counters.Changes changes = revisions.judgeTotals(System.nanoTime());
        final Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("reads", reads.sum());
        counts.put("updates", changes.applied());
        counts.put("inDoubt", changes.inDoubt());
        return counts;
    }

    @Override
    public List<Gap> gaps() {
        return areGetsFresh || reads.sum() == 0
                ? List.of()
                : List.of(new Gap("ages of the documents that gets read", "the target or --check allows old values"));
    }
}
