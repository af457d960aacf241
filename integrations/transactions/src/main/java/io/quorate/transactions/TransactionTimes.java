package io.quorate.transactions;

import io.quorate.call.internal.Calls;
import io.quorate.engine.internal.observe.SlowCalls;
import io.quorate.engine.internal.observe.TimeAccount;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.SlowCall;
import io.quorate.metrics.SlowCall.Cause;
import io.quorate.time.Env;
import io.quorate.transactions.internal.Workspace;
import io.quorate.validation.internal.KeyText;

/** Books where the time of one transaction goes, from now on, and reports it if it is slow. */
final class TransactionTimes {
    private final Env env;
    private final SlowCalls slow;
    private final long beganNs;
    private final TimeAccount times;

    TransactionTimes(final Calls calls) {
        this.env = calls.env();
        this.slow = calls.engine().parts().scans().slowCalls();
        this.beganNs = env.nowNs();
        this.times = new TimeAccount(beganNs);
    }

    void bookFunction() {
        times.book(Cause.FUNCTION, "in its function", env.nowNs());
    }

    void bookReads() {
        times.book(Cause.REPLICA, "for its reads", env.nowNs());
    }

    void bookCommit() {
        times.book(Cause.REPLICA, "for its commit", env.nowNs());
    }

    void bookRivals() {
        times.book(Cause.RIVALS, "behind other transactions on its keys", env.nowNs());
    }

    /** The workspace is that of its last run. */
    void report(final Workspace work, final boolean hasFailed) {
        final long latencyNs = env.nowNs() - beganNs;
        if (slow.isReported(latencyNs)) {
            final SlowCall account = new SlowCall(
                    work.writes().isEmpty() ? OperationKind.ATOMIC_GET : OperationKind.ATOMIC_WRITE,
                    "transaction",
                    work.keys().isEmpty()
                            ? null
                            : KeyText.withItsEnd(work.keys().first().bytes()),
                    slow.showsKeys(),
                    work.keys().size(),
                    latencyNs,
                    hasFailed,
                    times.parts());
            slow.tellListener(account);
            slow.log(account);
        }
    }
}
