package io.quorate.comparison.internal.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.comparison.internal.peers.QuorumServers;
import io.quorate.comparison.internal.peers.RedisShards;
import io.quorate.testkit.server.internal.RedisServers;
import io.quorate.testkit.server.internal.ServerGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobsTest {

    private static final int KEYS = 200;
    private static final String EMBEDDED = "quorate+embedded://?timeout=60s";

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldDoEveryJobWhenTheStoreIsQuorate() throws InterruptedException {
        try (Store store = (Store) Client.QUORATE.connect(EMBEDDED)) {
            assertDoesTheBlockingJobs(Client.QUORATE, store);
        }
    }

    @Test
    @Tag("timed") // the clients have their default timeouts
    @Tag("full")
    void shouldDoEveryJobWhenTheStoreIsRedisCluster(@TempDir final Path folder) throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        try (RedisShards shards = RedisShards.start(folder)) {
            for (final Client client : List.of(Client.JEDIS, Client.LETTUCE, Client.JEDIS_WAITING)) {
                try (Store store = (Store) client.connect(shards.seed())) {
                    assertDoesTheBlockingJobs(client, store);
                }
            }
            for (int primary = 0; primary < RedisShards.PRIMARIES; primary++) {
                assertTrue(RedisServers.call(shards.cluster().node(primary), "INFO commandstats")
                        .contains("cmdstat_wait"));
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldGiveNoRateWhenAnAnswerIsWrong() {
        try (BasicStore empty = Client.QUORATE.connect(EMBEDDED)) {
            final JobInputs inputs = new JobInputs(KEYS, Client.QUORATE);
            for (final Job job : List.of(Job.GET, Job.BATCH, Job.LARGE_GET, Job.CALLBACK_GET)) {
                assertThrows(
                        IllegalStateException.class,
                        () -> ClientJvm.measure(job, empty, inputs, 2, Duration.ofMillis(1)));
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldWriteOnlyItsOwnKeysWhenALaneDoesABatchOfPuts() {
        try (BasicStore store = Client.QUORATE.connect(EMBEDDED)) {
            new JobInputs(KEYS, Client.QUORATE).run(Job.BATCH_PUT, store, 1, 2);

            for (int key = 0; key < KEYS; key++) {
                assertEquals(key % 2 == 1, store.get("user-" + key) != null, "key " + key);
            }
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldDoItsJobsWhenTheStoreIsZooKeeper(@TempDir final Path folder) throws Exception {
        try (ServerGroup servers = QuorumServers.zooKeeper(folder);
                BasicStore store = Client.ZOOKEEPER.connect(String.join(",", servers.addresses()))) {
            assertDoesItsJobs(Client.ZOOKEEPER, store, Preload.PLAIN_KEYS);
        }
    }

    private static void assertDoesItsJobs(final Client client, final BasicStore store, final Preload preload)
            throws InterruptedException {
        final JobInputs inputs = new JobInputs(KEYS, client);
        inputs.preload(store, preload);
        for (final Job job : Job.values()) {
            if (job != Job.CALLBACK_GET && (store instanceof Store || client.canDo(job))) {
                inputs.run(job, store, 0, 1);
            }
        }
        final String claimed = "new" + client.ordinal() + "-" + (store instanceof Store ? 2 : 1);
        assertFalse(store.claim(claimed, "rival"));
        assertTrue(store.lockAndUnlock("user-0"));
        assertTrue(store.lockAndUnlock("user-0"));
        store.put("user-0", "other");
        assertEquals("other", store.get("user-0"));
    }

    private static void assertDoesTheBlockingJobs(final Client client, final Store store) throws InterruptedException {
        assertDoesItsJobs(client, store, Preload.ALL);
        final String key = client.title();
        assertEquals(1, store.countCall(key + "/calls"));
        assertEquals(2, store.countCall(key + "/calls"));
        assertEquals(JobInputs.VALUE, store.get("new" + client.ordinal() + "-1"));
    }
}
