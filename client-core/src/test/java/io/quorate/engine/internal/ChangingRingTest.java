package io.quorate.engine.internal;

import static io.quorate.engine.internal.Rig.KEY;
import static io.quorate.engine.internal.Rig.MS;
import static io.quorate.transport.FakeReply.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The client while the members of its ring change. */
@Timeout(30)
class ChangingRingTest {

    private final Rig rig = new Rig().maxRetries(0);

    @AfterEach
    void close() {
        rig.close();
    }

    /** The ring with a, b, c and d, which had a, b and c before. */
    private RingState changing(final long epoch) {
        final RingState after = rig.state(epoch, "a:1", "b:1", "c:1", "d:1");
        final List<NodeDescriptor> before = rig.state(1, "a:1", "b:1", "c:1").nodes();
        final RingState bare = new RingState(false, epoch, null, after.members(), before, null, 0, null);
        return new RingState(
                false,
                epoch,
                null,
                after.members(),
                before,
                bare.fingerprintWith(rig.ring(), false).text(),
                0,
                null);
    }

    @Test
    void shouldWriteToOldAndNewReplicasWhileMembersChange() {
        rig.start();
        final RingState next = changing(2);
        rig.transport.setUp = peer -> peer.ring = next;
        rig.transport.opened.forEach(peer -> peer.ring = next);
        for (int i = 0; i < 200 && rig.engine().ringHealth().epoch() != 2; i++) {
            rig.env.advance(1_000 * MS);
        }
        assertEquals(2, rig.engine().ringHealth().epoch());
        assertTrue(
                rig.engine().ringHealth().healthy(), rig.engine().ringHealth().problem());

        final RingSnapshot ring = RingSnapshot.of(next, rig.ring());
        final String key = movedKey(ring);
        final int slot = slotOf(key, ring);
        // The last replica is an old one only; "d:1" is the new one.
        final String leaves = ring.node(ring.replica(slot, 3)).name();
        final String stays = List.of("a:1", "b:1", "c:1").stream()
                .filter(name -> !name.equals(leaves))
                .findFirst()
                .orElseThrow();
        final Outcome put = rig.put(key, "v");
        acknowledge(leaves);
        acknowledge(stays);
        put.assertUndecided();
        acknowledge("d:1");
        put.assertOk();
    }

    private void acknowledge(final String name) {
        final FakePeer.Sent sent = rig.peer(name).next();
        sent.reply(stored(sent.timestamp, sent.writerId));
    }

    private static String movedKey(final RingSnapshot ring) {
        int i = 0;
        while (ring.replicaCount(slotOf(KEY + i, ring)) < 4) {
            i++;
        }
        return KEY + i;
    }

    private static int slotOf(final String key, final RingSnapshot ring) {
        final byte[] bytes = key.getBytes(StandardCharsets.US_ASCII);
        return ring.slotOf(ring.hash(bytes, 0, bytes.length));
    }
}
