package io.quorate.system.cluster;

import io.quorate.QuorateClient;
import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisSweep;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.transport.redis.internal.RedisRebuild;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Atomic keys on Redis servers that are killed, paused, wiped and replaced. Each fault comes at least once;
 * {@code quorate.atomic.seconds} repeats them for so long, and {@code quorate.atomic.seed} chooses them.
 * Clients are behind a {@link DelayingRelay}.
 */
@Tag("slow")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs signals")
@Tag("full")
class AtomicRedisIT {
    private static final long SECONDS = Long.getLong("quorate.atomic.seconds", 0);
    private static final long SEED = Long.getLong("quorate.atomic.seed", System.nanoTime() & Integer.MAX_VALUE);
    private static final Logger OWN_LOG = Logger.getLogger("io.quorate");
    private static final String[] DURABLE = {"--appendonly", "yes", "--appendfsync", "always"};
    private static final RedisTransportOptions OPTIONS = RedisTransportOptions.DEFAULT;

    private final Env env = new SystemEnv("atomic-redis");
    private final SeededRandom random = new SeededRandom(SEED);
    private final List<TestRedis> started = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private final Map<String, Integer> faults = new TreeMap<>();

    /** A server that replaces another keeps the name of that. */
    private record Member(NodeDescriptor node, TestRedis server) {}

    @AfterEach
    void close() {
        started.forEach(TestRedis::close);
        env.close();
        OWN_LOG.setLevel(null);
    }

    @Test
    void shouldApplyEachChangeOnceWhenServersFailAndMembersChange() throws Exception {
        OWN_LOG.setLevel(Level.OFF);
        for (int i = 0; i < 3; i++) {
            addMember();
        }
        writeRing(1);
        try (QuorateClient first = connect(2_000);
                QuorateClient second = connect(2_000);
                QuorateClient hasty = connect(400);
                AtomicLoad load = new AtomicLoad(List.of(first, second, hasty), SEED)) {
            load.awaitProgress();
            final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
            // Rebuilds raise the epoch too.
            long epoch = 0;
            do {
                epoch += 100;
                changeMembers(load, epoch);
                pause(load, 1);
                kill(load, 1);
                pause(load, 2);
                wipe(load);
                if (SECONDS > 0) {
                    replace(load);
                    kill(load, 3);
                    load.runFor(Duration.ofSeconds(5));
                }
                new RedisSweep(RingConfig.DEFAULT, OPTIONS, env).run(nodes(), line -> {});
                ended("sweep", load);
            } while (System.nanoTime() - endNs < 0);
            System.out.println("faults: " + faults);
            load.judge("atomic-redis");
        }
    }

    private TestRedis start() {
        final TestRedis server = TestRedis.start(DURABLE);
        started.add(server);
        return server;
    }

    private void addMember() {
        final TestRedis server = start();
        members.add(new Member(NodeDescriptor.of(server.address()), server));
    }

    private List<NodeDescriptor> nodes() {
        return members.stream().map(Member::node).toList();
    }

    private List<TestRedis> pick(final int count) {
        Collections.rotate(members, random.below(members.size()));
        return members.stream().limit(count).map(Member::server).toList();
    }

    private QuorateClient connect(final long timeoutMs) {
        return QuorateClient.builder()
                .seeds(nodes().stream().map(NodeDescriptor::address).toList())
                .transport(DelayingRelay.around(RedisTransport.create(OPTIONS), SEED))
                .dialTimeout(Duration.ofSeconds(20))
                .attemptTimeout(Duration.ofMillis(timeoutMs / 4))
                .requestTimeout(Duration.ofMillis(timeoutMs))
                .connect();
    }

    private void writeRing(final long epoch) throws Exception {
        new RedisRing(nodes(), RingConfig.DEFAULT, false, epoch, env)
                .write(nodes(), RedisDurability.CHECKED, OPTIONS, env);
    }

    private void rebuild(final Map<String, String> replaced) throws Exception {
        new RedisRebuild(RingConfig.DEFAULT, 0, RedisDurability.CHECKED, OPTIONS, env)
                .run(nodes(), replaced, false, line -> {});
    }

    /** Two new members are a majority that knows only what was moved. */
    private void changeMembers(final AtomicLoad load, final long epoch) throws Exception {
        final List<TestRedis> leaving = pick(2);
        members.removeIf(member -> leaving.contains(member.server()));
        addMember();
        addMember();
        writeRing(epoch);
        ended("change of members", load);
        leaving.forEach(TestRedis::kill);
    }

    private void replace(final AtomicLoad load) throws Exception {
        final Member old = members.remove(random.below(members.size()));
        final TestRedis fresh = start();
        rebuild(Map.of(old.node().name(), fresh.address()));
        members.add(new Member(old.node().withAddress(fresh.address()), fresh));
        old.server().kill();
        ended("replaced server", load);
    }

    /** With two paused, accepts reach only a minority, and so are in doubt. */
    private void pause(final AtomicLoad load, final int count) throws InterruptedException {
        final List<TestRedis> paused = pick(count);
        try {
            paused.forEach(TestRedis::pause);
            load.runFor(Duration.ofMillis(random.between(300, 3_000)));
        } finally {
            paused.forEach(TestRedis::resume);
        }
        ended("pause of " + count, load);
    }

    private void kill(final AtomicLoad load, final int count) throws InterruptedException {
        final List<TestRedis> killed = pick(count);
        killed.forEach(TestRedis::kill);
        load.runFor(Duration.ofMillis(random.between(1, 500)));
        killed.forEach(TestRedis::restart);
        ended("kill of " + count, load);
    }

    private void wipe(final AtomicLoad load) throws Exception {
        final TestRedis server = pick(1).get(0);
        server.restartOn(Files.createTempDirectory(server.folder(), "empty"), DURABLE);
        load.awaitProgress();
        rebuild(Map.of());
        ended("wiped store", load);
    }

    private void ended(final String fault, final AtomicLoad load) throws InterruptedException {
        faults.merge(fault, 1, Integer::sum);
        load.awaitProgress();
    }
}
