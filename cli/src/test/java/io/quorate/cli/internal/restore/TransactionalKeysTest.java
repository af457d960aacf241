package io.quorate.cli.internal.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.transactions.TransactionalMap;
import io.quorate.transactions.Transactions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands show transactional keys under their own names, and only with committed values. */
@Timeout(120)
final class TransactionalKeysTest {
    @TempDir
    private Path temp;

    private MemoryCluster cluster;
    private QuorateClient client;
    private Transactions store;
    private TransactionalMap<String> items;

    @BeforeEach
    void start() throws IOException {
        cluster = new MemoryCluster(1);
        client = QuorateClient.connect(url());
        store = Transactions.on(client);
        items = store.map("items", Codec.TEXT);
        store.execute(tx -> List.of("sword", "bow").forEach(key -> tx.put(items, key, "ada")));
        client.atomic().put("items/count", "2");
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private String url() {
        return "quorate://" + cluster.name(0) + "?timeout=20s&dial-timeout=20s&read-quorum=1&write-quorum=1";
    }

    private Cli.Result run(final String line) {
        return Cli.run((line + " --target=" + url()).split(" ", -1));
    }

    @Test
    void shouldListThemOnlyWhenTheirKindIsAskedFor() {
        assertEquals(
                Set.of("items/sword", "items/bow"),
                Set.copyOf(run("keys --transactional")
                        .expect(0, "2 transactional keys")
                        .out()
                        .lines()
                        .toList()));
        assertEquals("items/count", run("keys --atomic").out().strip());
        run("keys --transactional --json items/b").expect(0, "\"key\":\"items/bow\",\"size\":3,\"transactional\":true");
        run("keys items/s").expect(0, "there are such transactional keys: add --transactional");
        run("keys --atomic items/s").expect(0, "use --transactional instead");
        run("keys --atomic --transactional").expect(2, "remove one of them");
        run("get items/bow").expect(1, "only a transactional key has this name: 'quorate export KEY' shows it");
        run("export items/bow").expect(0, "\"value\":\"ada\"");
    }

    @Test
    void shouldDeleteThemOnlyWhenTheirKindIsAskedFor() {
        run("delete --prefix=items/ --atomic --yes").expect(0, "deleted 1 atomic key");
        run("delete --prefix=items/ --yes").expect(1, "add --transactional");
        run("delete --prefix=items/ --transactional").expect(0, "would delete 2 transactional keys");
        assertEquals(Optional.of("ada"), items.get("bow"));

        run("delete --prefix=items/b --transactional --yes").expect(0, "deleted 1 transactional key");

        assertEquals(Optional.empty(), items.get("bow"));
        assertEquals(Optional.of("ada"), items.get("sword"));
    }

    @Test
    void shouldCreateOnlyAbsentKeysWhenAnImportDoesNotRewind() throws IOException {
        final Path file = Files.writeString(
                temp.resolve("file"),
                run("export").expect(0, "2 transactional keys and 1 atomic key").out());
        store.execute(tx -> {
            tx.put(items, "sword", "bob");
            tx.delete(items, "bow");
        });

        run("import --overwrite " + file).expect(1, "3 atomic or transactional keys stayed unchanged");
        assertEquals(Optional.empty(), items.get("bow"));
        run("import " + file).expect(0, "wrote 1 key; 1 key had that value already; 1 key kept another value");
        assertEquals(Map.of("sword", "bob", "bow", "ada"), store.run(tx -> tx.getAll(items, List.of("sword", "bow"))));
        run("import --overwrite --rewind-atomic-keys " + file).expect(0, "wrote 3 keys");
        assertEquals(Optional.of("ada"), items.get("sword"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"atomic\":true | atomic or transactional: remove one",
                "\"expires\":\"2931-05-06T07:08:09Z\" | only atomic keys expire: remove expires",
                "\"version\":\"LARGE\" | may have 393216"
            })
    void shouldNameTheLineWhenAKeyCannotBeTransactional(final String field, final String problem) throws IOException {
        final String value = field.contains("LARGE") ? "v".repeat(400_000) : "v";
        final Path file = Files.writeString(
                temp.resolve("file"),
                "{\"key\":\"k\",\"value\":\"" + value + "\",\"transactional\":true," + field + "}\n");

        run("import " + file).expect(2, "line 1: .*" + problem);
    }
}
