package io.quorate.cli;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.file.FileNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the command line as UTF-8, whatever the locale. Java uses the locale's charset and replaces everything it cannot decode with the
 * same character, so different keys would become one. The operating system keeps the original bytes.
 */
final class Arguments {

    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    /** Java's replacement for bytes that it cannot decode. */
    private static final char DAMAGE = '\ufffd';

    private Arguments() {}

    /** Refuses a working directory whose name Java cannot decode: file lookups would fail. */
    static void checkFolder(final String folder) {
        if (folder.indexOf(DAMAGE) >= 0) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "Java cannot decode the name of the current directory in " + FileNames.platformCharset()
                            + ", the charset of this locale: " + FileNames.FIX + ", or use another directory");
        }
    }

    /** Returns the arguments as typed; fails with {@link CommandFailure} if they cannot be recovered. */
    static String[] real(final String... args) {
        final Charset platform = FileNames.platformCharset();
        return isSafe(platform, args) ? args : real(commandLine(), platform, args);
    }

    /** Takes the raw command line, arguments last, each followed by a zero byte; null if it is not available. */
    static String[] real(final byte @Nullable [] commandLine, final Charset platform, final String... args) {
        final List<byte[]> typed = commandLine == null ? List.of() : split(commandLine);
        final int first = typed.size() - args.length;
        final String[] real = args.clone();
        for (int i = 0; i < args.length; i++) {
            if (isSafe(platform, args[i])) {
                continue;
            }
            // Java also takes arguments from files of its own, which are not in the command line.
            final byte @Nullable [] bytes = first >= 0 && new String(typed.get(first + i), platform).equals(args[i])
                    ? typed.get(first + i)
                    : null;
            if (bytes != null) {
                real[i] = decode(i, bytes);
            } else if (args[i].indexOf(DAMAGE) >= 0) {
                throw refused(i, "was damaged by Java, which decodes it as " + platform + ": " + FileNames.FIX);
            }
        }
        return real;
    }

    private static boolean isSafe(final Charset platform, final String... args) {
        for (final String arg : args) {
            final boolean isSafe = platform.equals(StandardCharsets.UTF_8)
                    ? arg.indexOf(DAMAGE) < 0
                    : StandardCharsets.US_ASCII.newEncoder().canEncode(arg);
            if (!isSafe) {
                return false;
            }
        }
        return true;
    }

    private static String decode(final int index, final byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (final CharacterCodingException e) {
            throw refused(index, "is not text in UTF-8");
        }
    }

    private static CommandFailure refused(final int index, final String problem) {
        return new CommandFailure(
                ExitCode.USAGE,
                "argument " + (index + 1) + " " + problem
                        + "; pass binary keys with --key-hex, and binary values with --value-file");
    }

    private static byte @Nullable [] commandLine() {
        try {
            return Files.readAllBytes(COMMAND_LINE);
        } catch (final IOException e) {
            // Only Linux has it.
            return null;
        }
    }

    private static List<byte[]> split(final byte[] commandLine) {
        final List<byte[]> all = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < commandLine.length; i++) {
            if (commandLine[i] == 0) {
                all.add(Arrays.copyOfRange(commandLine, from, i));
                from = i + 1;
            }
        }
        return all;
    }
}
