package io.quorate.cli.internal.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.cli.Cli;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command that exits with 0 has had its effect. The nodes are bare {@code StorageNode}s, without an identity. */
@Timeout(120)
final class CommandEffectTest {

    @TempDir
    private Path temp;

    private MemoryCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new MemoryCluster(1);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Cli.Result run(final String line) {
        return Cli.run((line + " --target=quorate://" + cluster.name(0)
                        + "?timeout=20s&dial-timeout=20s&read-quorum=1&write-quorum=1")
                .split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({
        "real-time, 3600, 1, reset-clock.*keeps all values",
        "clock, 3600, 1, reset-clock.*keeps all values",
        "real-time, 8, 0, ''",
        "clock, 9, 1, use --write-order=real-time"
    })
    void shouldFailOnlyWhenANewerVersionKeepsAWriteFromTakingEffect(
            final String order, final long aheadS, final int exitCode, final String advice) throws Exception {
        final Path file = Files.writeString(temp.resolve("file"), "{\"key\":\"k\",\"value\":\"good\"}\n");
        for (final String line :
                List.of("delete --prefix=k --yes", "delete k", "import --overwrite " + file, "put k good")) {
            plant("k", aheadS);

            run(line + " --write-order=" + order).expect(exitCode, advice);

            final boolean isGone = exitCode == 0 && line.startsWith("delete");
            run("get k").expect(isGone ? 1 : 0, isGone ? "is absent" : exitCode == 0 ? "good" : "planted");
        }
    }

    @Test
    void shouldGoOnWithTheOtherKeysWhenOneHasAVersionFromTheFuture() throws Exception {
        plant("k2", 3600);
        final Path file = Files.write(
                temp.resolve("file"),
                Stream.of("k1", "k2", "k3")
                        .map(key -> "{\"key\":\"" + key + "\",\"value\":\"good\"}")
                        .toList());

        run("import --overwrite " + file).expect(1, "wrote 2 keys; 1 key kept a version from the future");
        run("delete --prefix=k --yes").expect(1, "deleted 2 plain keys; 1 key kept a newer version");
    }

    @Test
    void shouldTakeNoAtomicKeyBackWhenAnImportOverwritesWithoutTheOption() throws Exception {
        run("put name Ada").expect(0, "");
        run("atomic put token valid").expect(0, "");
        run("atomic increment id").expect(0, "");
        final String export = run("export").expect(0, "").out();
        final Path whole = Files.writeString(temp.resolve("whole"), export);
        final Path part = Files.write(
                temp.resolve("part"),
                export.lines().filter(line -> line.contains("\"key\"")).toList());
        run("atomic delete token").expect(0, "");
        run("atomic increment --by=99 id").expect(0, "");

        for (final Path file : List.of(whole, part)) {
            run("put name garbage").expect(0, "");
            run("import --overwrite " + file)
                    .expect(1, "2 atomic or transactional keys stayed unchanged.*add --rewind-atomic-keys");
            run("get name").expect(0, "Ada");
            run("atomic get token").expect(1, "absent");
            run("atomic get id").expect(0, "100");
        }

        run("import --rewind-atomic-keys " + whole).expect(2, "needs --overwrite");
        run("import --overwrite --rewind-atomic-keys " + whole).expect(0, "wrote 3 keys");
        run("atomic get token").expect(0, "valid");
    }

    private void plant(final String key, final long aheadS) throws Exception {
        final long timestamp = HybridLogicalClock.of(System.currentTimeMillis() + 1_000 * aheadS, 0);
        cluster.fill(List.of(new PeerEntry(key.getBytes(UTF_8), false, timestamp, 1, "planted".getBytes(UTF_8))));
    }

    @Test
    void shouldExportValuesInsteadOfRecordsWhenKeysAreAtomic() {
        run("atomic put session ada").expect(0, "");

        run("export").expect(0, "\"key\":\"session\".*\"ada\".*exported 0 plain keys and 1 atomic key");
    }

    @Test
    void shouldShortenOnlyTheNamedTtlsOnceWhenTheCommandIsRepeated() {
        for (final String key :
                List.of("--ttl=72h code/long", "--ttl=1h code/short", "code/lasting", "--ttl=72h other")) {
            run("atomic put " + key + " v").expect(0, "");
        }
        final String shorten = "atomic shorten-ttl --prefix=code/ --by=24h";
        run(shorten).expect(0, "would shorten 1 TTL.*left out 2 keys");

        final String advice = run(shorten + " --yes")
                .expect(0, "shortened 1 TTL")
                .err()
                .replaceAll("(?s).*(--written-before=[^,]+).*", "$1");
        run(shorten + " --yes " + advice).expect(0, "shortened 0 TTLs");

        run("atomic shorten-ttl --prefix=code/ --by=47h").expect(0, "would shorten 1 TTL");
        run("atomic shorten-ttl --prefix=code/ --by=49h").expect(0, "would shorten 0 TTLs");
        run("atomic shorten-ttl --prefix=other --by=71h").expect(0, "would shorten 1 TTL");
    }
}
