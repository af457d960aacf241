package io.quorate.cli.internal.restore;

import io.quorate.cli.support.internal.option.DataOptions;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.KeyHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options by which a command reads backups in place of a cluster, under the rules of a restore. It keeps one record per backup in memory. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class BackupScan {

    /** The option that names a backup. */
    public static final String OPTION = "--backup";

    @Option(
            names = OPTION,
            paramLabel = "DIR",
            description =
                    "Read this backup, or the directory of a stopped node, instead of --target. Repeat it for each member: by default, two of each key's three replicas are needed.")
    private List<Path> folders = List.of();

    @Mixin
    private BackupRules rules;

    /** {@return whether any backup is named} */
    public boolean isWanted() {
        return !folders.isEmpty();
    }

    /** {@return whether a word of the command line is the path of a further backup} */
    public boolean isUnlistedBackup(final String word) {
        try {
            final Path folder = Path.of(word);
            if (word.isEmpty() || !Files.isDirectory(folder)) {
                return false;
            }
            for (final Path listed : folders) {
                if (Files.isSameFile(listed, folder)) {
                    return false;
                }
            }
            DataOptions.engines().label(folder);
            return true;
        } catch (final IOException | InvalidPathException e) {
            return false;
        }
    }

    /**
     * Checks the backups completely, and then visits the highest version of each record, tombstones included.
     *
     * @param onChecked runs in between, so that a refusal leaves no output
     */
    public void run(
            final List<KeyHash> keyedHashes,
            final Consumer<String> say,
            final Runnable onChecked,
            final Consumer<PeerEntry> visitor) {
        rules.check();
        try (Backups backups = new Backups()) {
            backups.open(folders, say);
            final Source source = onlyOneOf(rules.sourcesOf(backups, new Placements(keyedHashes)));
            final Preflight preflight = new Preflight(
                    rules.acceptsLoss(),
                    rules.doubtful(),
                    false,
                    line -> say.accept(line.replace(Preflight.TOTAL, "in the backups: ")),
                    new ProgressPrinter(say));
            preflight.checkBackups(source, record -> false);
            onChecked.run();
            final Merge merge = new Merge(source, Checkpoint.Point.START.position(), record -> false);
            for (Merge.Merged key = merge.next(); key != null; key = merge.next()) {
                if (rules.doubtful().restores(key.fate())) {
                    visitor.accept(key.record());
                }
            }
            if (!preflight.gapsOf(source).isEmpty()) {
                throw new IOException("backups were damaged meanwhile, so " + preflight.gapsOf(source));
            }
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "the output is not complete: " + FileErrors.of(e), e);
        }
    }

    private static Source onlyOneOf(final List<Source> sources) {
        if (sources.size() > 1) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "the backups are of different clusters, "
                            + sources.stream().map(Source::names).toList() + ": name only those of one");
        }
        return sources.get(0);
    }
}
