package io.quorate.engine.internal;

import static io.quorate.engine.internal.Rig.KEY;
import static io.quorate.engine.internal.Rig.MS;
import static io.quorate.transport.FakeReply.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A member that keeps its name and gets another address, under a higher epoch. */
@Timeout(30)
class MovedMemberTest {

    private static final String NEW_ADDRESS = "a.new:1";

    private final Rig rig = new Rig().maxRetries(0);

    @AfterEach
    void close() {
        rig.close();
    }

    private RingState moved(final long epoch, final String address) {
        final RingState state = rig.state(epoch, "a:1", "b:1", "c:1");
        final List<RingMember> members = state.members().stream()
                .map(RingMember::node)
                .map(node -> node.name().equals("a:1") ? node.withAddress(address) : node)
                .map(node -> new RingMember(node, true))
                .toList();
        return new RingState(false, epoch, null, members, state.fingerprintText(), 0);
    }

    /** The nodes tell a ring, and the client learns it. */
    private void tell(final RingState state) {
        rig.transport.opened.forEach(peer -> peer.ring = state);
        for (int i = 0; i < 200 && rig.engine().ringHealth().epoch() != state.epoch(); i++) {
            rig.env.advance(1_000 * MS);
        }
        assertEquals(state.epoch(), rig.engine().ringHealth().epoch());
    }

    private static void acknowledge(final FakePeer.Sent sent) {
        sent.reply(stored(sent.timestamp, sent.writerId));
    }

    @Test
    void shouldDialTheNewAddressAndEndWhatIsUnderWayAtTheOldOne() {
        rig.start();
        final RingState next = moved(2, NEW_ADDRESS);
        rig.transport.setUp = peer -> peer.ring = next;
        final Outcome before = rig.begin(QuorumEngine.PUT, KEY, "v", false, 600_000 * MS);
        final FakePeer.Sent underWay = rig.peer("a:1").next();

        tell(next);

        assertTrue(rig.peer(NEW_ADDRESS).isConnected());
        assertEquals(NEW_ADDRESS, rig.status("a:1").address());
        assertFalse(rig.peer("a:1").isClosed(), "an operation is under way there");
        acknowledge(underWay);
        before.assertUndecided();
        acknowledge(rig.peer("b:1").next());
        before.assertOk();

        final Outcome after = rig.put(KEY, "w");
        acknowledge(rig.peer(NEW_ADDRESS).next());
        acknowledge(rig.peer("b:1").next());
        after.assertOk();
        rig.peer("c:1").pending.forEach(MovedMemberTest::acknowledge);

        rig.env.advance(2 * rig.engine().longestTimeoutNs() + MS);
        assertTrue(rig.peer("a:1").isClosed());
        assertEquals(
                List.of("a:1", "b:1", "c:1"),
                rig.engine().metrics().nodes().stream().sorted().toList());
    }

    @Test
    void shouldUseTheOldAddressUntilTheNewOneAnswers() {
        rig.start();
        final RingState next = moved(2, NEW_ADDRESS);
        rig.transport.setUp = peer -> {
            peer.ring = next;
            peer.dial = FakePeer.Dial.IGNORE;
        };
        tell(next);

        final Outcome during = rig.put(KEY, "v");
        acknowledge(rig.peer("a:1").next());
        acknowledge(rig.peer("b:1").next());
        during.assertOk();
        acknowledge(rig.peer("c:1").next());

        rig.peer(NEW_ADDRESS).comeUp();
        final Outcome after = rig.put(KEY, "w");
        acknowledge(rig.peer(NEW_ADDRESS).next());
        acknowledge(rig.peer("b:1").next());
        after.assertOk();
        acknowledge(rig.peer("c:1").next());
        assertTrue(rig.peer("a:1").pending.isEmpty());
    }

    @Test
    void shouldDialTheAddressInTheRingWhenTheSeedWithItsNameDoesNotAnswer() {
        final RingState first = moved(2, NEW_ADDRESS);

        rig.peers(peer -> {
                    peer.ring = first;
                    if (peer.node.address().equals("a:1")) {
                        peer.dial = FakePeer.Dial.REFUSE;
                    }
                })
                .start();

        assertEquals(NEW_ADDRESS, rig.status("a:1").address());
        assertTrue(rig.peer(NEW_ADDRESS).isConnected());
    }

    @Test
    void shouldStayWhereTheUserDialledItWhenTheRingNamesAnotherAddress() {
        final RingState first = moved(1, "a.internal:1");
        rig.peers(peer -> peer.ring = first).start();

        tell(moved(2, "a.internal:1"));

        assertEquals(
                List.of("a:1", "b:1", "c:1"),
                rig.transport.opened.stream()
                        .map(peer -> peer.node)
                        .map(NodeDescriptor::address)
                        .toList());
    }
}
