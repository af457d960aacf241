package io.quorate.system.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.load.internal.Json;
import io.quorate.system.Project;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.CassandraServer;
import io.quorate.testkit.server.internal.EtcdServers;
import io.quorate.testkit.server.internal.RedisServers;
import io.quorate.testkit.server.internal.ServerGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whether the check of reads notices what real servers do wrong, and nothing else. */
@Tag("slow")
@Timeout(600)
class TargetCheckIT {

    private static final long PATIENCE_S = 120;

    @TempDir
    private Path temp;

    private static String url(final ServerProcess server) {
        return "redis://" + server.addresses().get(0);
    }

    @Test
    @Tag("full")
    void shouldReportLostValuesWhenRedisIsFlushed() throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        try (ServerProcess redis = RedisServers.start(temp);
                PluginRun run = PluginRun.start(temp, url(redis), "--duration=4s")) {
            run.awaitSecond(2);
            RedisServers.call(redis, "FLUSHALL");

            final String violations = run.violations();
            assertTrue(violations.contains("\"kind\":\"lost\""), violations);
        }
    }

    @Test
    @Tag("full")
    void shouldReportOldValuesWhenRedisGoesBackToAnOldDump() throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        try (ServerProcess redis = RedisServers.start(temp);
                PluginRun run = PluginRun.start(temp, url(redis), "--duration=7s")) {
            run.awaitSecond(2);
            RedisServers.call(redis, "SAVE");
            run.awaitSecond(4);
            redis.kill();
            redis.restart();

            final String violations = run.violations();
            assertTrue(violations.contains("\"kind\":\"stale\""), violations);
        }
    }

    @Test
    @Tag("full")
    void shouldMeasureAgesWhenAReplicaOfRedisLosesItsPrimary() throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        try (ServerProcess primary = RedisServers.start(temp, "--repl-diskless-sync-delay", "0");
                ServerProcess replica = RedisServers.start(temp, "--replicaof", "127.0.0.1", port(primary))) {
            assertTrue(Poll.withinSeconds(PATIENCE_S, () -> replicates(primary)), "the replica does not connect");
            try (PluginRun run = PluginRun.start(temp, url(primary) + "?replica-reads=true", "--duration=5s")) {
                run.awaitSecond(2);
                RedisServers.call(replica, "REPLICAOF 127.0.0.1 " + ServerProcess.freePort());

                assertStale(run.check());
            }
        }
    }

    @Test
    @Tag("full")
    void shouldFindNothingWrongWhenClientsShareKeysOnRedis() throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        try (ServerProcess redis = RedisServers.start(temp)) {
            assertSoundWithClients(url(redis));

            final String connections = RedisServers.call(redis, "INFO stats")
                    .replaceFirst("(?s).*total_connections_received:([0-9]+).*", "$1");
            assertTrue(Integer.parseInt(connections) > 8, connections);
        }
    }

    @Test
    @Tag("full")
    void shouldFindNothingWrongWhenClientsShareKeysOnEtcd() throws Exception {
        assumeTrue(EtcdServers.isInstalled(), EtcdServers.MISSING);
        try (ServerGroup etcd = EtcdServers.start(1, temp, "http")) {
            assertSoundWithClients("etcd://" + etcd.addresses().get(0));
        }
    }

    private void assertSoundWithClients(final String url) throws IOException, InterruptedException {
        try (PluginRun run = PluginRun.start(
                temp,
                url,
                "--clients=8",
                "--keys=1",
                "--mix=get=1,put=1,cas=1,increment=1",
                "--rate=500",
                "--ops=400",
                "--warmup=0s",
                "--timeout=30s")) {
            assertEquals(0, Json.number(run.check(), "violations"));
            assertTrue(Json.number(Json.object(Files.readString(temp.resolve("run/run.json"))), "clients/succeeded/7")
                    > 0);
        }
    }

    private static String port(final ServerProcess server) {
        return server.addresses().get(0).replaceFirst(".*:", "");
    }

    private static boolean replicates(final ServerProcess primary) {
        try {
            return RedisServers.call(primary, "INFO replication").contains("state=online");
        } catch (final IOException e) {
            return false;
        }
    }

    @Test
    @Tag("full")
    void shouldFindNothingWrongWhenAMemberOfEtcdIsFrozen() throws Exception {
        assumeTrue(EtcdServers.isInstalled(), EtcdServers.MISSING);
        try (ServerGroup etcd = EtcdServers.start(3, temp, "http");
                PluginRun run = PluginRun.start(
                        temp, "etcd://" + String.join(",", etcd.addresses()), "--duration=10s", "--timeout=1s")) {
            run.awaitSecond(2);
            etcd.member(0).pause();
            run.awaitSecond(7);
            etcd.member(0).resume();

            final Map<?, ?> check = run.check();
            assertEquals("atomic", check.get("mode"));
            assertEquals(0, Json.number(check, "violations"));
        }
    }

    /** A node that was down answers with what it had. The others are stopped, because the driver avoids nodes that have just started. */
    @Tag("idle") // three JVMs that find each other late on a busy machine
    @Test
    void shouldMeasureAgesWhenOneNodeOfCassandraAnswersAlone() throws Exception {
        final String classPath = Files.readString(
                        Project.file("load-targets/load-target-cassandra/server/target/class-path"))
                .strip();
        try (ServerGroup cassandra = CassandraServer.start(3, classPath, temp);
                PluginRun run = PluginRun.start(
                        temp,
                        "cassandra://" + String.join(",", cassandra.addresses())
                                + "?create=true&replication=3&consistency=one",
                        "--keys=10k", // more than are written again before the others stop
                        "--duration=50s",
                        "--timeout=5s")) {
            run.awaitSecond(3);
            cassandra.member(1).kill();
            run.awaitSecond(7);
            cassandra.member(1).restart();
            cassandra.member(0).kill();
            cassandra.member(2).kill();

            assertStale(run.check());
        }
    }

    private static void assertStale(final Map<?, ?> check) {
        assertEquals(false, check.get("promised"), check::toString);
        assertEquals(0, Json.number(check, "violations"), check::toString);
        assertTrue(Json.number(check, "stale") > 0, check::toString);
        assertTrue(Json.number(check, "staleAgeMaxNs") > 0, check::toString);
    }
}
