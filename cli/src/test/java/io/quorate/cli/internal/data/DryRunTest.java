package io.quorate.cli.internal.data;

import io.quorate.cli.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A dry run of a file, for which there is no cluster. */
final class DryRunTest {
    private static final String HEADER = "{\"format\":\"quorate-export\",\"version\":1}";
    private static final String PLAIN = "{\"key\":\"ab\",\"value\":\"cde\"}";
    private static final String ATOMIC = "{\"key\":\"a\",\"value\":\"1\",\"atomic\":true}";

    @TempDir
    private Path temp;

    private Cli.Result run(final String option, final String... lines) throws IOException {
        return Cli.run(
                "import",
                "--dry-run",
                option,
                Files.write(temp.resolve("file"), List.of(lines)).toString());
    }

    @Test
    void shouldCountKeysAndBytesByKindWhenTheFileIsSound() throws IOException {
        run("--", PLAIN, ATOMIC, PLAIN).expect(0, "(?s)atomic +1 +2\\R+plain +2 +10\\R.*MB.*nothing was written");
        run("--overwrite", PLAIN, ATOMIC).expect(1, "1 atomic or transactional key would need --rewind-atomic-keys");
        run("--verify", PLAIN).expect(2, "only for a Redis");
    }

    @Test
    void shouldNameEveryBadLineWhenThereAreSeveral() throws IOException {
        final String tooLong = "{\"key\":\"a\",\"value\":\"" + "x".repeat((1 << 20) + 1) + "\"}";

        run("--", HEADER, "no JSON", PLAIN, tooLong, "{\"key\":\"a\"}", "{\"end\":true,\"count\":4}")
                .expect(2, "(?s)line 2: .*line 4: .*line 5: .*plain +1 .*has 3 problems");
        run("--", HEADER, PLAIN).expect(2, "(?s)is cut off.*has 1 problem");
    }
}
