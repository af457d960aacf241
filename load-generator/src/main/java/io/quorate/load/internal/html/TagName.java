package io.quorate.load.internal.html;

import io.quorate.target.Outcome;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A parsed histogram tag of operations, for example {@code rt.get.ok}.
 *
 * @param isResponse true for response times, false for service times
 */
record TagName(boolean isResponse, String type, String outcome) {

    private static final Pattern FORM = Pattern.compile("(rt|st)\\.([a-z]+)\\.([a-z-]+)");

    /** Returns null if the tag does not describe operations. */
    static @Nullable TagName of(final String tag) {
        final Matcher matcher = FORM.matcher(tag);
        return matcher.matches()
                ? new TagName(matcher.group(1).equals("rt"), matcher.group(2), matcher.group(3))
                : null;
    }

    boolean isSuccess() {
        return outcome.equals(Outcome.OK.label());
    }

    boolean isOpen() {
        return outcome.equals(Outcome.UNFINISHED.label()) || outcome.equals(Outcome.UNSENT.label());
    }

    boolean isFailure() {
        return !isSuccess() && !isOpen();
    }
}
