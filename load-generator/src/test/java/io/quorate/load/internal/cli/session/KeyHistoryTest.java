package io.quorate.load.internal.cli.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.load.internal.report.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeyHistoryTest {
    @TempDir
    private Path temp;

    @ParameterizedTest
    @CsvSource({"first/shard-1, second", "first/shard-1, second/shard-1", "first, second/shard-1", "shard-1, second"})
    void shouldFindALaterRunWhenShardsHaveFoldersOfTheirOwn(final String own, final String later) throws IOException {
        final Path file = save(own, "1/2", 1);
        save("first/shard-2", "2/2", 2);
        assertEquals(Optional.empty(), changeAfter(file));

        save(later, "1/2", 3);
        assertTrue(changeAfter(file).orElseThrow().contains("second"));
    }

    private static Optional<String> changeAfter(final Path file) {
        return new KeyHistory(file.resolveSibling("."), optionsOf("1/2")::get).after(file);
    }

    private static Map<String, String> optionsOf(final String shard) {
        return Map.of("target", "memory://history", "shard", shard);
    }

    private Path save(final String folder, final String shard, final int second) throws IOException {
        return Files.writeString(
                Files.createDirectories(temp.resolve("runs").resolve(folder)).resolve("run.json"),
                JsonText.of(Map.of(
                        "config",
                        optionsOf(shard),
                        "endedAt",
                        Instant.ofEpochSecond(second).toString())));
    }
}
