package io.quorate.load.cli.program;

import io.quorate.internal.files.Secrets;
import java.util.List;

/** Keeps passwords out of the program's error messages. */
public final class Messages {

    private Messages() {}

    /**
     * {@return a message without the secrets of the arguments that it repeats, or of other URLs in it}
     *
     * @param arguments the command line; only it tells where a URL with spaces ends
     */
    public static String withoutSecrets(final String message, final List<String> arguments) {
        String text = message;
        for (final String argument : arguments) {
            final String value = argument.replaceFirst("^--[a-z-]+=", "");
            text = text.replace(value, Secrets.hideInArgument(value));
        }
        return Secrets.hideInText(text);
    }
}
