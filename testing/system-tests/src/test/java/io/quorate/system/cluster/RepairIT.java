package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NumberedKeys;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node process that has missed writes. */
@Timeout(300)
@Tag("slow")
class RepairIT {
    private static final int KEYS = 50;
    private static final String ONLY_BY_HAND = "--repair-every=0s";

    @TempDir
    private Path temp;

    @Test
    void shouldBringANodeWhatItHasMissed() throws Exception {
        try (NodeProcesses cluster = NodeProcesses.withRing(temp, Map.of())) {
            cluster.init(3, ONLY_BY_HAND);
            // So that the others have connections to it, which then end unseen.
            cluster.succeed("repair");
            cluster.node(2).kill();
            cluster.launch(2, ONLY_BY_HAND);
            Cli.run("ring", "--target", cluster.url(), "--wait-healthy=2m").expect(0, "");
            final long inFirstHalf;
            try (QuorateClient client = cluster.clientWithout(2).connect()) {
                NumberedKeys.put(client, KEYS);
                inFirstHalf = IntStream.range(0, KEYS)
                        .filter(i -> client.explain(NumberedKeys.key(i)).hash() >= 0)
                        .count();
            }

            cluster.succeed("repair", "--range=0-7", "--all", cluster.address(2));
            assertEquals(inFirstHalf, cluster.keyCount(2));
            final String rest = cluster.succeed("repair");

            assertTrue(rest.contains(cluster.address(2) + " had missed " + (KEYS - inFirstHalf) + " writes"), rest);
            assertTrue(rest.contains(cluster.address(1) + " had missed 0 writes"), rest);
            assertEquals(KEYS, cluster.node(2).metric("quorate_node_pulled_writes_total"));
        }
    }
}
