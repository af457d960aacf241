package io.quorate.load.internal.file;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.io.input.ProxyInputStream;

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

    /** The libraries report damage by many types of exception. */
    private static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1L;

        DamagedException(final IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    /** {@return the content of a stream that is plain, gzip or zstd. Closing it closes the stream} */
    public static InputStream unpacked(final InputStream bytes) throws IOException {
        final PushbackInputStream raw = new PushbackInputStream(bytes, MAGIC_BYTES);
        final byte[] start = raw.readNBytes(MAGIC_BYTES);
        raw.unread(start);
        final String magic = HexFormat.of().formatHex(start);
        if (magic.startsWith("1f8b")) {
            // Java's own stream takes a later member that is cut off in its header for the end of the file.
            try {
                return new Unpacked(GzipCompressorInputStream.builder()
                        .setInputStream(new BufferedInputStream(raw, BUFFER_BYTES))
                        .setDecompressConcatenated(true)
                        .get());
            } catch (final IOException e) {
                throw new DamagedException(e);
            }
        }
        // pzstd begins with a frame that is to be skipped.
        if (magic.equals("28b52ffd") || magic.equals("502a4d18")) {
            try {
                return new Unpacked(new ZstdFrames(raw));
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
        return e instanceof DamagedException;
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

    private static final class Unpacked extends ProxyInputStream {
        Unpacked(final InputStream in) {
            super(in);
        }

        @Override
        protected void handleIOException(final IOException e) throws IOException {
            throw new DamagedException(e);
        }
    }
}
