package io.quorate.load.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/** The classes that a node loads, parsed and verified once for all processes of the tests. That shortens their start. */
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
                    Program.eventually(PATIENCE_S, () -> assertDoesNotThrow(() -> lock.tryLock() != null)),
                    "another test holds the lock in " + folder);
            if (!Files.exists(archive)
                    || Files.getLastModifiedTime(archive).compareTo(Files.getLastModifiedTime(jar)) < 0) {
                Files.move(
                        record(Files.createTempDirectory(folder, "node")),
                        archive,
                        StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
        return archive;
    }

    private static Path record(final Path folder) throws IOException, InterruptedException {
        final Path archive = folder.resolve("classes.jsa");
        // Nobody is at the second address, but the node loads the classes of a client to find that out.
        try (Program node = Program.startJar(
                folder,
                Map.of(),
                "-XX:ArchiveClassesAtExit=" + archive,
                "node",
                "--listen=127.0.0.1:0",
                "--advertise=127.0.0.1:1",
                "--peers=127.0.0.1:1,127.0.0.1:2",
                "--data=" + folder.resolve("data"))) {
            node.awaitErr("waits for");
            node.signal("TERM");
            node.end();
        }
        return archive;
    }
}
