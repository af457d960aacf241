package io.quorate.load.internal.trace;

import io.quorate.internal.files.UserText;
import io.quorate.load.internal.file.Compression;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/** Opens a trace by its first bytes: plain, gzip or zstd, and UTF-16 as UTF-8. Other bytes stay as they are, since keys may be any. */
final class TraceInput {

    private static final int BUFFER_BYTES = 1 << 16;
    private static final int MAGIC_BYTES = 4;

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
            final InputStream bytes = new BufferedInputStream(Compression.unpacked(raw));
            final String mark = magic(bytes);
            isOpen = true;
            return mark.startsWith("fffe") || mark.startsWith("feff") ? new AsUtf8(UserText.reader(bytes)) : bytes;
        } finally {
            if (!isOpen) {
                raw.close();
            }
        }
    }

    private static String magic(final InputStream in) throws IOException {
        in.mark(MAGIC_BYTES);
        final byte[] start = in.readNBytes(MAGIC_BYTES);
        in.reset();
        return HexFormat.of().formatHex(start);
    }

    /** Text as UTF-8. */
    private static final class AsUtf8 extends InputStream {

        private final BufferedReader text;
        private final char[] chars = new char[BUFFER_BYTES];
        private InputStream encoded = InputStream.nullInputStream();

        AsUtf8(final BufferedReader text) {
            this.text = text;
        }

        @Override
        public int read() throws IOException {
            return fill() ? encoded.read() : -1;
        }

        @Override
        public int read(final byte[] into, final int offset, final int length) throws IOException {
            return fill() ? encoded.read(into, offset, length) : -1;
        }

        private boolean fill() throws IOException {
            if (encoded.available() > 0) {
                return true;
            }
            int count = text.read(chars, 0, chars.length - 1);
            if (count < 0) {
                return false;
            }
            if (Character.isHighSurrogate(chars[count - 1]) && text.read(chars, count, 1) == 1) {
                count++;
            }
            encoded = new ByteArrayInputStream(new String(chars, 0, count).getBytes(StandardCharsets.UTF_8));
            return true;
        }

        @Override
        public void close() throws IOException {
            text.close();
        }
    }
}
