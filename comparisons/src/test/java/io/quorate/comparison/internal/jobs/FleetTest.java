package io.quorate.comparison.internal.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.RedisServers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FleetTest {
    @Test
    @Tag("slow")
    @Tag("full")
    void shouldDoEveryJobWhenTheStoreIsQuorate() throws InterruptedException {
        assertDoesEveryJob(List.of(new QuorateInstance("quorate+embedded://?timeout=60s")));
    }

    @Test
    @Tag("timed") // the clients have their default timeouts
    @Tag("full")
    void shouldDoEveryJobWhenTheStoreIsRedis(@TempDir final Path folder) throws Exception {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
        try (ServerProcess redis = RedisServers.start(folder)) {
            final String address = redis.addresses().get(0);
            assertDoesEveryJob(List.of(new RedisInstance(address), new RedisInstance(address)));
        }
    }

    private static void assertDoesEveryJob(final List<Instance> instances) throws InterruptedException {
        try (Fleet fleet = new Fleet(instances)) {
            for (final FleetJob job : FleetJob.values()) {
                assertTrue(fleet.measure(job, 2, Duration.ofMillis(20)).p99Ms() > 0, job::name);
            }
            final Instance first = instances.get(0);
            assertTrue(first.increment("counter") > 2);
            for (int call = 1; call <= Instance.LIMIT + 1; call++) {
                assertEquals(call <= Instance.LIMIT, first.allowsByIncrement("ada"));
                assertEquals(call <= Instance.LIMIT, first.allowsByLimiter("ada"));
            }
        }
    }
}
