package io.quorate.node;

import static io.quorate.node.Caller.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.node.internal.Nodes;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Envelope;
import io.quorate.quorum.internal.atomic.Lineage;
import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a node writes the expiry for a client that may only read. */
final class ReaderExpiryTest {
    private static final long EXPIRY_MS = TestEnv.START_WALL_MS + 60_000;

    /** The clocks are relative to the expiry. */
    @ParameterizedTest
    @CsvSource({
        "true, 5, 5, 0, true",
        "true, 5, 5, 60, false",
        "true, 5, -5, 0, false",
        "true, 3600000, -5, 0, false",
        "true, -5, 3600000, 0, false",
        "true, 5, , 0, false",
        "false, 5, 5, 0, false"
    })
    void shouldWriteTheTombstoneOnlyWhenItsClockAndAnotherHavePassedTheExpiry(
            final boolean isReadOnly,
            final long ownMs,
            final Long peerMs,
            final long readingAgeS,
            final boolean expires) {
        final TestEnv env = new TestEnv(1);
        final List<NodeDescriptor> members =
                Stream.of("a:1", "b:1", "c:1").map(NodeDescriptor::of).toList();
        try (StorageNode node = new StorageNode(NodeConfig.of("a:1", members), new MemoryEngine(env), env)) {
            final Version step = new Version(HybridLogicalClock.of(TestEnv.START_WALL_MS, 0), 1);
            final Envelope state = new Envelope(
                    new Entry(bytes("value"), step, EXPIRY_MS), new Lineage(List.of(), Version.NONE), EXPIRY_MS);
            final Caller caller = new Caller(node);
            caller.ask(new NodeRequest()
                    .begin(ReplicaRequest.ACCEPT)
                    .version(step.timestamp(), step.writerId())
                    .keyAndValue(bytes("key"), state.encode()));
            env.setWallMs(EXPIRY_MS + ownMs);
            if (peerMs != null) {
                Nodes.partsOf(node).store().clocks().heard("b:1", EXPIRY_MS + peerMs, env.nowNs());
            }
            env.setNowNs(env.nowNs() + TimeUnit.SECONDS.toNanos(readingAgeS));

            final NodeReply reply = caller.ask(new NodeRequest()
                    .begin(ReplicaRequest.READ_PAIR)
                    .flags(isReadOnly ? StorageNode.FLAG_READ_ONLY_CLIENT : 0)
                    .key(bytes("key")));

            assertEquals(expires ? ReplicaReply.TOMBSTONE : ReplicaReply.VALUE, reply.previous());
            assertEquals(step.writerId() + (expires ? 1 : 0), reply.previousWriterId());
        }
    }
}
