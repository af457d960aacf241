package io.quorate.load.internal.config;

import io.quorate.internal.files.Excerpt;
import io.quorate.internal.files.Secrets;
import io.quorate.url.internal.Scheme;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the options in a run folder may not decide, because it may be somebody else's. <b>Threads.</b> Any. */
public final class RecordedOptions {
    /** They load code, write files or open ports, and do not change the load. */
    static final Set<String> IGNORED = Set.of("plugin-path", "out", "meet", "metrics-listen");

    private static final String TARGET = "target";
    private static final List<String> WITH_SECRETS = List.of(TARGET, "client-url", "token-file", "redis-password-file");
    private static final int LONGEST_SHOWN = 300;
    private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");

    /** The password of a TLS key is not sent. */
    private static final Pattern SECRET_IN_URL = Pattern.compile("(?i)(?<!tls-)(password|token|secret)-?(file|env)=");

    private RecordedOptions() {}

    /**
     * Checks that a run folder does not choose both a secret of this machine and who gets it.
     *
     * @param recorded the folder's value of an option, or null
     * @param isTyped whether an option is on the command line
     * @return the problem and its fix, or null
     */
    public static @Nullable String secretProblem(
            final Function<String, @Nullable String> recorded, final Predicate<String> isTyped) {
        final String target = recorded.apply(TARGET);
        if (target == null || isTyped.test(TARGET)) {
            return null;
        }
        for (final String name : WITH_SECRETS) {
            final String value = recorded.apply(name);
            if (value != null && namesSecret(name, value)) {
                return "a run folder may not send a secret of this machine, and this one has " + shown(TARGET, target)
                        + (name.equals(TARGET) ? "" : " and " + shown(name, value))
                        + ": if you trust these servers with it, name them by --target"
                        + (name.equals(TARGET) ? "" : ", and pass --" + name + " too");
            }
        }
        return null;
    }

    /** {@return whether an option names a secret that would be sent} A run folder's value of it is never used. */
    public static boolean namesSecret(final String name, final String value) {
        return WITH_SECRETS.contains(name)
                && (name.endsWith("-file")
                        || SECRET_IN_URL.matcher(decoded(value)).find());
    }

    /** {@return a warning for each secret of the folder that the command line does not replace} */
    public static List<String> unusedSecrets(
            final Function<String, @Nullable String> recorded, final Predicate<String> isTyped) {
        final List<String> warnings = new ArrayList<>();
        for (final String name : WITH_SECRETS) {
            final String value = recorded.apply(name);
            if (value != null && namesSecret(name, value) && !isTyped.test(name)) {
                warnings.add("quorate: the run had " + shown(name, value)
                        + ", but only a secret on the command line is sent: pass --" + name
                        + " if the servers need one");
            }
        }
        return warnings;
    }

    /** As {@link #secretProblem}, for a command that may also start nodes. */
    static @Nullable String problem(
            final Function<String, @Nullable String> recorded, final Predicate<String> isTyped) {
        final String target = recorded.apply(TARGET);
        if (target != null && Scheme.of(target) != null && !isTyped.test(TARGET)) {
            // Its parameters would become options, as if they were typed.
            return "no run records a URL such as " + shown(TARGET, target) + ": name the servers by --target";
        }
        final String data = recorded.apply("data");
        return data == null || isTyped.test("data")
                ? secretProblem(recorded, isTyped)
                : "a run folder may not choose where nodes write, and this one has " + shown("data", data)
                        + ": name a directory by --data";
    }

    private static String shown(final String name, final String value) {
        return name + "=" + Excerpt.of(Secrets.hideInText(value), LONGEST_SHOWN);
    }

    /** Unlike URLDecoder, it does not give up at a malformed escape. */
    private static String decoded(final String url) {
        return ESCAPE.matcher(url)
                .replaceAll(escape ->
                        Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(escape.group(1)))));
    }
}
