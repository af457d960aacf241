package io.quorate.engine.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.ClusterFacts;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.transport.FakeReply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every member that the client knows is gone. Its target is the name of a service, or that of a former member. */
@Timeout(30)
class LostMembersTest {
    private static final UUID OURS = new UUID(1, 1);
    private static final UUID OTHER = new UUID(2, 2);

    private final Rig rig = new Rig();
    /** Where a new connection to each address leads. */
    private final Map<String, RingState> network = new HashMap<>();

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"service:1", "a:1"})
    void shouldFindItsClusterWhenAllMembersWereReplaced(final String target) {
        startAndLoseAll(target);

        serve(target, OURS, 7, "d:1", "e:1", "f:1");

        assertWorksAt(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"service:1", "a:1"})
    void shouldRefuseAndResolveAgainWhenTheTargetLeadsToAnotherCluster(final String target) {
        startAndLoseAll(target);

        serve(target, OTHER, 9, "x:1", "y:1", "z:1");
        assertEquals(1, rig.engine().ringHealth().epoch());
        assertTrue(String.valueOf(rig.engine().ringHealth().problem()).contains("another cluster"));

        serve(target, OURS, 7, "d:1", "e:1", "f:1");
        assertWorksAt(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"service:1", "a:1"})
    void shouldBeHealthyWhenItsMembersReturnAfterAnotherCluster(final String target) {
        startAndLoseAll(target);
        serve(target, OTHER, 9, "x:1", "y:1", "z:1");

        serve(target, OURS, 1, "a:1", "b:1", "c:1");

        assertWorksAt(1);
    }

    @Test
    void shouldStayWithItsMembersWhenOneAddressLeadsToAClone() {
        serve("a:1", OURS, 1, "a:1", "b:1", "c:1");
        rig.seeds("a:1", "service:1").peers(this::wire).start();

        serve("service:1", OURS, 7, "d:1", "e:1", "f:1");

        assertEquals(1, rig.engine().ringHealth().epoch());
    }

    private void assertWorksAt(final long epoch) {
        assertNull(rig.engine().ringHealth().problem());
        assertEquals(epoch, rig.engine().ringHealth().epoch());
        rig.put(Rig.KEY, "v").assertOk();
    }

    private void startAndLoseAll(final String target) {
        serve(target, OURS, 1, "a:1", "b:1", "c:1");
        rig.seeds(target).peers(this::wire).start();
        network.clear();
        rig.transport.opened.forEach(peer -> peer.breakDown("stopped"));
    }

    private void serve(final String target, final UUID history, final long epoch, final String... members) {
        final RingState ring = rig.state(epoch, members)
                .withRoster(new Roster(1, Standing.VOTES, "", 0, List.of()))
                .withCluster(new ClusterFacts(history, 2));
        for (final String member : members) {
            network.put(member, ring.reportedBy(member));
        }
        network.put(target, ring.reportedBy(members[0]));
        rig.transport.opened.stream().filter(peer -> !peer.isConnected()).forEach(this::wire);
        for (int i = 0; i < 400; i++) {
            rig.env.advance(100 * Rig.MS);
        }
    }

    private void wire(final FakePeer peer) {
        peer.ring = network.get(peer.node.address());
        peer.dial = peer.ring == null ? FakePeer.Dial.REFUSE : FakePeer.Dial.ACCEPT;
        peer.answer = sent -> sent.reply(FakeReply.stored(sent.timestamp, sent.writerId));
    }
}
