package io.quorate.internal.files;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Contents that stand in for files. Options and URLs name certificates and secrets by their paths, and transports follow
 * those. With this, a framework can supply and renew a key that is never written to a disk.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class MemoryFiles {
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Content(byte[] bytes, FileTime changed) {}

    private static final Map<Path, Content> FILES = new ConcurrentHashMap<>();
    private static final AtomicLong CHANGES = new AtomicLong();

    private MemoryFiles() {}

    /** Has {@link UserFile} find these bytes at a path, whatever the disk holds, until {@link #remove}. */
    public static void put(final Path file, final byte[] bytes) {
        FILES.put(file, new Content(bytes.clone(), FileTime.fromMillis(CHANGES.incrementAndGet())));
    }

    /** Forgets the content of a path. */
    public static void remove(final Path file) {
        FILES.remove(file);
    }

    /** {@return a time that differs after each change of a file, in memory or on disk} */
    public static FileTime lastChange(final Path file) throws IOException {
        final Content content = FILES.get(file);
        if (content == null && !Files.exists(file)) {
            throw new IOException(file + " does not exist");
        }
        return content == null ? Files.getLastModifiedTime(file) : content.changed();
    }

    static InputStream open(final Path file) throws IOException {
        final Content content = FILES.get(file);
        return content == null ? Files.newInputStream(file) : new ByteArrayInputStream(content.bytes());
    }
}
