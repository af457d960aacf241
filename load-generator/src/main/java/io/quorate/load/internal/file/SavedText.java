package io.quorate.load.internal.file;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ReaderInputStream;

/**
 * Streams text as editors save it: UTF-8 with or without a byte order mark, or UTF-16 with one. Closing a result closes its source.
 *
 * <p><b>Threads.</b> Any. <b>Allocation.</b> None for a line.
 */
public final class SavedText {

    /** What to say of a line that fails {@link #isText}. */
    public static final String NO_TEXT = "is not text in UTF-8: save the file in that encoding";

    private SavedText() {}

    /** {@return the bytes without their mark, and UTF-16 as UTF-8} Other bytes stay as they are, since keys may be any. */
    public static InputStream asUtf8(final InputStream saved) throws IOException {
        final BOMInputStream bytes = BOMInputStream.builder()
                .setInputStream(saved)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
        if (!bytes.hasBOM() || bytes.hasBOM(ByteOrderMark.UTF_8)) {
            return bytes;
        }
        final Reader text = new InputStreamReader(
                bytes, Charset.forName(bytes.getBOMCharsetName()).newDecoder()) {
            @Override
            public int read(final char[] into, final int offset, final int length) throws IOException {
                try {
                    return super.read(into, offset, length);
                } catch (final CharacterCodingException e) {
                    throw new IOException(
                            "the file begins as UTF-16, but is cut off or goes on in another encoding: save it as UTF-8",
                            e);
                }
            }
        };
        return ReaderInputStream.builder()
                .setReader(text)
                .setCharset(StandardCharsets.UTF_8)
                .get();
    }

    /** {@return the text} Bytes that are no UTF-8 become a lone surrogate, so that the caller can name their line, or skip a comment. */
    public static Reader reader(final InputStream saved) throws IOException {
        return new InputStreamReader(
                asUtf8(saved),
                StandardCharsets.UTF_8
                        .newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .replaceWith(String.valueOf(Character.MIN_LOW_SURROGATE)));
    }

    /** {@return whether all bytes of a line from a {@link #reader} were UTF-8} */
    public static boolean isText(final String line) {
        return StandardCharsets.UTF_8.newEncoder().canEncode(line);
    }
}
