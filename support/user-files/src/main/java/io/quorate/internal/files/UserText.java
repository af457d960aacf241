package io.quorate.internal.files;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Decodes text as editors save it: UTF-8 with or without a byte order mark, or UTF-16 with one, which Windows PowerShell writes.
 *
 * <p><b>Threads.</b> Any.
 */
public final class UserText {
    private static final String MARK = "\ufeff";
    private static final int LONGEST_MARK = 3;
    private static final List<Charset> MARKED =
            List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);

    private UserText() {}

    /**
     * {@return the text of a stream, without its mark; bytes that are no text become U+FFFD. Closing it closes the stream}
     *
     * @param in the bytes
     */
    public static BufferedReader reader(final InputStream in) throws IOException {
        return reader(in, decoder -> decoder.onMalformedInput(CodingErrorAction.REPLACE));
    }

    /**
     * {@return the same, but bytes that are no text cause a {@link java.nio.charset.CharacterCodingException}}
     *
     * @param in the bytes
     */
    public static BufferedReader strictReader(final InputStream in) throws IOException {
        return reader(in, decoder -> decoder);
    }

    /**
     * {@return the same, but bytes that are no text become a lone surrogate. No text has one, so the caller can name their line}
     *
     * @param in the bytes
     */
    public static BufferedReader markingReader(final InputStream in) throws IOException {
        return reader(in, decoder -> decoder.onMalformedInput(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(Character.MIN_LOW_SURROGATE)));
    }

    private static BufferedReader reader(final InputStream in, final UnaryOperator<CharsetDecoder> onError)
            throws IOException {
        final PushbackInputStream bytes = new PushbackInputStream(in, LONGEST_MARK);
        final Charset charset = skipMark(bytes);
        return new BufferedReader(new InputStreamReader(bytes, onError.apply(charset.newDecoder())));
    }

    private static Charset skipMark(final PushbackInputStream in) throws IOException {
        final byte[] start = in.readNBytes(LONGEST_MARK);
        for (final Charset charset : MARKED) {
            final byte[] mark = MARK.getBytes(charset);
            if (start.length >= mark.length && Arrays.equals(start, 0, mark.length, mark, 0, mark.length)) {
                in.unread(start, mark.length, start.length - mark.length);
                return charset;
            }
        }
        in.unread(start);
        return StandardCharsets.UTF_8;
    }
}
