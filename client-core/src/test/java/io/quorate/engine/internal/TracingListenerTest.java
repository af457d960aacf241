package io.quorate.engine.internal;

import static io.quorate.engine.internal.Rig.KEY;
import static io.quorate.engine.internal.Rig.MS;
import static io.quorate.transport.FakeReply.absent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.quorate.error.QuorateException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.TracingListener;
import io.quorate.transport.ReplicaListener;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What somebody who follows an operation hears of it. */
class TracingListenerTest {
    private static final long ID = 0xC0FFEE;

    private final List<String> lines = new ArrayList<>();
    private final Following listener = new Following();
    private final Rig rig = new Rig().maxRetries(0).listener(listener);

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void shouldTellOfStartRequestsAndEndWhenAnOperationIsFollowed() {
        rig.start();
        final List<FakePeer> replicas = rig.replicas(KEY);
        rig.get(KEY);
        final FakePeer.Sent first = replicas.get(0).next();
        assertEquals(ID, first.requestId);
        rig.env.advance(MS);
        first.reply(absent());
        rig.env.advance(2 * MS);
        replicas.get(1).next().fail(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_NODE_FAULT, "broken");
        answer(replicas.get(2));

        assertEquals(
                List.of(
                        "start GET",
                        "reply " + replicas.get(0).name() + " 1 1ms",
                        "none " + replicas.get(1).name() + " 1 3ms " + ReplicaListener.CODE_NODE_FAULT,
                        "reply " + replicas.get(2).name() + " 1 4ms",
                        "end null"),
                lines);
    }

    @Test
    void shouldTellOfTheErrorWhenAnOperationIsRefused() {
        rig.start();
        rig.get("[");

        assertEquals(List.of("start GET", "end ValidationException"), lines);
    }

    @Test
    void shouldSayNothingMoreWhenNobodyFollows() {
        listener.follows = false;
        rig.start();
        final List<FakePeer> replicas = rig.replicas(KEY);
        rig.get(KEY);
        final FakePeer.Sent first = replicas.get(0).next();
        assertNotEquals(ID, first.requestId);
        first.reply(absent());
        answer(replicas.get(1));
        answer(replicas.get(2));

        assertEquals(List.of("start GET"), lines);
    }

    @Test
    void shouldGoOnWhenTheFollowerThrows() {
        listener.throwing = true;
        rig.start();
        final Outcome outcome = rig.get(KEY);
        rig.replicas(KEY).forEach(this::answer);

        outcome.assertOk();
        assertEquals(4, rig.count(Counter.LISTENER_FAULTS), "three replies and the end");
    }

    private void answer(final FakePeer peer) {
        rig.env.advance(MS);
        peer.next().reply(absent());
    }

    private final class Following implements TracingListener, TracingListener.OperationTrace {
        private boolean follows = true;
        private boolean throwing;

        private void line(final String text) {
            if (throwing) {
                throw new IllegalStateException("thrown on purpose by a test");
            }
            lines.add(text);
        }

        @Override
        public @Nullable OperationTrace onStart(final OperationKind operation) {
            lines.add("start " + operation);
            return follows ? this : null;
        }

        @Override
        public long requestId() {
            return ID;
        }

        @Override
        public void onReply(final String node, final byte request, final long latencyNs) {
            line("reply " + node + " " + request + " " + latencyNs / MS + "ms");
        }

        @Override
        public void onNoReply(final String node, final byte request, final long latencyNs, final int code) {
            line("none " + node + " " + request + " " + latencyNs / MS + "ms " + code);
        }

        @Override
        public void onEnd(final @Nullable QuorateException error) {
            line("end " + (error == null ? null : error.getClass().getSimpleName()));
        }
    }
}
