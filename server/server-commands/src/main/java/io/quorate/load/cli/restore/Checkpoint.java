package io.quorate.load.cli.restore;

import io.quorate.load.cli.program.FileErrors;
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
 * A file that says how far a restore has got, so that the next one goes on there.
 *
 * <p>It is never ahead of what all replicas have acknowledged. Records may be written twice, so a file that is lost or late costs only time.
 */
final class Checkpoint {

    private static final String SCHEMA = "quorate-restore/1";
    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern FORM =
            Pattern.compile(SCHEMA + " (\\S+) ([0-9]{1,9}) ([0-9]{1,18}) ((?:[0-9a-f]{2})*+)\n");

    /**
     * How far a restore has got.
     *
     * @param source index of the cluster that is being read
     * @param position of the last key that was written; empty if there is none yet
     * @param restoredCount keys written so far, of all clusters
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Point(int source, byte[] position, long restoredCount) {
        static final Point START = new Point(0, new byte[0], 0);
    }

    private final Path file;
    private final String restore;
    private final Consumer<String> warn;
    private boolean isUsable = true;

    /**
     * Uses a file.
     *
     * @param identity a text that is the same only for restores that write the same records to the same stores
     */
    Checkpoint(final Path file, final String identity, final Consumer<String> warn) {
        this.file = file.toAbsolutePath();
        this.restore = UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8))
                .toString();
        this.warn = warn;
    }

    /** {@return where to go on} */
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
            // A power loss may leave it empty.
            if (size > 0 && !text.startsWith(SCHEMA)) {
                giveUp(file + " is some other file");
                return Point.START;
            }
            final Matcher saved = FORM.matcher(text);
            if (saved.matches() && saved.group(1).equals(restore)) {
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
            // A temporary file is for its owner alone, and the position holds a key.
            final Path next = Files.createTempFile(file.getParent(), file.getFileName() + ".", "");
            try {
                Files.writeString(
                        next,
                        SCHEMA + " " + restore + " " + point.source() + " " + point.restoredCount() + " "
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

    /** The restore is complete. */
    void delete() {
        try {
            if (isUsable) {
                Files.deleteIfExists(file);
            }
        } catch (final IOException e) {
            warn.accept(file + " is no longer needed, but cannot be deleted: " + FileErrors.of(e));
        }
    }

    /** Neither reads nor writes the file, and says nothing of it. */
    void ignore() {
        isUsable = false;
    }

    /** Goes on without the file. */
    void giveUp(final String why) {
        isUsable = false;
        warn.accept("if this restore is stopped, the next one begins at the start, because " + why
                + ": name another file with --checkpoint");
    }
}
