package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.StoreSync;
import io.quorate.node.internal.peer.Peers;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which clusters have atomic keys. */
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
    void shouldWaitForTheLastMemberAndThenTellAllWhenOneNodeGetsTheOption() {
        startAll();
        run(SECOND_NS);
        stopAndForgetHistories();

        restartWithTheOption(0);
        startAgain(1);
        run(30 * SECOND_NS);
        assertEquals(ReplicaListener.CODE_UNSUPPORTED, prepare(0).code);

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
        startAll();
        run(SECOND_NS);
        stopAndForgetHistories();
        IntStream.range(0, 3).forEach(this::startAgain);
        run(30 * SECOND_NS);

        assertEquals(List.of(false, false, false), served());
        assertTrue(prepare(0).detail.contains("--atomic"));
    }
}
