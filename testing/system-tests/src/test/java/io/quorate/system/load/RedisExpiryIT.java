package io.quorate.system.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.cli.Cli;
import io.quorate.load.internal.Json;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.server.internal.RedisServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** TTLs and multi-gets on a real server: expiry is no loss, and a TTL hides none. */
@Tag("slow")
@Tag("full")
@Timeout(300)
class RedisExpiryIT {
    @TempDir
    private Path temp;

    @BeforeEach
    void needRedis() {
        assumeTrue(RedisServers.isInstalled(), RedisServers.MISSING);
    }

    /** The command makes the run read its keys back. */
    private Map<String, Object> load(final ServerProcess server, final String command, final String... more)
            throws Exception {
        final String address = server.addresses().get(0);
        final List<String> options =
                new ArrayList<>(List.of("--rate=500", "--warmup=0s", "--duration=2s", "--timeout=20s"));
        options.add("--at=1500ms:redis-cli -u redis://" + address + " " + command);
        options.addAll(List.of(more));
        try (PluginRun run = PluginRun.start(temp, "redis://" + address, options.toArray(String[]::new))) {
            final Cli.Result result = run.end();
            assertTrue(result.out().contains("command 1 (redis-cli) succeeded"), result::toString);
            return Json.object(Files.readString(temp.resolve("run/run.json")));
        }
    }

    @Test
    void shouldFindNoLossWhenValuesExpire() throws Exception {
        try (ServerProcess server = RedisServers.start(temp)) {
            final Map<String, Object> json = load(server, "PING", "--ttl=100ms", "--mix=get=30,mget:5=30,put=40");

            assertTrue(Json.number(json, "operations/0/absent") > 0, json::toString);
            assertTrue(RedisServers.call(server, "INFO commandstats").contains("cmdstat_mget:"));
            assertTrue(Json.number(json, "check/reads") > Json.number(json, "load/succeeded"), "each key is judged");
            assertEquals(0, Json.number(json, "load/failed"));
            assertEquals(0, Json.number(json, "check/violations"));
            assertEquals(100, Json.number(json, "failover/lostWrites/keysReadBack"));
            assertEquals(0, Json.number(json, "failover/lostWrites/count"));
        }
    }

    @Test
    void shouldFindLossWhenValuesGoLongBeforeTheirTime() throws Exception {
        try (ServerProcess server = RedisServers.start(temp)) {
            // Without gets and first values, only the read-back of values with a TTL can find it.
            final Map<String, Object> json =
                    load(server, "FLUSHALL", "--ttl=1h", "--mix=put=100", "--keys=5k", "--no-preload");

            assertTrue(Json.number(json, "failover/lostWrites/missing") > 0, json::toString);
        }
    }
}
