package io.quorate.load.cli.restore;

import io.quorate.load.cli.Cli;
import io.quorate.node.PeerEntry;
import io.quorate.version.HybridLogicalClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    @CsvSource({"3600, 1, reset-clock.*keeps all values", "9, 0, ''"})
    void shouldFailOnlyWhenAVersionFromTheFutureHidesAWrite(final long aheadS, final int exitCode, final String advice)
            throws Exception {
        final Path file = Files.writeString(temp.resolve("file"), "{\"key\":\"k\",\"value\":\"good\"}\n");
        for (final String line : List.of("delete --prefix=k --yes", "import --overwrite " + file, "put k good")) {
            final long timestamp = HybridLogicalClock.of(System.currentTimeMillis() + 1_000 * aheadS, 0);
            cluster.fill(List.of(new PeerEntry(new byte[] {'k'}, false, timestamp, 1, new byte[] {'v'})));

            run(line).expect(exitCode, advice);
        }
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
