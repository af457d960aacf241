package io.quorate.load.internal.file;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.quorate.internal.files.UserFile;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Reads JSON files, such as {@code run.json}, within limits: 64 MiB, and less in a small heap, because a parsed file takes many times its size.
 *
 * <p><b>Threads.</b> Any. <b>Errors.</b> An {@link IOException} that names the file, and shows none of its content.
 */
public final class JsonFile {
    private static final int MAX_MEBIBYTES = 64;
    private static final int HEAP_BYTES_PER_BYTE = 16;
    private static final int HEAP_BYTES_PER_VALUE = 512;

    private JsonFile() {}

    /**
     * Reads and parses a file.
     *
     * @throws IOException if it cannot be read, or is too large
     * @throws com.google.gson.JsonParseException if it is not JSON
     */
    public static JsonElement read(final Path file) throws IOException {
        return JsonParser.parseString(text(file));
    }

    /**
     * Reads a file if the heap is large enough to parse it.
     *
     * @throws IOException if it cannot be read, or is too large
     */
    public static String text(final Path file) throws IOException {
        return text(file, Runtime.getRuntime().maxMemory());
    }

    static String text(final Path file, final long heapBytes) throws IOException {
        final int mebibytes = (int) Math.max(1, Math.min(MAX_MEBIBYTES, (heapBytes / HEAP_BYTES_PER_BYTE) >> 20));
        final String text = UserFile.text(
                file, mebibytes == MAX_MEBIBYTES ? "JSON" : "JSON in a Java heap of this size (-Xmx)", mebibytes << 20);
        final long maxValues = heapBytes / HEAP_BYTES_PER_VALUE;
        // Every value but the outermost follows one of these.
        if (text.chars().filter(c -> c == ',' || c == '[' || c == '{').count() > maxValues) {
            throw new IOException(file + " has more than " + maxValues
                    + " values, the limit in a Java heap of this size (-Xmx): check that it is the right file");
        }
        return text;
    }
}
