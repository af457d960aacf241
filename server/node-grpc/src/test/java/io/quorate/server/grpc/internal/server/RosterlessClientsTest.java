package io.quorate.server.grpc.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Metadata;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.NodeRequest;
import io.quorate.node.ReplySink;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.testkit.TestRequest;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.grpc.Wire;
import io.quorate.transport.grpc.internal.wire.RingFlags;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RosterlessClientsTest {

    private static final NodeDescriptor A = NodeDescriptor.of("a.example:1");
    private static final NodeDescriptor B = NodeDescriptor.of("b.example:1");
    private static final int NUMBER = 77;
    private static final String SERVED = "served with roster number ";
    private static final TestRequest OLD = Wire.read("key").withRingEpoch(1);

    private final List<String> answers = new ArrayList<>();
    private final AtomicReference<RingState> ring = new AtomicReference<>(ring(List.of(A, B), 1));
    private final RosterlessClients clients =
            new RosterlessClients((request, reply, sink) -> answers.add(SERVED + request.roster()), ring::get);

    private static RingState ring(final List<NodeDescriptor> members, final int generationOfB) {
        final List<StoreRecord> stores =
                List.of(new StoreRecord(A.name(), 1, 1, 1, 1, 1), new StoreRecord(B.name(), 2, 2, generationOfB, 1, 1));
        return NodeConfig.of(A.name(), members)
                .ringState(0)
                .withRoster(new Roster(NUMBER, Standing.VOTES, "", 1, stores));
    }

    private String answerTo(final TestRequest request) {
        clients.handle(request, new NodeReply(), sink());
        assertEquals(1, answers.size(), answers::toString);
        return answers.remove(0);
    }

    private ReplySink sink() {
        return new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                answers.add("answered without the node");
            }

            @Override
            public void onFailure(
                    final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                assertEquals(
                        List.of(ReplicaListener.STALE_EPOCH, ReplicaListener.CODE_STALE_ROSTER), List.of(fate, code));
                answers.add(String.valueOf(detail));
            }
        };
    }

    @Test
    void shouldServeOnlyWhileNoMemberHasALaterStore() {
        assertEquals(SERVED + NUMBER, answerTo(OLD));

        ring.set(ring(List.of(A, B), 2));
        assertEquals(
                "upgrade the client: it cannot work safely since b.example:1 has a store that joined later",
                answerTo(OLD));

        ring.set(ring(List.of(A), 2));
        assertEquals(SERVED + NUMBER, answerTo(OLD));
    }

    @Test
    void shouldFillInNoNumberWhenTheClientHasAnotherEpoch() {
        assertEquals(SERVED + 0, answerTo(OLD.withRingEpoch(5)));
    }

    @Test
    void shouldCopyNoBytesWhenItFillsInTheNumber() {
        final List<ByteBuffer> seen = new ArrayList<>();
        final NodeRequest request = new NodeRequest().copyOf(OLD);

        new RosterlessClients((shown, reply, sink) -> seen.add(shown.bytes()), ring::get)
                .handle(request, new NodeReply(), sink());

        assertSame(request.bytes(), seen.get(0));
    }

    @Test
    void shouldRefuseWhenMembersHaveZones() {
        ring.set(ring(List.of(A, B.withZone("west")), 1));

        assertEquals("upgrade the client: it cannot work safely with zones", answerTo(OLD));
    }

    @Test
    void shouldRefuseWhenMembersChange() {
        final RingState before = ring.get();
        ring.set(new RingState(false, 2, A.name(), before.members(), List.of(A), null, 0, before.roster()));

        assertEquals("upgrade the client: it cannot work safely while the members change", answerTo(OLD));
    }

    @Test
    void shouldLeaveTheRequestToTheNodeWhenItHasARosterNumberOrNoEpoch() {
        ring.set(ring(List.of(A, B), 2));

        assertEquals(SERVED + 5, answerTo(OLD.withRoster(5)));
        assertEquals(SERVED + 0, answerTo(OLD.withRingEpoch(0)));
    }

    @Test
    void shouldPutARosterOnTheStreamOnlyWhenTheClientSaysThatItCanReadIt() {
        final Metadata announced = new Metadata();
        RingFlags.announce(announced);

        assertTrue(RingFlags.of(announced).canRead(replyWith(ring.get())));
        assertFalse(RingFlags.of(new Metadata()).canRead(replyWith(ring.get())));
        assertTrue(RingFlags.of(new Metadata()).canRead(replyWith(ring.get().withRoster(null))));
    }

    private static NodeReply replyWith(final RingState state) {
        final ByteBuffer encoded = RingStateCodec.encode(state);
        final NodeReply reply = new NodeReply();
        reply.setValue(encoded, 0, encoded.limit());
        return reply;
    }
}
