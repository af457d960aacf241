package io.quorate.engine.internal.operation;

import io.quorate.engine.internal.observe.SlowBatch;
import io.quorate.engine.internal.observe.SlowCalls;
import io.quorate.engine.internal.observe.TimeAccount;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.metrics.SlowCall;
import io.quorate.quorum.internal.Decision;
import org.jspecify.annotations.Nullable;

/**
 * Explains where the time of a slot's operation went, to those who want that.
 *
 * <p><b>Threads.</b> The shard of its slot. <b>Allocation.</b> Only for a slow operation.
 */
final class SlotAccounts {
    private final OperationFacts facts;
    private final SlotTimes times;
    private final CallReport report;
    private final SlowCalls slow;

    SlotAccounts(final OperationFacts facts, final SlotTimes times, final CallReport report, final SlowCalls slow) {
        this.facts = facts;
        this.times = times;
        this.report = report;
        this.slow = slow;
    }

    /** Tells the span and the listener if the call was slow. Returns its account, if anybody wants that. */
    @Nullable
    SlowCall tryExplain(final int decision, final @Nullable Object caller) {
        try {
            return explain(decision, caller);
        } catch (final OutOfMemoryError e) {
            // The call must still be counted.
            return null;
        }
    }

    private @Nullable SlowCall explain(final int decision, final @Nullable Object caller) {
        final long waitedNs = WaitingCaller.waitedNsOf(caller);
        final long latencyNs = waitedNs + facts.elapsedNs();
        if (!slow.isNotable(latencyNs) || facts.operation() == OperationType.REPAIR) {
            return null;
        }
        if (caller instanceof PhaseStart.Listener phase) {
            phase.onSlow(bookTimes(0, decision).parts());
            return null;
        }
        final SlowBatch batch = WaitingCaller.slowBatchOf(caller);
        if (!report.isAccountWanted(latencyNs, batch)) {
            return null;
        }
        final SlowCall account = report.account(
                facts.operation(),
                facts.request().copyOfKey(),
                latencyNs,
                decision != Decision.OK,
                bookTimes(waitedNs, decision),
                batch);
        if (isReported(account, caller)) {
            slow.tellListener(account);
        }
        return account;
    }

    /** Call it once the caller has its answer, since an appender may block. */
    void log(final SlowCall account, final @Nullable Object caller) {
        if (isReported(account, caller)) {
            slow.log(account);
        }
    }

    /** The key of a batch leaves that to its batch. */
    private boolean isReported(final SlowCall account, final @Nullable Object caller) {
        return slow.isSlow(account) && WaitingCaller.slowBatchOf(caller) == null;
    }

    private TimeAccount bookTimes(final long waitedNs, final int decision) {
        final TimeAccount account = new TimeAccount(facts.beginNs() - waitedNs);
        account.bookWindow(facts.beginNs());
        times.bookTo(account, decision == Decision.OK, facts.beginNs() + facts.elapsedNs());
        return account;
    }
}
