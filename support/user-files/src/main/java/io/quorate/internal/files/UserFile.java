package io.quorate.internal.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The kinds of files that users write and that are read whole, each with its size limit.
 *
 * <p><b>Threads.</b> Any; waits for the disk. <b>Errors.</b> An {@link IOException} whose message is a sentence about the file, and shows none
 * of its content. It is a {@link NoSuchFileException} if there is no such file.
 */
public enum UserFile {
    /** A password, a token or a hash key. */
    SECRET("a secret", 64 << 10),
    /** Certificates and keys, in PEM or PKCS #12. The bundles of operating systems have about 250 KiB. */
    TLS("certificates or keys", 4 << 20),
    /** Principals and their rights. */
    ACCESS("access rules", 4 << 20),
    /** The options of a command. */
    CONFIGURATION("options", 1 << 20);

    private final String content;
    private final int maxBytes;

    UserFile(final String content, final int maxBytes) {
        this.content = content;
        this.maxBytes = maxBytes;
    }

    /** {@return the size of the largest file that is read} */
    public int maxBytes() {
        return maxBytes;
    }

    /** {@return the file as it is} */
    public byte[] bytes(final Path file) throws IOException {
        return bytes(file, content, maxBytes);
    }

    /** {@return the file's text, without a byte order mark, and with a line feed for every kind of line break} */
    public String text(final Path file) throws IOException {
        return text(file, content, maxBytes);
    }

    /**
     * Reads the text of a file whose format has a limit of its own.
     *
     * @param content what it should hold, for example "a ring"
     * @return the text, without a byte order mark, and with a line feed for every kind of line break
     */
    public static String text(final Path file, final String content, final int maxBytes) throws IOException {
        try {
            return decode(bytes(file, content, maxBytes), CodingErrorAction.REPORT)
                    .replace("\r\n", "\n")
                    .replace('\r', '\n');
        } catch (final CharacterCodingException e) {
            throw new IOException(file + " is not text in UTF-8: save it in that encoding", e);
        }
    }

    /** Decodes UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. No mark stays at the start of a line. */
    static String decode(final byte[] bytes, final CodingErrorAction onMalformed) throws CharacterCodingException {
        final int mark = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
        return (mark == 0xfeff || mark == 0xfffe ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                .newDecoder()
                .onMalformedInput(onMalformed)
                .decode(ByteBuffer.wrap(bytes))
                .toString()
                .replaceAll("(?m)^\ufeff+", "");
    }

    private static byte[] bytes(final Path file, final String content, final int maxBytes) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory: name a file with " + content);
        }
        final byte[] bytes;
        // Pipes and devices have no size to ask for.
        try (InputStream in = MemoryFiles.open(file)) {
            bytes = in.readNBytes(maxBytes + 1);
        } catch (final NoSuchFileException e) {
            throw new Missing(file, e);
        } catch (final AccessDeniedException e) {
            throw new IOException(file + " cannot be read: this user has no permission", e);
        } catch (final IOException e) {
            throw new IOException(file + " cannot be read: " + e.getMessage(), e);
        }
        if (bytes.length > maxBytes) {
            throw new IOException(file + " is larger than " + size(maxBytes) + ", the limit for a file with " + content
                    + ": check that it is the right file");
        }
        return bytes;
    }

    private static String size(final int bytes) {
        return bytes % (1 << 20) == 0 ? (bytes >> 20) + " MiB" : (bytes >> 10) + " KiB";
    }

    /** The JDK's exception has only the name as its message. */
    private static final class Missing extends NoSuchFileException {
        private static final long serialVersionUID = 1;

        Missing(final Path file, final NoSuchFileException cause) {
            super(file.toString());
            initCause(cause);
        }

        @Override
        public String getMessage() {
            return getFile() + " does not exist";
        }
    }
}
