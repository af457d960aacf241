package io.quorate.node;

import io.quorate.node.internal.NodeParts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.StoreSync;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.peer.Peers;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which clusters have atomic keys, and what nodes of an older release get to see of them. */
final class AtomicUpgradeTest extends SyncedNodes {

    private Caller prepare(final int number) {
        return new Caller(node(number))
                .call(new NodeRequest()
                        .begin(ReplicaRequest.PREPARE)
                        .version(timestamp(0), 0)
                        .key(bytes("key")));
    }

    private List<Boolean> served() {
        return IntStream.range(0, 3)
                .mapToObj(number -> prepare(number).fate == Caller.ANSWERED)
                .toList();
    }

    private void restartWithTheOption(final int number) {
        disks[number].boots++;
        final StorageNode started =
                new StorageNode(NodeConfig.of(members.get(number).name(), members), disks[number].engine(), env);
        nodes[number] = started;
        final StoreSync sync = new StoreSync(started, new Peers(number), OPTIONS, env);
        sync.allowAtomicKeys();
        sync.start();
    }

    @Test
    void shouldServeThemWithoutAnOptionWhenTheClusterIsNew() {
        startAll();
        run(SECOND_NS);

        assertEquals(List.of(true, true, true), served());
    }

    @Test
    void shouldWaitForTheLastOlderNodeAndThenTellAllWhenOneNodeGetsTheOption() {
        olderRelease.add(members.get(2).name());
        startAll();
        run(SECOND_NS);
        assertEquals(ReplicaListener.CODE_UNSUPPORTED, prepare(0).code);

        restartWithTheOption(0);
        run(30 * SECOND_NS);
        assertEquals(List.of(false, false, false), served());

        olderRelease.clear();
        startAgain(2);
        run(30 * SECOND_NS);
        assertEquals(List.of(true, true, true), served());

        startAgain(0);
        start(1, OPTIONS);
        run(30 * SECOND_NS);
        assertEquals(List.of(true, true, true), served(), "a restart without the option, and a new store");
    }

    @Test
    void shouldStayOffWhenAllNodesAreUpgradedWithoutTheOption() {
        olderRelease.add(members.get(2).name());
        startAll();
        run(SECOND_NS);
        olderRelease.clear();
        startAgain(2);
        run(30 * SECOND_NS);

        assertEquals(List.of(false, false, false), served());
        assertTrue(prepare(0).detail.contains("--atomic"));
    }

    @Test
    void shouldGiveAnOlderReleaseNoRecordsWhenTheyAreOfAtomicKeys() {
        startAll();
        run(SECOND_NS);
        served();
        final PeerCall page =
                new PeerCall(ownStore(2), false, false, 0, new byte[0], new byte[0], 10, List.of(), false, null);

        final IllegalStateException refusal = assertThrows(IllegalStateException.class, () -> NodeParts.of(node(0)).answer(page));

        assertTrue(refusal.getMessage().contains("upgrade that node"), refusal::getMessage);
    }
}
