package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ringsource.internal.RingSource;
import io.quorate.ringsource.internal.RingSources;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.EtcdServers;
import io.quorate.testkit.server.internal.ServerGroup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Node processes that take their members from a file or from etcd. */
@Timeout(300)
@Tag("slow")
class RingSourceIT {

    private static final int MOST_RETRIES = 10;

    @TempDir
    private Path temp;

    @Test
    @Tag("full")
    void shouldServeTheRingInAFile() throws Exception {
        assertServes("file:" + temp.resolve("ring.json"));
    }

    @Test
    @Tag("full")
    void shouldServeTheRingInEtcd() throws Exception {
        assumeTrue(EtcdServers.isInstalled(), EtcdServers.MISSING);
        try (ServerGroup servers = EtcdServers.start(1, temp, "http")) {
            assertServes("etcd://" + servers.addresses().get(0) + "/quorate/it");
        }
    }

    private void assertServes(final String ring) throws Exception {
        final List<String> names =
                Ports.take(3).stream().map(port -> "127.0.0.1:" + port).toList();
        final List<Program> nodes = new ArrayList<>();
        try {
            for (final String name : names) {
                nodes.add(Program.start(temp, "node", "--ring", ring, "--listen", name));
            }
            nodes.get(0).awaitErr("waiting: there is no ring in .* yet");
            final String members = String.join(",", names);
            final Cli.Result init = cluster("init", ring, "--members", members);
            assertEquals(0, init.exitCode(), init.toString());
            assertEquals(0, cluster("init", ring, "--members", members).exitCode(), "the same ring again");
            assertEquals(
                    ExitCode.FAILED,
                    cluster("init", ring, "--members", names.get(0)).exitCode(),
                    "another ring");
            for (final Program node : nodes) {
                node.awaitOut("listening on .*, epoch 1, 3 members");
            }

            final Cli.Result put =
                    Cli.run("put", "--target", names.get(1), "--dial-timeout=60s", "--timeout=20s", "user/1", "Ada");
            assertEquals(0, put.exitCode(), put.toString());

            try (RingSource source = RingSources.open(ring)) {
                final RingState first = source.read();
                source.publish(
                        new RingState(false, 2, null, first.members(), first.fingerprintText(), first.updatedAtMs()));
            }
            assertTrue(Poll.withinSeconds(60, () -> isServedByAll(ring)), () -> "the nodes do not follow: " + names);
        } finally {
            nodes.forEach(Program::close);
        }
    }

    private boolean isServedByAll(final String ring) {
        try {
            final Cli.Result status = cluster("status", ring, "--timeout=20s");
            return status.exitCode() == 0 && status.out().split("up, epoch 2", -1).length == 4;
        } catch (final Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    @Tag("full")
    void shouldChangeNothingWhenAChangeIsDryRunOrRolledBack() throws Exception {
        final String ring = "file:" + temp.resolve("ring.json");
        final List<String> names =
                Ports.take(3).stream().map(port -> "127.0.0.1:" + port).toList();
        Cli.run("cluster", "init", "--ring", ring, "--members", String.join(",", names), "--zones=a,b,b");
        try (RingSource source = RingSources.open(ring)) {
            final RingState first = source.read();
            assertEquals(
                    List.of("a", "b", "b"),
                    first.nodes().stream().map(NodeDescriptor::zone).toList());

            final Cli.Result dry = Cli.run("cluster", "rezone", "--ring", ring, "--dry-run", "c", names.get(2));
            assertTrue(dry.out().startsWith("moves " + names.get(2) + " to zone c"), dry::toString);
            assertEquals(first, source.read());

            try (Program adding =
                    Program.start(temp, "cluster", "add", "--ring", ring, "--force", "--zone=c", "127.0.0.1:1")) {
                adding.awaitOut("waits");
                adding.kill();
            }
            assertTrue(source.read()
                    .nodes()
                    .contains(NodeDescriptor.of("127.0.0.1:1").withZone("c")));
            final Cli.Result back = Cli.run("cluster", "rollback", "--ring", ring);

            assertEquals(0, back.exitCode(), back::toString);
            assertEquals(first.nodes(), source.read().nodes());
            assertEquals(List.of(), source.read().former());
        }
    }

    @Test
    void shouldStopANodeThatWaitsForItsRing() throws Exception {
        final String name = Ports.address();
        try (Program node =
                Program.start(temp, "node", "--ring", "file:" + temp.resolve("none.json"), "--listen", name)) {
            node.awaitErr("waiting: ");
            node.signal("TERM");
            assertEquals(0, node.end().exitCode());
        }
    }

    /** Runs a command, and again if a busy machine has kept etcd from answering it. */
    private Cli.Result cluster(final String command, final String ring, final String... more) throws Exception {
        final List<String> args = new ArrayList<>(List.of("cluster", command, "--ring", ring));
        args.addAll(List.of(more));
        Cli.Result result = Program.run(temp, args.toArray(String[]::new));
        for (int i = 0; i < MOST_RETRIES && result.exitCode() == ExitCode.CANNOT_CONNECT; i++) {
            result = Program.run(temp, args.toArray(String[]::new));
        }
        return result;
    }

    @Test
    @Tag("full")
    void shouldChangeNothingWhenTheSourceHasGoneBackOrAMemberIsMisspelt() throws Exception {
        final Path file = temp.resolve("ring.json");
        final String ring = "file:" + file;
        final int port = Ports.take();
        final String name = "127.0.0.1:" + port;
        cluster("init", ring, "--members", name, "--epoch=5");
        try (Program node = Program.start(temp, "node", "--ring", ring, "--listen", name)) {
            node.awaitOut("listening on ");
            assertTrue(Poll.withinSeconds(60, () -> says("use that name", "remove", ring, "localhost:" + port)));
            Files.delete(file);
            cluster("init", ring, "--members", name);

            final Cli.Result refused = cluster("reweight", ring, name, "2");

            assertEquals(ExitCode.FAILED, refused.exitCode(), refused::toString);
            assertTrue(refused.err().contains("gone back in time"), refused::toString);
        }
    }

    private boolean says(final String error, final String command, final String ring, final String name) {
        return assertDoesNotThrow(() -> cluster(command, ring, name)).err().contains(error);
    }
}
