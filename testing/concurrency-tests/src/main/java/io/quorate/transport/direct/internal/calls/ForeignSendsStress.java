package io.quorate.transport.direct.internal.calls;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;

import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.RecordingListener;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.Backlog;
import java.util.Arrays;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZIZ_Result;

/** A thread sends while the loop drains and closes the link: exactly what was accepted reaches the loop, whole. */
@JCStressTest
@Outcome(id = "true, 1, true", expect = ACCEPTABLE, desc = "Accepted and sent.")
@Outcome(id = "false, 0, true", expect = ACCEPTABLE, desc = "Declined.")
@State
public class ForeignSendsStress {
    private static final long ID = 7;
    private static final byte[] KEY = {1, 2, 3};
    private static final ReplicaRequest REQUEST = TestRequest.read(KEY);
    private static final ReplicaListener LISTENER = new RecordingListener();

    /** Only asked for its capacity. */
    private static final Calls CALLS = new Calls(
            new Calls.Limits(1, 1_024, 1, 1_024, 1),
            new QueuedBytes(new Backlog(Integer.MAX_VALUE, () -> 0).newShare(), () -> 0),
            LISTENER);

    private int sent;
    private final ForeignSends sends = new ForeignSends(
            CALLS,
            (id, request, deadlineNs) -> {
                sent += id == ID
                                && Arrays.equals(
                                        KEY, TestRequest.copyOf(request).key())
                        ? 1
                        : -1;
                return ReplicaConnection.ACCEPTED;
            },
            LISTENER);

    @Actor
    public void sender(final ZIZ_Result r) {
        r.r1 = sends.add(ID, REQUEST, 0) == ReplicaConnection.ACCEPTED;
    }

    @Actor
    public void loop() {
        sends.drain();
        sends.close();
    }

    @Arbiter
    public void end(final ZIZ_Result r) {
        r.r2 = sent;
        r.r3 = sends.isEmpty();
    }
}
