package io.quorate.load.internal.ycsb;

import io.quorate.internal.files.Excerpt;
import io.quorate.load.internal.file.Lines;
import io.quorate.load.internal.file.SavedText;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The properties of a workload file, with the line of each. <b>Errors.</b> {@link IllegalArgumentException}, for people. */
final class YcsbProperties {

    private static final int LONGEST_LINE = 1 << 16;
    private static final int MAX_MEBIBYTES = 1;
    private static final int LONGEST_SHOWN = 60;
    private static final Pattern NUMBER =
            Pattern.compile("\\+?([0-9]{1,18}(\\.[0-9]{0,30})?|\\.[0-9]{1,30})([eE]-?[0-9]{1,2})?");
    private static final Pattern WHOLE = Pattern.compile("\\+?[0-9]{1,18}");
    private static final Pattern COMMENT = Pattern.compile("\\s*+[#!]");

    private record Value(String text, long line) {}

    private final Map<String, Value> values = new TreeMap<>();

    private YcsbProperties() {}

    static YcsbProperties read(final Path file) throws IOException {
        final YcsbProperties all = new YcsbProperties();
        try (Lines lines = Lines.open(file, LONGEST_LINE, MAX_MEBIBYTES)) {
            final StringBuilder text = new StringBuilder();
            for (String line = lines.next(); line != null; line = lines.next()) {
                // Text from web pages has blanks that the JDK does not know, and joined files have marks within them.
                final String plain = line.replaceAll("[\\p{Z}\\x{feff}\\x1a]", " ");
                final boolean isComment =
                        text.isEmpty() && COMMENT.matcher(plain).lookingAt();
                if (!isComment && !SavedText.isText(line)) {
                    throw new IllegalArgumentException("line " + lines.number() + " " + SavedText.NO_TEXT);
                }
                text.append(plain);
                if (!isComment && isContinued(plain)) {
                    text.append('\n');
                } else {
                    all.add(text.toString(), lines.number());
                    text.setLength(0);
                }
            }
            all.add(text.toString(), lines.number());
        }
        return all;
    }

    /** Two backslashes stand for one. */
    private static boolean isContinued(final String line) {
        int start = line.length();
        while (start > 0 && line.charAt(start - 1) == '\\') {
            start--;
        }
        return (line.length() - start) % 2 == 1;
    }

    private void add(final String text, final long line) throws IOException {
        final Properties one = new Properties();
        try {
            one.load(new StringReader(text));
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "line " + line + " has \\u without four digits: write \\\\ for a backslash", e);
        }
        for (final String name : one.stringPropertyNames()) {
            values.put(name, new Value(one.getProperty(name).strip(), line));
        }
    }

    /** The names, as a message may show them. */
    NavigableSet<String> names() {
        final NavigableSet<String> names = new TreeSet<>();
        values.keySet().forEach(name -> names.add(Excerpt.of(name, LONGEST_SHOWN)));
        return names;
    }

    boolean has(final String name) {
        return values.containsKey(name);
    }

    String text(final String name, final String otherwise) {
        final Value value = values.get(name);
        return value == null ? otherwise : value.text();
    }

    long whole(final String name, final long otherwise, final long max) {
        final String text = text(name, Long.toString(otherwise));
        if (!WHOLE.matcher(text).matches() || Long.parseLong(text) > max) {
            throw wrong(name, "must be a whole number of 0 to " + max + ", alone on its line");
        }
        return Long.parseLong(text);
    }

    BigDecimal number(final String name, final String otherwise) {
        final String text = text(name, otherwise);
        if (!NUMBER.matcher(text).matches()) {
            throw wrong(name, "must be a number such as 0.95, alone on its line");
        }
        return new BigDecimal(text);
    }

    IllegalArgumentException wrong(final String name, final String problem) {
        final Value value = values.get(name);
        return new IllegalArgumentException(
                value == null
                        ? name + " " + problem
                        : "line " + value.line() + ": " + name + "=" + Excerpt.of(value.text(), LONGEST_SHOWN) + " "
                                + problem);
    }
}
