package io.quorate.engine.internal.atomic;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;

import io.quorate.thread.internal.SparePools;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.IIZ_Result;

/**
 * The watchdog evicts a worker just as its user code returns. Exactly one of the two continues the work. The thread that has left no longer counts as
 * the worker, or it could not block for its result.
 */
@JCStressTest
@Outcome(id = "11, 0, false", expect = ACCEPTABLE, desc = "The worker has finished its task.")
@Outcome(id = "101, 1, false", expect = ACCEPTABLE, desc = "It was evicted, and its successor has seen its writes.")
@State
public class EvictionStress {

    private static final SparePools SPARE = new SparePools();

    private int work;
    private final Mailbox mailbox = new Mailbox(MailboxStress.ENV, () -> {}, fault -> work = -1_000);

    @Actor
    public void worker(final IIZ_Result result) {
        mailbox.post(() -> {
            work += 1;
            mailbox.runUserCode(Thread::onSpinWait);
            work += 10;
        });
        result.r3 = mailbox.worker().isMine();
    }

    @Actor
    public void watchdog(final IIZ_Result result) {
        if (mailbox.evict(SPARE)) {
            result.r2 = 1;
            mailbox.post(() -> work += 100);
        }
    }

    @Arbiter
    public void result(final IIZ_Result result) {
        result.r1 = work;
    }
}
