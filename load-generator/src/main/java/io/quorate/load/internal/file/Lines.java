package io.quorate.load.internal.file;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * The lines of a text file, one at a time and within limits, so that no file fills the heap. A line ends with LF, CRLF or CR.
 *
 * <p><b>Threads.</b> One. <b>Errors.</b> Beyond a limit, an {@link IOException} that names the file and the limit, and shows no content.
 */
public final class Lines implements Closeable {
    private static final int BUFFER_CHARS = 1 << 14;
    private static final int LONGEST_OF_A_RUN = 1 << 20;

    /** About what the objects of a line that is kept take beside its text. */
    private static final int KEPT_LINE_BYTES = 128;

    private static final int PARTS_OF_HEAP = 3;

    private final String file;
    private final Reader in;
    private final Limits limits;
    private final char[] buffer = new char[BUFFER_CHARS];
    private final StringBuilder line = new StringBuilder();
    private int at;
    private int filled;
    private long number;
    private long cost;
    private boolean isAfterReturn;
    private boolean isEnded;

    /** Each line costs its characters and {@code lineCost}; {@code tooLarge} says why the sum must not exceed {@code maxCost}. */
    private record Limits(int longestLine, int lineCost, long maxCost, String tooLarge) {}

    private Lines(final Path file, final Limits limits, final IOFunction<InputStream, Reader> decoder)
            throws IOException {
        this.file = file.toString();
        this.limits = limits;
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory");
        }
        // Pipes and devices have no size, and are stopped while they are read.
        if (Files.size(file) > limits.maxCost) {
            throw tooLarge();
        }
        final InputStream bytes = Files.newInputStream(file);
        try {
            this.in = decoder.apply(bytes);
        } catch (final IOException e) {
            bytes.close();
            throw e;
        }
    }

    /** Reads a text of any length, whose lines are not kept. Errors call it {@code name}. */
    public Lines(final String name, final Reader text, final int longestLine) {
        this.file = name;
        this.in = text;
        this.limits = new Limits(longestLine, 0, Long.MAX_VALUE, "is too large");
    }

    /**
     * Opens a file whose lines are not kept. Check those that matter with {@link SavedText#isText}.
     *
     * @param longestLine limit of a line, in characters
     * @return its lines, to be closed
     * @throws IOException if it cannot be read, or is too large
     */
    public static Lines open(final Path file, final int longestLine, final int maxMebibytes) throws IOException {
        return new Lines(
                file,
                new Limits(longestLine, 1, (long) maxMebibytes << 20, "is larger than " + maxMebibytes + " MiB"),
                SavedText::reader);
    }

    /**
     * Opens a file of a run, whose lines will be kept in memory. It grows with the run, so its limit is a third of the heap.
     *
     * @return its lines, to be closed
     * @throws IOException if it cannot be read, or is too large
     */
    public static Lines ofRun(final Path file) throws IOException {
        final long maxBytes = Runtime.getRuntime().maxMemory() / PARTS_OF_HEAP;
        final String tooLarge = "needs more than " + (maxBytes >> 20)
                + " MiB, a third of the Java heap: raise -Xmx in QUORATE_JAVA_OPTS";
        return new Lines(
                file,
                new Limits(LONGEST_OF_A_RUN, KEPT_LINE_BYTES, maxBytes, tooLarge),
                // A run that was killed may end within a character.
                bytes -> new InputStreamReader(SavedText.asUtf8(bytes), StandardCharsets.UTF_8));
    }

    /**
     * Reads a line.
     *
     * @return the line without its end, or null after the last
     * @throws IOException if it cannot be read, or is beyond a limit
     */
    public @Nullable String next() throws IOException {
        line.setLength(0);
        while (at < filled || fill()) {
            final char c = buffer[at++];
            final boolean isSecondHalf = isAfterReturn && c == '\n';
            isAfterReturn = c == '\r';
            if (isSecondHalf) {
                continue;
            }
            if (c == '\n' || c == '\r') {
                return finish(true);
            }
            if (line.length() == limits.longestLine) {
                throw new IOException(
                        file + ", line " + (number + 1) + ", is longer than " + limits.longestLine + " characters");
            }
            line.append(c);
        }
        return line.isEmpty() ? null : finish(false);
    }

    /**
     * Reads all lines that are left.
     *
     * @return them, without their ends
     * @throws IOException as {@link #next}
     */
    public List<String> rest() throws IOException {
        final List<String> rest = new ArrayList<>();
        for (String text = next(); text != null; text = next()) {
            rest.add(text);
        }
        return rest;
    }

    private boolean fill() throws IOException {
        at = 0;
        filled = in.read(buffer);
        return filled > 0;
    }

    private String finish(final boolean hasEnd) throws IOException {
        isEnded = hasEnd;
        number++;
        cost += line.length() + limits.lineCost;
        if (cost > limits.maxCost) {
            throw tooLarge();
        }
        return line.toString();
    }

    private IOException tooLarge() {
        return new IOException(file + " " + limits.tooLarge);
    }

    /** {@return the number of the line that was read last, from 1} */
    public long number() {
        return number;
    }

    /** {@return whether the line that was read last had its end; a program that was killed may have left one without} */
    public boolean isEnded() {
        return isEnded;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
