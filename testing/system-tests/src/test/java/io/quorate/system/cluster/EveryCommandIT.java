package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import io.quorate.error.QuorateException;
import io.quorate.testkit.internal.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every command that takes a cluster, from outside its network. Each situation adds a trouble to those before it. */
@Tag("slow")
@Timeout(1_500)
@EnabledOnOs(OS.LINUX)
final class EveryCommandIT {

    private enum Situation {
        FORWARDED_PORTS,
        FOREIGN_CLUSTER_AT_THE_NAMES,
        OUTDATED_URL,
        ONE_MEMBER_DOWN,
        NO_QUORUM
    }

    /** The last situation in which a command works. In later ones it has to name the cause. */
    private record Row(String command, String arguments, Situation worksUpTo, String shows) {}

    private static final Situation ALL = Situation.OUTDATED_URL;
    private static final Situation QUORUM = Situation.ONE_MEMBER_DOWN;
    private static final Situation ANY = Situation.NO_QUORUM;
    private static final String LOAD = "--keys=10 --warmup=0s --out={out} ";

    private static final List<Row> ON_BOTH = List.of(
            new Row("ring", "", ANY, "up, reached at"),
            new Row("put", "user/1 Ada", QUORUM, "put version"),
            new Row("get", "user/1", QUORUM, "Ada"),
            new Row("watch", "--count=1 user/1", QUORUM, "Ada"),
            new Row("keys", "", QUORUM, "user/1"),
            new Row("export", "user/", QUORUM, "Ada"),
            new Row("import", "--overwrite {temp}/file.jsonl", QUORUM, "wrote 1 key"),
            new Row("delete", "--prefix=junk/ --yes", QUORUM, "deleted 1 plain key"),
            new Row("purge", "user/1", ALL, "no version from the future"),
            new Row("atomic put", "n 41", QUORUM, "version"),
            new Row("atomic increment", "n", QUORUM, "42"),
            new Row("atomic get", "n", QUORUM, "42"),
            new Row("atomic delete", "n", QUORUM, "2 bytes"),
            new Row("atomic set", "--ttl=25h code/1 4711", QUORUM, "version"),
            new Row("atomic shorten-ttl", "--prefix=code/ --by=24h --yes", QUORUM, "shortened 1 TTL"),
            new Row("lock", "--wait=2s job -- true", QUORUM, ""),
            new Row("load", "--keys=10 --out={out}", QUORUM, "10 keys"),
            new Row("run", LOAD + "--rate=20 --duration=500ms", QUORUM, "result"),
            new Row("verify", "{temp}/last-run", QUORUM, "keys"),
            new Row("clean", "--any-load {temp}/last-run", QUORUM, "keys"));

    private static final List<Row> ON_NODES = List.of(
            new Row("sweep", LOAD + "--rates=20 --duration=1s --settle=1s", QUORUM, "loads: "),
            new Row(
                    "search",
                    LOAD + "--slo=p50<5s --from=40 --max=40 --probe=1s --settle=1s --confirm=1x1s",
                    QUORUM,
                    "loads: "),
            new Row("top", "--duration=200ms", ANY, " of \\d nodes"),
            new Row("doctor", "--hiccup=1ms", Situation.FOREIGN_CLUSTER_AT_THE_NAMES, "node +localhost"),
            new Row(
                    "cluster restore",
                    "--accept-mixed-data --accept-loss --doubtful-keys=keep --checkpoint={out} {temp}/backup",
                    ALL,
                    "restored"),
            new Row("cluster reset-clock", "--yes", ALL, "nothing was changed"),
            new Row("cluster status", "{ring}", ALL, "up, epoch"),
            new Row("cluster repair", "{ring}", ALL, "had missed"),
            new Row("cluster compact", "", ALL, "no member's files have"),
            new Row("cluster add", "{ring} --zone=zone-{number} {3}", ALL, "4 members"),
            new Row("cluster remove", "{ring} {2}", ALL, "3 members"),
            new Row("cluster replace", "{ring} {3} {2}", ALL, "3 members"),
            new Row("cluster reweight", "{ring} {0} {number}", ALL, "3 members"),
            new Row("cluster rezone", "{ring} zone-{number} {0}", ALL, "3 members"),
            new Row("cluster resume", "{ring}", ANY, "no change is under way"),
            new Row("cluster rollback", "{ring}", ANY, "no change is under way"));

    private static final List<Row> ON_REDIS = List.of(
            new Row("redis init", "", ANY, "it has the data of the member|refused"),
            new Row("redis configure", "", ALL, "history"),
            new Row("redis sweep", "", ALL, "freed"),
            new Row("redis rebuild", "", ALL, "every server has its vote"),
            new Row("redis add", "--forward={3}={spare} --zone=zone-{number} {3}", ALL, "has the members"),
            new Row("redis rezone", "zone-{number} {0} {1}", ALL, "has the members"),
            new Row("redis remove", "{3}", ALL, "has the members"));

    /** These report their result by an exit code other than 0, as a load does on a busy machine. */
    private static final Set<String> MAY_FAIL = Set.of("purge", "redis init", "run", "sweep", "search");

    @TempDir
    private Path temp;

    private final String deadAddress = "127.0.0.1:" + Ports.take();
    private final List<String> faults = new ArrayList<>();
    private DistantCluster cluster;

    @Test
    void shouldHaveARowWhenACommandTakesACluster() {
        final Set<String> commands =
                Cli.commands(spec -> spec.findOption("--target") != null || spec.findOption("--ring") != null);
        // One is a member, and the other talks only to the ring's source.
        commands.removeAll(List.of("node", "cluster init"));

        assertEquals(
                commands,
                Stream.of(ON_BOTH, ON_NODES, ON_REDIS)
                        .flatMap(List::stream)
                        .map(Row::command)
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    void shouldWorkOrNameTheCauseWhenTheClusterIsDistant(final boolean isRedis) throws Exception {
        Files.writeString(temp.resolve("file.jsonl"), "{\"key\":\"junk/1\",\"value\":\"x\"}\n");
        try (DistantCluster started = isRedis ? new DistantCluster.OfRedis() : new DistantCluster.OfNodes(temp)) {
            cluster = started;
            run("ring --wait-healthy=2m").expect(0, "members  3");
            run("put backed up").expect(0, "version");
            if (!isRedis) {
                Cli.run("node", "backup", "--data=" + temp.resolve("data-0"), temp + "/backup")
                        .expect(0, "");
            }
            Supplier<String> foreign = () -> "";
            for (final Situation situation : Situation.values()) {
                switch (situation) {
                    case FOREIGN_CLUSTER_AT_THE_NAMES -> foreign = startForeign();
                    case ONE_MEMBER_DOWN -> cluster.kill(1);
                    case NO_QUORUM -> {
                        cluster.kill(2);
                        cluster.kill(DistantCluster.SPARE);
                    }
                    default -> {}
                }
                for (final Row row : Stream.concat(ON_BOTH.stream(), (isRedis ? ON_REDIS : ON_NODES).stream())
                        .toList()) {
                    final String before = foreign.get();
                    check(row, situation);
                    assertEquals(before, foreign.get(), () -> row + " has touched the foreign cluster in " + situation);
                }
            }
        }
        assertEquals("", String.join("\n", faults));
    }

    @Test
    void shouldLeaveTheirNamesakesAloneWhenNodesAreReachedByForwardedPorts() throws Exception {
        try (DistantCluster nodes = new DistantCluster.OfNodes(temp)) {
            cluster = nodes;
            run("ring --wait-healthy=2m").expect(0, "members  3");
            final Supplier<String> foreign = startForeign();
            final String before = foreign.get();

            for (final Row row :
                    Stream.concat(ON_BOTH.stream(), ON_NODES.stream()).toList()) {
                if (row.command().matches("ring|top|put|get|export|cluster (reset-clock|repair|compact|add|remove)")) {
                    check(row, Situation.FOREIGN_CLUSTER_AT_THE_NAMES);
                }
            }

            assertEquals(before, foreign.get());
        }
        assertEquals("", String.join("\n", faults));
    }

    @Test
    void shouldServeFromOutsideWhenRedisReplicasRestartOrLoseTheirData() throws Exception {
        try (DistantCluster.OfRedis redis = new DistantCluster.OfRedis()) {
            cluster = redis;
            final Supplier<String> foreign = startForeign();
            final String before = foreign.get();
            run("put user/1 Ada").expect(0, "version");
            redis.kill(1);
            redis.server(1).restart();
            redis.server(2).run("FLUSHALL");

            run("get user/1").expect(0, "Ada");
            assertTrue(run("redis rebuild").toString().contains("--forward " + redis.name(2)));

            run("redis rebuild --forward=" + redis.name(2) + "=" + redis.address(2))
                    .expect(0, "has its vote again");

            run("redis add " + redis.name(3)).expect(3, "--forward " + redis.name(3));
            redis.kill(0);
            run("get user/1").expect(0, "Ada");
            assertEquals(before, foreign.get());
        }
    }

    @Test
    @Tag("full")
    void shouldLeaveNoMarkOnAnotherRedisClusterWhenAllTunnelsBreak() throws Exception {
        try (DistantCluster.OfRedis redis = new DistantCluster.OfRedis()) {
            cluster = redis;
            final Supplier<String> foreign = startForeign();
            final String before = foreign.get();
            try (QuorateClient client =
                    QuorateClient.connect(redis.scheme() + redis.address(0) + "?dial-timeout=20s")) {
                redis.kill(0);
                final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
                // Long enough for several dials of each name.
                while (System.nanoTime() - endNs < 0) {
                    assertThrows(QuorateException.class, () -> client.put("user/1", "Ada"));
                }
            }
            assertEquals(before, foreign.get());
        }
    }

    private Supplier<String> startForeign() throws Exception {
        final Supplier<String> content = cluster.startNamesake();
        Cli.run(
                        "put",
                        "--target=" + cluster.scheme() + cluster.names() + "?write-quorum=3&timeout=20s",
                        "user/of-stranger",
                        "x")
                .expect(0, "version");
        return content;
    }

    private Cli.Result run(final String line) {
        return Cli.run((line + " " + target(Situation.FORWARDED_PORTS, false)).split(" ", -1));
    }

    /** An outdated URL begins with a member that has left, and one that is gone. */
    private String target(final Situation situation, final boolean needsSpare) {
        final boolean isOutdated = situation.compareTo(Situation.OUTDATED_URL) >= 0;
        return "--target=" + cluster.scheme()
                + (isOutdated || needsSpare ? cluster.address(DistantCluster.SPARE) + "," : "")
                + (isOutdated ? deadAddress + "," : "")
                + IntStream.range(0, DistantCluster.SPARE)
                        .mapToObj(cluster::address)
                        .collect(Collectors.joining(","))
                + "?dial-timeout=20s&timeout=" + (situation == Situation.NO_QUORUM ? "300ms" : "10s");
    }

    private void check(final Row row, final Situation situation) throws Exception {
        final Path out = temp.resolve(situation + "-" + row.command().replace(' ', '-'));
        String line = (row.command() + " " + target(situation, row.command().matches(".* (add|remove|replace|rezone)"))
                        + " " + row.arguments())
                .strip()
                .replace("{ring}", "--ring=file:{temp}/ring.json")
                .replace("{temp}", temp.toString())
                .replace("{out}", out.toString())
                .replace("{number}", Integer.toString(situation.ordinal() + 2))
                .replace("{spare}", cluster.address(DistantCluster.SPARE));
        for (int number = 0; number <= DistantCluster.SPARE; number++) {
            line = line.replace("{" + number + "}", cluster.name(number));
        }
        final boolean mustWork = situation.compareTo(row.worksUpTo()) <= 0;
        final long startNs = System.nanoTime();
        if (!mustWork && row.command().matches("watch|cluster (add|remove|replace|reweight|rezone)")) {
            stopOnceItNamesTheCause(line);
            return;
        }
        final Cli.Result result = Cli.run(line.split(" ", -1));
        System.out.println(situation + " " + row.command() + ": " + result.exitCode() + " after "
                + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) + " ms");
        final String said = result.out() + result.err();
        final boolean works = (result.exitCode() == 0 || MAY_FAIL.contains(row.command()))
                && Pattern.compile(row.shows()).matcher(said).find();
        final boolean namesCause = said.contains(situation == Situation.OUTDATED_URL ? deadAddress : cluster.name(1));
        if (!(mustWork ? works : namesCause) || said.contains("\tat ") || said.contains("of-stranger")) {
            faults.add(situation + ": " + line + ": " + result);
        }
        if (row.command().equals("run") && mustWork) {
            Files.deleteIfExists(temp.resolve("last-run"));
            Files.createSymbolicLink(temp.resolve("last-run"), out);
        }
    }

    /** These commands wait for the members to return. */
    private void stopOnceItNamesTheCause(final String line) throws Exception {
        try (Program waiting = Program.start(temp, line.split(" ", -1))) {
            if (line.startsWith("watch")) {
                waiting.awaitErr(cluster.name(1), 30);
            } else {
                waiting.awaitOut(cluster.name(1));
            }
            assertFalse(waiting.hasSaid("\tat "));
        }
        if (line.startsWith("cluster")) {
            run("cluster rollback --ring=file:" + temp.resolve("ring.json")).expect(0, "members");
        }
    }
}
