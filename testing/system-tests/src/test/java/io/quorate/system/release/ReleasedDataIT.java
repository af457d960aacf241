package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.AtomicValue;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.internal.net.FreePorts;
import io.quorate.load.cli.Program;
import io.quorate.load.cli.TestNodes;
import io.quorate.load.cli.program.ExitCode;
import io.quorate.redis.TestRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's program serves every key of the data folder, the backup and the Redis server in the fixture of each release. */
@Tag("slow")
class ReleasedDataIT {

    private static final String RELEASES = "io.quorate.system.release.Release#withStoredData";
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
        final String address = freeAddress();
        final String ring = Files.readString(fixture.resolve("ring.json"));
        Commands.expect(ExitCode.OK, "node check --data", fixture.resolve("data"));

        try (Program node = start(fixture, address, "--data=data")) {
            node.awaitOut("listening on ");
            node.awaitErr(" votes: ");

            checkKeys(fixture, address);
            checkAtomicKeys(release, fixture.resolve("atomic"), "quorate://" + address);
            // The release was killed with this write in its log only.
            assertEquals("kept", get(ExitCode.OK, address, "after-backup"));
            node.kill();
        }
        assertEquals(ring, Files.readString(fixture.resolve("ring.json")), "the release must still be able to read it");
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void shouldServeEveryKeyWhenANodeStartsOnTheBackupOfARelease(final Release release) throws Exception {
        final Path fixture = release.unpack(temp);
        final String address = freeAddress();
        Commands.expect(ExitCode.OK, "node check --data", fixture.resolve("backup"));

        // No other replica has what was written after the backup.
        try (Program node = start(fixture, address, "--data=./backup", "--accept-loss")) {
            node.awaitOut("listening on ");
            node.awaitErr(" votes: ");

            checkKeys(fixture, address);
            checkAtomicKeys(release, fixture.resolve("atomic"), "quorate://" + address);
            get(ExitCode.FAILED, address, "after-backup");
            node.kill();
        }
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void shouldServeEveryKeyWhenTheBackupOfAReleaseIsRestoredIntoAnotherCluster(final Release release)
            throws Exception {
        final Path fixture = release.unpack(temp);
        try (TestNodes node = Commands.oneNode()) {
            Commands.expect(
                    ExitCode.OK,
                    "cluster restore --target " + node.target() + " --checkpoint",
                    temp.resolve("checkpoint"),
                    fixture.resolve("backup"));

            checkKeys(fixture, node.target());
            checkAtomicKeys(release, fixture.resolve("atomic"), "quorate://" + node.target());
        }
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

    private static String freeAddress() throws IOException {
        return "127.0.0.1:" + FreePorts.find("127.0.0.1", 1).get(0);
    }

    private static Program start(final Path fixture, final String address, final String... more) throws IOException {
        final List<String> args = new ArrayList<>(List.of(
                "node",
                "--listen=" + address,
                "--advertise=fixture.invalid:7001",
                "--replication-factor=1",
                "--ring=file:ring.json"));
        args.addAll(List.of(more));
        return Program.start(fixture, args.toArray(String[]::new));
    }

    private static void checkKeys(final Path fixture, final String address) throws IOException {
        for (final String record : Files.readAllLines(fixture.resolve("records.txt"))) {
            final String[] keyAndValue = record.split(" ", 2);
            assertEquals(keyAndValue[1], get(ExitCode.OK, address, keyAndValue[0]));
        }
        get(ExitCode.FAILED, address, "greeting");
        Commands.expect(ExitCode.OK, "verify" + PATIENT + " --target " + address, fixture.resolve("run"));
    }

    /** Reads and changes what {@code atomic_keys} of packaging/dist/make-fixtures has written. */
    private static void checkAtomicKeys(final Release release, final Path recorded, final String url) throws Exception {
        if (!release.isSinceAtomicKeys()) {
            return;
        }
        try (QuorateClient client = QuorateClient.connect(url + "?timeout=20s&dial-timeout=20s")) {
            if (release.isSinceLeaseQueues()) {
                LocksAndSessions.check(client, recorded);
            }
            final AtomicKeys keys = client.atomic();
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
