package io.quorate.load.internal.trace;

import io.quorate.load.internal.file.Compression;
import io.quorate.load.internal.file.SavedText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Opens a trace by its first bytes: plain, gzip or zstd, and UTF-16 as UTF-8. Other bytes stay as they are, since keys may be any. */
final class TraceInput {

    private static final int BUFFER_BYTES = 1 << 16;

    private TraceInput() {}

    static InputStream open(final Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new TraceException(
                    Files.exists(file)
                            ? "this is a directory, a pipe or a device, and a trace is read more than once: name a file"
                            : "there is no such file");
        }
        final InputStream raw = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
        boolean isOpen = false;
        try {
            final InputStream bytes = SavedText.asUtf8(Compression.unpacked(raw));
            isOpen = true;
            return bytes;
        } finally {
            if (!isOpen) {
                raw.close();
            }
        }
    }
}
