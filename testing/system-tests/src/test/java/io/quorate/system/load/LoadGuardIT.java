package io.quorate.system.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.TestRedis;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the guard of a load must leave alone, and what it must see coming. */
@Tag("slow")
@Timeout(300)
class LoadGuardIT {
    private static final String RUN = "run --keys=5 --warmup=0s --closed=8 ";
    private int runs;

    @TempDir
    private Path temp;

    private Cli.Result load(final String line, final String target) {
        runs++;
        return Cli.run((line + " --timeout=20s --progress=off --plugin-path=" + PluginRun.plugin("redis") + " --target="
                        + target + " --out=" + temp.resolve("run" + runs))
                .split(" (?=--)", -1));
    }

    private static String info(final TestRedis redis, final String field) {
        return String.valueOf(RedisInfo.parse(redis.run("INFO")).field(field));
    }

    private static TestRedis cacheWith(final long freeBytes) {
        final TestRedis redis = TestRedis.start("--maxmemory-policy", "volatile-lru");
        redis.run("EVAL", "for i = 1, 5000 do redis.call('SETEX', i, 999, string.rep('x', 1000)) end return 1", "0");
        redis.run("CONFIG", "SET", "maxmemory", Long.toString(Long.parseLong(info(redis, "used_memory")) + freeBytes));
        return redis;
    }

    @Test
    @Tag("full")
    void shouldEvictNothingWhenTheClientsDoNotFit() {
        try (TestRedis redis = cacheWith(1_000_000)) {
            load("run --keys=5 --ops=20 --clients=100", "redis://" + redis.address())
                    .expect(2, "could fill");
            load(RUN + "--ops=20 --clients=8", "redis://" + redis.address() + "?connections=8")
                    .expect(2, "could fill");
            assertEquals("0", info(redis, "evicted_keys"));
        }
    }

    @Test
    void shouldKeepItsCapWhenTheAdviceOfASlowedLoadIsFollowed() {
        try (TestRedis redis = cacheWith(4_000_000)) {
            final String line = "run --keys=5 --warmup=0s --closed=64 --ops=200 --mix=get=1 --value-size=100000";
            final String target = "redis://" + redis.address();
            load(line, target).expect(0, "the load was slowed.*--allow-overflow");
            final Cli.Result allowed = load(line + " --allow-overflow", target).expect(0, "200 of 200");
            assertFalse(allowed.out().contains("slowed"), allowed::toString);
        }
    }

    @Test
    @Tag("full")
    void shouldStopBeforeItsWriteWhenALateValueDoesNotFit() {
        try (TestRedis redis = cacheWith(2_000_000)) {
            load(
                            "run --keys=20 --value-size=lognormal:1000,35000 --mix=put=100 --closed=8 --warmup=0s --ops=2000k --seed=4",
                            "redis://" + redis.address())
                    .expect(1, "one operation may need");
            assertEquals("0", info(redis, "evicted_keys"));
        }
    }

    @ParameterizedTest
    @CsvSource({"--seed=3 --ops=200, 0, 200 of 200", "--seed=2 --ops=100k, 2, one operation may need"})
    @Tag("full")
    void shouldRefuseOnlyALoadThatWritesItWhenARareValueDoesNotFit(
            final String options, final int exitCode, final String words) {
        try (TestRedis redis = cacheWith(2_000_000)) {
            load(
                            "run --keys=20 --value-size=lognormal:1000,100000 --closed=8 --warmup=0s " + options,
                            "redis://" + redis.address())
                    .expect(exitCode, words);
            assertEquals("0", info(redis, "evicted_keys"));
        }
    }

    @Test
    void shouldKeepItsBudgetWhenACacheHasEvictedButHasSpaceNow() {
        try (TestRedis redis = cacheWith(2_000_000)) {
            final String target = "redis://" + redis.address();
            final String limit = info(redis, "maxmemory");
            redis.run("CONFIG", "SET", "maxmemory", "5mb");
            Poll.until("it has evicted", () -> !info(redis, "evicted_keys").equals("0"));
            redis.run("CONFIG", "SET", "maxmemory", limit);
            final String evicted = info(redis, "evicted_keys");
            load("load --keys=5", target).expect(0, "");

            load("run --keys=5 --ops=20 --clients=200", target).expect(2, "could fill");

            assertEquals(evicted, info(redis, "evicted_keys"));
        }
    }

    @Test
    @Tag("full")
    void shouldAdmitReadsAndOverwritesWhenACacheEvictsAlready() {
        try (TestRedis redis = cacheWith(2_000_000)) {
            final String target = "redis://" + redis.address();
            load("load --keys=5 --value-size=50000", target).expect(0, "");
            redis.run("CONFIG", "SET", "maxmemory", "5mb");
            load(
                            RUN + "--duration=1s --value-size=50000 --mix=get=1,put=1 --clients=2 --at=0s:redis-cli -p "
                                    + redis.port() + " CONFIG SET maxmemory 4mb",
                            target)
                    .expect(0, "operations succeeded.*evicted keys");
        }
    }

    @ParameterizedTest
    @CsvSource({"no, 0, alarm during the load: it cannot write", "yes, 1, the load was stopped"})
    @Tag("full")
    void shouldStopOnlyIfWritesAreRefusedWhenASnapshotFails(
            final String refuses, final int exitCode, final String words) throws IOException {
        try (TestRedis redis = cacheWith(9_000_000)) {
            redis.run("CONFIG", "SET", "save", "3600 1");
            redis.run("CONFIG", "SET", "stop-writes-on-bgsave-error", refuses);
            Files.createDirectory(redis.folder().resolve(redis.port() + ".rdb"));
            load(
                            RUN + "--duration=3s --mix=put=1 --at=0s:redis-cli -p " + redis.port() + " BGSAVE",
                            "redis://" + redis.address())
                    .expect(exitCode, words);
        }
    }

    @Test
    @Tag("full")
    void shouldHoldNothingBackWhenOneReplicaPauses() {
        try (TestRedis first = TestRedis.start("--maxmemory", "20mb");
                TestRedis second = TestRedis.start("--maxmemory", "20mb");
                TestRedis third = TestRedis.start("--maxmemory", "20mb")) {
            final String target =
                    "quorate+redis://" + String.join(",", first.address(), second.address(), third.address());
            Cli.run("redis", "init", "--durability=forgetful", "--target=" + target)
                    .expect(0, "");
            Cli.run("put", "--timeout=20s", "--target=" + target, "session", "mine")
                    .expect(0, "");
            final String pid = info(third, "process_id");
            final Cli.Result result = load(
                    "run --keys=5 --warmup=0s --rate=50 --ops=300 --mix=put=1 --value-size=50000 --at=0s:kill -STOP "
                            + pid + " --at=5s:kill -CONT " + pid,
                    target);
            // The exit code also judges the times, which a busy machine spoils.
            assertTrue(result.out().contains("300 of 300"), result::toString);
            assertFalse(result.out().contains("slowed"), result::toString);
        }
    }
}
