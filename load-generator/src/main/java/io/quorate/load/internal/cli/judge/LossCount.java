package io.quorate.load.internal.cli.judge;

import io.quorate.load.internal.check.CheckMode;
import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.check.LostWrites;
import io.quorate.load.internal.check.ReadBack;
import io.quorate.load.internal.check.RegisterCheck;
import io.quorate.load.internal.cli.session.KeyReader;
import io.quorate.load.internal.cli.session.LoadSession;
import io.quorate.load.internal.counter.ExpiringCheck;
import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.failover.Failover;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.ValueStamp;
import io.quorate.load.internal.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/** Counts the writes that a run has lost, and names what it could not check. Its own reads see only some losses, so this reads the keys back. */
final class LossCount {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final LoadSession session;
    private final LoadPlan plan;
    private final CheckMode mode;
    private final @Nullable RegisterCheck check;
    private final @Nullable RunCounters counters;
    private final @Nullable RunDocuments documents;
    private final List<ExpiringCheck> expiring;
    private int keysReadBack;

    /** Why not all keys have been read back; null if they have, or if that would show nothing. */
    private @Nullable String unread;

    LossCount(
            final LoadSession session,
            final LoadPlan plan,
            final CheckMode mode,
            final @Nullable RegisterCheck check,
            final @Nullable RunCounters counters,
            final @Nullable RunDocuments documents,
            final List<ExpiringCheck> expiring) {
        this.documents = documents;
        this.expiring = expiring;
        this.session = session;
        this.plan = plan;
        this.mode = mode;
        this.check = check;
        this.counters = counters;
        if (seesLostValues()) {
            unread = plan.workload().replay() == null
                    ? "keys are read back only after a sign of a failover"
                    : "a trace's keys are not read back";
        }
    }

    private boolean seesLostValues() {
        return check != null && Gap.whyBlindToLoss(check.summary()).isEmpty();
    }

    /** What reads have found so far. */
    LostWrites found() {
        final LostWrites plain = check == null ? new LostWrites(0, 0, 0) : check.lostWrites();
        final LostWrites ofDocuments = documents == null ? new LostWrites(0, 0, 0) : documents.lost();
        return new LostWrites(
                plain.missing()
                        + ofDocuments.missing()
                        + expiring.stream()
                                .mapToLong(each -> each.findings().undone())
                                .sum(),
                plain.old() + ofDocuments.old(),
                counters == null ? 0 : counters.undone());
    }

    /** What the read-back finds wrong is among the violations of the check. */
    Failover.Loss count(final Supplier<byte[]> lastKey) throws InterruptedException {
        if (check != null && seesLostValues() && plan.workload().replay() == null) {
            readBack(check.readBack(lastKey.get(), SystemNanoClock.INSTANCE));
        }
        final List<Gap> gaps = gaps();
        if ((check != null && seesLostValues() && check.summary().reads() > 0)
                || (counters != null && counters.isChecked())
                || (documents != null && documents.isChecked())
                || !expiring.isEmpty()) {
            return new Failover.Counted(found(), keysReadBack, unread, !gaps.isEmpty());
        }
        return new Failover.NotCounted(
                seesLostValues() ? "no read was judged" : gaps.get(0).why());
    }

    /** What the run has not checked, so far. */
    List<Gap> gaps() {
        if (mode == CheckMode.OFF) {
            return List.of(new Gap("reads and writes", whyOff()));
        }
        final List<Gap> gaps = new ArrayList<>();
        if (unread != null) {
            gaps.add(new Gap("writes that no read followed", unread));
        } else if (seesLostValues() && overwrites(plan.workload().mix())) {
            gaps.add(new Gap(
                    "writes overwritten before a read", "they leave no trace; insert in --mix overwrites none"));
        }
        if (check != null) {
            gaps.addAll(Gap.of(check.summary()));
        }
        if (counters != null) {
            gaps.addAll(counters.gaps());
        }
        if (documents != null) {
            gaps.addAll(documents.gaps());
        }
        expiring.forEach(each -> gaps.addAll(each.gaps()));
        if (expiring.isEmpty()
                && (plan.workload().mix().includes(OperationType.LOCK)
                        || plan.workload().mix().includes(OperationType.LIMIT))) {
            gaps.add(new Gap("locks and limits", "the target may evict them"));
        }
        final Replay replay = plan.workload().replay();
        if (replay != null && replay.trace().keys().oneIn() > 1) {
            gaps.add(new Gap("keys outside the sample", "the trace has too many for the heap"));
        }
        if (replay != null && plan.shards() > 1 && plan.workload().mix().includes(OperationType.MGET)) {
            gaps.add(new Gap("other shards' keys in multi-gets", "a shard knows only its own writes"));
        }
        return gaps;
    }

    /** Only the text of a mix tells puts from inserts. An rmw reads what it overwrites. */
    private static boolean overwrites(final Mix mix) {
        return mix.includes(OperationType.DELETE) || mix.toString().contains(OperationType.PUT.label());
    }

    private String whyOff() {
        if (!session.keepsValues()) {
            return "the target stores no values";
        }
        return CheckOptions.areTooShort(plan.workload())
                ? "values are shorter than " + ValueStamp.BYTES + " bytes"
                : "--check is off";
    }

    private void readBack(final ReadBack judge) throws InterruptedException {
        final KeyReader reader = session.keyReader(plan.workload(), KeyReader.judgedBy(judge));
        unread = readWithinLimit(
                session,
                reader,
                judge.settings().keyCount(),
                key -> judge.isWritten(key) && Workload.owner(key, plan.shards()) == plan.shard(),
                "; quorate verify reads all");
        keysReadBack = reader.read();
    }

    /** Reads the chosen keys. Returns why not all were read, with the advice if the time was too short; or null. */
    static @Nullable String readWithinLimit(
            final LoadSession session,
            final KeyReader reader,
            final int keys,
            final IntPredicate isChosen,
            final String advice)
            throws InterruptedException {
        final long endNs = System.nanoTime() + LIMIT.toNanos();
        final boolean isAnswered =
                reader.run(keys, isChosen, () -> session.interruption().isRequested() || System.nanoTime() - endNs > 0);
        if (session.interruption().isRequested()) {
            return "the run was interrupted";
        }
        if (reader.firstProblem() != null) {
            return reader.firstProblem();
        }
        if (!isAnswered) {
            return "a read did not end";
        }
        return System.nanoTime() - endNs > 0 ? "the read-back ends after " + LIMIT.toSeconds() + " s" + advice : null;
    }
}
