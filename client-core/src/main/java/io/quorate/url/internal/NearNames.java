package io.quorate.url.internal;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Suggests similar names for a misspelt one. */
public final class NearNames {

    private static final int MAX_SUGGESTIONS = 3;
    private static final int ALWAYS_NEAR = 2;
    private static final int CHARS_PER_MISTAKE = 3;
    private static final int MIN_PREFIX_LENGTH = 3;

    private NearNames() {}

    /**
     * The names that differ least from a word, or begin with it.
     *
     * @param word as it was written
     * @param names all that there are
     * @return at most three, nearest first; empty if none is near
     */
    public static List<String> to(final String word, final Collection<String> names) {
        final int limit = Math.max(ALWAYS_NEAR, word.length() / CHARS_PER_MISTAKE);
        return names.stream()
                // The distance is at least the difference of the lengths, so a long word costs no comparison.
                .filter(name -> word.length() - name.length() <= limit)
                .filter(name ->
                        isNear(word, name, limit) || (word.length() >= MIN_PREFIX_LENGTH && name.startsWith(word)))
                .sorted(Comparator.<String>comparingInt(name -> distance(word, name))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(MAX_SUGGESTIONS)
                .toList();
    }

    /** Two mistakes turn far too many longer words into a name of three letters. */
    private static boolean isNear(final String word, final String name, final int limit) {
        final boolean isShortName = name.length() <= CHARS_PER_MISTAKE && word.length() > name.length();
        return distance(word, name) <= (isShortName ? 1 : limit);
    }

    /** How many characters have to be put in, taken out or replaced. */
    static int distance(final String a, final String b) {
        int[] last = new int[b.length() + 1];
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            last[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                final int replaced = last[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, 1 + Math.min(last[j], row[j - 1]));
            }
            final int[] swapped = last;
            last = row;
            row = swapped;
        }
        return last[b.length()];
    }
}
