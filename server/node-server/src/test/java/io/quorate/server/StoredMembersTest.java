package io.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.PeerResult;
import io.quorate.ring.RingConfig;
import io.quorate.ring.StoreRecord;
import io.quorate.server.grpc.internal.server.StoreMessages;
import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a node on disk remembers of its members, and tells them. */
@Timeout(120)
class StoredMembersTest {
    private static final byte[] NONE = {};

    private final List<String> names =
            Ports.take(2).stream().map(port -> "127.0.0.1:" + port).toList();

    @TempDir
    private Path data;

    @Test
    void shouldChangeNoFileUntilTheEpochIsNamedWhenAListCouldHideKeys() throws Exception {
        try (NodeServer alone = builder().start()) {
            alone.awaitReady(Duration.ofSeconds(60));
        }
        final Map<Path, Integer> before = files();
        final NodeServerBuilder grown = builder().peers(names).epoch(3).acceptHiddenKeys(2);

        final String refusal = String.valueOf(
                assertThrows(NodeStartException.class, grown::start).getMessage());
        assertTrue(refusal.endsWith("add --accept-hidden-keys=3"), refusal);
        assertEquals(before, files());
        try (NodeServer accepted = grown.acceptHiddenKeys(3).start()) {
            assertEquals(3, accepted.node().ringState().epoch());
        }
    }

    @Test
    void shouldTellAPeerItsMarkAndTheMembersWhenCallsCrossTheWire() throws Exception {
        try (NodeServer node = builder().peers(names).start()) {
            final StoreRecord peer = new StoreRecord(names.get(1), 1, 1, 1, 1, 1);
            final PeerCall call = new PeerCall(
                    peer,
                    true,
                    false,
                    0,
                    NONE,
                    NONE,
                    0,
                    List.of(),
                    false,
                    null,
                    false,
                    ClusterHistory.UNKNOWN,
                    null,
                    null,
                    0);
            Nodes.partsOf(node.node()).answer(StoreMessages.of(StoreMessages.of(call.withWriteMark(7))));

            final PeerAnswer answer = StoreMessages.of(
                    call,
                    StoreMessages.of(call, Nodes.partsOf(node.node()).answer(call))
                            .build());
            assertEquals(7, answer.rememberedMark());
            assertEquals(names, ((PeerResult.Known) answer.result()).members());
        }
    }

    private NodeServerBuilder builder() {
        return NodeServer.builder()
                .listen(names.get(0))
                .placement(RingConfig.DEFAULT.withReplicationFactor(1))
                .warmup(Duration.ZERO)
                .data(data);
    }

    private Map<Path, Integer> files() throws IOException {
        final Map<Path, Integer> hashes = new TreeMap<>();
        try (Stream<Path> all = Files.walk(data)) {
            for (final Path file : all.filter(Files::isRegularFile).toList()) {
                hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }
}
