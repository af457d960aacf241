package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.AtomicValue;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.TestNodes;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.UnsupportedException;
import io.quorate.error.ValidationException;
import io.quorate.node.SyncOptions;
import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.RingConfig;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.server.NodeServer;
import io.quorate.server.NodeServerBuilder;
import io.quorate.server.NodeStartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's program serves every key of the data folder, the backup, the export and the Redis server in the fixture of each release. */
@Tag("slow")
class ReleasedDataIT {

    private static final String RELEASES = "io.quorate.system.release.Release#withStoredData";
    private static final String SINCE_PURGE_FLOORS = "io.quorate.system.release.Release#sincePurgeFloors";
    private static final String SINCE_WAITING_CHANGES = "io.quorate.system.release.Release#sinceWaitingChanges";
    private static final Duration START_LIMIT = Duration.ofMinutes(1);
    private static final String PATIENT = " --timeout 20s --dial-timeout 20s";
    private static final Duration LEASE_TTL = Duration.ofHours(1);
    private static final String SET_FROM_HEX = "local function byte(hex) return string.char(tonumber(hex, 16)) end"
            + " return redis.call('SET', (ARGV[1]:gsub('%%(..)', byte)), (ARGV[2]:gsub('..', byte)))";

    @TempDir
    private Path temp;

    @ParameterizedTest
    @MethodSource(RELEASES)
    void shouldServeEveryKeyWhenANodeStartsOnTheFolderAndRingOfARelease(final Release release) throws Exception {
        final Path fixture = release.unpack(temp);
        final String ring = Files.readString(fixture.resolve("ring.json"));
        Commands.expect(ExitCode.OK, "node check --data", fixture.resolve("data"));

        try (NodeServer node = onData(fixture).start()) {
            node.awaitReady(START_LIMIT);
            final String address = node.address();

            checkKeys(release, fixture, address);
            checkAtomicKeys(release, fixture.resolve("atomic"), "quorate://" + address);
            // The release was killed with this write in its log only.
            assertEquals("kept", get(ExitCode.OK, address, "after-backup"));
        }
        assertEquals(ring, Files.readString(fixture.resolve("ring.json")), "the release must still be able to read it");
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void shouldServeEveryKeyWhenANodeStartsOnTheBackupOfARelease(final Release release) throws Exception {
        final Path fixture = release.unpack(temp);
        Commands.expect(ExitCode.OK, "node check --data", fixture.resolve("backup"));

        try (NodeServer node = onBackup(fixture).start()) {
            node.awaitReady(START_LIMIT);
            final String address = node.address();

            checkKeys(release, fixture, address);
            checkAtomicKeys(release, fixture.resolve("atomic"), "quorate://" + address);
            get(ExitCode.FAILED, address, "after-backup");
        }
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    @Tag("full")
    void shouldServeEveryKeyWhenTheBackupOfAReleaseIsRestoredIntoAnotherCluster(final Release release)
            throws Exception {
        final Path fixture = release.unpack(temp);
        try (TestNodes node = Commands.oneNode()) {
            Commands.expect(
                    ExitCode.OK,
                    "cluster restore --target " + node.target() + " --checkpoint",
                    temp.resolve("checkpoint"),
                    fixture.resolve("backup"));

            checkKeys(release, fixture, node.target());
            checkAtomicKeys(release, fixture.resolve("atomic"), "quorate://" + node.target());
        }
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    @Tag("full")
    void shouldExportWhatARestoreBringsAndChangeNoFileWhenABackupIsOfARelease(final Release release) throws Exception {
        final Path backup = release.unpack(temp).resolve("backup");
        final Map<Path, String> before = filesOf(backup);

        final String exported =
                Commands.expect(ExitCode.OK, "export --backup", backup).out();

        assertEquals(before, filesOf(backup));
        assertTrue(exported.contains("load-0000000003"), exported);
        try (NodeServer node = NodeServer.builder().warmup(Duration.ZERO).start()) {
            final String target =
                    " --target=quorate://" + node.name() + "?timeout=30s&dial-timeout=30s&read-quorum=1&write-quorum=1";
            Commands.expect(
                    ExitCode.OK, "cluster restore" + target + " --checkpoint", temp.resolve("checkpoint"), backup);
            assertEquals(
                    Commands.expect(ExitCode.OK, "export" + target)
                            .out()
                            .lines()
                            .sorted()
                            .toList(),
                    exported.lines().sorted().toList());
        }
    }

    private static Map<Path, String> filesOf(final Path folder) throws IOException {
        final Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (final Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file, Files.getLastModifiedTime(file) + " " + Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return files;
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void shouldReadAndWriteWhenARedisServerHasTheKeysOfARelease(final Release release) throws Exception {
        final Path fixture = release.unpack(temp);
        try (TestRedis server = TestRedis.start()) {
            for (final String line : Files.readAllLines(fixture.resolve("redis.txt"))) {
                final String[] keyAndHex = line.split(" ", 2);
                assertEquals("OK", server.run("EVAL", SET_FROM_HEX, "0", keyAndHex[0], keyAndHex[1]));
            }
            final String options = " --transport redis " + Commands.nodeOptions(server.address()) + PATIENT;

            assertEquals(
                    "hello",
                    Commands.expect(ExitCode.OK, "get" + options, "greeting")
                            .out()
                            .strip());
            Commands.expect(ExitCode.FAILED, "get" + options, "gone");
            final String told = Commands.expect(ExitCode.OK, "put" + options, "gone", "back")
                    .out();
            assertTrue(told.contains("before: removed by version"), told);
            checkAtomicKeys(release, fixture.resolve("redis-atomic"), "quorate+redis://" + server.address());
        }
    }

    @ParameterizedTest
    @MethodSource(SINCE_PURGE_FLOORS)
    @Tag("full")
    void shouldRefuseBallotsUpToTheFloorWhenANodeStartsOnTheFolderOfARelease(final Release release) throws Exception {
        final Path fixture = release.unpack(temp);
        checkFloor(PurgeFloor.in(fixture.resolve("data")), onData(fixture));
    }

    @ParameterizedTest
    @MethodSource(SINCE_PURGE_FLOORS)
    void shouldRefuseBallotsUpToTheFloorWhenANodeStartsOnTheBackupOfARelease(final Release release) throws Exception {
        final Path fixture = release.unpack(temp);
        checkFloor(PurgeFloor.in(fixture.resolve("backup")), onBackup(fixture));
    }

    @ParameterizedTest
    @MethodSource(SINCE_PURGE_FLOORS)
    void shouldHaveEveryKeyWhenTheExportOfAReleaseIsImported(final Release release) throws Exception {
        final Path export = release.unpack(temp).resolve("export.jsonl");
        final byte[] binary = {0, (byte) 0xFF, (byte) 0x80};
        final byte[] binaryKey = {'m', 'o', 'v', 'e', 'd', '/', 0, (byte) 0xFF};
        try (NodeServer node = Commands.oneServer();
                QuorateClient client = connect("quorate://" + node.address())) {
            final String options = Commands.nodeOptions(node.address()) + PATIENT;

            Commands.expect(ExitCode.OK, "import " + options, export);

            assertEquals("Zoë says \"hi\"\n", client.get("moved/text").text());
            assertArrayEquals(binary, client.get(binaryKey).value());
            assertEquals(42, client.atomic().get("moved/counter").number());
            final AtomicValue expiring = client.atomic().get("moved/expiring");
            assertArrayEquals(binary, expiring.bytes());
            assertEquals(Instant.parse("2120-05-06T07:08:09.123Z"), expiring.expiresAt());
            assertEquals(
                    Files.readAllLines(export).stream().sorted().toList(),
                    Commands.expect(ExitCode.OK, "export " + options)
                            .out()
                            .lines()
                            .sorted()
                            .toList());
        }
    }

    @ParameterizedTest
    @MethodSource("io.quorate.system.release.Release#sinceSets")
    void shouldTakeWritesAndRefuseAnOlderBackupWhenAReleaseHasResetTheClock(final Release release) throws Exception {
        final Path reset = release.unpack(temp).resolve("reset");
        final String member = Files.readString(reset.resolve("member.txt")).strip();
        try (NodeServer node = onData(reset).advertise(member).start()) {
            node.awaitReady(START_LIMIT);
            try (QuorateClient client = connect("quorate://" + node.address())) {
                assertEquals("ahead", client.get("plain").text());
                client.put("plain", "today");
                assertEquals("today", client.get("plain").text());
                final AtomicValue value = client.atomic().get("atomic");
                assertEquals("ahead", value.text());
                assertTrue(client.atomic()
                        .replace("atomic", "today", value.version())
                        .applied());
            }
        }
        final String refusal = Commands.expect(
                        ExitCode.USAGE, "cluster restore --dry-run", reset.resolve("data"), reset.resolve("before"))
                .err();
        assertTrue(refusal.contains("is from before a 'quorate cluster reset-clock'"), refusal);
    }

    @ParameterizedTest
    @MethodSource(SINCE_WAITING_CHANGES)
    void shouldFinishTheChangeAndKeepTheKeysWhenAReleaseHasLeftItWaiting(final Release release) throws Exception {
        assertWaitingChangeEnds(release, "resume", 2);
    }

    @ParameterizedTest
    @MethodSource(SINCE_WAITING_CHANGES)
    void shouldTakeTheChangeBackWhenAReleaseHasLeftItWaiting(final Release release) throws Exception {
        assertWaitingChangeEnds(release, "rollback", 1);
    }

    /** Ends what {@code waiting_change} of packaging/dist/make-fixtures has begun. */
    private void assertWaitingChangeEnds(final Release release, final String command, final int weight)
            throws Exception {
        final Path waiting = release.unpack(temp).resolve("waiting");
        final String member = Files.readString(waiting.resolve("member.txt")).strip();
        final Path ringFile = waiting.resolve("ring.json");
        try (NodeServer node = onData(waiting).advertise(member).start()) {
            node.awaitReady(START_LIMIT);
            final String options = " --target " + node.address() + " --ring";
            final String status = Commands.expect(ExitCode.OK, "cluster status" + options, "file:" + ringFile)
                    .out();
            assertTrue(status.contains("weight of " + member + " from 1 to 2, with nothing published"), status);

            Commands.expect(ExitCode.OK, "cluster " + command + options, "file:" + ringFile);

            final String ring = Files.readString(ringFile);
            assertTrue(ring.contains("\"weight\": " + weight) && !ring.contains("formerMembers"), ring);
            assertFalse(Files.exists(waiting.resolve("ring.json.waiting")));
            assertEquals("kept", get(ExitCode.OK, node.address(), "before-change"));
        }
    }

    @Test
    void shouldNameTheStepAndThenServeAtomicKeysWhenAFolderIsOfReleaseTwo() throws Exception {
        final Path fixture = Release.withStoredData().get(0).unpack(temp);
        final Path properties = fixture.resolve("data/store.properties");
        try (NodeServer node = onData(fixture).start()) {
            node.awaitReady(START_LIMIT);
            try (QuorateClient client = connect("quorate://" + node.address())) {
                final String refusal = assertThrows(UnsupportedException.class, () -> client.atomic()
                                .put("key", ""))
                        .getMessage();
                assertTrue(refusal.contains("restart one with --atomic"), refusal);
            }
        }
        assertTrue(Files.readAllLines(properties).contains("format=1"));

        try (NodeServer node = onData(fixture).atomicKeys(true).start()) {
            node.awaitReady(START_LIMIT);
            try (QuorateClient client = connect("quorate://" + node.address())) {
                assertTrue(client.atomic().putIfAbsent("key", "atomic").applied());
            }
        }
        assertTrue(Files.readAllLines(properties).contains("format=2"));
    }

    /** In this fixture, release 2 has stored the key in {@code stored}. In copies of that, release 3 has run, or release 2 has deleted the key. */
    @Test
    void shouldNameAKeyAndRefuseToHideItWhenItsNameIsNowReserved() throws Exception {
        final Path fixture = new Release("reserved-names").unpack(temp);
        final String key = HexFormat.of().formatHex(AtomicNames.stateOf(new byte[] {'k'}));
        final Path stored = fixture.resolve("stored");

        final Exception refusal =
                assertThrows(NodeStartException.class, () -> alone(stored).start());
        assertTrue(String.valueOf(refusal.getMessage()).contains(key), refusal::toString);
        assertNames(key, Commands.expect(ExitCode.USAGE, "cluster restore --dry-run", stored));
        assertNames(key, Commands.expect(ExitCode.OK, "cluster restore --dry-run --accept-loss", stored));

        final Path deleted = fixture.resolve("deleted");
        assertNames("0 values and 0 tombstones", Commands.expect(ExitCode.OK, "cluster restore --dry-run", deleted));
        for (final Path data : List.of(fixture.resolve("hidden"), deleted)) {
            try (NodeServer node = alone(data).start()) {
                node.awaitReady(START_LIMIT);
            }
        }
        assertNames("0 keys", Commands.expect(ExitCode.OK, "node check --data", deleted));
    }

    private static void assertNames(final String text, final Cli.Result result) {
        assertTrue((result.out() + result.err()).contains(text), result::toString);
    }

    private static NodeServerBuilder alone(final Path data) {
        return NodeServer.builder()
                .listen("127.0.0.1:0")
                .advertise("fixture.invalid:7001")
                .placement(RingConfig.DEFAULT.withReplicationFactor(1))
                .data(data)
                .warmup(Duration.ZERO);
    }

    /** The builder that {@code quorate node} fills in too. */
    private static NodeServerBuilder onData(final Path fixture) {
        return NodeServer.builder()
                .listen("127.0.0.1:0")
                .advertise("fixture.invalid:7001")
                .placement(RingConfig.DEFAULT.withReplicationFactor(1))
                .ring("file:" + fixture.resolve("ring.json"))
                .data(fixture.resolve("data"))
                .warmup(Duration.ZERO);
    }

    /** Accepts the loss at once, since no other replica has what was written after the backup. */
    private static NodeServerBuilder onBackup(final Path fixture) {
        return onData(fixture)
                .data(fixture.resolve("backup"))
                .syncOptions(new SyncOptions(0, SyncOptions.defaultBytesPerSecond(), 0));
    }

    private static QuorateClient connect(final String url) {
        return QuorateClient.connect(url + "?timeout=20s&dial-timeout=20s");
    }

    private static void checkFloor(final PurgeFloor floor, final NodeServerBuilder builder) throws Exception {
        // A node that keeps all tombstones neither raises the floor nor refuses ballots by age, so the date plays no
        // part.
        try (NodeServer node = builder.tombstoneGrace(Duration.ZERO).start()) {
            node.awaitReady(START_LIMIT);
            floor.checkInForce(node.node());
        }
    }

    private static void checkKeys(final Release release, final Path fixture, final String address) throws IOException {
        for (final String record : Files.readAllLines(fixture.resolve("records.txt"))) {
            final String[] keyAndValue = record.split(" ", 2);
            assertEquals(keyAndValue[1], get(ExitCode.OK, address, keyAndValue[0]));
        }
        get(ExitCode.FAILED, address, "greeting");
        if (release.isSincePurgeFloors()) {
            for (final String key : PurgeFloor.PURGED_KEYS) {
                Commands.expect(ExitCode.FAILED, "atomic get " + Commands.nodeOptions(address) + PATIENT, key);
            }
        }
        Commands.expect(ExitCode.OK, "verify" + PATIENT + " --target " + address, fixture.resolve("run"));
    }

    /** Reads and changes what {@code atomic_keys} of packaging/dist/make-fixtures has written. */
    private static void checkAtomicKeys(final Release release, final Path recorded, final String url) throws Exception {
        if (!release.isSinceAtomicKeys()) {
            return;
        }
        try (QuorateClient client = connect(url)) {
            if (release.isSinceLeaseQueues()) {
                LocksAndSessions.check(client, recorded);
            }
            final AtomicKeys keys = client.atomic();
            if (release.isSincePurgeFloors()) {
                LocksAndSessions.checkCustomSession(client, recorded);
            }
            if (release.isSinceSets()) {
                SetsAndCaches.check(client, recorded);
            }
            if (release.isSinceLimiters()) {
                LimiterWindows.check(client, recorded);
            }
            for (final String key : List.of("owner", "held-lease")) {
                final AtomicValue value = keys.get(key);
                assertEquals(
                        Files.readAllLines(recorded.resolve(key + ".txt")),
                        List.of(String.valueOf(value.version()), String.valueOf(value.text())));
            }
            assertFalse(keys.putIfAbsent("owner", "bob").applied());
            assertTrue(keys.replace("owner", "eve", keys.get("owner").version()).applied());
            assertEquals(2, keys.increment("counter", 1).value().number());
            assertFalse(keys.get("deleted").found());
            assertFalse(keys.get("expired").found());

            // The release has renewed this one for a century.
            assertEquals(Optional.empty(), keys.acquire("held-lease", LEASE_TTL, Duration.ZERO));
            assertThrows(ValidationException.class, () -> keys.delete("held-lease"));
            keys.set("held-lease", "no lease");
            keys.delete("held-lease");
            for (final String name : List.of("held-lease", "lapsed-lease")) {
                final long token = Long.parseLong(
                        Files.readString(recorded.resolve(name + ".token")).strip());
                try (Lease next = keys.acquire(name, LEASE_TTL, Duration.ZERO).orElseThrow()) {
                    assertTrue(next.token() > token, () -> next + " does not fence off " + token);
                }
            }
        }
    }

    private static String get(final int exitCode, final String address, final String key) {
        return Commands.expect(exitCode, "get " + Commands.nodeOptions(address) + PATIENT, key)
                .out()
                .strip();
    }
}
