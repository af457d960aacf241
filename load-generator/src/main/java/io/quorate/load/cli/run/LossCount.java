package io.quorate.load.cli.run;

import io.quorate.load.check.CheckMode;
import io.quorate.load.check.ReadBack;
import io.quorate.load.check.RegisterCheck;
import io.quorate.load.cli.session.KeyReader;
import io.quorate.load.cli.session.LoadSession;
import io.quorate.load.engine.LoadPlan;
import io.quorate.load.failover.Failover;
import io.quorate.load.workload.Workload;
import java.time.Duration;
import java.util.function.Supplier;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/** Counts the writes that a run has lost. Its own reads see only some, so this reads the keys back. */
final class LossCount {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private LossCount() {}

    /** What the read-back finds wrong is among the violations of the check. */
    static Failover.Loss of(
            final LoadSession session,
            final LoadPlan plan,
            final @Nullable RegisterCheck check,
            final Supplier<byte[]> lastKey)
            throws InterruptedException {
        if (check == null || check.summary().mode() == CheckMode.INTEGRITY) {
            return new Failover.NotCounted("that needs plain keys and --check regular or atomic");
        }
        if (!check.summary().promised()) {
            return new Failover.NotCounted("the target may return old values anyway");
        }
        if (plan.workload().replay() != null) {
            return new Failover.Counted(check.lostWrites(), 0, "a trace's keys are not read back");
        }
        final ReadBack judge = check.readBack(lastKey.get(), SystemNanoClock.INSTANCE);
        final KeyReader reader = session.keyReader(plan.workload(), KeyReader.judgedBy(judge));
        final long endNs = System.nanoTime() + LIMIT.toNanos();
        final boolean isAnswered = reader.run(
                judge.settings().keyCount(),
                key -> judge.isWritten(key) && Workload.owner(key, plan.shards()) == plan.shard(),
                () -> session.interruption().isRequested() || System.nanoTime() - endNs > 0);
        final String unread;
        if (session.interruption().isRequested()) {
            unread = "the run was interrupted";
        } else if (reader.firstProblem() != null) {
            unread = reader.firstProblem();
        } else if (!isAnswered) {
            unread = "a read did not end";
        } else {
            unread = System.nanoTime() - endNs > 0
                    ? "it ends after " + LIMIT.toSeconds() + " s; quorate verify reads all"
                    : null;
        }
        return new Failover.Counted(check.lostWrites(), reader.read(), unread);
    }
}
