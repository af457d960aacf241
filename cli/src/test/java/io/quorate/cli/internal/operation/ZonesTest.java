package io.quorate.cli.internal.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.redis.internal.TestRedis;
import io.quorate.testkit.internal.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the commands say of zones, and of the failures that a cluster survives. */
@Timeout(180)
final class ZonesTest {

    @TempDir
    private Path temp;

    private final List<Integer> ports = Ports.take(4);
    private final List<TestRedis> servers = new ArrayList<>();

    @AfterEach
    void close() {
        servers.forEach(TestRedis::close);
    }

    /** Even a dry run dials the members. */
    private String onLoopback(final String text) {
        return Pattern.compile("([a-d]):1")
                .matcher(text)
                .replaceAll(name -> "127.0.0.1:" + ports.get(name.group(1).charAt(0) - 'a'));
    }

    private Cli.Result cluster(final String line) {
        return Cli.run(("cluster " + onLoopback(line) + " --ring=file:" + temp.resolve("ring.json")).split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "add --zone=x d:1 | ^$",
                "add --zone=x a:1 | ^$",
                "add a:1 | ^$",
                "replace a:1 d:1 | ^$",
                "add --zone=y a:1 | --zone=y is not applied.*in zone x.*quorate cluster rezone",
                "add --weight=2 a:1 | --weight=2 is not applied.*quorate cluster reweight",
                "replace --zone=y d:1 a:1 | --zone=y is not applied",
                "replace --zone=y a:1 d:1 | about 100.0% of the keys",
                "rezone y a:1 | about 100.0% of the keys",
                "remove a:1 | when one member fails: it leaves 2 members, and a quorum needs 2",
                "reweight --stopped a:1 2 | --stopped has no effect"
            })
    @Tag("slow")
    @Tag("full")
    void shouldWarnOnlyWhenAChangeGivesUpSafetyOrIgnoresAnOption(final String change, final String warning) {
        assertEquals(
                "",
                cluster("init --members=a:1,b:1,c:1 --zones=x,y,z --vnodes=8").err());

        final Cli.Result result = cluster(change + " --dry-run").expect(0, "");

        assertTrue(Pattern.compile(onLoopback(warning)).matcher(result.err()).find(), result::toString);
    }

    @Test
    void shouldRefuseAMemberWithoutAZoneWhenTheClusterHasZones() {
        cluster("init --members=a:1,b:1,c:1 --zones=x,y,z --vnodes=8");

        cluster("add d:1").expect(2, "has no zone, but the cluster has the zones x, y, z.*--zone");
        cluster("add --zones=x, d:1 e:1").expect(2, "has no zone");
        cluster("add --zones=x,y d:1").expect(2, "2 values for 1 members");
    }

    @Test
    void shouldGiveEachMemberItsZoneAndTellItsShareWhenAListIsAdded() {
        cluster("init --members=a:1,b:1,c:1 --zones=x,y,z --vnodes=8");

        final Cli.Result result =
                cluster("add --dry-run --zones=x,y d:1 e:1").expect(0, onLoopback("c:1 will hold about 100.0%"));

        assertEquals(1, result.out().split("will hold about 100.0%", -1).length - 1, result::toString);
        assertEquals("", result.err());
    }

    @Test
    void shouldNameAZoneWhenAChangeBringsANewOne() {
        cluster("init --members=a:1,b:1,c:1 --zones=eu-1a,eu-1b,eu-1c --vnodes=8");

        for (final String change : List.of("add --zone=eu-1A d:1", "rezone eu-1A b:1")) {
            cluster(change + " --dry-run").expect(0, "warning: the zone eu-1A is new, beside eu-1a, eu-1b, eu-1c");
        }
    }

    @Test
    void shouldWarnWhenTheZonesOfANewClusterDifferOnlyByCase() {
        cluster("init --members=a:1,b:1,c:1 --zones=x,X,y").expect(0, "warning: the zones X, x differ only by case");
    }

    @Test
    void shouldWarnWhenANewClusterHasTooFewZones() {
        cluster("init --members=a:1,b:1,c:1 --zones=x,x,y").expect(0, "warning: about 100.0% of the keys");
    }

    @Tag("slow")
    @Test
    @Tag("full")
    void shouldServeEveryKeyWithoutAZoneWhenRedisReplicasFollowTheAdvice() {
        IntStream.range(0, 4).forEach(number -> servers.add(TestRedis.start()));
        final String url = "quorate+redis://"
                + servers.stream().limit(3).map(TestRedis::address).collect(Collectors.joining(",")) + "?timeout=20s";
        final String target = "--target=" + url;
        final String added = servers.get(3).address();
        Cli.run("redis", "init", "--durability=forgetful", target, "--zones=x,y,z")
                .expect(0, "a member");
        Cli.run("redis", "add", target, "--dry-run", added).expect(2, "give it one by --zone");
        Cli.run("ring", target).expect(0, "members  3.*zones    every key survives");
        try (QuorateClient client = QuorateClient.connect(url)) {
            IntStream.range(0, 100).forEach(number -> {
                client.put("k" + number, "plain");
                client.atomic().put("k" + number, "atomic");
            });
        }

        Cli.run("redis", "add", target, added).expect(2, "give it one by --zone");
        Cli.run("redis", "add", target, "--zone=w", added).expect(0, "the zone w is new");
        Cli.run("redis", "add", target, "--zone=x", added).expect(0, "not applied.*quorate redis rezone");
        Cli.run("redis", "rezone", target, "x", "127.0.0.1:1").expect(2, "is not a member");
        assertEquals(
                "",
                Cli.run("redis", "rezone", target, "x", added)
                        .expect(0, "epoch 3")
                        .err());
        Cli.run("ring", target).expect(0, "zone     " + added + "  x.*zones    every key survives");

        servers.get(0).kill();
        servers.get(3).kill();
        try (QuorateClient client = QuorateClient.connect(url)) {
            IntStream.range(0, 100).forEach(number -> {
                assertEquals("plain", client.get("k" + number).text());
                assertEquals("atomic", client.atomic().get("k" + number).text());
            });
        }
        Cli.run("ring", target)
                .expect(0, "zones    about 100.0% of the keys have no quorum, or may lose it.*until these");
        Cli.run("export", target).expect(0, "100 plain keys and 100 atomic keys");
    }
}
