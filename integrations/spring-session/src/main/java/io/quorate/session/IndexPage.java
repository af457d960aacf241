package io.quorate.session;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The value of one key of a {@link UserIndex}. It is text: a line with the format, and a line for each entry.
 *
 * @param entries until when each counts, in seconds since 1970. Its name is the hash of a session's ID, or the shorter prefix
 *     that names a further page
 */
record IndexPage(Map<String, Long> entries) {
    static final int MAX_SESSIONS = 32;

    private static final String FORMAT = "sessions 1";
    private static final Pattern ENTRY = Pattern.compile("([0-9a-f]{1,64}) ([0-9]{1,11})");

    static IndexPage decode(final @Nullable String text) {
        final List<String> lines = (text == null ? FORMAT : text).lines().toList();
        if (lines.isEmpty() || !lines.get(0).equals(FORMAT)) {
            throw malformed();
        }
        final Map<String, Long> entries = new TreeMap<>();
        for (final String line : lines.subList(1, lines.size())) {
            final Matcher entry = ENTRY.matcher(line);
            if (!entry.matches()) {
                throw malformed();
            }
            entries.put(entry.group(1), Long.valueOf(entry.group(2)));
        }
        return new IndexPage(entries);
    }

    private static IllegalStateException malformed() {
        return new IllegalStateException("the index of a user is not of the format \"" + FORMAT
                + "\": give sessions a spring.session.quorate.namespace that nothing else writes");
    }

    /** Null for an empty page. */
    @Nullable
    String encode() {
        final StringBuilder text = new StringBuilder(FORMAT);
        entries.forEach(
                (name, until) -> text.append('\n').append(name).append(' ').append(until));
        return entries.isEmpty() ? null : text.toString();
    }

    static boolean isSession(final String name) {
        return name.length() == SessionIds.HASH_CHARS;
    }

    long until(final String name) {
        return entries.getOrDefault(name, 0L);
    }

    long end() {
        return entries.values().stream().reduce(0L, Math::max);
    }

    /** Lists the session, or else the further page, which then gets it. */
    IndexPage with(final String session, final String further, final long until) {
        final boolean fits = !entries.containsKey(further)
                && entries.keySet().stream().filter(IndexPage::isSession).count() < MAX_SESSIONS;
        final Map<String, Long> next = new TreeMap<>(entries);
        next.merge(fits || entries.containsKey(session) ? session : further, until, Math::max);
        return new IndexPage(next);
    }

    IndexPage without(final Predicate<String> name) {
        final Map<String, Long> next = new TreeMap<>(entries);
        next.keySet().removeIf(name);
        return new IndexPage(next);
    }
}
