package io.quorate.cli.internal.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.cli.Quorate;
import io.quorate.cli.TestNodes;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.redis.internal.TestRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The whole command line against Redis servers. */
@Timeout(180)
class RedisCommandsTest {
    private static final int SERVERS = 3;
    private static final String FORGETFUL = "--durability=forgetful";

    private final List<TestRedis> servers = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        servers.forEach(TestRedis::close);
    }

    private String start(final String... options) {
        for (int i = 0; i < SERVERS; i++) {
            servers.add(TestRedis.start(options));
        }
        return servers.stream().map(TestRedis::address).collect(Collectors.joining(","));
    }

    private static Cli.Result run(final String command, final String target, final String... more) {
        final List<String> arguments = new ArrayList<>(
                List.of(command, "--transport=redis", "--target=" + target, "--dial-timeout=20s", "--timeout=20s"));
        arguments.addAll(List.of(more));
        return Cli.run(arguments.toArray(String[]::new));
    }

    private static void succeed(final Cli.Result result, final String told) {
        assertEquals(ExitCode.OK, result.exitCode(), result.toString());
        assertTrue(result.out().contains(told), result.toString());
    }

    private static void fail(final int exitCode, final Cli.Result result, final String told) {
        assertEquals(exitCode, result.exitCode(), result.toString());
        assertTrue(result.err().contains(told), result.toString());
    }

    @Tag("slow")
    @Test
    @Tag("full")
    void shouldDoEverythingWhenServersWereMadeMembers() {
        final String all = start();
        fail(ExitCode.CANNOT_CONNECT, run("get", all, "user/1"), "quorate redis init");

        succeed(Cli.run("redis", "init", FORGETFUL, "--target=" + all), "loses its vote when it restarts");
        succeed(Cli.run("redis", "init", "--target=" + all), "a member");
        succeed(run("put", all, "user/1", "Ada"), "before: nothing");
        succeed(run("get", servers.get(1).address(), "user/1"), "Ada");

        final String out = folder.resolve("run").toString();
        final Cli.Result load =
                run("run", all, "--rate=20", "--duration=1s", "--keys=50", "--mix=get=50,put=50", "--out=" + out);
        // On a busy machine, the load may start late.
        assertTrue(List.of(ExitCode.OK, ExitCode.RATE_NOT_HELD).contains(load.exitCode()), load.toString());
        succeed(Cli.run("verify", out, "--dial-timeout=20s"), "keys read back");

        servers.get(2).run("FLUSHALL");
        final Cli.Result ring = Cli.run("ring", "--transport=redis", "--target=" + all);
        succeed(ring, servers.get(2).address() + "  down: cannot be a replica: it has lost");
        succeed(ring, "problem  node " + servers.get(2).address());
        succeed(Cli.run("redis", "rebuild", "--target=" + servers.get(0).address()), "has its vote again");
        succeed(
                Cli.run("ring", "--transport=redis", "--target=" + all),
                servers.get(2).address() + "  up");
        succeed(Cli.run("redis", "rebuild", "--target=" + all), "nothing to do");
        succeed(run("delete", all, "user/1"), "before: 3 bytes");
    }

    @Test
    @Tag("slow")
    void shouldNeedNoOptionTwiceWhenTheServersHaveRecordedIt() {
        final String all = start();
        final String target = "--target=" + all;
        fail(ExitCode.USAGE, Cli.run("redis", "init", target, "--write-quorum=4"), "--write-quorum=4 must be 1 to");
        succeed(Cli.run("redis", "init", FORGETFUL, target, "--redis-prefix=app:", "--write-quorum=3"), "a member");
        succeed(run("put", all, "--write-quorum=3", "k", "precious"), "put version");
        succeed(Cli.run("redis", "configure", target), "key prefix: app:");
        succeed(Cli.run("redis", "configure", target, "--write-quorum=1"), "smallest write quorum: 1");
        servers.get(0).run("FLUSHALL");

        fail(ExitCode.CANNOT_CONNECT, Cli.run("redis", "rebuild", target), "add --accept-loss");
        succeed(Cli.run("redis", "rebuild", target, "--accept-loss"), "has its vote again");

        assertEquals("1", servers.get(0).run("EXISTS", "app:k"));
        succeed(run("get", all, "k"), "precious");
    }

    @Test
    @Tag("slow")
    void shouldCountAndSweepWhenAtomicKeysWereTurnedOn() {
        final String target = "--target=" + start();
        final String[] increment = {
            "atomic", "increment", "--transport=redis", target, "--timeout=20s", "--ttl=1ms", "k"
        };
        succeed(Cli.run("redis", "init", FORGETFUL, target), "a member");
        succeed(Cli.run("redis", "configure", target), "atomic keys: on");
        // As an older release leaves them.
        servers.forEach(server -> server.run("DEL", "quorate.atomic"));
        fail(ExitCode.FAILED, Cli.run(increment), "quorate redis configure --atomic");

        succeed(Cli.run("redis", "configure", target, "--atomic"), "atomic keys: on");
        succeed(Cli.run(increment), "1");
        fail(ExitCode.CANNOT_CONNECT, Cli.run("redis", "sweep", target, "--vnodes=3"), "different settings");
        succeed(Cli.run("redis", "sweep", target), "expired values freed: 1");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldKeepSweepingUntilASignalWhenServersComeAndGo() throws Exception {
        final String target = "--target=" + start("--appendonly", "yes", "--appendfsync", "always");
        succeed(Cli.run("redis", "init", FORGETFUL, target), "a member");
        fail(ExitCode.USAGE, Cli.run("redis", "sweep", target, "--every=0s"), "must be above 0");
        servers.forEach(TestRedis::kill);

        try (Program sweeper =
                Program.startClass(folder, "-Xshare:auto", Quorate.class, "redis", "sweep", target, "--every=50ms")) {
            sweeper.awaitErr("the next sweep is in 0.05s");
            servers.forEach(TestRedis::restart);
            sweeper.awaitOut("(?s)records deleted: 0.*records deleted: 0");
            servers.get(0).pause();
            sweeper.signal("TERM");
            succeed(sweeper.end(), "expired values freed: 0");
        }
    }

    /** The refusal of a duplicate shows the port, and nothing is dialled. */
    @Test
    void shouldTakeTheUsualPortWhenAServerHasNone() {
        final String twice = "a.invalid,a.invalid:6379";
        fail(ExitCode.USAGE, Cli.run("redis", "init", "--target=" + twice), "twice");
        fail(ExitCode.USAGE, run("get", twice, "k"), "twice");
        fail(ExitCode.USAGE, run("run", twice), "twice");
        fail(ExitCode.USAGE, Cli.run("get", "--target=" + twice, "k"), "has no port");
    }

    @Test
    @Tag("slow")
    void shouldNameTheFixWhenAServerCannotBeUsed() {
        refuse("cluster-enabled no", "--cluster-enabled", "yes");
        refuse("set maxmemory-policy noeviction", "--maxmemory", "100mb", "--maxmemory-policy", "allkeys-lru");
        refuse("--redis-password-file", "--requirepass", "secret");
        final TestRedis primary = TestRedis.start();
        servers.add(primary);
        refuse("give the address of its primary", "--replicaof", "127.0.0.1", "" + primary.port());
        primary.run("RPUSH", "quorate.id", "x");
        for (final Cli.Result result : both(primary)) {
            fail(ExitCode.CANNOT_CONNECT, result, "delete");
        }
    }

    private void refuse(final String fix, final String... options) {
        try (TestRedis server = TestRedis.start(options)) {
            for (final Cli.Result result : both(server)) {
                fail(ExitCode.CANNOT_CONNECT, result, fix);
            }
        }
    }

    private static List<Cli.Result> both(final TestRedis server) {
        return List.of(run("get", server.address(), "k"), Cli.run("redis", "init", "--target=" + server.address()));
    }

    @Test
    @Tag("slow")
    void shouldLogInWhenServersWantAPassword() throws IOException {
        final String all = start("--requirepass", "secret word");
        final Path right = Files.writeString(folder.resolve("right"), "secret word\n");
        final Path wrong = Files.writeString(folder.resolve("wrong"), "secret");

        fail(
                ExitCode.CANNOT_CONNECT,
                Cli.run("redis", "init", "--target=" + all, "--redis-password-file=" + wrong),
                "check both");
        succeed(Cli.run("redis", "init", FORGETFUL, "--target=" + all, "--redis-password-file=" + right), "a member");
        succeed(run("put", all, "--redis-password-file=" + right, "k", "v"), "put version");
        fail(ExitCode.CANNOT_CONNECT, run("get", all, "--redis-password-file=" + wrong, "k"), "check both");
    }

    @Test
    @Tag("slow")
    void shouldBeginNoClusterWhenServersForget() {
        final String target = "--target=" + start();

        fail(ExitCode.CANNOT_CONNECT, Cli.run("redis", "init", target), "or accept the risk with --durability=");

        servers.forEach(server -> assertEquals("0", server.run("DBSIZE")));
        succeed(Cli.run("redis", "init", FORGETFUL, target), "a member");
    }

    @Test
    @Tag("slow")
    void shouldTakeNoServerThatForgetsWhenAllMembersAreDurable() {
        final String target = "--target=" + start("--appendonly", "yes", "--appendfsync", "always");
        succeed(Cli.run("redis", "init", target), "a member");
        servers.add(TestRedis.start());
        final String spare = servers.get(SERVERS).address();
        final String replace = "--replace=" + servers.get(0).address() + "=" + spare;

        fail(ExitCode.CANNOT_CONNECT, Cli.run("redis", "add", target, spare), "--durability=");
        fail(ExitCode.CANNOT_CONNECT, Cli.run("redis", "rebuild", target, replace), "--durability=");

        succeed(Cli.run("redis", "add", FORGETFUL, target, spare), "a member");
    }

    @Test
    @Tag("slow")
    void shouldRefuseLinearizablePutsWhenServersForget() {
        final String all = start();
        fail(
                ExitCode.CANNOT_CONNECT,
                Cli.run("redis", "init", "--linearizable-puts", "--target=" + all),
                "or accept the risk with --durability=");
        succeed(
                Cli.run("redis", "init", "--linearizable-puts", "--durability=forgetful", "--target=" + all),
                "a member");
        fail(ExitCode.CANNOT_CONNECT, run("get", all, "k"), "--consistency");
        succeed(run("put", all, "--consistency=linearizable", "k", "v"), "put version");
    }

    @Test
    @Tag("slow")
    void shouldTellOneKindOfServerFromTheOther() throws IOException {
        final String all = start();
        succeed(Cli.run("redis", "init", FORGETFUL, "--target=" + all), "a member");
        try (TestNodes nodes = TestNodes.start(1)) {
            final String node = nodes.address(0);
            fail(ExitCode.CANNOT_CONNECT, run("get", node, "k"), "no server could be reached: " + node);
            fail(ExitCode.CANNOT_CONNECT, Cli.run("get", "--target=" + all, "--dial-timeout=2s", "k"), "no ");
        }
    }

    @Test
    void shouldRefuseOptionsThatWouldDoNothing() {
        fail(ExitCode.USAGE, Cli.run("get", "--target=a:1", "--redis-user=ann", "k"), "add --transport=redis");
        fail(
                ExitCode.USAGE,
                Cli.run("run", "--transport=redis", "--target=inprocess", "--out=" + folder),
                "--transport=redis needs servers that run already");
        fail(ExitCode.USAGE, Cli.run("redis"), "use init or rebuild");
        fail(
                ExitCode.USAGE,
                Cli.run("redis", "init", "--target=a:1", "--durability=x"),
                "checked, assumed or forgetful");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldKeepAllKeysWhenEveryMemberIsReplacedByCommands() {
        final String[] first = start().split(",", -1);
        final String old = "--target=" + String.join(",", first);
        final String[] all = start().split(",", -1);
        final String url = "quorate+redis://" + all[3] + "?timeout=20s&dial-timeout=20s";
        succeed(Cli.run("redis", "init", FORGETFUL, old, "--vnodes=16"), "a member");
        fail(ExitCode.USAGE, Cli.run("redis", "remove", old, first[0], first[1]), "a quorum needs 2");
        fail(
                ExitCode.USAGE,
                Cli.run("redis", "remove", old, "localhost:" + servers.get(0).port()),
                "use that name");
        succeed(Cli.run("redis", "add", old, all[3]), "epoch 2");
        succeed(Cli.run("redis", "add", old, all[3]), "epoch 2");
        try (QuorateClient client = QuorateClient.connect(url)) {
            for (int key = 0; key < 50; key++) {
                client.put("key" + key, "plain");
                client.atomic().put("key" + key, "atomic");
            }
            servers.get(2).kill();
            fail(ExitCode.CANNOT_CONNECT, Cli.run("redis", "add", old, all[4], all[5]), "add --skip");
            succeed(Cli.run("redis", "add", old, all[4], all[5], "--skip=" + first[2]), "epoch 3");
            succeed(Cli.run("redis", "remove", "--target=" + url, first[0], first[1], first[2]), "epoch 4");
            servers.subList(0, 2).forEach(TestRedis::kill);

            for (int key = 0; key < 50; key++) {
                assertEquals("plain", client.get("key" + key).text());
                assertEquals("atomic", client.atomic().get("key" + key).text());
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldShowItAndStayHealthyWhenAServerIsFull() {
        final String target = "--target=quorate+redis://" + start() + "?dial-timeout=20s";
        succeed(Cli.run("redis", "init", FORGETFUL, target), "a member");
        servers.get(0).run("CONFIG", "SET", "maxmemory", "500kb");

        succeed(Cli.run("ring", target, "--wait-healthy=30s"), "  full: see");
        succeed(Cli.run("ring", target, "--json"), "\"full\":true");
    }
}
