package io.quorate.url.internal;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** The syntax of what follows the {@code ?} of a URL. Callers decide which names there are, and whether one may repeat. */
public final class UrlQuery {
    private UrlQuery() {}

    /** {@code name=value}, or a name alone, as it was written. */
    public record Pair(String text) {
        public String name() {
            return hasValue() ? text.substring(0, text.indexOf('=')) : text;
        }

        public boolean hasValue() {
            return text.indexOf('=') >= 0;
        }

        /** With its escapes; empty if there is none. */
        public String rawValue() {
            return hasValue() ? text.substring(text.indexOf('=') + 1) : "";
        }

        /** Without escapes. For a malformed one, the {@link IllegalArgumentException} shows only the name. */
        public String value() {
            try {
                return decode(rawValue(), CodingErrorAction.REPORT);
            } catch (final CharacterCodingException e) {
                throw new IllegalArgumentException(
                        name() + " has a % that is not part of an escaped character in UTF-8: write %25 for a %", e);
            }
        }
    }

    /** All pairs in their order, including empty ones. */
    public static List<Pair> pairs(final String query) {
        return Arrays.stream(query.split("&", -1)).map(Pair::new).toList();
    }

    /** Replaces the escapes in any part of a URL. Unlike the JDK's decoder, which is for forms, it leaves a + as it is. */
    public static String decode(final String value, final CodingErrorAction ifNotUtf8) throws CharacterCodingException {
        if (value.indexOf('%') < 0) {
            return value;
        }
        final byte[] in = value.getBytes(StandardCharsets.UTF_8);
        final ByteBuffer out = ByteBuffer.allocate(in.length);
        for (int i = 0; i < in.length; i += in[i] == '%' ? 3 : 1) {
            if (in[i] != '%') {
                out.put(in[i]);
            } else if (i + 2 < in.length && HexFormat.isHexDigit(in[i + 1]) && HexFormat.isHexDigit(in[i + 2])) {
                out.put((byte) (HexFormat.fromHexDigit(in[i + 1]) << 4 | HexFormat.fromHexDigit(in[i + 2])));
            } else {
                throw new CharacterCodingException();
            }
        }
        return StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(ifNotUtf8)
                .decode(out.flip())
                .toString();
    }
}
