package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.KeyEntry;
import io.quorate.QuorateClient;
import io.quorate.ScanOptions;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.support.internal.option.NodeStatuses;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.UnsupportedException;
import io.quorate.node.SyncOptions;
import io.quorate.redis.internal.TestRedis;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NodeServers;
import io.quorate.system.NumberedKeys;
import io.quorate.testkit.internal.Poll;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys move between all kinds of clusters, and are listed while those fail and change. */
@Tag("slow")
@Timeout(900)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs signals")
class ExportIT {
    private static final long SEED = Long.getLong("quorate.seed", System.nanoTime());
    private static final int MANY = Integer.getInteger("quorate.export.keys", 20_000);
    private static final String PATIENT = "?timeout=20s&attempt-timeout=5s&dial-timeout=30s";

    /** With values of this size, the keys of a listing take several pages. */
    private static final String FILLER = "x".repeat(2_000);

    private static final int LISTED = 4_000;

    private final Random random = new Random(SEED);
    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<TestRedis> redis = new ArrayList<>();

    @TempDir
    private Path temp;

    @BeforeAll
    static void printSeed() {
        System.out.println("quorate.seed=" + SEED);
    }

    @AfterEach
    void close() throws Exception {
        for (final AutoCloseable one : open) {
            one.close();
        }
    }

    private <T extends AutoCloseable> T opened(final T one) {
        open.add(0, one);
        return one;
    }

    private String urlOf(final NodeServers nodes) {
        return "quorate://" + opened(nodes).target() + PATIENT;
    }

    private String startRedis() {
        for (int i = 0; i < 3; i++) {
            redis.add(opened(TestRedis.start("--appendonly", "yes", "--appendfsync", "always")));
        }
        final String servers = redis.stream().map(TestRedis::address).collect(Collectors.joining(","));
        succeeded(Cli.run("redis", "init", "--target=" + servers));
        return "quorate+redis://" + servers + PATIENT;
    }

    private static Cli.Result succeeded(final Cli.Result result) {
        assertEquals(ExitCode.OK, result.exitCode(), result.err());
        return result;
    }

    private byte[] randomBytes(final int length) {
        final int[] points = random.ints(length, 0, 0x100)
                .map(point -> length % 3 == 0 ? point | 0x60 : point)
                .toArray();
        return new String(points, 0, length)
                .getBytes(random.nextBoolean() ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1);
    }

    @Test
    void shouldFindEqualKeysWhenTheyMoveThroughMemoryRedisAndDisk() throws Exception {
        String from = urlOf(NodeServers.inMemory());
        final QuorateClient source = opened(QuorateClient.connect(from));
        final List<byte[]> keys = Stream.generate(() -> randomBytes(1 + random.nextInt(100)))
                .limit(400)
                .toList();
        for (final byte[] key : keys) {
            source.put(key, randomBytes(random.nextInt(50)));
            source.atomic().put(key, randomBytes(random.nextInt(50)));
            switch (random.nextInt(5)) {
                case 0 -> source.delete(key);
                case 1 -> source.atomic().delete(key);
                case 2 -> source.atomic().withTtl(Duration.ofMillis(1)).put(key, key);
                default ->
                    source.atomic()
                            .withTtl(Duration.ofHours(1 + random.nextInt(999)))
                            .put(key, key);
            }
        }
        source.put(keys.get(0), new byte[1 << 20]);
        source.atomic().put(keys.get(0), new byte[1 << 20]);
        opened(source.atomic()
                .acquire("leader", Duration.ofHours(1), Duration.ZERO)
                .orElseThrow());
        final Cli.Result first = succeeded(Cli.run("export", "--target=" + from));
        assertTrue(first.err().contains("left out 1 lease"), first.err());

        for (final String to : List.of(startRedis(), urlOf(NodeServers.onDisk(temp)), urlOf(NodeServers.inMemory()))) {
            final String export =
                    succeeded(Cli.run("export", "--target=" + from)).out();
            assertTrue(
                    first.out()
                            .lines()
                            .sorted()
                            .toList()
                            .equals(export.lines().sorted().toList()),
                    from);
            final String file =
                    Files.writeString(temp.resolve("export"), export).toString();
            succeeded(Cli.run("import", "--target=" + to, file));
            assertTrue(
                    succeeded(Cli.run("import", "--target=" + to, file)).out().startsWith("wrote 0 keys"));

            final QuorateClient copy = opened(QuorateClient.connect(to));
            for (final byte[] key : keys) {
                assertArrayEquals(source.get(key).value(), copy.get(key).value());
                assertArrayEquals(
                        source.atomic().get(key).bytes(), copy.atomic().get(key).bytes());
                assertEquals(
                        source.atomic().get(key).expiresAt(),
                        copy.atomic().get(key).expiresAt());
            }
            assertNull(copy.atomic().get("leader").text());
            from = to;
        }
    }

    private static void write(final QuorateClient client, final int first, final int count) {
        NumberedKeys.forEach(
                count,
                i -> i % 10 == 0
                        ? client.atomic().async().put("k" + (first + i), "v")
                        : client.async().put("k" + (first + i), FILLER));
    }

    /** Leaves the keys from 0 to {@link #LISTED}. A replica that is down meanwhile lacks some, and has deleted ones. */
    private static void change(final QuorateClient client) {
        write(client, 0, 500);
        NumberedKeys.forEach(
                500,
                i -> i % 10 == 0
                        ? client.atomic().async().delete("k" + (LISTED + i))
                        : client.async().delete("k" + (LISTED + i)));
    }

    /** The fault comes with the first line of progress. */
    private static Cli.Result export(final String url, final Executable fault) {
        final AtomicBoolean hasCome = new AtomicBoolean();
        final Cli.Result result = Cli.run(
                line -> {
                    if (line.startsWith("read ") && !hasCome.getAndSet(true)) {
                        assertDoesNotThrow(fault);
                    }
                },
                "export",
                "--target=" + url,
                "--timeout=5s",
                "--rate=1500",
                "k");
        assertTrue(hasCome.get(), result.err());
        return result;
    }

    private void assertListsAll(final QuorateClient client, final String url, final Executable fault) {
        final AtomicBoolean isOver = new AtomicBoolean();
        final CompletableFuture<Void> writes = CompletableFuture.runAsync(
                () -> {
                    while (!isOver.get()) {
                        final int number = random.nextInt(50) * 10 + 1_000;
                        client.put("k" + (number + 1), FILLER);
                        client.atomic().put("k" + number, "w");
                        client.put("other" + random.nextInt(100), "v");
                        client.delete("other" + random.nextInt(100));
                    }
                },
                task -> new Thread(task).start());
        final Cli.Result result;
        try {
            result = succeeded(export(url, fault));
        } finally {
            isOver.set(true);
        }
        writes.join();
        assertIterableEquals(
                IntStream.range(0, LISTED).boxed().toList(),
                Pattern.compile("\"key\":\"k(\\d+)")
                        .matcher(result.out())
                        .results()
                        .map(key -> Integer.valueOf(key.group(1)))
                        .sorted()
                        .toList());
    }

    private static void assertIncomplete(final Cli.Result result) {
        assertEquals(ExitCode.FAILED, result.exitCode(), result.err());
        assertTrue(result.err().contains("not complete") && !result.out().contains("\"end\""), result.err());
    }

    @Test
    @Tag("full")
    void shouldListEachKeyOnceWhenNodesAreStaleStoppedAndChanged() throws Exception {
        final NodeServers ring = opened(NodeServers.withRing(temp, 3));
        final String url = "quorate://" + ring.address(0) + PATIENT;
        final QuorateClient client = opened(QuorateClient.connect(url));
        write(client, 500, LISTED);
        try (QuorateClient cutOff = ring.clientWithout(2).connect()) {
            change(cutOff);
        }
        Poll.until("the client uses all", () -> NodeStatuses.areHealthy(client));

        assertListsAll(client, url, () -> ring.stop(1));

        ring.restart(1, node -> node);
        Poll.until("the client uses all", () -> NodeStatuses.areHealthy(client));
        ring.launch(3, node -> node);
        assertListsAll(client, url, () -> ring.succeed("add", ring.address(3)));
        // They pull so slowly that the removal stays under way.
        for (int number = 0; number < 3; number++) {
            ring.stop(number);
            ring.launch(number, node -> node.syncOptions(new SyncOptions(0, 1_000, SyncOptions.NEVER)));
            ring.awaitVote(number);
        }
        final long epoch = client.ringHealth().epoch();
        final Program removal = opened(Program.start(temp, ring.clusterLine("remove", ring.address(3))));
        Poll.until(
                "the removal has begun", () -> client.ringHealth().epoch() > epoch && NodeStatuses.areHealthy(client));
        assertListsAll(client, url, () -> {});
        assertTrue(Program.isAlive(removal.pid()));

        assertIncomplete(export(url, () -> {
            ring.stop(1);
            ring.stop(2);
        }));
    }

    @Test
    @Tag("full")
    void shouldImportBothPartsWhenAFailedExportIsResumed() throws Exception {
        final NodeServers nodes = NodeServers.onDisk(temp);
        final String url = urlOf(nodes);
        write(opened(QuorateClient.connect(url)), 0, LISTED);
        final Cli.Result first = export(url, () -> {
            nodes.stop(1);
            nodes.stop(2);
        });
        assertIncomplete(first);
        nodes.restart(1, node -> node);
        nodes.restart(2, node -> node);

        final String place = Pattern.compile("--resume (\\S+),")
                .matcher(first.err())
                .results()
                .findAny()
                .orElseThrow()
                .group(1);
        final Cli.Result rest = succeeded(Cli.run("export", "--target=" + url, "--resume", place, "k"));

        final Path file = Files.writeString(temp.resolve("both"), first.out() + rest.out());
        assertEquals(
                "wrote 4000 keys",
                succeeded(Cli.run("import", "--target=" + urlOf(NodeServers.inMemory()), file.toString()))
                        .out()
                        .strip());
    }

    @Test
    @Tag("full")
    void shouldEndARebuildAndFailNoGetWhenFourScansRun() throws Exception {
        final NodeServers nodes = NodeServers.inMemory();
        final QuorateClient client = opened(QuorateClient.connect(urlOf(nodes)));
        write(client, 0, LISTED);
        final AtomicBoolean isOver = new AtomicBoolean();
        final Runnable scans = () -> {
            while (!isOver.get()) {
                assertEquals(LISTED * 9 / 10, client.scan("k").count());
                assertEquals(FILLER, client.get("k1").text());
            }
        };
        final List<CompletableFuture<Void>> running = Stream.generate(
                        () -> CompletableFuture.runAsync(scans, task -> new Thread(task).start()))
                .limit(4)
                .toList();

        try {
            nodes.stop(2);
            nodes.restart(2, node -> node);
            succeeded(Cli.run("ring", "--target=" + nodes.target(), "--wait-healthy=2m"));
        } finally {
            isOver.set(true);
        }

        running.forEach(CompletableFuture::join);
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorate", "quorate+grpc", "quorate+redis"})
    void shouldFindEachKeyOfBothKindsWhenTheLibraryScans(final String scheme) throws Exception {
        final boolean isRedis = scheme.endsWith("redis");
        final QuorateClient client = opened(QuorateClient.connect(
                isRedis ? startRedis() : urlOf(NodeServers.inMemory()).replace("quorate:", scheme + ":")));
        write(client, 0, 500);
        client.put("k-large", "v".repeat(500_000));
        client.put("other", "v");
        client.delete("k1");

        try (Stream<KeyEntry> plain = client.scan("k");
                Stream<KeyEntry> atomic = client.atomic().scan("k", ScanOptions.DEFAULT.keysOnly())) {
            assertEquals(
                    Map.of(FILLER.length(), 449L, 500_000, 1L),
                    plain.collect(Collectors.groupingBy(entry -> entry.value().length, Collectors.counting())));
            assertEquals(
                    Collections.nCopies(50, null), atomic.map(KeyEntry::text).toList());
        }
        if (isRedis) {
            assertEquals(
                    450,
                    client.async()
                            .scan("k", ScanOptions.DEFAULT)
                            .join()
                            .entries()
                            .size());
            assertThrows(UnsupportedException.class, () -> client.scan("k", ScanOptions.DEFAULT.part(0, 2)));
        }
    }

    @Test
    @Tag("full")
    void shouldListEachKeyOnceWhenRedisServersAreStaleAndKilled() throws Exception {
        final String url = startRedis();
        final QuorateClient client = opened(QuorateClient.connect(url));
        // In the order in which they are scanned.
        redis.sort(Comparator.comparing(TestRedis::address));
        write(client, 500, LISTED);
        redis.get(1).kill();
        change(client);
        redis.get(1).restart();
        Poll.until("the client uses all", () -> NodeStatuses.areHealthy(client));

        assertListsAll(client, url, () -> redis.get(0).kill());
        assertIncomplete(export(url, () -> redis.get(2).kill()));
    }

    @Test
    @Tag("full")
    void shouldUseTheNextRedisServerAndEndWhenRightsToScanAreMissing() {
        final String url = startRedis();
        final QuorateClient client = opened(QuorateClient.connect(url));
        redis.sort(Comparator.comparing(TestRedis::address));
        write(client, 0, 100);

        redis.get(1).run("ACL", "SETUSER", "default", "-scan");
        assertEquals(
                90, succeeded(Cli.run("keys", "--target=" + url)).out().lines().count());

        redis.get(2).run("ACL", "SETUSER", "default", "-scan");
        final AtomicInteger created = new AtomicInteger();
        // Each retry finds a new key, which is no progress.
        assertIncomplete(
                Cli.run(line -> client.put("new" + created.incrementAndGet(), "v"), "export", "--target=" + url));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    void shouldFailWhenAReplicaIsDownThatMayHaveTheOnlyCopy(final boolean isRedis) throws Exception {
        final String url;
        if (isRedis) {
            url = startRedis();
            succeeded(Cli.run("redis", "configure", "--target=" + url, "--write-quorum=1"));
            redis.get(0).kill();
        } else {
            final NodeServers nodes =
                    NodeServers.inMemory(node -> node.syncOptions(SyncOptions.DEFAULT.withWriteQuorum(1)));
            url = urlOf(nodes);
            nodes.stop(0);
        }

        final Cli.Result result = Cli.run("export", "--target=" + url);

        assertNotEquals(ExitCode.OK, result.exitCode(), result.err());
        assertTrue(result.err().contains(isRedis ? "raise it to 3" : "no quorum of 3"), result.err());
        assertFalse(result.out().contains("\"end\""), result.out());
    }

    @Test
    @Tag("full")
    void shouldCompleteAnImportWhenItIsRepeatedAfterAnOutage() throws Exception {
        final String url = startRedis().replace(PATIENT, "?dial-timeout=30s");
        final Path file = Files.write(
                temp.resolve("keys.jsonl"),
                IntStream.range(0, LISTED)
                        .mapToObj(i -> "{\"key\":\"k" + i + "\",\"value\":1,\"atomic\":" + (i % 2 == 0) + "}")
                        .toList());
        final List<TestRedis> lost = redis.subList(0, 2);
        final AtomicBoolean isDown = new AtomicBoolean();

        final Cli.Result first = Cli.run(
                line -> {
                    if (!isDown.getAndSet(true)) {
                        lost.forEach(TestRedis::kill);
                    }
                },
                "import",
                "--target=" + url,
                "--rate=500",
                file.toString());
        assertEquals(ExitCode.FAILED, first.exitCode(), first.err());
        lost.forEach(TestRedis::restart);
        succeeded(Cli.run("import", "--target=" + url + "&timeout=20s", file.toString()));

        assertTrue(succeeded(Cli.run("export", "--target=" + url + "&timeout=20s"))
                .out()
                .contains("\"count\":" + LISTED));
    }

    /** {@code testing/long-suite export} does this with a million. */
    @Test
    @Tag("full")
    void shouldNeedASmallHeapAndDisturbNoLoadWhenManyKeysGoInAndOut() throws Exception {
        // Processes, so that the test's own garbage pauses no node.
        final NodeProcesses nodes = opened(NodeProcesses.start(temp));
        nodes.awaitVotes();
        final String url = "quorate://" + nodes.target() + "?dial-timeout=30s";
        final Path file = temp.resolve("keys.jsonl");
        final List<String> lines = IntStream.range(0, MANY)
                .mapToObj(i -> String.format(Locale.ROOT, "{\"key\":\"many/%09d\",\"value\":\"%0100d\"}", i, i))
                .toList();
        Files.write(file, lines);
        final Map<String, String> environment = Map.of("JAVA_TOOL_OPTIONS", "-Xmx128m", "QUORATE_TARGET", url);

        final QuorateClient client = opened(QuorateClient.connect(url + (MANY < 1_000_000 ? "&timeout=30s" : "")));
        NumberedKeys.put(client, 1_000);
        final String exported;
        try (SteadyLoad load = new SteadyLoad(client, 1_000)) {
            succeeded(opened(Program.start(temp, environment, "import", file.toString()))
                    .end(600));
            System.out.println("beside the import: " + load.sinceLast());
            exported = succeeded(opened(Program.start(temp, environment, "export", "many/"))
                            .end(600))
                    .out();
            System.out.println("beside the export: " + load.sinceLast());
        }
        assertIterableEquals(
                lines,
                exported.lines().filter(line -> line.contains("many/")).sorted().toList());
    }
}
