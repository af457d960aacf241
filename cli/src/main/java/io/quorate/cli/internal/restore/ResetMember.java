package io.quorate.cli.internal.restore;

import io.quorate.cli.internal.members.MemberAnswer;
import io.quorate.node.internal.ClockResetStep;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.reset.ClockReset;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.server.grpc.internal.calls.RestoreCalls;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A member, as a reset of the clock calls it. Every error names it. */
record ResetMember(String name, RestoreCalls calls, RestoreCalls.Description description, RingState ring)
        implements ClockReset.Member {

    /** Waits until the member votes. */
    static ResetMember connect(final NodeDescriptor node, final MemberAnswer answer, final RingState ring)
            throws IOException {
        try {
            final RestoreCalls calls = answer.orElseThrow().calls();
            calls.write(ring, List.of());
            return new ResetMember(node.name(), calls, calls.describe(), ring);
        } catch (final IOException e) {
            throw new IOException(node.name() + ": " + e.getMessage(), e);
        }
    }

    @Override
    public byte @Nullable [] scan(final byte[] start, final List<PeerEntry> page) throws IOException {
        try {
            final RestoreCalls.Page read = calls.scan(start, 0);
            page.addAll(read.records());
            return read.next();
        } catch (final IOException e) {
            throw new IOException(name + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void apply(final ClockResetStep step) throws IOException {
        final RecordBatch batch = new RecordBatch(description.maxValueBytes());
        try {
            for (final PeerEntry record : step.records()) {
                if (!batch.hasCapacityFor(record)) {
                    send(step, batch);
                }
                batch.add(record);
            }
            send(step, batch);
        } catch (final IOException e) {
            throw new IOException(name + ": " + e.getMessage(), e);
        }
    }

    private void send(final ClockResetStep step, final RecordBatch batch) throws IOException {
        calls.resetClock(ring, new ClockResetStep(step.kind(), step.number(), step.nowMs(), batch.take()));
    }
}
