package io.quorate.rocksdb.internal.folder;

import io.quorate.node.internal.StoreRefusedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps other processes, and other engines of this one, out of a folder. The operating system releases it when the process dies. */
public final class FolderLock implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FolderLock.class);
    public static final String FILE = "lock";

    private static final String HELD_BY_READER =
            " is in use by a backup, check or restore that reads it: wait until that has ended";
    private static final int TRIES = 20;
    private static final long PAUSE_NS = 50_000_000;

    /*
     * Locks of POSIX belong to the process, and closing any channel of a file releases all locks that the process has on it. So a second engine
     * must be turned away before it opens the file: otherwise it would unlock the folder of the first one. Whoever uses this map, or opens such a
     * file, holds the monitor of the class.
     */
    private static final Map<Path, FolderLock> LOCKED_HERE = new HashMap<>();

    private final Path folder;
    private final FileChannel file;
    private final boolean isShared;

    private FolderLock(final Path folder, final FileChannel file, final boolean isShared) {
        this.isShared = isShared;
        this.folder = folder;
        this.file = file;
    }

    /**
     * Locks a folder that exists.
     *
     * @throws StoreRefusedException if it is locked
     */
    public static FolderLock take(final Path folder) throws IOException {
        return take(folder, false);
    }

    /**
     * Keeps nodes out of a folder without writing to it; other readers may be there too.
     *
     * @return null if no node was ever started here, as in a backup: there is no file to lock then
     * @throws StoreRefusedException if a node has it locked
     */
    static @Nullable FolderLock share(final Path folder) throws IOException {
        return Files.exists(folder.resolve(FILE)) ? take(folder, true) : null;
    }

    private static FolderLock take(final Path folder, final boolean isShared) throws IOException {
        for (int tries = 1; ; tries++) {
            final FolderLock taken = take(folder, isShared, tries == TRIES);
            if (taken != null) {
                return taken;
            }
            // Another process may only look whether the folder is taken, for which it locks it for a moment.
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    /** Locks a folder; null if another process has it locked and this is not the last try. */
    private static synchronized @Nullable FolderLock take(
            final Path folder, final boolean isShared, final boolean isLast) throws IOException {
        final Path real = folder.toRealPath();
        final FolderLock here = LOCKED_HERE.get(real);
        if (here != null) {
            throw new StoreRefusedException(
                    folder + (here.isShared ? HELD_BY_READER : " is in use by another node of this process"));
        }
        final FileChannel file = open(real, isShared);
        boolean ok = false;
        try {
            if (file.tryLock(0, Long.MAX_VALUE, isShared) == null) {
                // Readers do not record their process id. If one holds the lock, the id in the file is stale, and must
                // not be reported.
                if (isLast && !isShared && file.tryLock(0, Long.MAX_VALUE, true) != null) {
                    throw new StoreRefusedException(folder + HELD_BY_READER);
                }
                if (isLast) {
                    throw new StoreRefusedException(
                            folder + " is in use by process " + textOf(file) + ": stop it, or name another directory");
                }
                return null;
            }
            if (!isShared) {
                OwnerOnly.restrictFile(real.resolve(FILE));
            }
            final FolderLock taken = new FolderLock(real, file, isShared);
            LOCKED_HERE.put(real, taken);
            ok = true;
            return taken;
        } finally {
            if (!ok) {
                file.close();
            }
        }
    }

    /** Whether a node has a folder locked. */
    public static synchronized boolean isTaken(final Path folder) throws IOException {
        if (!Files.exists(folder.resolve(FILE))) {
            return false;
        }
        final Path real = folder.toRealPath();
        if (LOCKED_HERE.containsKey(real)) {
            return true;
        }
        try (FileChannel file = open(real, true)) {
            return file.tryLock(0, Long.MAX_VALUE, true) == null;
        }
    }

    private static FileChannel open(final Path folder, final boolean isShared) throws IOException {
        return isShared
                ? FileChannel.open(folder.resolve(FILE))
                : FileChannel.open(
                        folder.resolve(FILE),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE);
    }

    /** Notes this process as the owner, for messages. */
    public void sign() throws IOException {
        file.truncate(0);
        file.write(StandardCharsets.US_ASCII.encode(
                Long.toString(ProcessHandle.current().pid())));
    }

    @Override
    public void close() {
        synchronized (FolderLock.class) {
            try {
                file.close();
            } catch (final IOException e) {
                LOG.warn("{} may stay locked until this process ends", folder, e);
            } finally {
                LOCKED_HERE.remove(folder, this);
            }
        }
    }

    private static String textOf(final FileChannel file) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * 3);
        file.read(bytes, 0);
        final String text = StandardCharsets.US_ASCII.decode(bytes.flip()).toString();
        return text.isEmpty() ? "(unknown)" : text;
    }
}
