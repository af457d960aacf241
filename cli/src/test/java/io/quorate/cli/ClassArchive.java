package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/**
 * The classes that a program loads, parsed and verified once for all processes of the tests. That shortens their start.
 *
 * <p>The launcher's archive would lack the classes of data folders and metrics, which most nodes of tests have.
 */
final class ClassArchive {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private ClassArchive() {}

    /** How to write a file. */
    private interface Recipe {
        void make(Path file) throws IOException, InterruptedException;
    }

    /** Makes the archive beside a program, unless another test has. A release loads mostly the same classes as today's program. */
    static synchronized Path of(final Path jar, final Path todaysJar) throws IOException {
        final Path list = madeOnce(todaysJar, ".txt", file -> listClasses(todaysJar, file));
        return madeOnce(
                jar,
                ".jsa",
                file -> run(
                        Jvm.command(
                                "-Xshare:dump",
                                "-XX:SharedClassListFile=" + list,
                                "-XX:SharedArchiveFile=" + file,
                                "-cp",
                                jar.toString()),
                        file.getParent()));
    }

    private static void listClasses(final Path jar, final Path list) throws IOException, InterruptedException {
        final Path work = Files.createTempDirectory(list.getParent(), "use");
        final Path tests = assertDoesNotThrow(() -> Path.of(UseInTests.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI()));
        run(
                Jvm.command(
                        "-XX:DumpLoadedClassList=" + list,
                        Jvm.SHORT_LIVED,
                        "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
                        "-cp",
                        jar + ":" + tests,
                        UseInTests.class.getName(),
                        work.toString()),
                work);
    }

    private static void run(final List<String> command, final Path folder) throws IOException, InterruptedException {
        final Jvm.Result result = Jvm.run(new ProcessBuilder(command), folder, TIMEOUT);
        assertEquals(0, result.exitCode(), result::toString);
    }

    private static Path madeOnce(final Path jar, final String suffix, final Recipe recipe) throws IOException {
        final Path folder = Files.createDirectories(jar.resolveSibling("class-archive"));
        final Path file = folder.resolve(Runtime.version() + suffix);
        try (FileChannel lock =
                FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertTrue(
                    Poll.within(TIMEOUT, () -> assertDoesNotThrow(() -> lock.tryLock() != null)),
                    "another test holds the lock in " + folder);
            if (!Files.exists(file) || Files.getLastModifiedTime(file).compareTo(Files.getLastModifiedTime(jar)) < 0) {
                // A half-written archive would crash every JVM that maps it.
                final Path next = folder.resolve("next" + suffix);
                recipe.make(next);
                Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
        return file;
    }
}
