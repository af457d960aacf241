package io.quorate.internal.files;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** The ways in which editors save one text. */
final class Savings {
    private Savings() {}

    static Map<String, byte[]> of(final String text) {
        final String all = "\ufeff\r\n" + text.replace("\n", " \t\r\n\r\n");
        return new TreeMap<>(Map.of(
                "plain", text.getBytes(StandardCharsets.UTF_8),
                "no last line break", text.strip().getBytes(StandardCharsets.UTF_8),
                "mark", ("\ufeff" + text).getBytes(StandardCharsets.UTF_8),
                "CRLF", text.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8),
                "CR", text.replace("\n", "\r").getBytes(StandardCharsets.UTF_8),
                "blank lines", ("\n" + text.replace("\n", "\n\n")).getBytes(StandardCharsets.UTF_8),
                "trailing spaces", text.replace("\n", "  \n").getBytes(StandardCharsets.UTF_8),
                "all", all.getBytes(StandardCharsets.UTF_8),
                "all in UTF-16LE", all.getBytes(StandardCharsets.UTF_16LE),
                "all in UTF-16BE", all.getBytes(StandardCharsets.UTF_16BE)));
    }
}
