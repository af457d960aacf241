package io.quorate.system.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.system.NodeProcesses;
import io.quorate.system.NumberedKeys;
import io.quorate.testkit.internal.Poll;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** A node compares its keys with peers of the last release. */
@Tag("slow")
@Tag("full")
@EnabledIfSystemProperty(named = Release.BUILT, matches = ".+")
@Timeout(600)
final class CatchUpAmidDowngradeIT {
    private static final int KEYS = 20_000;
    private static final String WRITES = "quorate_node_pulled_writes_total";

    @TempDir
    private Path folder;

    @Test
    void shouldCatchUpWhenOnePeerIsOlderAndTheOtherIsDowngradedMeanwhile() throws Exception {
        final Path last = Release.last().jar();
        try (NodeProcesses nodes = NodeProcesses.withRing(folder, Map.of())) {
            nodes.init(3, "--repair-every=0s");
            nodes.stop(1);
            nodes.launch(1, last, "--repair-every=0s");
            nodes.awaitVotes();
            nodes.stop(2);
            try (QuorateClient client = nodes.client().connect()) {
                NumberedKeys.put(client, KEYS);
            }
            // At this rate the 3 MB take a quarter of a minute.
            nodes.launch(2, "--repair-every=2s", "--pull-rate=200K").awaitOut("listening on ");
            Poll.until("it has begun to catch up", () -> nodes.node(2).metric(WRITES) > 0);

            nodes.kill(0);
            assertTrue(nodes.node(2).metric(WRITES) < KEYS);
            nodes.launch(0, last, "--repair-every=0s");

            assertTrue(Poll.withinSeconds(180, () -> nodes.node(2).metric(WRITES) == KEYS));
            nodes.awaitVotes();
            assertEquals(KEYS, nodes.keyCount(2));
            // A value that was stored empty would have the right version, and so be read.
            nodes.kill(1);
            try (QuorateClient client = nodes.client().connect()) {
                NumberedKeys.check(client, KEYS, NumberedKeys::value);
            }
        }
    }
}
