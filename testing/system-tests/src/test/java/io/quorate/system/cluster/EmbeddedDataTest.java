package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.QuorateClient;
import io.quorate.node.DiskOptions;
import io.quorate.node.SyncMode;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class EmbeddedDataTest {

    @TempDir
    private Path temp;

    private EmbeddedCluster start() {
        return start(3, 1);
    }

    private EmbeddedCluster start(final int nodeCount, final long epoch) {
        final DiskOptions options = new DiskOptions(SyncMode.ALWAYS, DiskOptions.LEAST_MEMORY_BYTES, problem -> {});
        return EmbeddedCluster.builder()
                .nodes(nodeCount)
                .epoch(epoch)
                .data(temp, options)
                .start();
    }

    private static QuorateClient connect(final EmbeddedCluster cluster) {
        return QuorateClient.builder()
                .seeds(cluster.addresses())
                .transport(cluster.transport())
                .connect();
    }

    @Test
    void shouldHaveItsDataAgainWhenEveryNodeHasCrashed() {
        try (EmbeddedCluster cluster = start();
                QuorateClient client = connect(cluster)) {
            for (int i = 0; i < 100; i++) {
                client.put("key-" + i, "value-" + i);
            }
            for (int i = 0; i < 3; i++) {
                cluster.node(i).crash();
            }
            for (int i = 0; i < 3; i++) {
                cluster.node(i).restart();
            }
            assertHasAll(cluster);
        }
        try (EmbeddedCluster next = start()) {
            assertHasAll(next);
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldGiveANodeItsDataBackWhenItsFolderIsGone() throws IOException {
        try (EmbeddedCluster cluster = start();
                QuorateClient client = connect(cluster)) {
            for (int i = 0; i < 100; i++) {
                client.put("key-" + i, "value-" + i);
            }
        }
        try (Stream<Path> files = Files.walk(temp.resolve("embedded-1_7000"))) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        }
        try (EmbeddedCluster next = start()) {
            next.node(2).crash();
            assertHasAll(next);
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldGiveANodeItsKeysWhenTheyLieOnFormerReplicas() {
        try (EmbeddedCluster cluster = start();
                QuorateClient client = connect(cluster)) {
            for (int i = 0; i < 100; i++) {
                client.put("key-" + i, "value-" + i);
            }
        }
        try (EmbeddedCluster grown = start(6, 2)) {
            assertHasAll(grown);
        }
    }

    private static void assertHasAll(final EmbeddedCluster cluster) {
        try (QuorateClient client = connect(cluster)) {
            for (int i = 0; i < 100; i++) {
                assertEquals("value-" + i, client.get("key-" + i).text());
            }
        }
    }
}
