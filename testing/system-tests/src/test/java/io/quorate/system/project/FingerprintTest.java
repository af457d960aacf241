package io.quorate.system.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.system.Project;
import io.quorate.testkit.internal.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** CI leaves out its long stage while {@code .ci/fingerprint} prints the same, so no change of code may escape it. */
@Tag("slow")
class FingerprintTest {

    private static final String COMMIT = "git add -A && git -c user.name=test -c user.email= commit -qm change";

    @TempDir
    private Path temp;

    private Path repository;
    private String before;

    @BeforeEach
    void createRepository() throws IOException, InterruptedException {
        repository = temp.resolve("repository");
        Files.copy(
                Project.file(".ci/fingerprint"),
                Files.createDirectories(repository.resolve(".ci")).resolve("fingerprint"),
                StandardCopyOption.COPY_ATTRIBUTES);
        before = succeed("git init -q && mkdir src && echo a | tee src/A.java src/notes.md >README.md && " + COMMIT
                + " && .ci/fingerprint");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo b >src/A.java",
                "echo b >pom.xml",
                "rm src/A.java",
                "mv src/A.java src/B.java",
                "chmod +x src/A.java"
            })
    void shouldDifferWhenCodeHasChanged(final String change) throws IOException, InterruptedException {
        assertNotEquals(before, succeed(change + " && " + COMMIT + " && .ci/fingerprint"));
    }

    @Test
    void shouldStayWhenOnlyPagesAndTheRecordHaveChanged() throws IOException, InterruptedException {
        succeed("echo b | tee src/notes.md >README.md && .ci/fingerprint >.ci/long-passed && " + COMMIT);

        assertEquals(before, succeed(".ci/fingerprint"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo b >src/A.java", "echo b >src/B.java && git add src"})
    void shouldFailWhenAChangeIsNotCommitted(final String change) throws IOException, InterruptedException {
        succeed(change);

        final Jvm.Result result = run(".ci/fingerprint");

        assertEquals(1, result.exitCode());
        assertEquals("", result.out());
        assertTrue(result.err().contains("not committed"), result::toString);
    }

    private String succeed(final String script) throws IOException, InterruptedException {
        final Jvm.Result result = run(script);
        assertEquals(0, result.exitCode(), result::toString);
        return result.out();
    }

    private Jvm.Result run(final String script) throws IOException, InterruptedException {
        final ProcessBuilder shell = new ProcessBuilder("bash", "-c", script).directory(repository.toFile());
        // Neither the user's settings nor the repository of a hook that runs the tests may apply here.
        shell.environment().keySet().removeIf(name -> name.startsWith("GIT_") || name.equals("XDG_CONFIG_HOME"));
        shell.environment().put("HOME", temp.toString());
        return Jvm.run(shell, temp, Duration.ofMinutes(1));
    }
}
