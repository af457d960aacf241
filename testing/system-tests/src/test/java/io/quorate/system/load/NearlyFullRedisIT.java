package io.quorate.system.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.TestRedis;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Random loads on a Redis cache that holds an application's keys. */
@Tag("slow")
@Timeout(1_200)
@Tag("full")
class NearlyFullRedisIT {
    private static final int LOADS = Integer.getInteger("quorate.guard.loads", 20);
    private static final int FOREIGN_KEYS = 5_000;
    private static final int AMPLE_BYTES = 900_000_000;

    @TempDir
    private Path temp;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLoseNoForeignKeyAndStopOnlyWhenRoomIsShort(final boolean isAmple) throws Exception {
        final long first = Long.getLong("quorate.seed", 88);
        int measured = 0;
        for (long seed = first; seed < first + LOADS; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            try (TestRedis redis = TestRedis.start("--maxmemory-policy", "allkeys-lru")) {
                final String load = loadOf(random) + " --seed=" + seed + " --target=redis://" + redis.address()
                        + "?connections=" + pick(random, "1", "1", "4", "16");
                final int room = isAmple ? AMPLE_BYTES : 1_500_000 << random.nextInt(5);
                fill(redis, room);

                final Cli.Result result =
                        Cli.run((load + " --warmup=0s --duration=700ms --timeout=30s --progress=off --plugin-path="
                                        + PluginRun.plugin("redis") + " --out=" + temp.resolve("run" + seed))
                                .split(" ", -1));

                final String told = "seed " + seed + ", " + room + " bytes free: " + load;
                System.out.println(
                        told + ": " + result.out().lines().findFirst().orElse("exit code " + result.exitCode()));
                assertEquals("0", RedisInfo.parse(redis.run("INFO")).field("evicted_keys"), () -> told + "\n" + result);
                final boolean isStopped = result.toString().contains("--allow-overflow");
                assertTrue(isStopped ? !isAmple : result.out().contains("result: "), () -> told + "\n" + result);
                measured += result.out().contains("result: ") ? 1 : 0;
            }
        }
        assertTrue(measured > LOADS / 3, "only " + measured + " loads were run");
    }

    /** With this seed, two long values come in quick succession. */
    @ParameterizedTest
    @CsvSource({"4000000, --keys=200, true", "12000000, --keys=200, false", "12000000, --keys=200 --no-preload, false"})
    void shouldLoseNoForeignKeyWhenLongValuesReplaceShortOnes(
            final int room, final String options, final boolean isStopped) throws Exception {
        try (TestRedis redis = TestRedis.start("--maxmemory-policy", "allkeys-lru")) {
            fill(redis, room);
            final Cli.Result result = Cli.run(
                    ("run " + options + " --closed=32 --ops=10k --seed=3 --warmup=0s --timeout=30s --progress=off"
                                    + " --value-size=list:1000*999,1000000*1 --target=redis://" + redis.address()
                                    + " --plugin-path=" + PluginRun.plugin("redis") + " --out=" + temp.resolve("run"))
                            .split(" ", -1));
            assertEquals("0", RedisInfo.parse(redis.run("INFO")).field("evicted_keys"), result::toString);
            assertTrue(
                    result.out().contains(isStopped ? "stopped before a server was full" : "10,000 of 10,000"),
                    result::toString);
        }
    }

    @Test
    void shouldLoseNoForeignKeyWhenManyClientsSendLongValues() throws Exception {
        try (TestRedis redis = TestRedis.start("--maxmemory-policy", "allkeys-lru")) {
            fill(redis, 30_000_000);
            final Cli.Result result =
                    Cli.run(("run --keys=1000 --clients=32 --duration=3s --rate=2k --mix=get=1,put=1 --seed=3"
                                    + " --warmup=0s --timeout=30s --progress=off --value-size=list:1000*99,1000000*1 --target=redis://"
                                    + redis.address() + " --plugin-path=" + PluginRun.plugin("redis") + " --out="
                                    + temp.resolve("run"))
                            .split(" ", -1));
            assertTrue(result.out().contains("result:"), result::toString);
            assertEquals("0", RedisInfo.parse(redis.run("INFO")).field("evicted_keys"), result::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"get=1,put=1", "get=1,put=1,delete=1,increment=1"})
    void shouldRunWhenItHasTheAdvisedNumberOfClients(final String mix) throws Exception {
        try (TestRedis redis = TestRedis.start("--maxmemory-policy", "allkeys-lru")) {
            fill(redis, 1_000_000);
            final Cli.Result refused = runClients(redis, mix, "100");
            final Matcher advice = Pattern.compile("use at most (\\d+)").matcher(refused.err());
            assertTrue(advice.find(), refused::toString);

            final Cli.Result result = runClients(redis, mix, advice.group(1));
            assertTrue(result.out().contains("2,000 of 2,000"), result::toString);
            assertEquals("0", RedisInfo.parse(redis.run("INFO")).field("evicted_keys"), result::toString);
        }
    }

    @Test
    void shouldRunWhenConnectionsTakeMostOfTheRoom() throws Exception {
        try (TestRedis redis = TestRedis.start("--maxmemory-policy", "allkeys-lru")) {
            fill(redis, 1_000_000);
            final Cli.Result result = runClients(redis, "get=1,put=1", "20");
            assertTrue(result.out().contains("2,000 of 2,000"), result::toString);
        }
    }

    private Cli.Result runClients(final TestRedis redis, final String mix, final String clients) throws Exception {
        return Cli.run(("run --keys=100 --ops=2k --warmup=0s --timeout=30s --progress=off --mix=" + mix + " --clients="
                        + clients
                        + " --closed=" + clients + " --target=redis://" + redis.address() + " --plugin-path="
                        + PluginRun.plugin("redis") + " --out=" + temp.resolve(clients))
                .split(" ", -1));
    }

    private static void fill(final TestRedis redis, final int room) throws Exception {
        redis.run(
                "EVAL",
                "for i = 1, " + FOREIGN_KEYS + " do redis.call('SET', 'app:' .. i, string.rep('x', 1000)) end return 1",
                "0");
        redis.run(
                "CONFIG",
                "SET",
                "maxmemory",
                Long.toString(RedisInfo.parse(redis.run("INFO")).usedBytes() + room));
    }

    private static String loadOf(final SplittableRandom random) {
        final String mix = pick(
                random,
                "get=1",
                "mget:" + random.nextInt(2, 100) + "=1",
                "put=1",
                "get=1,put=1",
                "mget:20=3,put=1,delete=1",
                "rmw=1,increment=1",
                "get=9,insert=1",
                "get=1,lock=1,limit=1");
        final String values = pick(
                random,
                "100 --keys=2000",
                "4000 --keys=200",
                "33000 --keys=30",
                "300000 --keys=3",
                "list:256*50,200000*1 --keys=200",
                "lognormal:256,8192 --keys=500");
        final String pace = random.nextInt(4) == 0
                ? "--rate=2k --max-in-flight=128"
                : "--ops=5k --closed=" + (1 << random.nextInt(8));
        return "run --mix=" + mix + " --value-size=" + values + " " + pace + " --key-dist="
                + pick(random, "uniform", "zipf:0.99");
    }

    private static String pick(final SplittableRandom random, final String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
