package io.quorate.ringsource.internal;

import io.quorate.internal.files.UserFile;
import io.quorate.node.internal.HistoryRecord;
import io.quorate.ring.RingState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the ring in a file, for nodes on one machine. A file beside it, with {@code .lock} at the end of its name, lets one process write at a time.
 * Another one, with {@code .history}, holds the cluster's history, and one with {@code .waiting} a change that has not begun.
 *
 * <p><b>Threads.</b> As {@link RingSource}; one more thread per watch. <b>Guarantee.</b> The file is replaced as a whole and synced, so that a
 * crash leaves either the old ring or the new one. The lock may not work on network file systems.
 */
public final class FileRingSource implements RingSource {

    private static final Logger LOG = LoggerFactory.getLogger(FileRingSource.class);
    private static final long LOCK_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final String HISTORY = ".history";
    private static final String WAITING = ".waiting";

    private final Path file;
    private @Nullable WatchService watcher;
    private boolean closed;

    /**
     * Opens a source; the file need not exist yet.
     *
     * @param file the file, in an existing folder
     */
    public FileRingSource(final Path file) {
        this.file = file.toAbsolutePath().normalize();
    }

    @Override
    public @Nullable RingState read() throws IOException {
        return read(file, RingDocument::parse);
    }

    private interface Parser<T> {
        T parse(String text) throws IOException;
    }

    private static <T> @Nullable T read(final Path from, final Parser<T> parser) throws IOException {
        final String text;
        try {
            text = UserFile.text(from, "a ring", RingDocument.MAX_BYTES);
        } catch (final NoSuchFileException e) {
            return null;
        }
        try {
            return parser.parse(text);
        } catch (final IOException e) {
            throw new IOException(from + ": " + e.getMessage(), e);
        }
    }

    @Override
    public boolean publish(final RingState next) throws IOException {
        final String text = RingDocument.format(next);
        return locked(() -> {
            final RingState current = read();
            if (!RingSource.isSuccessor(current, next)) {
                return next.equals(current);
            }
            replace(file, text);
            return true;
        });
    }

    @Override
    public HistoryRecord readHistory() throws IOException {
        return Objects.requireNonNullElse(read(beside(HISTORY), HistoryDocument::parse), HistoryRecord.EMPTY);
    }

    @Override
    public HistoryRecord rememberHistory(final HistoryRecord more) throws IOException {
        return locked(() -> {
            final HistoryRecord before = readHistory();
            final HistoryRecord after = before.merge(more);
            if (!after.equals(before)) {
                replace(beside(HISTORY), HistoryDocument.format(after));
            }
            return after;
        });
    }

    @Override
    public void forgetHistory() throws IOException {
        delete(beside(HISTORY));
    }

    private void delete(final Path target) throws IOException {
        if (locked(() -> Files.deleteIfExists(target))) {
            syncFolder();
        }
    }

    @Override
    public String historyLocation() {
        return "the file " + beside(HISTORY);
    }

    @Override
    public @Nullable RingState readWaiting() throws IOException {
        return read(beside(WAITING), RingDocument::parse);
    }

    @Override
    public void writeWaiting(final @Nullable RingState waiting) throws IOException {
        if (waiting == null) {
            delete(beside(WAITING));
            return;
        }
        locked(() -> {
            replace(beside(WAITING), RingDocument.format(waiting));
            return waiting;
        });
    }

    private interface Change<T> {
        T make() throws IOException;
    }

    private <T> T locked(final Change<T> change) throws IOException {
        if (!Files.isDirectory(folder())) {
            throw new IOException("there is no directory " + folder() + ": create it first");
        }
        try (FileChannel lockFile =
                        FileChannel.open(beside(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = lock(lockFile)) {
            LOG.debug("got {}", lock);
            return change.make();
        }
    }

    private void replace(final Path target, final String text) throws IOException {
        final Path written = beside(".next");
        try (FileChannel out = FileChannel.open(
                written, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            final ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            out.force(true);
        }
        Files.move(written, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        syncFolder();
    }

    /** Waits for the lock. Another thread of this JVM that has it makes {@code tryLock} throw, another process makes it return null. */
    private FileLock lock(final FileChannel lockFile) throws IOException {
        final long startNs = System.nanoTime();
        while (true) {
            try {
                final FileLock lock = lockFile.tryLock();
                if (lock != null) {
                    return lock;
                }
            } catch (final OverlappingFileLockException e) {
                LOG.debug("another thread changes {}", file);
            }
            if (System.nanoTime() - startNs > LOCK_NS) {
                throw new IOException("another process has held " + beside(".lock") + " for "
                        + TimeUnit.NANOSECONDS.toSeconds(LOCK_NS) + " s: let it end, or stop it");
            }
            if (Thread.interrupted()) {
                throw new ClosedByInterruptException();
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    /** Makes the new name of the file durable, where the system lets a folder be opened. */
    private void syncFolder() {
        try (FileChannel folder = FileChannel.open(folder(), StandardOpenOption.READ)) {
            folder.force(true);
        } catch (final IOException e) {
            LOG.debug("the directory of {} cannot be synced", file, e);
        }
    }

    @Override
    public void watch(final Runnable hint) {
        final WatchService service;
        synchronized (this) {
            if (closed || watcher != null) {
                throw new IllegalStateException(this + " is " + (closed ? "closed" : "watched already"));
            }
            try {
                service = file.getFileSystem().newWatchService();
                watcher = service;
                folder().register(service, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_MODIFY);
            } catch (final IOException e) {
                LOG.info("{} cannot be watched, and is read now and then instead: {}", file, e.toString());
                return;
            }
        }
        final Thread thread = new Thread(() -> giveHints(service, hint), "quorate-ring-file");
        thread.setDaemon(true);
        thread.start();
    }

    private void giveHints(final WatchService service, final Runnable hint) {
        try {
            for (WatchKey key = service.take(); ; key = service.take()) {
                for (final WatchEvent<?> event : key.pollEvents()) {
                    if (event.context() == null || file.getFileName().equals(event.context())) {
                        hint.run();
                    }
                }
                key.reset();
            }
        } catch (final InterruptedException | ClosedWatchServiceException e) {
            LOG.debug("{} is watched no more", file);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (watcher != null) {
            try {
                watcher.close();
            } catch (final IOException e) {
                LOG.debug("cannot end the watch of {}", file, e);
            }
        }
    }

    private Path beside(final String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    private Path folder() {
        final Path folder = file.getParent();
        return folder == null ? file : folder;
    }

    @Override
    public String toString() {
        return "file:" + file;
    }
}
