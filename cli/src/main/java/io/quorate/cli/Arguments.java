package io.quorate.cli;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import java.io.File;
import java.nio.charset.StandardCharsets;

/**
 * Refuses a command line that Java has not decoded as UTF-8. Java uses the locale's charset, and replaces all that it cannot decode with the
 * same character, so different keys would become one.
 */
final class Arguments {

    private static final char REPLACEMENT = '\ufffd';
    private static final String USE_UTF8 = "start the program with LC_ALL=C.UTF-8";

    private Arguments() {}

    /** Throws a {@link CommandFailure} with advice. {@code charset} is the one in which Java has decoded the folder's name and the arguments. */
    static void check(final String charset, final String folder, final String... args) {
        if (folder.indexOf(REPLACEMENT) >= 0) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "Java cannot decode the name of the current directory in " + charset
                            + ", the charset of this locale: " + USE_UTF8 + ", or use another directory");
        }
        // Windows passes characters, not bytes.
        final boolean needsAscii = File.separatorChar == '/' && !"UTF-8".equals(charset);
        for (int i = 0; i < args.length; i++) {
            if (needsAscii && !StandardCharsets.US_ASCII.newEncoder().canEncode(args[i])) {
                throw refused(i, "is not ASCII, and the charset of this locale is " + charset + ": " + USE_UTF8);
            }
            if (args[i].indexOf(REPLACEMENT) >= 0) {
                throw refused(
                        i,
                        "is not text in UTF-8, or has U+FFFD: pass such keys with --key-hex, and such values with --value-file");
            }
        }
    }

    private static CommandFailure refused(final int index, final String problem) {
        return new CommandFailure(ExitCode.USAGE, "argument " + (index + 1) + " " + problem);
    }
}
