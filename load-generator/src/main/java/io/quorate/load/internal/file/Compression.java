package io.quorate.load.internal.file;

import com.github.luben.zstd.ZstdIOException;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Unpacks the files that are read line by line, and that users compress because they are large. */
public final class Compression {

    private static final int BUFFER_BYTES = 1 << 16;
    private static final int MAGIC_BYTES = 4;
    private static final Map<String, String> OTHER_ARCHIVES = Map.of(
            "504b0304",
            "a zip archive or a spreadsheet",
            "fd377a58",
            "compressed with xz",
            "425a6839",
            "compressed with bzip2");

    private Compression() {}

    /** Compressed data that cannot be unpacked. The message names the cause and the fix, but not the file. */
    private static final class UnreadableException extends IOException {
        private static final long serialVersionUID = 1L;

        UnreadableException(final String message) {
            super(message);
        }

        UnreadableException(final String message, final Throwable cause) {
            super(message, cause);
        }
    }

    /** {@return the content of a stream that is plain, gzip or zstd. Closing it closes the stream} */
    public static InputStream unpacked(final InputStream bytes) throws IOException {
        final PushbackInputStream raw = new PushbackInputStream(bytes, MAGIC_BYTES);
        final byte[] start = raw.readNBytes(MAGIC_BYTES);
        raw.unread(start);
        final String magic = HexFormat.of().formatHex(start);
        if (magic.startsWith("1f8b")) {
            return new GZIPInputStream(new NeverDry(raw), BUFFER_BYTES);
        }
        // pzstd begins with a frame that is to be skipped.
        if (magic.equals("28b52ffd") || magic.equals("502a4d18")) {
            try {
                return new ZstdInputStreamNoFinalizer(new NeverDry(raw));
            } catch (final LinkageError e) {
                throw new UnreadableException(
                        "the library for zstd does not load here (" + e + "): unpack the file", e);
            }
        }
        final String other = OTHER_ARCHIVES.get(magic);
        if (other != null) {
            throw new UnreadableException("the file is " + other + ": save it as text, plain or with gzip or zstd");
        }
        return raw;
    }

    /** {@return whether an error of a read comes from compressed data that is cut off or damaged} */
    public static boolean isDamage(final IOException e) {
        return e instanceof EOFException || e instanceof ZipException || e instanceof ZstdIOException;
    }

    /** {@return the cause and the fix, if a read of such a stream has failed after that many lines} */
    public static String explain(final IOException e, final long lines) {
        if (e instanceof UnreadableException) {
            return String.valueOf(e.getMessage());
        }
        if (String.valueOf(e.getMessage()).contains("Frame requires too much memory")) {
            return "the file is compressed with a zstd window of more than 128 MiB: unpack it with zstd -d --long=31";
        }
        return "the file is cut off or damaged after line " + lines + " ("
                + Objects.requireNonNullElse(e.getMessage(), "unexpected end")
                + "): fetch it again, or unpack what there is";
    }

    /** Java 17 takes the end of one of several joined gzip files for the end of all, if a pipe happens to be empty at that moment. */
    private static final class NeverDry extends FilterInputStream {
        NeverDry(final InputStream in) {
            super(in);
        }

        @Override
        public int available() {
            return 1;
        }
    }
}
