package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NumberedKeys;
import io.quorate.testkit.check.History;
import io.quorate.testkit.check.Operation;
import io.quorate.testkit.check.Operation.End;
import io.quorate.testkit.check.Operation.Kind;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.EtcdServers;
import io.quorate.testkit.server.internal.ServerGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Node processes go from three to five and back, one is reweighted and a dead one replaced. Clients work meanwhile, and nothing may fail, unless in doubt. */
@Timeout(900)
@Tag("slow")
@Tag("full")
class ChangingClusterIT {

    private static final int OUTAGE_S = Integer.getInteger("quorate.outage.seconds", 1);
    private static final int CALLERS = 4;
    private static final int SOME = 20;
    /** Nobody reads these until the end, so only the moves can keep them. */
    private static final int COLD_KEYS = 1_000;

    private static final long PATIENCE_S = 60;
    private static final String[] NODE = {"--reclaim-after=0s", "--repair-every=0s", "--pull-rate=60k"};

    private final History history = new History();
    private final List<RecordingClient> callers = new ArrayList<>();

    @TempDir
    private Path temp;

    @Test
    void shouldStayLinearizableWhenMembersInAFileChange() throws Exception {
        try (NodeProcesses cluster = NodeProcesses.withRing(temp, Map.of())) {
            change(cluster, null);
        }
        judge("members-file");
    }

    @Test
    void shouldStayLinearizableWhenMembersInEtcdChangeAndEtcdIsAwayMeanwhile() throws Exception {
        assumeTrue(EtcdServers.isInstalled(), EtcdServers.MISSING);
        try (ServerGroup etcd = EtcdServers.start(1, temp, "http");
                NodeProcesses cluster = NodeProcesses.withRing(
                        temp, Map.of(), "etcd://" + etcd.addresses().get(0) + "/it")) {
            change(cluster, etcd);
        }
        judge("members-etcd");
    }

    private void change(final NodeProcesses cluster, final @Nullable ServerGroup etcd) throws Exception {
        cluster.init(3, NODE);
        try (QuorateClient client = cluster.client().connect();
                QuorateClient paused = cluster.client()
                        .ringRefreshInterval(Duration.ofHours(1))
                        .connect()) {
            NumberedKeys.put(client, COLD_KEYS);
            for (int i = 0; i < CALLERS; i++) {
                callers.add(new RecordingClient(client, i, history, 1));
            }
            try (Callers working = new Callers(callers)) {
                awaitWork(working);
                addWithDriversThatDie(cluster, 3);

                cluster.launch(4, NODE);
                final Program adding = cluster.begin("add", cluster.address(4));
                if (etcd != null) {
                    cluster.node(4).awaitOut("listening on ");
                    etcd.kill();
                    assertFalse(working.end().await(OUTAGE_S, TimeUnit.SECONDS));
                    assertEquals(
                            ExitCode.CANNOT_CONNECT,
                            cluster.begin("status").end().exitCode());
                    awaitWork(working);
                    etcd.restart();
                }
                NodeProcesses.succeed(adding);

                assertEquals(1, paused.explain("any").epoch(), "it has not heard of either change");
                assertEquals(
                        End.OK,
                        new RecordingClient(paused, CALLERS, history, 1)
                                .call(Kind.PUT, RecordingClient.lastingKeys().get(0)));

                cluster.succeed("reweight", cluster.address(3), "2");
                for (int number = 0; number < 2; number++) {
                    cluster.succeed("remove", cluster.address(number));
                    cluster.node(number).kill();
                    awaitWork(working);
                }
                cluster.node(2).kill();
                cluster.launch(5, NODE);
                cluster.succeed("replace", "--stopped", cluster.address(2), cluster.address(5));
                awaitWork(working);
            }
            // None of the first members is left.
            NumberedKeys.check(client, COLD_KEYS, NumberedKeys::value);
            history.byKey().keySet().forEach(key -> callers.get(0).call(Kind.GET, key));
            assertEquals(13, client.explain("any").epoch(), "two for each of six changes");
        }
    }

    /** One is killed while it waits for the fence, one while keys move, and one when the last ring is out. That one has a twin. */
    private static void addWithDriversThatDie(final NodeProcesses cluster, final int number) throws Exception {
        final String name = cluster.address(number);
        final Program fencing = cluster.begin("add", name);
        fencing.awaitOut(name + " does not answer");
        fencing.kill();

        cluster.launch(number, "--repair-every=0s", "--pull-rate=1");
        final Program moving = cluster.begin("resume");
        moving.awaitOut(name + " has pulled");
        moving.kill();
        cluster.node(number).kill();

        cluster.launch(number, NODE);
        cluster.awaitVote(number);
        final Program ending = cluster.begin("add", name);
        final Program twin = cluster.begin("add", name);
        if (!Poll.withinSeconds(PATIENCE_S, () -> cluster.node(0).metric("quorate_node_ring_epoch") == 3)) {
            twin.kill();
            throw new AssertionError("the last ring is not out; a driver has said: " + twin.end());
        }
        ending.kill();
        NodeProcesses.succeed(twin);
    }

    /** Every caller goes on. */
    private void awaitWork(final Callers working) throws InterruptedException {
        for (final RecordingClient caller : callers) {
            final int enough = caller.successes() + SOME;
            assertTrue(
                    Poll.withinSeconds(
                            PATIENCE_S,
                            () -> caller.successes() >= enough || working.end().getCount() == 0),
                    "the clients do not go on");
        }
    }

    private void judge(final String name) throws IOException {
        final Map<End, Long> ends =
                history.operations().stream().collect(Collectors.groupingBy(Operation::end, Collectors.counting()));
        System.out.println(ends + ", history in " + RecordingClient.export(history, name));
        assertEquals(List.of(), history.check().violations());
        assertEquals(0, ends.getOrDefault(End.FAILED, 0L), () -> callers.stream()
                .map(RecordingClient::lastFailure)
                .toList()
                .toString());
    }
}
