package io.quorate.load.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class LocalNodesTest {

    @TempDir
    private Path temp;

    private List<String> addressesOf(final int count) throws IOException, InterruptedException {
        try (LocalNodes nodes = LocalNodes.start(count, List.of(), temp.resolve("logs"), temp.resolve("data"))) {
            return nodes.addresses();
        }
    }

    @Tag("slow")
    @Test
    @Tag("full")
    void shouldHaveTheSameAddressesWhenNodesHaveKeptTheirData() throws Exception {
        assertEquals(addressesOf(1), addressesOf(1));

        final IOException refusal = assertThrows(IOException.class, () -> addressesOf(2));
        assertTrue(refusal.getMessage().contains("holds the data of 1 nodes, not of 2"), refusal::getMessage);
    }
}
