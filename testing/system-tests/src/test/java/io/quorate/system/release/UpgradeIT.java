package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.TestNodes;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.QuorateException;
import io.quorate.error.UnsupportedException;
import io.quorate.quorum.Consistency;
import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeTransport;
import io.quorate.testkit.check.Operation.End;
import io.quorate.testkit.check.Operation.Kind;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows docs/upgrading.md with the real programs of the releases, under linearizable load from old and new clients. */
@EnabledIfSystemProperty(
        named = Release.BUILT,
        matches = ".+",
        disabledReason =
                "needs the releases: run packaging/dist/build-releases, and pass -Dquorate.releases=$PWD/target/releases")
@Tag("slow")
class UpgradeIT {

    private static final long PATIENCE_S = 120;
    private static final String VOTES = " votes: ";
    private static final String RING = "--ring=file:ring.json";
    private static final String RESERVED_HEX = HexFormat.of().formatHex(AtomicNames.stateOf(new byte[] {'k'}));
    private static final String COLD = "--warmup=0s";
    private static final Duration LEASE_TTL = Duration.ofHours(1);
    private static final String PATIENT = " --consistency=linearizable --dial-timeout=60s";
    private static final String[] DURABLE = {"--appendonly", "yes", "--appendfsync", "always"};

    private final Path today = Path.of(System.getProperty("quorate.jar"));
    private final Path first = Release.all().get(0).jar();
    /** It has no history ID, atomic keys or direct transport. */
    private final Path second = Release.all().get(1).jar();

    private final Path last = Release.all().get(Release.all().size() - 1).jar();

    @TempDir
    private Path temp;

    static List<Release> olderWithAtomicKeys() {
        final List<Release> releases = Release.sinceAtomicKeys();
        return releases.subList(0, releases.size() - 1);
    }

    @Test
    void shouldKeepKeysCountersAndLeasesWhenNodesOfTheLastReleaseAreUpgradedAndGoBack() throws Exception {
        assertUpgradeAndWayBack(last);
    }

    @ParameterizedTest
    @MethodSource("olderWithAtomicKeys")
    @Tag("old-releases")
    void shouldKeepKeysCountersAndLeasesWhenNodesOfAReleaseAreUpgradedAndGoBack(final Release release)
            throws Exception {
        assertUpgradeAndWayBack(release.jar());
    }

    private void assertUpgradeAndWayBack(final Path released) throws Exception {
        try (NodeProcesses cluster = NodeProcesses.ofReleases(temp)) {
            cluster.succeed(released, "cluster init " + RING + " --linearizable-puts --members=" + cluster.target());
            for (int number = 0; number < NodeProcesses.COUNT; number++) {
                cluster.launch(number, released, RING, COLD, "--data=data-" + number);
            }
            cluster.awaitVotes();
            final String url = "quorate://" + cluster.target() + "?timeout=60s&dial-timeout=60s";
            try (MixedLoad load = new MixedLoad(List.of(released, today), cluster.target(), false);
                    QuorateClient client = QuorateClient.connect(url);
                    Lease lease = client.atomic()
                            .acquire("leader", LEASE_TTL, Duration.ofSeconds(PATIENCE_S))
                            .orElseThrow()) {
                load.start();
                long count = client.atomic().increment("counter", 1).value().number();
                for (final Path jar : List.of(today, released)) {
                    for (int number = 0; number < NodeProcesses.COUNT; number++) {
                        cluster.stop(number);
                        cluster.launch(number, jar, RING, COLD, "--data=data-" + number)
                                .awaitErr(VOTES + "it has its data");
                        load.awaitProgress();
                        assertEquals(
                                ++count,
                                client.atomic().increment("counter", 1).value().number());
                        assertEquals(Optional.empty(), client.atomic().acquire(lease.name(), LEASE_TTL, Duration.ZERO));
                    }
                    assertEquals(
                            String.valueOf(++count),
                            cluster.succeed(released, "atomic increment counter --target=" + url)
                                    .strip());
                    assertReleasesExcludeEachOther(released, cluster.target(), false);
                }
                load.finish();
            }
        }
    }

    @Test
    @Tag("full")
    void shouldExcludeEachOtherWhenClientsOfTheLastReleaseCompeteOnRedis() throws Exception {
        assertExclusionOnRedis(last);
    }

    @ParameterizedTest
    @MethodSource("olderWithAtomicKeys")
    @Tag("old-releases")
    void shouldExcludeEachOtherWhenClientsOfTwoReleasesCompeteOnRedis(final Release release) throws Exception {
        assertExclusionOnRedis(release.jar());
    }

    private void assertExclusionOnRedis(final Path released) throws Exception {
        try (TestRedis one = TestRedis.start(DURABLE);
                TestRedis two = TestRedis.start(DURABLE);
                TestRedis three = TestRedis.start(DURABLE);
                NodeProcesses commands = NodeProcesses.ofReleases(temp)) {
            final String target = String.join(",", one.address(), two.address(), three.address());
            commands.succeed(released, "redis init --linearizable-puts --target=" + target);
            assertReleasesExcludeEachOther(released, target, true);
        }
    }

    /** Two callers of each release, so that today's also queue behind each other. All start each round together. */
    private void assertReleasesExcludeEachOther(final Path released, final String target, final boolean onRedis)
            throws Exception {
        final List<Long> tokens = new CopyOnWriteArrayList<>();
        final List<Long> counts = new CopyOnWriteArrayList<>();
        final Duration timeout = Duration.ofSeconds(30);
        final ExecutorService threads = Executors.newCachedThreadPool();
        try (ReleasedClient old = ReleasedClient.connect(released, target, onRedis, timeout);
                ReleasedClient own = ReleasedClient.connect(today, target, onRedis, timeout)) {
            final List<Callable<Object>> turns = Stream.of(old, own, old, own)
                    .map(client -> Executors.callable(() -> client.takeTurn(tokens::add, counts::add)))
                    .toList();
            for (int round = 0; round < 5; round++) {
                for (final Future<Object> turn : threads.invokeAll(turns, PATIENCE_S, TimeUnit.SECONDS)) {
                    turn.get();
                }
            }
        } finally {
            threads.shutdownNow();
        }
        assertEquals(
                tokens.stream()
                        .map(Math::abs)
                        .distinct()
                        .sorted()
                        .flatMap(token -> Stream.of(token, -token))
                        .toList(),
                tokens,
                "each holder leaves before one with a higher token enters");
        counts.sort(null);
        assertEquals(
                LongStream.range(counts.get(0), counts.get(0) + counts.size())
                        .boxed()
                        .toList(),
                counts);
    }

    @Test
    @Tag("old-releases")
    void shouldLoseNothingWhenNodesAreUpgradedOneByOneAndGoBack() throws Exception {
        try (NodeProcesses cluster = NodeProcesses.ofReleases(temp)) {
            cluster.succeed(second, "cluster init " + RING + " --linearizable-puts --members=" + cluster.target());
            for (int number = 0; number < NodeProcesses.COUNT; number++) {
                cluster.launch(number, second, RING, "--data=data-" + number);
            }
            cluster.awaitVotes();
            try (MixedLoad load = new MixedLoad(List.of(second, today), cluster.target(), false)) {
                load.start();
                cluster.succeed(second, "node backup --data=data-0 backup");

                restartAll(cluster, today, load);
                assertTrue(
                        Poll.withinSeconds(PATIENCE_S, () -> Files.exists(temp.resolve("ring.json.history"))),
                        "the cluster has no history ID");
                cluster.succeed(second, "cluster status --timeout=60s " + RING);

                cluster.stop(0);
                Files.move(temp.resolve("data-0"), temp.resolve("replaced"));
                Files.move(temp.resolve("backup"), temp.resolve("data-0"));
                cluster.launch(0, today, RING, "--data=data-0").awaitErr(VOTES);
                load.awaitProgress();

                restartAll(cluster, second, load);
                cluster.succeed(today, "cluster status --timeout=60s " + RING);
                load.finish();
            }
        }
    }

    @Test
    @Tag("old-releases")
    void shouldNameTheStepAndThenServeAtomicKeysWhenAClusterIsUpgraded() throws Exception {
        final Path withoutAtomicKeys = second;
        try (NodeProcesses cluster = NodeProcesses.ofReleases(temp)) {
            final String peers = "--peers=" + cluster.target();
            for (int number = 0; number < NodeProcesses.COUNT; number++) {
                cluster.launch(number, withoutAtomicKeys, peers, "--data=data-" + number);
            }
            cluster.awaitVotes();
            try (QuorateClient client = NodeTransport.GRPC
                    .client(cluster.target())
                    .consistency(Consistency.LINEARIZABLE)
                    .requestTimeout(Duration.ofSeconds(30))
                    .connect()) {
                client.put("key", "plain");
                assertNamesTheStep(client);
                for (int number = 0; number < NodeProcesses.COUNT; number++) {
                    cluster.stop(number);
                    cluster.launch(number, today, peers, "--data=data-" + number)
                            .awaitErr(VOTES + "it has its data");
                }
                assertNamesTheStep(client);

                cluster.stop(0);
                cluster.launch(0, today, peers, "--data=data-0", "--atomic").awaitErr(VOTES);

                assertTrue(
                        Poll.withinSeconds(PATIENCE_S, () -> errorOf(client) == null),
                        () -> String.valueOf(errorOf(client)));
                assertTrue(client.atomic().putIfAbsent("key", "atomic").applied());
            }
            final String old =
                    cluster.succeed(withoutAtomicKeys, "get key --timeout=30s --target=" + cluster.target() + PATIENT);
            assertEquals("plain", old.strip());
            cluster.stop(1);
            final Cli.Result back =
                    cluster.launch(1, withoutAtomicKeys, peers, "--data=data-1").end();
            assertTrue(back.exitCode() != 0 && back.err().contains("has format 2"), back::toString);
        }
    }

    @Test
    @Tag("old-releases")
    void shouldNameAKeyAndRefuseToHideItWhenItsNameIsNowReserved() throws Exception {
        final String[] alone = {"--replication-factor=1", "--data=data"};
        final String data = temp.resolve("data").toString();
        try (NodeProcesses cluster = NodeProcesses.ofReleases(temp)) {
            final String[] names = cluster.target().split(",", -1);
            final String options = PATIENT
                    + " --timeout=30s --replication-factor=1 --read-quorum=1 --write-quorum=1 --binary --target="
                    + names[0];
            cluster.launch(1, today, "--replication-factor=1");
            cluster.launch(0, second, alone).awaitErr(VOTES);
            cluster.succeed(second, "put --key-hex " + RESERVED_HEX + " value" + options);
            cluster.node(1).awaitErr(VOTES);
            assertNames(
                    RESERVED_HEX,
                    1,
                    Cli.run(
                            "cluster",
                            "restore",
                            "--from=" + names[0],
                            "--target=" + names[1],
                            "--checkpoint=" + temp.resolve("checkpoint")));
            cluster.stop(0);

            assertNames(RESERVED_HEX, 2, cluster.launch(0, today, alone).end());
            assertNames(RESERVED_HEX, 2, Cli.run("cluster", "restore", "--dry-run", data));
            assertNames(RESERVED_HEX, 0, Cli.run("cluster", "restore", "--dry-run", "--accept-loss", data));

            cluster.launch(0, Release.all().get(2).jar(), alone).awaitErr(VOTES);
            cluster.stop(0);
            cluster.launch(0, today, alone).awaitErr(RESERVED_HEX);
            cluster.node(0).awaitErr(VOTES);
            cluster.stop(0);

            cluster.launch(0, second, alone).awaitErr(VOTES);
            cluster.succeed(second, "delete --key-hex " + RESERVED_HEX + options);
            cluster.stop(0);
            assertNames("0 values and 0 tombstones", 0, Cli.run("cluster", "restore", "--dry-run", data));
            cluster.launch(0, today, alone).awaitErr(VOTES);
            cluster.stop(0);
            assertNames("0 keys", 0, Cli.run("node", "check", "--data=" + data));
        }
    }

    @Test
    @Tag("old-releases")
    void shouldKeepTheWayBackWhenOldPeersHaveADeletedKeyWithAReservedName() throws Exception {
        try (NodeProcesses cluster = NodeProcesses.ofReleases(temp)) {
            final String peers = "--peers=" + cluster.target();
            for (int i = 0; i < 3; i++) {
                cluster.launch(i, second, peers, "--data=data" + i);
            }
            for (int i = 0; i < 3; i++) {
                cluster.node(i).awaitErr(VOTES);
            }
            final String options =
                    " --key-hex " + RESERVED_HEX + PATIENT + " --timeout=30s --binary --target=" + cluster.target();
            cluster.succeed(second, "delete --write-quorum=3" + options);
            cluster.stop(0);
            cluster.launch(0, today, peers, "--data=pulled").awaitErr(VOTES);
            cluster.stop(0);
            assertTrue(
                    Files.readAllLines(temp.resolve("pulled/store.properties")).contains("format=1"));
        }
    }

    private static void assertNames(final String text, final int exitCode, final Cli.Result result) {
        assertEquals(exitCode, result.exitCode(), result::toString);
        assertTrue((result.out() + result.err()).contains(text), result::toString);
    }

    private static void assertNamesTheStep(final QuorateClient client) throws InterruptedException {
        // The client may still be connecting to nodes that have restarted.
        assertTrue(
                Poll.withinSeconds(
                        PATIENCE_S,
                        () -> errorOf(client) instanceof final UnsupportedException refusal
                                && refusal.getMessage().contains("upgrade all nodes, then restart one with --atomic")),
                () -> String.valueOf(errorOf(client)));
    }

    private static QuorateException errorOf(final QuorateClient client) {
        try {
            client.atomic().put("probe", "");
            return null;
        } catch (final QuorateException e) {
            return e;
        }
    }

    private static void restartAll(final NodeProcesses cluster, final Path jar, final MixedLoad load)
            throws IOException, InterruptedException {
        for (int number = 0; number < NodeProcesses.COUNT; number++) {
            cluster.stop(number);
            // A node that joined would hide that it cannot read its folder.
            cluster.launch(number, jar, RING, "--data=data-" + number).awaitErr(VOTES + "it has its data");
            load.awaitProgress();
        }
    }

    @Test
    @Tag("old-releases")
    void shouldAdviseGrpcForAnOldNodeAndUseTheOthersWhenAClientIsDirect() throws Exception {
        final Path withoutDirect = second;
        try (NodeProcesses cluster = NodeProcesses.ofReleases(temp)) {
            for (int number = 0; number < NodeProcesses.COUNT; number++) {
                cluster.launch(number, number == 0 ? withoutDirect : today, "--peers=" + cluster.target());
            }
            cluster.awaitVotes();
            final String all = " --target=" + cluster.target() + PATIENT + " --timeout=30s";

            Commands.expect(ExitCode.OK, "put --transport=direct" + all + " by direct");
            assertEquals(
                    "direct",
                    cluster.succeed(withoutDirect, "get" + all + " by").strip());
            cluster.succeed(withoutDirect, "put" + all + " by grpc");
            assertEquals(
                    "grpc",
                    Commands.expect(ExitCode.OK, "get --transport=direct" + all + " by")
                            .out()
                            .strip());

            final String old = cluster.target().split(",", -1)[0];
            // Without --transport, a command reaches the old node too, whichever node it is told of.
            for (final String seed : cluster.target().split(",", -1)) {
                Commands.expect(ExitCode.OK, "get by --read-quorum=3 --timeout=30s --target=" + seed + PATIENT);
            }
            followAdvice(old, "get", "by");
            followAdvice(old, "load --keys=5 --seed=1", "--out=" + temp.resolve("load"));

            final String ring = Commands.expect(ExitCode.OK, "ring --wait-healthy=2m --target=" + old + PATIENT)
                    .out();
            assertTrue(ring.contains("commit   " + old + "  unknown\n"), ring);
        }
    }

    @Test
    @Tag("old-releases")
    void shouldFallBackToGrpcWhenAnOldNodeHasTls() throws Exception {
        try (NodeProcesses cluster = NodeProcesses.ofReleases(temp)) {
            final String old = cluster.target().split(",", -1)[0];
            final String host = old.substring(0, old.indexOf(':'));
            Commands.expect(ExitCode.OK, "certs", "--out=" + temp.resolve("tls"), host);
            cluster.launch(
                            0,
                            second,
                            "--replication-factor=1",
                            "--tls-cert=tls/" + host + ".crt",
                            "--tls-key=tls/" + host + ".key")
                    .awaitOut("listening on ");
            final String put = "put key value --timeout=30s " + Commands.nodeOptions(old) + PATIENT;

            Commands.expect(ExitCode.OK, put, "--tls-ca=" + temp.resolve("tls/ca.crt"));
            final String error = Commands.expect(ExitCode.CANNOT_CONNECT, put).err();
            assertTrue(error.contains("the server requires TLS"), error);
        }
    }

    /** The command fails over the direct transport, and succeeds with the option that its error names. */
    private static void followAdvice(final String oldNode, final String command, final String argument) {
        final String line = command + " --consistency=linearizable --timeout=30s --target=" + oldNode;
        final String error = Commands.expect(
                        ExitCode.CANNOT_CONNECT, line + " --dial-timeout=3s --transport=direct", argument)
                .err();
        final Matcher advice = Pattern.compile("use (--transport \\w+)").matcher(error);
        assertTrue(advice.find() && !error.contains("the gRPC transport"), error);
        Commands.expect(ExitCode.OK, line + " --dial-timeout=60s " + advice.group(1), argument);
    }

    @Test
    @Tag("old-releases")
    void shouldLoseNothingWhenOldAndNewProgramsShareAndRebuildRedisServers() throws Exception {
        try (TestRedis one = TestRedis.start(DURABLE);
                TestRedis two = TestRedis.start(DURABLE);
                TestRedis three = TestRedis.start(DURABLE);
                NodeProcesses commands = NodeProcesses.ofReleases(temp)) {
            final String target = String.join(",", one.address(), two.address(), three.address());
            commands.succeed(second, "redis init --linearizable-puts --target=" + target);
            try (MixedLoad load = new MixedLoad(
                    Stream.concat(Release.withStoredData().stream().map(Release::jar), Stream.of(today))
                            .toList(),
                    target,
                    true)) {
                load.start();
                load.awaitProgress();

                one.run("FLUSHALL");
                commands.succeed(today, "redis rebuild --target=" + target);
                final String reserved = " --transport=redis --binary --write-quorum=3 --timeout=30s" + PATIENT
                        + " --target=" + target + " --key-hex=" + RESERVED_HEX;
                commands.succeed(second, "put" + reserved + " value");
                assertNames(
                        RESERVED_HEX,
                        3,
                        Cli.run("redis", "configure", "--atomic", "--redis-prefix=q:", "--target=" + target));
                commands.succeed(second, "delete" + reserved);
                commands.succeed(today, "redis configure --atomic --redis-prefix=q: --target=" + target);
                final String increment = "atomic increment --transport=redis --timeout=30s" + PATIENT + " --target="
                        + target + " counter";
                assertEquals("1", commands.succeed(today, increment).strip());
                load.awaitProgress();

                two.run("FLUSHALL");
                commands.succeed(second, "redis rebuild --target=" + target);
                load.awaitProgress();

                assertEquals("2", commands.succeed(last, increment).strip());
                final String rebuilt = commands.succeed(today, "redis rebuild --target=" + target);
                assertTrue(rebuilt.contains(two.address() + ": has its vote on atomic keys again"), rebuilt);

                // What is read from now on has come through the rebuilds.
                three.kill();
                assertEquals("3", commands.succeed(today, increment).strip());
                load.finish();
            }
        }
    }

    @Test
    @Tag("old-releases")
    void shouldServeAClientOfTheFirstReleaseUntilAStoreIsReplacedAndThenTellItToUpgrade() throws Exception {
        try (NodeProcesses cluster = NodeProcesses.ofReleases(temp)) {
            final String peers = "--peers=" + cluster.target();
            for (int number = 0; number < NodeProcesses.COUNT; number++) {
                cluster.launch(number, today, peers);
            }
            cluster.awaitVotes();
            try (MixedLoad load = new MixedLoad(List.of(first, today), cluster.target(), false)) {
                load.start();
                load.awaitProgress();
                load.finish();
            }
            final String load = "load --keys=5 --seed=1 --target=" + cluster.target() + PATIENT + " --timeout=30s";
            cluster.succeed(first, load);
            final String continued = cluster.succeed(today, load);
            assertTrue(continued.contains("5 of 5 before"), continued);

            cluster.stop(0);
            cluster.launch(0, today, peers).awaitErr(VOTES);

            try (ReleasedClient old = ReleasedClient.connect(first, cluster.target(), false, Duration.ofSeconds(2));
                    ReleasedClient upgraded =
                            ReleasedClient.connect(today, cluster.target(), false, Duration.ofSeconds(30))) {
                assertEquals(
                        End.FAILED, old.call(0, Kind.PUT, "loaded-1", "refused").end());
                assertTrue(old.lastError().contains("upgrade the client"), old::lastError);
                assertTrue(
                        String.valueOf(upgraded.call(0, Kind.GET, "loaded-1", null)
                                        .value())
                                .startsWith("value-"),
                        upgraded::lastError);
            }
        }
    }

    @Test
    @Tag("old-releases")
    void shouldNotLetAClientOfTheFirstReleaseConnectWhenMembersHaveZones() throws Exception {
        try (NodeProcesses cluster = NodeProcesses.ofReleases(temp)) {
            cluster.succeed(
                    today, "cluster init " + RING + " --linearizable-puts --zones=a,a,b --members=" + cluster.target());
            cluster.launch(0, today, RING).awaitOut("listening on ");

            final IOException refusal = assertThrows(
                    IOException.class,
                    () -> ReleasedClient.connect(first, cluster.target(), false, Duration.ofSeconds(2)));

            assertTrue(
                    String.valueOf(refusal.getMessage())
                            .contains("set up otherwise: digest of member names and weights"),
                    refusal::toString);
        }
    }

    @Test
    @Tag("old-releases")
    void shouldUseNodesOfTheFirstReleaseAndMoveTheirKeysOut() throws Exception {
        try (NodeProcesses cluster = NodeProcesses.ofReleases(temp)) {
            for (int number = 0; number < NodeProcesses.COUNT; number++) {
                cluster.launch(number, first, "--peers=" + cluster.target());
            }
            for (int number = 0; number < NodeProcesses.COUNT; number++) {
                cluster.node(number).awaitOut("listening on ");
            }
            try (MixedLoad load = new MixedLoad(List.of(today, first), cluster.target(), false)) {
                load.start();
                load.awaitProgress();
                load.finish();
            }
            followAdvice(cluster.target(), "get", "loaded-1");
            try (TestNodes next = TestNodes.start(NodeProcesses.COUNT)) {
                cluster.succeed(today, "cluster restore --target=" + next.target() + " --from=" + cluster.target());

                final String get = "get --timeout=30s --dial-timeout=60s --target=" + next.target();
                assertTrue(Commands.expect(ExitCode.OK, get, "loaded-1").out().startsWith("value-"));
                Commands.expect(ExitCode.FAILED, get, "loaded-0");
            }
        }
    }
}
