package io.quorate.load.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The classes that the program loads, parsed and verified once for all processes of the tests. That shortens their start. */
final class ClassArchive {
    private static final long PATIENCE_S = 120;

    private ClassArchive() {}

    /** Makes the archive beside the program, unless another test has. */
    static synchronized Path of(final Path jar) throws IOException {
        final Path folder = Files.createDirectories(jar.resolveSibling("class-archive"));
        final Path archive = folder.resolve(Runtime.version() + ".jsa");
        try (FileChannel lock =
                FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertTrue(
                    Poll.withinSeconds(PATIENCE_S, () -> assertDoesNotThrow(() -> lock.tryLock() != null)),
                    "another test holds the lock in " + folder);
            if (!Files.exists(archive)
                    || Files.getLastModifiedTime(archive).compareTo(Files.getLastModifiedTime(jar)) < 0) {
                make(jar, archive);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
        return archive;
    }

    /** As the launcher does it. */
    private static void make(final Path jar, final Path archive) throws IOException, InterruptedException {
        try (Program maker = Program.startClassOf(jar, archive.getParent(), SharedClasses.class, archive.toString())) {
            final Cli.Result result = maker.end();
            assertEquals(0, result.exitCode(), result::toString);
        }
    }
}
