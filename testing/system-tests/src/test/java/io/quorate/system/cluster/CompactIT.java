package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.system.NodeProcesses;
import io.quorate.testkit.internal.Poll;
import io.quorate.transactions.TransactionalMap;
import io.quorate.transactions.Transactions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Searches the files of real nodes for erased values. */
@Tag("slow")
@Tag("full")
@Timeout(600)
final class CompactIT {
    private static final long SEED = Long.getLong("quorate.seed", System.nanoTime());
    private static final String ONLY_BY_HAND = "--repair-every=0s";
    private static final int KEYS = 40;

    private final Random random = new Random(SEED);
    private final List<String> erased = new ArrayList<>();
    private final Map<String, String> kept = new TreeMap<>();

    @TempDir
    private Path temp;

    /** Compression leaves such a value as it is. */
    private String newValue() {
        return new BigInteger(160, random).setBit(160).toString(Character.MAX_RADIX);
    }

    private String doomedValue() {
        erased.add(newValue());
        return erased.get(erased.size() - 1);
    }

    @Test
    void shouldLeaveNoErasedValueUnderLoadWhenAReplicaHasMissedTheDeletesAndOthersNoLongerOwnTheKeys()
            throws Exception {
        System.out.println("quorate.seed=" + SEED);
        try (NodeProcesses cluster = NodeProcesses.withRing(temp, Map.of())) {
            cluster.init(3, ONLY_BY_HAND);
            try (QuorateClient client = cluster.client().connect()) {
                write(client);
            }
            cluster.launch(3, ONLY_BY_HAND);
            cluster.succeed("add", cluster.address(3));
            // A clean stop moves its values from the log into a sorted file.
            cluster.stop(2);
            compact(cluster).expect(1, "(?s)" + cluster.address(2) + ".*needs all members");
            try (QuorateClient client = cluster.client().connect()) {
                erase(client);
                cluster.launch(2, ONLY_BY_HAND).awaitErr(" votes: ");
                // Afterwards, since a node compares its keys when it starts.
                Cli.run("ring", "--target", cluster.url(), "--wait-healthy=2m").expect(0, "");
            }
            missDeletes(cluster);
            assertTrue(found(cluster.data(2)).size() > KEYS, "quorate.seed=" + SEED);

            compactUnderLoad(cluster).expect(0, "no member's files have");

            for (int node = 0; node < 4; node++) {
                final Path backup = temp.resolve("backup-" + node);
                Cli.run("node", "backup", "--data=" + cluster.data(node), backup.toString())
                        .expect(0, "");
                assertEquals(Set.of(), found(cluster.data(node)), "node " + node + ", quorate.seed=" + SEED);
                assertEquals(Set.of(), found(backup), "quorate.seed=" + SEED);
                cluster.kill(node);
                cluster.launch(node, ONLY_BY_HAND).awaitErr(" votes: ");
            }
            try (QuorateClient client = cluster.client().connect()) {
                kept.forEach((key, value) -> assertEquals(value, client.get(key).text()));
                kept.forEach((key, value) ->
                        assertEquals(value, client.atomic().get(key).text()));
            }
        }
    }

    private void write(final QuorateClient client) {
        final Transactions store = Transactions.on(client);
        final TransactionalMap<String> map = store.map("map", Codec.TEXT);
        for (int i = 0; i < KEYS; i++) {
            for (final String key : List.of("deleted" + i, "replaced" + i, "missed" + i)) {
                client.put(key, doomedValue());
                client.atomic().put(key, doomedValue());
            }
            client.atomic().withTtl(Duration.ofSeconds(5)).put("expired" + i, doomedValue());
            final String key = "k" + i;
            final String value = doomedValue();
            store.execute(tx -> tx.put(map, key, value));
        }
    }

    private void erase(final QuorateClient client) {
        final Transactions store = Transactions.on(client);
        final TransactionalMap<String> map = store.map("map", Codec.TEXT);
        for (int i = 0; i < KEYS; i++) {
            client.delete("deleted" + i);
            client.atomic().delete("deleted" + i);
            kept.put("replaced" + i, newValue());
            final String key = "k" + i;
            store.execute(tx -> tx.delete(map, key));
        }
        kept.forEach(client::put);
        kept.forEach(client.atomic()::put);
    }

    private static void missDeletes(final NodeProcesses cluster) {
        try (QuorateClient client = NodeProcesses.rerouted(cluster.client(), cluster.address(2), cluster.address(4))
                .connect()) {
            for (int i = 0; i < KEYS; i++) {
                client.delete("missed" + i);
                client.atomic().delete("missed" + i);
            }
            assertTrue(Poll.withinSeconds(
                    60, () -> !client.atomic().get("expired" + (KEYS - 1)).found()));
        }
    }

    private static Cli.Result compact(final NodeProcesses cluster) {
        return Cli.run("cluster", "compact", "--target=" + cluster.url());
    }

    private static Cli.Result compactUnderLoad(final NodeProcesses cluster) throws Exception {
        try (QuorateClient client = cluster.client().connect()) {
            final CompletableFuture<Cli.Result> command = CompletableFuture.supplyAsync(() -> compact(cluster));
            final String filler = "x".repeat(10_000);
            for (int i = 0; !command.isDone(); i++) {
                client.put("load" + i % 1_000, filler);
                client.atomic().increment("count", 1);
            }
            return command.get();
        }
    }

    private Set<String> found(final Path folder) throws IOException {
        final Set<String> found = new TreeSet<>();
        for (final String content : contentsOf(folder)) {
            erased.stream().filter(content::contains).forEach(found::add);
        }
        return found;
    }

    private static List<String> contentsOf(final Path folder) throws IOException {
        final List<String> contents = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                contents.add(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        } catch (final NoSuchFileException | UncheckedIOException replacedMeanwhile) {
            return contentsOf(folder);
        }
        return contents;
    }
}
