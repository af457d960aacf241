package io.quorate.cli.internal.restore;

import io.quorate.cli.support.internal.program.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file that records the progress of a restore, so that the next run can resume there.
 *
 * <p>It is never ahead of the records that all replicas have acknowledged. Writing a record twice is harmless, so a
 * lost or outdated file costs only time.
 */
final class Checkpoint {

    private static final String SCHEMA = "quorate-restore/1";
    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern FORM =
            Pattern.compile(SCHEMA + " (\\S+) ([0-9]{1,9}) ([0-9]{1,18}) ((?:[0-9a-f]{2})*+)\n");

    /**
     * The progress of a restore.
     *
     * @param source the index of the cluster that is being read
     * @param position the position of the last written key; empty if there is none yet
     * @param restoredCount the number of keys written so far, from all clusters
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Point(int source, byte[] position, long restoredCount) {
        static final Point START = new Point(0, new byte[0], 0);
    }

    private final Path file;
    private final String restoreId;
    private final Consumer<String> warn;
    private boolean isUsable = true;

    /**
     * Creates a checkpoint in the given file.
     *
     * @param identity a text that is the same only for restores that write the same records to the same stores
     */
    Checkpoint(final Path file, final String identity, final Consumer<String> warn) {
        this.file = file.toAbsolutePath();
        this.restoreId = UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8))
                .toString();
        this.warn = warn;
    }

    /** {@return the point to resume from} */
    Point read() {
        try {
            if (!isUsable || !Files.exists(file)) {
                return Point.START;
            }
            if (!Files.isRegularFile(file)) {
                giveUp(file + " is no plain file");
                return Point.START;
            }
            final long size = Files.size(file);
            final String text = size > MAX_BYTES ? "" : Files.readString(file, StandardCharsets.ISO_8859_1);
            // A power loss may leave the file empty.
            if (size > 0 && !text.startsWith(SCHEMA)) {
                giveUp(file + " is some other file");
                return Point.START;
            }
            final Matcher saved = FORM.matcher(text);
            if (saved.matches() && saved.group(1).equals(restoreId)) {
                return new Point(
                        Integer.parseInt(saved.group(2)),
                        HexFormat.of().parseHex(saved.group(4)),
                        Long.parseLong(saved.group(3)));
            }
            warn.accept(file + " is of other backups, options or stores: this restore begins at the start");
        } catch (final IOException e) {
            giveUp(FileErrors.of(e));
        }
        return Point.START;
    }

    void save(final Point point) {
        if (!isUsable) {
            return;
        }
        try {
            // The position contains a key, and only the owner can read a temporary file.
            final Path next = Files.createTempFile(file.getParent(), file.getFileName() + ".", "");
            try {
                Files.writeString(
                        next,
                        SCHEMA + " " + restoreId + " " + point.source() + " " + point.restoredCount() + " "
                                + HexFormat.of().formatHex(point.position()) + "\n",
                        StandardCharsets.ISO_8859_1);
                Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            } finally {
                Files.deleteIfExists(next);
            }
        } catch (final IOException e) {
            giveUp(FileErrors.of(e));
        }
    }

    /** Deletes the file once the restore is complete. */
    void delete() {
        try {
            if (isUsable) {
                Files.deleteIfExists(file);
            }
        } catch (final IOException e) {
            warn.accept(file + " is no longer needed, but cannot be deleted: " + FileErrors.of(e));
        }
    }

    /** Disables the checkpoint silently. */
    void ignore() {
        isUsable = false;
    }

    /** Disables the checkpoint with a warning. */
    void giveUp(final String why) {
        isUsable = false;
        warn.accept("if this restore is stopped, the next one begins at the start, because " + why
                + ": name another file with --checkpoint");
    }
}
