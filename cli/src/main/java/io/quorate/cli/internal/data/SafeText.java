package io.quorate.cli.internal.data;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Shows bytes as text where a terminal cannot take them for commands. */
public final class SafeText {
    private static final char REPLACEMENT = '\ufffd';
    private static final int ZERO_WIDTH_NON_JOINER = 0x200C;
    private static final int ZERO_WIDTH_JOINER = 0x200D;

    private SafeText() {}

    /** Returns null unless the bytes are UTF-8 whose only control characters are tabs and line breaks. */
    static @Nullable String of(final byte[] bytes) {
        final String text = decode(bytes);
        for (int i = 0; text != null && i < text.length(); i++) {
            final char c = text.charAt(i);
            if (c != '\t' && c != '\n' && c != '\r' && isControl(c)) {
                return null;
            }
        }
        return text;
    }

    /** One line. The bytes of a backslash, of control characters and of what is no UTF-8 become {@code \xNN}, as printf reads them. */
    public static String escaped(final byte[] bytes) {
        final String decoded = decode(bytes);
        final Charset charset = decoded == null ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_8;
        final String text = decoded == null ? new String(bytes, charset) : decoded;
        final StringBuilder out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            final char c = text.charAt(i);
            if (c == '\\' || isControl(c) || (decoded == null && c > '~')) {
                HexFormat.of()
                        .withPrefix("\\x")
                        .formatHex(out, String.valueOf(c).getBytes(charset));
            } else {
                out.append(c);
            }
        }
        return out.toString();
    }

    /** Returns null unless the bytes are UTF-8. */
    static @Nullable String decode(final byte[] bytes) {
        final String text = new String(bytes, StandardCharsets.UTF_8);
        return text.indexOf(REPLACEMENT) < 0 || Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8))
                ? text
                : null;
    }

    /** Format characters can reverse or hide text. The two joiners are part of ordinary words and emoji. */
    private static boolean isControl(final char c) {
        if (c >= ' ' && c <= '~') {
            return false;
        }
        return switch (Character.getType(c)) {
            case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            case Character.FORMAT -> c != ZERO_WIDTH_JOINER && c != ZERO_WIDTH_NON_JOINER;
            default -> false;
        };
    }
}
