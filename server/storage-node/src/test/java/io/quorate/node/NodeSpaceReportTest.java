package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.NodeSpace;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import io.quorate.transport.ReplicaRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeSpaceReportTest {
    private final TestEnv env = new TestEnv(1);
    private final StorageEngine engine = new MemoryEngine(env);
    private final StorageNode node =
            new StorageNode(NodeConfig.of("a:1", List.of(NodeDescriptor.of("a:1"))), engine, env);
    private final Caller caller = new Caller(node);

    @Test
    void shouldTellItsSpaceOnlyWhenAsked() {
        final RingState before = ask(0);
        fill();

        assertEquals(
                before.withSpace(new NodeSpace(engine.usedBytes(), engine.allowedBytes(), 2, 1, "b:1 does not answer")),
                ask(ReplicaRequest.FLAG_WANT_SPACE));
        assertNull(ask(ReplicaRequest.FLAG_WANT_CLUSTER).space());
        assertEquals(before, ask(0));
    }

    @Test
    void shouldKeepNoFiguresWhenItIsGivenARingWithSome() {
        node.updateRing(ask(ReplicaRequest.FLAG_WANT_SPACE));

        assertNull(node.ringState().space());
        assertNull(ask(0).space());
    }

    @Test
    void shouldMeterItsSpaceWhenItChanges() {
        assertEquals(0, meter("purge.blocked"));
        fill();

        assertEquals((double) engine.allowedBytes(), meter("allowed"));
        assertEquals(2, meter("records.live"));
        assertEquals(1, meter("records.dead"));
        assertEquals(1, meter("purge.blocked"));
    }

    private void fill() {
        caller.store("a", "v", 5, 6);
        caller.store("b", "v", 5, 6);
        caller.delete("c", 5, 6);
        node.store().setPurgeObstacle("b:1 does not answer");
    }

    private RingState ask(final int flags) {
        final NodeReply reply =
                caller.ask(new NodeRequest().begin(ReplicaRequest.RING_STATE).flags(flags));
        return RingStateCodec.decode(reply.bytes(), reply.valueOffset(), reply.valueLength());
    }

    private double meter(final String name) {
        return node.meters().stream()
                .filter(meter -> meter.name().equals("quorate.node." + name))
                .findFirst()
                .orElseThrow()
                .value()
                .getAsDouble();
    }
}
