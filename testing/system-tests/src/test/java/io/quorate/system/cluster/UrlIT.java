package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.ConnectionFailedException;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same URLs for the library and for commands, against real nodes. */
@Timeout(300)
@Tag("slow")
class UrlIT {

    @TempDir
    private Path temp;

    @Test
    @Tag("full")
    void shouldAdoptTheClustersSettingsWhenOnlyAUrlIsGiven() throws Exception {
        try (NodeProcesses nodes =
                NodeProcesses.start(temp, "--replication-factor=2", "--linearizable-puts", "--vnodes=16")) {
            nodes.awaitVotes();
            final String patient = nodes.address(0) + "?timeout=30s&dial-timeout=30s";
            try (QuorateClient client = QuorateClient.connect("quorate+grpc://" + patient)) {
                client.put("naïve", "Zoë");
            }
            final Path config =
                    Files.writeString(temp.resolve("run.yaml"), "target: quorate://" + patient + "&max-retries=5\n");

            final Cli.Result get = Cli.run("get", "--target", "quorate://" + patient + "&max-retries=5", "naïve");
            final Cli.Result counted = Cli.run("atomic", "increment", "n", "--target=quorate+grpc://" + patient);
            final Cli.Result tooLong =
                    Cli.run("put", "--target=quorate://" + patient + "&max-value-bytes=2", "k", "abc");
            final Cli.Result other =
                    Program.run(temp, "ring", "--target=quorate://" + patient, "--replication-factor=3");
            final Cli.Result run = Cli.run("run", "--config", config.toString(), "--timeout=20s", "--print-config");

            assertEquals("Zoë", get.out().strip(), get.err());
            assertEquals("1", counted.out().strip(), counted.err());
            assertEquals(ExitCode.USAGE, tooLong.exitCode(), tooLong.err());
            assertEquals(ExitCode.CANNOT_CONNECT, other.exitCode(), other.err());
            for (final String option : List.of(
                    "transport: direct",
                    "consistency: linearizable",
                    "replication-factor: 2",
                    "timeout: 20s",
                    "max-retries=5")) {
                assertTrue(run.out().contains(option), run.out() + run.err());
            }
        }
    }

    @Test
    @Tag("full")
    void shouldTakeTheClustersSettingsWhenAStrayMemberAnswersFirst() throws Exception {
        try (NodeProcesses nodes = NodeProcesses.start(temp, "--replication-factor=2")) {
            nodes.awaitVotes();
            nodes.kill(0);
            nodes.node(1).signal("STOP");
            final String url = "quorate://" + nodes.address(0) + "," + nodes.address(1)
                    + "?connect-in-background&timeout=60s&dial-timeout=60s";
            try (QuorateClient client = QuorateClient.connect(url);
                    Program stray =
                            Program.start(temp, "node", "--listen=" + nodes.address(0), "--replication-factor=1")) {
                stray.awaitErr(" votes: ");
                assertTrue(Poll.withinSeconds(60, () -> client.replication().readQuorum() == 1));
                assertTrue(client.async().put("k", "v").isCompletedExceptionally(), "the stray takes no write");

                nodes.node(1).signal("CONT");

                assertTrue(
                        Poll.withinSeconds(100, () -> client.ringHealth().members() == 3),
                        client.ringHealth().problem());
                assertEquals(2, client.replication().ring().replicationFactor());
            }
        }
    }

    @Test
    @Tag("full")
    void shouldWaitForTheFirstNodeWhenRingWaitsAndHasAUrl() throws Exception {
        final String address;
        final CompletableFuture<Cli.Result> ring;
        try (ServerSocket early = new ServerSocket(Ports.take(), 8, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + early.getLocalPort();
            ring = CompletableFuture.supplyAsync(() ->
                    Cli.run("ring", "--target=quorate://" + address + "?dial-timeout=1s", "--wait-healthy", "2m"));
            early.setSoTimeout(60_000);
            // Long enough for the first connect to fail.
            final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
            while (System.nanoTime() - endNs < 0) {
                early.accept().close();
            }
        }
        try (Program node = Program.start(temp, "node", "--listen=" + address, "--replication-factor=1")) {
            node.awaitErr(" votes: ");
            assertEquals(ExitCode.OK, ring.get().exitCode(), ring.get().err());
        }
    }

    @Test
    void shouldNameTheFixAndNoSecretWhenACommandCannotUseAUrl() throws Exception {
        for (final List<String> each : List.of(
                List.of("quorate://127.0.0.1:1?timout=1s", "did you mean timeout?"),
                List.of("quorate+redis://me:hunter2@127.0.0.1:1", "secrets come from files"),
                List.of("quorate+embedded://", "name running servers"))) {
            final Cli.Result get = Program.run(temp, "get", "--target", each.get(0), "k");

            assertEquals(ExitCode.USAGE, get.exitCode());
            assertTrue(get.err().contains(each.get(1)) && !get.err().contains("hunter2"), get.err());
        }
        assertTrue(Cli.run("run", "--target=quorate+embedded://", "--print-config")
                .out()
                .contains("target: inprocess"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorate", "quorate+grpc", "quorate+redis"})
    @Tag("full")
    void shouldLetTheTransportDialLongerWhenOnlyTheClientHasADialTimeout(final String scheme) throws Exception {
        try (ServerSocket silent = new ServerSocket(Ports.take(), 8, InetAddress.getLoopbackAddress())) {
            final String url = scheme + "://127.0.0.1:" + silent.getLocalPort() + "?dial-timeout=5500ms";
            final long startNs = System.nanoTime();

            final ConnectionFailedException error =
                    assertThrows(ConnectionFailedException.class, () -> QuorateClient.connect(url));

            assertTrue(System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(5_500), error.getMessage());
        }
    }
}
