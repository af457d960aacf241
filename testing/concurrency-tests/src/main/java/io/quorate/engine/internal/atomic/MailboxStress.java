package io.quorate.engine.internal.atomic;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;

import io.quorate.engine.internal.slot.StillEnv;
import io.quorate.time.Env;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/** Two threads post a task that posts another. All four run, one at a time, and a pass ends after the last. */
@JCStressTest
@Outcome(id = "4, 4", expect = ACCEPTABLE, desc = "No task is lost, and none overlaps another.")
@State
public class MailboxStress {

    static final Env ENV = new StillEnv(() -> {});

    private int count;
    private int countAtLastPass;
    private final Mailbox mailbox = new Mailbox(ENV, () -> countAtLastPass = count, fault -> count = -100);

    @Actor
    public void caller() {
        mailbox.postAsCaller(this, this::countAndPost);
    }

    @Actor
    public void loop() {
        mailbox.post(this::countAndPost);
    }

    private void countAndPost() {
        count++;
        mailbox.post(() -> count++);
    }

    @Arbiter
    public void result(final II_Result result) {
        result.r1 = count;
        result.r2 = countAtLastPass;
    }
}
