package io.quorate.system.move;

import static io.quorate.system.move.Imports.CATCH_UP;
import static io.quorate.system.move.Imports.call;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.KeyEntry;
import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.system.NodeServers;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.RedisServers;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.version.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of the keys of one Redis server. */
@Tag("slow")
@Timeout(300)
final class RedisImportIT {
    private static final long SEED = Long.getLong("quorate.seed", System.nanoTime());

    @TempDir
    private Path temp;

    private NodeServers nodes;
    private Imports imports;
    private QuorateClient client;
    private ServerProcess redis;
    private String source;

    @BeforeEach
    void start() throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        nodes = NodeServers.inMemory();
        imports = Imports.into(nodes.target());
        client = QuorateClient.connect(imports.url());
        redis = RedisServers.start(temp);
        source = Imports.urlOf(redis);
    }

    @AfterEach
    void close() throws Exception {
        for (final AutoCloseable open : Arrays.asList(redis, client, nodes)) {
            if (open != null) {
                open.close();
            }
        }
    }

    private String textOf(final String key) {
        return client.atomic().get(key).text();
    }

    @Test
    void shouldKeepBytesTypesAndExpiryWhenItsUserMayOnlyRead() throws Exception {
        final Instant expiry = Instant.now().plusSeconds(600);
        call(
                redis,
                "SET \"\\x00\\xff\\r\\n\" \"\\xc3\\x28\\x00\"",
                "SET empty \"\"",
                "SET visits 41",
                "SET code 4711 PXAT " + expiry.toEpochMilli(),
                "HSET user:17 name \"Zo\\xc3\\xab \\\"<b>\" age 42",
                "RPUSH list b a \"\" b",
                "SADD set 10 9 x",
                "ACL SETUSER reader on >secret ~* +@read +@connection +info");

        imports.run("--rename=user:=users/ " + source.replace("//", "//reader:secret@"))
                .expect(0, "wrote 7 keys\\R");

        assertArrayEquals(
                "\303(\0".getBytes(ISO_8859_1),
                client.atomic().get("\0\377\r\n".getBytes(ISO_8859_1)).bytes());
        assertEquals("", textOf("empty"));
        assertEquals(42, client.atomic().increment("visits", 1).value().number());
        assertTrue(Duration.between(expiry, client.atomic().get("code").expiresAt())
                        .abs()
                        .toMillis()
                < 2_000);
        assertNull(client.atomic().get("visits").expiresAt());
        assertEquals("{\"age\":\"42\",\"name\":\"Zoë \\\"<b>\"}", textOf("users/17"));
        assertEquals("[\"b\",\"a\",\"\",\"b\"]", textOf("list"));
        assertEquals("[\"10\",\"9\",\"x\"]", textOf("set"));
    }

    @Test
    @Tag("full")
    void shouldNameEveryKeyThatItCannotCopyAndReadNoHugeOneWhenNoOptionSkipsThem() throws Exception {
        call(
                redis,
                "SET good 1",
                "ZADD scores 1 a",
                "XADD events * a b",
                "SETRANGE long 1048576 x",
                "EVAL \"for i = 1, 1000000 do redis.call('HSET', 'many', i, 1) end return 1\" 0",
                "EVAL \"return redis.call('HSET', 'wide', 'a', string.rep('x', 50000000))\" 0",
                "RPUSH bytes \"\\xff\"",
                "SET \"\" 1",
                "SET " + "k".repeat(257) + " 1",
                "SET quorate-import 1",
                "SET \"x\\xfftransaction\" 1",
                "SET user:1 first",
                "SET users/1 second",
                "SET forever 1 PXAT 99999999999999999",
                "CONFIG RESETSTAT");
        final String line = "--rename=user:=users/ " + source;

        imports.run("--dry-run --skip=type " + line)
                .expect(1, "(?s)string +2 .*bad name\\) +5 +left out.*hash +2 +left out.*zset +1 +left out");
        for (final String mode : List.of("--dry-run ", "")) {
            final Cli.Result result = imports.run(mode + line)
                    .expect(1, "12 keys cannot be copied.*--skip type,size,binary,expiry,name ");
            assertEquals(
                    12,
                    result.out()
                            .lines()
                            .filter(text -> text.startsWith("cannot copy "))
                            .count(),
                    result.out());
            assertEquals(mode.isEmpty(), client.atomic().get("good").found());
        }

        assertFalse(RedisServers.call(redis, "INFO commandstats").contains("hgetall"));
        assertEquals("first", textOf("users/1"));
        imports.run("--skip=type,size,binary,expiry,name " + line).expect(2, "add --overwrite-newer-writes");
        imports.run("--overwrite-newer-writes --skip=type,size,binary,expiry,name " + line)
                .expect(0, "--skip size leaves out 3 keys");
        imports.run("--verify --skip=type,size,binary,expiry,name " + line).expect(0, "2 keys had the same");
        imports.run("--verify " + line).expect(1, "12 keys cannot be copied");
    }

    @ParameterizedTest
    @Tag("full")
    @ValueSource(booleans = {false, true})
    void shouldFindAndMendEachDifferenceWhenOneIsPlanted(final boolean isPlain) throws Exception {
        client.atomic().put("older", "of another application");
        client.put("older", "of another application");
        Imports.fill(redis, "k", 0, 1_000);
        call(redis, "SET grows small", "HSET hash a 1");
        final String line = (isPlain ? "--plain " : "") + "--skip=size " + source;
        imports.run(line).expect(0, "wrote 1002 keys");
        final Version untouched =
                isPlain ? client.get("k9").version() : client.atomic().get("k9").version();

        final Map<String, String> plants = new TreeMap<>(Map.of(
                "SET k1 other", "k1 kept another value",
                "HSET hash b 2", "hash kept another value",
                "SET new 1", "new existed only in Redis",
                "DEL k2", "k2 existed only in the cluster",
                "SETRANGE grows 2000000 x", "grows existed only in the cluster"));
        if (!isPlain) {
            plants.putAll(
                    Map.of("EXPIRE k3 900", "k3 kept another expiry", "GETEX k3 PERSIST", "k3 kept another expiry"));
        }
        for (final Map.Entry<String, String> plant : plants.entrySet()) {
            call(redis, plant.getKey());
            imports.run("--verify " + line).expect(1, "(?s)" + plant.getValue() + ".*differs from Redis in 1 key\\.");
            imports.run(CATCH_UP + " " + line)
                    .expect(
                            0,
                            plant.getKey().contains("grows")
                                    ? "grows is skipped now, so its old copy got deleted"
                                    : "wrote [01] key");
        }

        imports.run("--verify " + line).expect(0, "1001 keys had the same value and expiry; 1 key stayed");
        assertEquals(
                untouched,
                isPlain ? client.get("k9").version() : client.atomic().get("k9").version());
        assertEquals("of another application", isPlain ? client.get("older").text() : textOf("older"));
    }

    @Test
    @Tag("full")
    void shouldNameTheRightsThatItNeedsWhenItsPrincipalHasAPrefix() throws Exception {
        final TestAuthority authority = TestAuthority.in(temp.resolve("certs"));
        final TestCertificate own = authority.issue(Duration.ofDays(1), "127.0.0.1");
        final GrpcTls tls = new GrpcTls(authority.certificate(), own.certificate(), own.key());
        final Path access =
                Files.writeString(temp.resolve("access"), "narrow.test write prefix=a\nwide.test write list\n");
        call(redis, "SET a 1");
        try (NodeServers guarded = NodeServers.inMemory(
                node -> node.grpc(options -> options.tls(tls).access(access)))) {
            final Imports secure = Imports.into(guarded.target());

            secure.run(loginOf(authority, "narrow.test") + source)
                    .expect(1, "atomic key quorate-import, .*the role write with list, and without a prefix");

            final String line = loginOf(authority, "wide.test") + source;
            secure.run(CATCH_UP + " " + line).expect(0, "wrote 1 key");
            secure.run("--verify " + line).expect(0, "1 key had the same");
        }
    }

    private static String loginOf(final TestAuthority authority, final String name) throws Exception {
        final TestCertificate own = authority.issue(Duration.ofDays(1), name);
        return "--tls-ca=" + authority.certificate() + " --tls-cert=" + own.certificate() + " --tls-key=" + own.key()
                + " ";
    }

    @Test
    void shouldUndoNoWriteWhenACompleteCopyIsRepeatedWithoutTheOption() throws Exception {
        call(redis, "SET token valid", "SET visits 1", "SET taken theirs");
        client.atomic().put("taken", "ours");
        imports.run(source).expect(0, "wrote 2 keys; 1 key kept another value");
        client.atomic().delete("token");
        client.atomic().increment("visits", 1);

        for (final String again :
                List.of(source, "--dry-run " + source, "--match=tok* " + source.replace("127.0.0.1", "localhost"))) {
            imports.run(again).expect(2, "would undo its writes.*add --overwrite-newer-writes");
        }

        assertEquals(
                Arrays.asList(null, "2", "ours"),
                Stream.of("token", "visits", "taken").map(this::textOf).toList());
        imports.run("--overwrite-newer-writes " + source).expect(0, "wrote 3 keys");
    }

    @Test
    @Tag("full")
    void shouldDeleteNoKeyOfAnotherDatabaseWhenBothAreCopied() throws Exception {
        call(redis, "SET a 0", "SET b 2", "MOVE b 2", "SET c 3", "MOVE c 3");
        imports.run(source).expect(0, "database 2 has keys too");
        imports.run("--rename==db2/ " + source + "/2").expect(0, "wrote 1 key");

        imports.run(CATCH_UP + " " + source).expect(0, "wrote 0 keys");
        imports.run("--verify --rename==db2/ " + source + "/2").expect(0, "1 key had the same");
        imports.run(CATCH_UP + " --rename==db2/ --match=typo* " + source + "/2").expect(1, "would delete all");
        try (ServerProcess second = RedisServers.start(temp)) {
            call(second, "SET d 4");
            imports.run("--rename==second/ " + Imports.urlOf(second)).expect(0, "wrote 1 key");
        }
        imports.run(CATCH_UP + " " + source).expect(0, "wrote 0 keys");
        imports.run(source + "/3").expect(0, "wrote 1 key");
        imports.run(CATCH_UP + " " + source).expect(2, "nothing tells whose a key is");
        imports.run(CATCH_UP + " --match=[ac] " + source).expect(2, "leave out --delete-missing");
        imports.run("--overwrite-newer-writes " + source).expect(0, "wrote 0 keys");
        imports.run("--verify " + source).expect(0, "count as no difference");

        assertEquals(
                List.of("0", "2", "3", "4"),
                Stream.of("a", "db2/b", "c", "second/d").map(this::textOf).toList());
    }

    @Test
    @Tag("full")
    void shouldSayWhatToDoWhenTheSourceCannotBeRead() throws Exception {
        call(redis, "SET a 0", "SET b 1 EX 600", "ACL SETUSER narrow on >secret ~b +@read +@connection +info");

        imports.run("--plain " + source).expect(1, "cannot copy b: it has a TTL");
        final Cli.Result narrow =
                imports.run(source.replace("//", "//narrow:secret@")).expect(1, "needs \\+@read on all keys");
        final Cli.Result wrong =
                imports.run(source.replace("//", "//narrow:secretive@")).expect(3, "password");
        imports.run(source + "?replica-reads=true").expect(2, "only for loads");
        imports.run(source.replace("redis:", "redis-cluster:")).expect(3, "use redis://");

        assertFalse((narrow.toString() + wrong).contains("secret"));
        assertFalse(client.atomic().get("a").found());
    }

    @Test
    @Tag("full")
    void shouldEndEqualWhenTheCommandIsKilledAndRedisIsWrittenMeanwhile() throws Exception {
        System.out.println("quorate.seed=" + SEED);
        final int count = 5_000;
        Imports.fill(redis, "k", 0, count);
        final Random random = new Random(SEED);

        for (final String options : List.of("--rate=1000", "--rate=1000", "--rate=1000 " + CATCH_UP)) {
            try (Program command = Program.start(temp, imports.line(options + " " + source))) {
                assertTrue(Poll.withinSeconds(60, () -> {
                    writeAtRandom(random, count);
                    return command.hasSaid("read [1-9][0-9]{2,} keys so far");
                }));
                command.kill();
            }
        }
        final CompletableFuture<Cli.Result> copy = CompletableFuture.supplyAsync(() -> imports.run(source));
        while (!copy.isDone()) {
            writeAtRandom(random, count);
        }
        copy.get().expect(0, "wrote ");

        imports.run(CATCH_UP + " " + source).expect(0, "wrote ");
        imports.run("--verify " + source).expect(0, "");
        try (Stream<KeyEntry> all = client.atomic().scan("k")) {
            assertEquals(Long.parseLong(RedisServers.call(redis, "DBSIZE")), all.count(), "quorate.seed=" + SEED);
        }
    }

    private void writeAtRandom(final Random random, final int count) throws IOException {
        final String key = "k" + random.nextInt(2 * count);
        call(redis, "DEL " + key);
        final List<String> writes =
                List.of("SET %s %d", "SET %s %d EX 3600", "HSET %s field %d", "RPUSH %s %d", "SADD %s %d", "DEL %s %d");
        call(redis, writes.get(random.nextInt(writes.size())).formatted(key, random.nextInt()));
    }
}
