package io.quorate.target.hazelcast.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.target.Outcome;
import io.quorate.target.Target;
import io.quorate.testkit.contract.internal.TargetCaller;
import io.quorate.testkit.server.internal.ServerGroup;
import io.quorate.testkit.server.internal.TargetConfigs;
import io.quorate.testkit.server.internal.TestCertificate;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short test; the others are in {@link HazelcastContractIT} and {@link HazelcastClusterIT}. */
class HazelcastTargetTest {

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldFindWhatWasPut() throws Exception {
        final byte[] key = {1, 0, -1};
        final byte[] value = {7, 8};
        try (ServerGroup servers = Members.start(1, folder);
                Target target = Members.target(
                        servers.addresses(), Map.of("cluster", Members.CLUSTER, "backups", "2", "map", "mine"))) {
            target.connect();
            final TargetCaller caller = new TargetCaller(target, TargetConfigs.TIMEOUT);

            caller.get(key).assertOutcome(Outcome.ABSENT);
            caller.put(key, value).assertOutcome(Outcome.OK);
            assertArrayEquals(value, caller.get(key).value());

            assertTrue(target.facts().get("version").startsWith("5."), target.facts()::toString);
            assertEquals(
                    "2 synchronous and 0 asynchronous backups", target.facts().get("replication"));
        }
    }

    @Test
    void shouldSayWhoHasTlsWhenItIsAskedFor() {
        final TestCertificate certificate = new TestCertificate(folder, folder);
        final IllegalArgumentException e =
                assertThrows(IllegalArgumentException.class, () -> new HazelcastTargetProvider()
                        .create(TargetConfigs.of("hazelcast", List.of("127.0.0.1:1"), Map.of(), null, certificate)));
        assertTrue(e.getMessage().contains("Enterprise"), e.getMessage());
    }
}
