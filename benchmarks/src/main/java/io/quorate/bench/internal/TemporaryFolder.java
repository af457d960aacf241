package io.quorate.bench.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** A folder in {@code java.io.tmpdir} for the data of servers, deleted when it is closed. */
public record TemporaryFolder(Path path) implements AutoCloseable {

    /** {@return a new, empty folder} */
    public static TemporaryFolder create() throws IOException {
        return new TemporaryFolder(Files.createTempDirectory("quorate-compare"));
    }

    /** Creates a folder in it. */
    public Path add(final String name) throws IOException {
        return Files.createDirectory(path.resolve(name));
    }

    @Override
    public void close() {
        try (Stream<Path> files = Files.walk(path)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(path + " cannot be deleted", e);
        }
    }
}
