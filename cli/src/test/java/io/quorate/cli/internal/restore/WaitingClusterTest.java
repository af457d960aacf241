package io.quorate.cli.internal.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.RecordImport;
import io.quorate.node.internal.StoreSync;
import io.quorate.ring.NodeDescriptor;
import io.quorate.server.grpc.GrpcNodeServer;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.server.grpc.internal.calls.GrpcPeers;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.internal.Ports;
import io.quorate.time.SystemEnv;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Empty nodes that wait for an init or a restore. A server asks for that only beyond loopback, so these are put together by hand. */
@Tag("slow")
@Timeout(180)
final class WaitingClusterTest {
    private record Node(StorageNode store, StoreSync sync, GrpcPeers peers, GrpcNodeServer server, SystemEnv env) {
        void close() {
            server.stop(Duration.ZERO);
            sync.close();
            peers.close();
            store.close();
            env.close();
        }
    }

    private final List<NodeDescriptor> members = Ports.take(3).stream()
            .map(port -> NodeDescriptor.of("127.0.0.1:" + port))
            .toList();
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final Queue<String> advice = new ConcurrentLinkedQueue<>();

    @TempDir
    private Path temp;

    @AfterEach
    void stopAll() {
        nodes.values().forEach(Node::close);
        nodes.clear();
    }

    private void startEmpty(final int... numbers) throws IOException {
        for (final int number : numbers) {
            final NodeConfig config = NodeConfig.of(members.get(number).name(), members);
            final SystemEnv env = new SystemEnv("test-node");
            final StorageNode store = new StorageNode(
                    config, new MemoryEngine(env, config.placement().hash()), env);
            final GrpcPeers peers = new GrpcPeers(members, null);
            final StoreSync sync = new StoreSync(store, peers, SyncOptions.DEFAULT, env);
            sync.requireInit();
            sync.onAdvice(advice::add);
            final GrpcNodeServer server = GrpcNodeServer.start(
                    store,
                    GrpcNodeServerOptions.builder()
                            .listen(config.selfName())
                            .eventLoopThreads(1)
                            .build());
            nodes.put(number, new Node(store, sync, peers, server, env));
            sync.start();
        }
    }

    private StorageNode store(final int number) {
        return Objects.requireNonNull(nodes.get(number)).store();
    }

    private Cli.Result run(final String line) {
        return Cli.run((line + " --target=quorate://" + members.get(0).name() + "?timeout=30s&dial-timeout=30s")
                .split(" ", -1));
    }

    private Cli.Result restore(final String from) {
        return run("cluster restore --checkpoint=" + temp.resolve("checkpoint") + " --from=" + from);
    }

    /** A node gives its advice only after it has waited for seconds. */
    private void assertAllWait() {
        Poll.until("all nodes ask for an init", () -> members.stream().allMatch(member -> advice.stream()
                .anyMatch(text ->
                        text.startsWith(member.name()) && text.contains("'quorate cluster init --target URL'"))));
        nodes.values().forEach(node -> assertNotNull(node.store().notReady()));
    }

    @Test
    @Tag("full")
    void shouldWaitAgainOnlyWhenAllNodesHaveLostTheirData() throws Exception {
        startEmpty(0, 1, 2);
        assertAllWait();

        run("cluster init").expect(ExitCode.OK, "the cluster serves, with 3 members");
        run("put key value").expect(ExitCode.OK, "");
        run("cluster init").expect(ExitCode.OK, "exists already; nothing was changed");

        Objects.requireNonNull(nodes.remove(0)).close();
        startEmpty(0);
        Poll.until("the wiped node is rebuilt", () -> store(0).notReady() == null);
        assertEquals(1, store(0).entryCount());

        stopAll();
        advice.clear();
        startEmpty(0, 1, 2);
        assertAllWait();
    }

    @Test
    @Tag("full")
    void shouldLeaveNoRequestBehindWhenAnInitHasFailed() throws Exception {
        startEmpty(0, 1);
        run("cluster init --timeout=1s")
                .expect(
                        ExitCode.FAILED,
                        "start all members.*again. " + members.get(2).name());

        startEmpty(2);

        assertAllWait();
        run("cluster init").expect(ExitCode.OK, "the cluster serves");
    }

    @Test
    void shouldWaitForTheNodesWhenAnInitComesFirst() throws Exception {
        run("cluster init --timeout=1ms").expect(ExitCode.CANNOT_CONNECT, "no node of --target");
        final CompletableFuture<String> waiting = new CompletableFuture<>();
        final CompletableFuture<Cli.Result> init = CompletableFuture.supplyAsync(() -> Cli.run(
                waiting::complete,
                "cluster",
                "init",
                "--target=" + members.get(1).name()));
        assertTrue(waiting.get().startsWith("quorate: waiting: "), waiting.get());

        startEmpty(0, 1, 2);

        init.get().expect(ExitCode.OK, "the cluster serves");
    }

    @Test
    @Tag("full")
    void shouldStartTheClusterOnlyWhenARestoreHasPassedItsChecks() throws Exception {
        startEmpty(0, 1, 2);
        try (MemoryCluster old = new MemoryCluster(1)) {
            old.fill(TestRecords.many("k", 20));
            new RecordImport(old.node(0)).setRestoring(true);
            restore(old.name(0)).expect(ExitCode.USAGE, "nothing was written");
            assertAllWait();

            new RecordImport(old.node(0)).setRestoring(false);
            restore(old.name(0)).expect(ExitCode.OK, "restored 20 keys into 3 nodes");
        }
        run("get k1").expect(ExitCode.OK, "");
    }
}
