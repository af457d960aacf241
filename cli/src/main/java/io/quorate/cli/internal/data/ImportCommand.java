package io.quorate.cli.internal.data;

import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.TargetOptions;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.Interruption;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.error.QuorateException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes the keys of a file. */
@Command(
        name = "import",
        description = "Writes the keys of an export, or of your own JSON Lines with key and value.",
        footer = {
            "",
            "Examples:",
            "  quorate import --target quorate://127.0.0.1:7001 all.jsonl",
            "  quorate import --target quorate://127.0.0.1:7001 users.jsonl.gz",
            "",
            "Keys that have a value keep it, so an import can be repeated after an interruption. At a bad line, or if the export was cut off, it"
                    + " says what it has written and exits with 2. See docs/backup.md."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ImportCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private TargetOptions target;

    @Mixin
    private ClientOptions options;

    @Mixin
    private Pace pace;

    @Option(
            names = "--overwrite",
            description =
                    "Replace the values of plain keys that exist, even those that were written after the export. Stop their writers first.")
    private boolean overwrites;

    @Option(
            names = Importer.REWIND,
            description =
                    "With --overwrite, also write atomic and transactional keys: a counter then hands out its numbers a second time, and a deleted"
                            + " session or token returns. Without it, --overwrite leaves them out, and exits with 1.")
    private boolean rewindsAtomicKeys;

    @Parameters(paramLabel = "FILE", description = "The file, or - for standard input; plain, gzip or zstd.")
    private Path file;

    @Override
    public Integer call() {
        if (rewindsAtomicKeys && !overwrites) {
            throw new UsageError(spec, Importer.REWIND + " needs --overwrite");
        }
        final boolean isPipe = file.toString().equals("-");
        final String name = isPipe ? "standard input" : file.toString();
        try (InputStream in = isPipe ? System.in : Files.newInputStream(file);
                QuorateClient client = target.connectForMany(options, Importer.IN_FLIGHT)) {
            final Importer importer = new Importer(client, options.timeout(), overwrites, rewindsAtomicKeys);
            try {
                copy(new ImportFile(name, in, options.reach().policy()), importer);
            } catch (final QuorateException e) {
                throw stopped(
                        ExitCode.of(e),
                        e.getMessage() + ". Up to " + Importer.IN_FLIGHT + " further keys may be written",
                        importer);
            }
            spec.commandLine().getOut().println(importer.result());
            importer.requireEffect();
            return ExitCode.OK;
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.USAGE, "cannot read " + name + ": " + FileErrors.of(e), e);
        }
    }

    private void copy(final ImportFile from, final Importer importer) {
        final Interruption interruption = Interruption.listen(pace::say);
        try {
            for (Item item = from.next(); item != null && !interruption.isRequested(); item = from.next()) {
                pace.step();
                importer.add(item, from.lineNumber());
            }
        } catch (final IOException e) {
            importer.finish();
            throw stopped(ExitCode.USAGE, String.valueOf(e.getMessage()), importer);
        }
        importer.finish();
        if (interruption.isRequested()) {
            throw stopped(ExitCode.INTERRUPTED, "interrupted", importer);
        }
    }

    private static CommandFailure stopped(final int exitCode, final String cause, final Importer importer) {
        final String done = importer.doneLine() == 0
                ? "No line is done"
                : "Up to line " + importer.doneLine() + ", it " + importer.result();
        return new CommandFailure(
                exitCode, cause + System.lineSeparator() + "The import is not complete, and can be repeated. " + done);
    }
}
