package io.quorate.load.config;

import io.quorate.url.internal.NearNames;
import java.util.Collection;
import java.util.List;

/** Suggests similar names for a misspelt one. */
public final class Nearest {

    private Nearest() {}

    /**
     * The names that differ least from a word, or begin with it.
     *
     * @param word as it was written
     * @param names all that there are
     * @return at most three, nearest first; empty if none is near
     */
    public static List<String> to(final String word, final Collection<String> names) {
        return NearNames.to(word, names);
    }
}
