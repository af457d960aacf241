package io.quorate.url.internal;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The form of a parameter's value.
 *
 * @param kind what the value is
 * @param advice how to write one
 * @param choices the valid words of a choice
 */
record Form(Kind kind, String advice, List<String> choices) {

    // An enum, not lambdas: each of those costs a cold JVM about a millisecond.
    enum Kind {
        FLAG,
        COUNT,
        SIZE,
        SMALL_SIZE,
        DURATION,
        TEXT,
        FILE,
        CHOICE
    }

    static final Form FLAG = of(Kind.FLAG, "true or false");
    static final Form COUNT = of(Kind.COUNT, "a whole number of at most 9 digits");
    static final Form SIZE = of(Kind.SIZE, SizeText.ADVICE);
    static final Form SMALL_SIZE = of(Kind.SMALL_SIZE, SizeText.ADVICE + ", below 2GiB");
    static final Form DURATION = of(Kind.DURATION, "a number followed by us, ms, s, m or h, for example 500ms or 2s");
    static final Form TEXT = of(Kind.TEXT, "text that is not empty");
    static final Form FILE = of(Kind.FILE, "the name of a file");

    private static final Pattern DIGITS = Pattern.compile("[0-9]{1,9}");

    private static Form of(final Kind kind, final String advice) {
        return new Form(kind, advice, List.of());
    }

    static Form choice(final String... words) {
        return new Form(Kind.CHOICE, "one of ".concat(String.join(", ", words)), List.of(words));
    }

    /** The value as a Boolean, Integer, Long, Duration, String or Path; null if the text has another form. */
    @Nullable
    Object read(final String text) {
        final String lower = text.toLowerCase(Locale.ROOT);
        return switch (kind) {
            case FLAG -> (lower.equals("true") || lower.equals("false")) ? Boolean.valueOf(lower) : null;
            case COUNT -> DIGITS.matcher(text).matches() ? Integer.valueOf(text) : null;
            case SIZE -> SizeText.parse(text);
            case SMALL_SIZE -> small(SizeText.parse(text));
            case DURATION -> DurationText.parse(text);
            case TEXT -> text.isEmpty() ? null : text;
            case FILE -> text.isEmpty() ? null : file(text);
            case CHOICE -> choices.contains(lower) ? lower : null;
        };
    }

    private static @Nullable Integer small(final @Nullable Long size) {
        return size == null || size > Integer.MAX_VALUE ? null : size.intValue();
    }

    private static @Nullable Path file(final String text) {
        try {
            return Path.of(text);
        } catch (final InvalidPathException e) {
            return null;
        }
    }
}
