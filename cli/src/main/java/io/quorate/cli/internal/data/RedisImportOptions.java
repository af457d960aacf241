package io.quorate.cli.internal.data;

import io.quorate.cli.support.internal.option.Exclusion;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.load.internal.cli.option.load.PluginOptions;
import io.quorate.load.internal.plugin.PluginName;
import io.quorate.target.TargetException;
import io.quorate.target.internal.KeySource;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of {@code quorate import} that are only for a running Redis. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class RedisImportOptions {
    static final String OVERWRITE = "--overwrite-newer-writes";
    static final String DELETE = "--delete-missing";
    static final String VERIFY = "--verify";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--match",
            paramLabel = "PATTERN",
            description =
                    "From Redis: only keys that match, as in SCAN, such as 'user:*'. May be repeated (default: all).")
    private List<String> patterns = List.of("*");

    @Option(
            names = "--rename",
            paramLabel = "OLD=NEW",
            description =
                    "From Redis: replace a prefix. With user:=users/, the key user:17 lands in the map users. May be repeated; the longest that fits counts.")
    private List<String> renames = List.of();

    @Option(names = "--plain", description = "From Redis: write plain keys instead of atomic ones. They have no TTLs.")
    private boolean isPlain;

    @Option(
            names = "--skip",
            paramLabel = "CAUSE,...",
            split = ",",
            hideParamSyntax = true,
            description = "From Redis: leave out the keys that would fail for these causes:  ${COMPLETION-CANDIDATES}.")
    private List<Obstacle.Kind> skipped = List.of();

    @Option(
            names = OVERWRITE,
            description =
                    "From Redis: catch up, by writing every key that differs. After the cut-over, this undoes your application's writes and deletes.")
    private boolean overwrites;

    @Option(
            names = DELETE,
            description =
                    "With " + OVERWRITE
                            + ", also delete the selected keys that Redis does not have, unless they are older than the first pass.")
    private boolean deletes;

    @Option(
            names = VERIFY,
            description = "From Redis: write nothing, name each key that differs, and exit with 1 if there is one.")
    private boolean verifies;

    @Mixin
    private PluginOptions plugins;

    /** Fails with a usage error if one is given for a file. */
    void requireNone() {
        for (final String name :
                List.of("--match", "--rename", "--plain", "--skip", OVERWRITE, DELETE, VERIFY, "--plugin-path")) {
            if (command.commandLine().getParseResult().hasMatchedOption(name)) {
                throw new UsageError(command, name + " is only for a Redis: leave it out for a file");
            }
        }
    }

    /** Fails with a usage error if they do not fit each other. */
    void check() {
        Exclusion.check(command, VERIFY, OVERWRITE, DELETE, "--dry-run");
        if (deletes && !overwrites) {
            throw new UsageError(command, DELETE + " needs " + OVERWRITE);
        }
    }

    Selection selection() {
        final List<Selection.Rename> parsed =
                renames.stream().map(this::renameOf).toList();
        if (parsed.stream()
                        .map(rename -> ByteBuffer.wrap(rename.from()))
                        .distinct()
                        .count()
                < parsed.size()) {
            throw new UsageError(command, "--rename has a prefix twice: remove one");
        }
        return new Selection(patterns.stream().map(this::globOf).toList(), parsed);
    }

    private Glob globOf(final String pattern) {
        try {
            return new Glob(pattern.getBytes(StandardCharsets.UTF_8));
        } catch (final IllegalArgumentException e) {
            throw new UsageError(command, "--match=" + pattern + ": " + e.getMessage(), e);
        }
    }

    private Selection.Rename renameOf(final String text) {
        // Only an escaped = can be part of a prefix, so that no text has two readings.
        final String[] sides = text.split("(?<!\\\\)=", -1);
        if (sides.length != 2 || sides[0].endsWith("*")) {
            throw new UsageError(
                    command,
                    "--rename=" + text
                            + " must be two prefixes without a *, such as user:=users/. Write \\= for an = in one");
        }
        return new Selection.Rename(bytesOf(sides[0]), bytesOf(sides[1]));
    }

    private static byte[] bytesOf(final String side) {
        return side.replace("\\=", "=").getBytes(StandardCharsets.UTF_8);
    }

    Item.Kind kind() {
        return isPlain ? Item.Kind.PLAIN : Item.Kind.ATOMIC;
    }

    List<Obstacle.Kind> skipped() {
        return skipped;
    }

    boolean overwrites() {
        return overwrites;
    }

    boolean deletes() {
        return deletes;
    }

    boolean verifies() {
        return verifies;
    }

    /** Finds the servers of a URL. Fails with a usage error, or a {@link CommandFailure}. */
    KeySource open(final String url, final Duration connectTimeout) throws InterruptedException {
        try {
            return PluginName.of(url, plugins.plugins()).openSource(connectTimeout);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(command, "the source: " + e.getMessage(), e);
        } catch (final TargetException e) {
            throw new CommandFailure(ExitCode.CANNOT_CONNECT, String.valueOf(e.getMessage()), e);
        }
    }
}
