package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.QuorateException;
import io.quorate.node.SyncOptions;
import io.quorate.system.NodeServers;
import io.quorate.testkit.internal.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clusters that a client must not use. Each test follows the advice that it gets. */
@Timeout(300)
class ClientRefusalsTest {

    private static final String PATIENT = "?timeout=30s&dial-timeout=60s";
    private static final CallOptions BRIEF = CallOptions.DEFAULT.withTimeout(Duration.ofMillis(300));

    @Test
    void shouldServeOnlyAClientThatFollowsWhenAllNodesRestartEmpty() throws Exception {
        try (NodeServers nodes = NodeServers.inMemory();
                QuorateClient staying = QuorateClient.connect(nodes.url() + PATIENT);
                QuorateClient following = QuorateClient.connect(nodes.url() + PATIENT + "&follow-new-history=true")) {
            staying.put("user/1", "stored");
            staying.atomic().increment("invoice", 1_000);

            List.of(0, 1, 2).forEach(nodes::stop);
            nodes.launch(0, UnaryOperator.identity());
            nodes.launch(1, UnaryOperator.identity());
            // The clients meet these two before they have a history.
            Poll.until(
                    "two nodes wait",
                    () -> staying.nodes().stream()
                                    .filter(node -> node.noVote() != null)
                                    .count()
                            == 2);
            nodes.restart(2, UnaryOperator.identity());

            Poll.until("one client has followed", () -> following.nodes().stream()
                    .allMatch(node -> node.lastProblem() == null));
            assertFalse(following.get("user/1").found());
            Poll.until("the other has asked all nodes", () -> staying.nodes().stream()
                    .allMatch(node -> String.valueOf(node.lastProblem()).contains("another cluster")));
            final String message = assertThrows(QuorateException.class, () -> staying.get("user/1"))
                    .getMessage();
            assertTrue(message.matches("(?s).*restart this client.*follow-new-history=true.*"), message);
            assertThrows(
                    QuorateException.class, () -> staying.atomic().with(BRIEF).increment("invoice", 1));
            assertFalse(staying.ringHealth().healthy());
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldTakeSmallQuorumsOnlyWhenTheirRisksAreNamed(@TempDir final Path temp) throws Exception {
        try (NodeServers nodes = NodeServers.onDisk(temp)) {
            final String put = "put k v --timeout=30s --dial-timeout=60s --read-quorum=1 --target=" + nodes.target();
            run(put).expect(ExitCode.CANNOT_CONNECT, "--consistency=eventual");
            run(put + " --consistency=eventual").expect(ExitCode.OK, "put version");

            final String toOne = put + " --consistency=eventual --write-quorum=1";
            run(toOne).expect(ExitCode.CANNOT_CONNECT, "restart any one node with --write-quorum 1");
            nodes.stop(0);
            nodes.restart(0, node -> node.syncOptions(SyncOptions.DEFAULT.withWriteQuorum(1)));

            Poll.until("all nodes know of it", () -> run(toOne).exitCode() == ExitCode.OK);
        }
    }

    private static Cli.Result run(final String line) {
        return Cli.run(line.split(" ", -1));
    }
}
