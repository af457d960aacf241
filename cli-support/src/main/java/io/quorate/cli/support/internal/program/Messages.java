package io.quorate.cli.support.internal.program;

import io.quorate.internal.files.Excerpt;
import io.quorate.internal.files.Secrets;
import java.util.List;

/** Keeps passwords, and more than a line of the user's input, out of the program's error messages. */
public final class Messages {

    /** A path that is cut is useless in advice, so an argument of up to this length is shown whole. */
    private static final int LONGEST_ARGUMENT = 400;

    /** The program's own sentences are shorter, even with two such paths. */
    private static final int LONGEST_LINE = 1_600;

    private static final int END_CHARS = 200;

    private Messages() {}

    /** {@return a message as the user may see it: without secrets, and with an excerpt in place of each argument that is more than a line} */
    public static String shown(final String message, final List<String> arguments) {
        String text = withoutSecrets(message, arguments);
        for (final String argument : arguments) {
            final String value = valueOf(argument);
            if (!value.isBlank() && !value.equals(Excerpt.of(value, LONGEST_ARGUMENT))) {
                text = text.replace(value, Excerpt.of(value));
            }
        }
        return text;
    }

    /** {@return a refusal as one short line, whatever part of an argument or file it repeats; its start names the option, and its end the fix} */
    public static String asOneLine(final String message) {
        return message.length() <= LONGEST_LINE
                ? Excerpt.of(message, LONGEST_LINE)
                : Excerpt.of(message) + Excerpt.of(message.substring(message.length() - END_CHARS), END_CHARS);
    }

    private static String valueOf(final String argument) {
        return argument.replaceFirst("^--[a-z-]+=", "");
    }

    /**
     * {@return a message without the secrets of the arguments that it repeats, or of other URLs in it}
     *
     * @param arguments the command line; only it tells where a URL with spaces ends
     */
    public static String withoutSecrets(final String message, final List<String> arguments) {
        String text = message;
        for (final String argument : arguments) {
            final String value = valueOf(argument);
            text = text.replace(value, Secrets.hideInArgument(value));
        }
        return Secrets.hideInText(text);
    }
}
