package io.quorate.engine.internal;

import static io.quorate.engine.internal.Rig.KEY;
import static io.quorate.engine.internal.Rig.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.RingState;
import io.quorate.transport.FakeReply;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The user's address is not that of a member: the name of a whole service, or a tunnel. */
@Timeout(30)
class SeedAddressTest {
    private static final String SEED = "service:1";

    private final Rig rig = new Rig().seeds(SEED).maxRetries(0);
    /** Which member answers at which address. */
    private final Map<String, String> network =
            new HashMap<>(Map.of(SEED, "a:1", "a:1", "a:1", "b:1", "b:1", "c:1", "c:1"));

    private RingState ring = rig.state(1, "a:1", "b:1", "c:1");

    @BeforeEach
    void start() {
        rig.peers(this::wire).start();
        assertEquals(SEED, rig.status("a:1").address());
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void wire(final FakePeer peer) {
        final String member = network.get(peer.node.address());
        peer.dial = member == null ? FakePeer.Dial.REFUSE : FakePeer.Dial.ACCEPT;
        peer.ring = member == null ? null : ring.reportedBy(member);
        peer.answer = sent -> sent.reply(FakeReply.stored(sent.timestamp, sent.writerId));
    }

    private void stop(final String... addresses) {
        for (final String address : addresses) {
            network.remove(address);
            for (final FakePeer peer : rig.transport.opened) {
                if (peer.node.address().equals(address) && peer.isConnected()) {
                    peer.breakDown("stopped");
                }
            }
        }
        rig.transport.opened.forEach(this::wire);
    }

    private void serve(final String address, final String member) {
        network.put(address, member);
        rig.transport.opened.forEach(this::wire);
    }

    private void await(final BooleanSupplier condition) {
        for (int i = 0; i < 1_200 && !condition.getAsBoolean(); i++) {
            rig.env.advance(100 * MS);
        }
        assertTrue(condition.getAsBoolean(), () -> rig.engine().nodes().toString());
    }

    /** Without c, a quorum needs a. */
    private void assertServesWithAAt(final String address) {
        await(() ->
                rig.status("a:1").address().equals(address) && rig.status("a:1").lastProblem() == null);
        stop("c:1");
        rig.put(KEY, "v").assertOk();
    }

    @Test
    void shouldDialTheMembersOwnAddressWhenTheSeedLeadsToAnotherNode() {
        stop(SEED);
        serve(SEED, "b:1");

        assertServesWithAAt("a:1");
        assertFalse(rig.peer(SEED).isConnected());
    }

    @Test
    void shouldLeaveTheOtherNodeWhenTheMemberComesBackLater() {
        stop(SEED, "a:1");
        serve(SEED, "b:1");
        await(() -> rig.peer(SEED).isConnected());

        serve("a:1", "a:1");

        assertServesWithAAt("a:1");
    }

    @Test
    void shouldComeBackToTheSeedWhenItIsTheOnlyWay() {
        stop(SEED, "a:1");
        rig.env.advance(5_000 * MS);

        serve(SEED, "a:1");

        assertServesWithAAt(SEED);
    }

    @Test
    void shouldDialTheSeedFirstWhenItsConnectionIsLost() {
        rig.peer(SEED).breakDown("reset by peer");

        assertServesWithAAt(SEED);
        assertTrue(rig.transport.opened.stream()
                .noneMatch(peer -> peer.node.address().equals("a:1")));
    }

    @Test
    void shouldStayAtTheSeedWhenTheClusterHasOneNode() {
        ring = rig.state(1, "a:1");
        try (Rig lone = new Rig().seeds(SEED).quorums(1, 1).peers(this::wire).start()) {
            final FakePeer tunnel = lone.peer(SEED);
            tunnel.dial = FakePeer.Dial.REFUSE;
            tunnel.breakDown("the tunnel is down");

            lone.env.advance(20_000 * MS);

            assertTrue(tunnel.connects.get() > 2);
            assertTrue(lone.transport.opened.stream()
                    .allMatch(peer -> peer.node.address().equals(SEED)));
        }
    }

    @Test
    void shouldAskTheSeedWhenNoMemberAnswers() {
        stop(SEED, "a:1", "b:1", "c:1");
        ring = rig.state(3, "c:1", "d:1", "e:1");
        serve("d:1", "d:1");
        serve("e:1", "e:1");
        serve(SEED, "d:1");

        await(() -> rig.engine().ringHealth().epoch() == 3);

        rig.put(KEY, "v").assertOk();
    }
}
