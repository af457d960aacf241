package io.quorate.cli.internal.data;

import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.TargetOptions;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.error.InDoubtException;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.load.internal.plugin.PluginName;
import io.quorate.target.internal.KeySource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes the keys of a file, or of a running Redis. */
@Command(
        name = "import",
        description =
                "Writes the keys of an export, of your own JSON Lines with key and value, or of a running Redis or Valkey.",
        footer = {
            "",
            "Examples:",
            "  quorate import --target quorate://127.0.0.1:7001 all.jsonl",
            "  quorate import --target quorate://127.0.0.1:7001 users.jsonl.gz",
            "  quorate import --dry-run redis://127.0.0.1:6379",
            "",
            "Keys that have a value keep it, so an import can be repeated after an interruption. At a bad line, or if the export was cut off, it"
                    + " says what it has written and exits with 2. See docs/backup.md.",
            "",
            "From Redis, it reads at most 100,000 keys a second by default. It names each key that it cannot copy, goes on, and exits with 1."
                    + " See docs/moving-from-redis.md."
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
            names = KeyWrites.REWIND,
            description =
                    "With --overwrite, also write atomic and transactional keys: a counter then hands out its numbers a second time, and a deleted"
                            + " session or token returns. Without it, --overwrite leaves them out, and exits with 1.")
    private boolean rewindsAtomicKeys;

    @Option(
            names = "--dry-run",
            description =
                    "Write nothing: count keys and bytes, estimate the space, and name all that would fail. It needs no --target.")
    private boolean isDryRun;

    @Mixin
    private RedisImportOptions redis;

    @Parameters(
            paramLabel = "SOURCE",
            description =
                    "A file, or - for standard input; plain, gzip or zstd. Or the URL of a Redis or Valkey, as for a load: redis://HOST/DB,"
                            + " rediss://, redis-cluster:// or redis-sentinel://.")
    private String source;

    @Override
    public Integer call() throws InterruptedException {
        options.reach().allowBinary();
        if (PluginName.isUrl(source)) {
            importRedis();
        } else {
            importFile();
        }
        return ExitCode.OK;
    }

    private void importRedis() throws InterruptedException {
        if (overwrites || rewindsAtomicKeys) {
            throw new UsageError(
                    spec,
                    "--overwrite and " + KeyWrites.REWIND + " are for files: for a Redis, use "
                            + RedisImportOptions.OVERWRITE);
        }
        redis.check();
        final Selection selection = redis.selection();
        try (KeySource from = redis.open(source, options.reach().dialTimeout());
                QuorateClient client = target.isGiven() || !isDryRun ? connect() : null) {
            final RedisImport passes = new RedisImport(from, selection, redis, options, pace, this::print);
            if (isDryRun) {
                passes.dryRun(client);
            } else {
                passes.run(Objects.requireNonNull(client));
            }
        } catch (final QuorateException e) {
            throw new CommandFailure(ExitCode.of(e), e.getMessage() + System.lineSeparator() + adviceOn(e), e);
        }
    }

    private static String adviceOn(final QuorateException failure) {
        // The next pass compares before it writes, so a write in doubt does no harm.
        if (failure.retryable() || failure instanceof InDoubtException) {
            return "The pass is not complete, and can be repeated";
        }
        // Of all failures of a quorum, only one for lack of rights is permanent.
        return "The pass is not complete: mend that, and repeat it"
                + (failure instanceof QuorumNotMetException && ImportLedger.KEY.equals(failure.key())
                        ? ". The command keeps its notes in the atomic key " + ImportLedger.KEY
                                + ", so with an access file it needs the role write with list, and without a prefix"
                        : "");
    }

    private void importFile() {
        redis.requireNone();
        if (rewindsAtomicKeys && !overwrites) {
            throw new UsageError(spec, KeyWrites.REWIND + " needs --overwrite");
        }
        final boolean isPipe = source.equals("-");
        final String name = isPipe ? "standard input" : source;
        try (InputStream in = isPipe ? System.in : Files.newInputStream(Path.of(source))) {
            final FileImport lines = new FileImport(name, in, options.reach().policy(), pace, this::print);
            if (isDryRun) {
                lines.dryRun(mode());
                return;
            }
            try (QuorateClient client = connect()) {
                lines.run(new Importer(new KeyWrites(client, options.timeout(), mode())));
            }
        } catch (final IOException e) {
            throw new CommandFailure(ExitCode.USAGE, "cannot read " + name + ": " + FileErrors.of(e), e);
        } catch (final InvalidPathException e) {
            throw new UsageError(spec, "the source is no name of a file: " + e.getReason(), e);
        }
    }

    private KeyWrites.Mode mode() {
        if (rewindsAtomicKeys) {
            return KeyWrites.Mode.OVERWRITE;
        }
        return overwrites ? KeyWrites.Mode.OVERWRITE_PLAIN : KeyWrites.Mode.CREATE;
    }

    private QuorateClient connect() {
        return target.connectForMany(options, Importer.IN_FLIGHT);
    }

    private void print(final String line) {
        spec.commandLine().getOut().println(line);
    }
}
