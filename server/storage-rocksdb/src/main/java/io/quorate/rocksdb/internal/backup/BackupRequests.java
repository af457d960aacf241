package io.quorate.rocksdb.internal.backup;

import io.quorate.node.internal.StoreRefusedException;
import io.quorate.rocksdb.internal.folder.FolderLock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How another process asks a running node for a backup: by a file in the node's folder. So whoever may write there may ask, and no port is needed.
 *
 * <p>The file {@code backup-ID.request} names the target. The node deletes it, copies, and answers by {@code backup-ID.done}, which is empty or
 * says what went wrong.
 */
public final class BackupRequests {
    private static final Logger LOG = LoggerFactory.getLogger(BackupRequests.class);
    private static final String PREFIX = "backup-";
    private static final String REQUEST = ".request";
    private static final String DONE = ".done";
    private static final long LOOK_MS = 100;
    private static final int LOOKS_PER_S = 10;
    private static final int LONGEST_WAIT_S = 60;
    private static final int LONGEST_COPY_S = 6 * 60 * 60;

    /** Makes a backup. */
    public interface Maker {
        void copyTo(Path target) throws IOException;
    }

    private BackupRequests() {}

    /** Serves the requests that are there. */
    public static void serve(final Path folder, final Maker maker) {
        try (DirectoryStream<Path> requests = Files.newDirectoryStream(folder, PREFIX + "*" + REQUEST)) {
            for (final Path request : requests) {
                final String name = request.getFileName().toString();
                String problem = "";
                try {
                    final String target = take(request);
                    maker.copyTo(Path.of(target));
                    LOG.info("made a backup in {}", target);
                } catch (final Throwable e) {
                    // Catch everything: the backup command waits for an answer.
                    problem = problemOf(e);
                    LOG.warn("no backup was made: {}", problem);
                    LOG.debug("the backup ended here", e);
                }
                put(folder.resolve(name.substring(0, name.length() - REQUEST.length()) + DONE), problem);
            }
        } catch (final NoSuchFileException e) {
            LOG.debug("the directory is gone, which stops the store", e);
        } catch (final IOException e) {
            LOG.warn("requests for backups cannot be read", e);
        }
    }

    /** Deletes a request even if it cannot be read, so that it is answered once. */
    private static String take(final Path request) throws IOException {
        try {
            return Files.readString(request, StandardCharsets.UTF_8);
        } finally {
            Files.deleteIfExists(request);
        }
    }

    private static String problemOf(final Throwable e) {
        if (e instanceof AccessDeniedException denied) {
            return "the running node makes the backup, and its account " + System.getProperty("user.name")
                    + " has no permission for " + denied.getFile()
                    + ": put the backup in a directory that this account may write";
        }
        return e instanceof StoreRefusedException ? String.valueOf(e.getMessage()) : "the backup failed: " + e;
    }

    /** Asks the node that uses a folder, and waits until the backup is there. The node must be up; if it ends, so does the wait. */
    public static void ask(final Path folder, final Path target) throws IOException {
        ask(folder, target, LONGEST_WAIT_S);
    }

    /**
     * Asks as {@link #ask(Path, Path)} does.
     *
     * @param longestWaitS seconds until the node must have begun
     */
    static void ask(final Path folder, final Path target, final int longestWaitS) throws IOException {
        // A name that nobody had before: an old answer would pass for a new one. Process ids come again, in containers
        // at every start.
        final Path id = Files.createTempFile(folder, PREFIX, "");
        final Path request = folder.resolve(id.getFileName() + REQUEST);
        final Path done = folder.resolve(id.getFileName() + DONE);
        final CountDownLatch never = new CountDownLatch(1);
        try {
            put(request, target.toAbsolutePath().toString());
            for (int looks = 0; !Files.exists(done); looks++) {
                if (looks >= longestWaitS * LOOKS_PER_S && Files.exists(request)) {
                    throw new IOException("the node has not begun the backup within " + longestWaitS
                            + " s: it hangs, or makes another backup; repeat this one later");
                }
                if (looks >= LONGEST_COPY_S * LOOKS_PER_S) {
                    throw new IOException("the node has not completed the backup within " + LONGEST_COPY_S
                            + " s: see its log, delete " + target + " and repeat the backup");
                }
                if (never.await(LOOK_MS, TimeUnit.MILLISECONDS)
                        || (!FolderLock.isTaken(folder) && !Files.exists(done))) {
                    throw new IOException("the node has ended before the backup was complete: delete " + target
                            + " and repeat the backup");
                }
            }
            final String problem = Files.readString(done, StandardCharsets.UTF_8);
            if (!problem.isEmpty()) {
                throw new StoreRefusedException(problem);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the node makes the backup", e);
        } finally {
            Files.deleteIfExists(request);
            Files.deleteIfExists(done);
            Files.deleteIfExists(id);
        }
    }

    /** Writes a file by an atomic rename, so that no reader sees half of it. */
    private static void put(final Path file, final String text) throws IOException {
        final Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.writeString(next, text, StandardCharsets.UTF_8, StandardOpenOption.CREATE_NEW);
        // The other side may have another account: root asks a node that runs as its own. The folder keeps others out.
        final PosixFileAttributeView rights =
                Files.getFileAttributeView(next, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        if (rights != null) {
            rights.setPermissions(PosixFilePermissions.fromString("rw-r--r--"));
        }
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
