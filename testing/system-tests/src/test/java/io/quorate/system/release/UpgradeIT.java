package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.redis.internal.TestRedis;
import io.quorate.system.NodeProcesses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/upgrading.md with the real program of the last release, under linearizable load from old and new clients. */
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

    private static final String COLD = "--warmup=0s";
    private static final Duration LEASE_TTL = Duration.ofHours(1);

    private static final String[] DURABLE = {"--appendonly", "yes", "--appendfsync", "always"};

    private final Path today = Path.of(System.getProperty("quorate.jar"));
    private final Path released = Release.last().jar();

    @TempDir
    private Path temp;

    @Test
    void shouldKeepKeysCountersAndLeasesWhenNodesOfTheLastReleaseAreUpgradedAndGoBack() throws Exception {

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
                        // It is the only backup of nodes in memory, so it must work on every mix of releases.
                        final Cli.Result export = Cli.run("export", "--target=" + url, "counter");
                        assertTrue(
                                export.out().contains("{\"key\":\"counter\",\"value\":\"" + count + "\""),
                                export::toString);
                    }
                    assertEquals(
                            String.valueOf(++count),
                            cluster.succeed(released, "atomic increment counter --target=" + url)
                                    .strip());
                    assertReleasesExcludeEachOther(cluster.target(), false);
                }
                load.finish();
            }
        }
    }

    @Test
    @Tag("full")
    void shouldRebuildANodeOfEitherReleaseWhenItsPeersRunTheOther() throws Exception {
        try (NodeProcesses cluster = NodeProcesses.ofReleases(temp)) {
            cluster.succeed(released, "cluster init " + RING + " --linearizable-puts --members=" + cluster.target());
            for (int number = 0; number < NodeProcesses.COUNT; number++) {
                cluster.launch(number, released, RING, COLD, "--data=data-" + number);
            }
            cluster.awaitVotes();
            final String url = "quorate://" + cluster.target() + "?timeout=60s&dial-timeout=60s";
            try (QuorateClient client = QuorateClient.connect(url)) {
                client.put("plain", "kept");
                client.atomic().increment("counter", 7);
                // In the end, no store that took these writes is left.
                for (final Path jar : List.of(today, released)) {
                    for (int number = 0; number < NodeProcesses.COUNT; number++) {
                        cluster.stop(number);
                        cluster.launch(number, jar, RING, COLD, "--data=empty-" + jar.equals(today) + number)
                                .awaitErr(VOTES);
                    }
                    assertEquals("kept", client.get("plain").text());
                    assertEquals(7, client.atomic().get("counter").number());
                }
            }
        }
    }

    @Test
    @Tag("full")
    void shouldExcludeEachOtherWhenClientsOfTheLastReleaseCompeteOnRedis() throws Exception {

        try (TestRedis one = TestRedis.start(DURABLE);
                TestRedis two = TestRedis.start(DURABLE);
                TestRedis three = TestRedis.start(DURABLE);
                NodeProcesses commands = NodeProcesses.ofReleases(temp)) {
            final String target = String.join(",", one.address(), two.address(), three.address());
            commands.succeed(released, "redis init --linearizable-puts --target=" + target);
            assertReleasesExcludeEachOther(target, true);
        }
    }

    /** Two callers of each release, so that today's also queue behind each other. All start each round together. */
    private void assertReleasesExcludeEachOther(final String target, final boolean onRedis) throws Exception {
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
}
