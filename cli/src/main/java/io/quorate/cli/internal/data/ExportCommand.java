package io.quorate.cli.internal.data;

import io.quorate.QuorateClient;
import io.quorate.cli.internal.restore.BackupScan;
import io.quorate.cli.support.internal.option.Exclusion;
import io.quorate.cli.support.internal.option.HashKeyFile;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.option.TargetCluster;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.ring.KeyHash;
import io.quorate.scan.internal.TokenSpan;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Writes keys and values as JSON Lines. */
@Command(
        name = "export",
        description =
                "Writes plain, atomic and transactional keys with their values to standard output, as JSON Lines. With --backup it needs no cluster and no --target.",
        footer = {
            "",
            "Examples:",
            "  quorate export --target quorate://127.0.0.1:7001 > all.jsonl",
            "  quorate export --target quorate://127.0.0.1:7001 user/ | gzip > users.jsonl.gz",
            "  quorate export --backup backup-1 --backup backup-2 user/ > old.jsonl",
            "",
            "Expiry times are kept, and leases are left out. " + ListingCommand.NOTE
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ExportCommand extends ListingCommand {

    @Spec
    private CommandSpec spec;

    @Mixin
    private BackupScan backups;

    @Option(
            names = "--resume",
            paramLabel = "PLACE",
            description =
                    "Go on with an export that has failed, at the place that it has printed. Append the output to the first part.")
    private @Nullable String resume;

    /** Of the parts before this run. */
    private long earlierCount;

    private long count;
    private long atomicCount;
    private long transactionalCount;
    private long leaseCount;
    private long expiredCount;

    @Override
    String print(final Output out) throws InterruptedException {
        if (backups.isWanted()) {
            Exclusion.check(spec, BackupScan.OPTION, "--resume");
            readBackups(out);
        } else {
            refuseOptionsOfBackups();
            try (QuorateClient client = connect()) {
                final byte[] prefix = prefix(client);
                final String mark = markOf(client, prefix);
                final TokenSpan span = resume == null ? TokenSpan.ALL : resumeAt(resume, mark);
                if (resume == null) {
                    out.line(ItemJson.header());
                }
                listing(client, prefix).runAll(span, item -> write(item, out), left -> {
                    // The place must not be ahead of the output.
                    out.flush();
                    return adviceAt(left, mark);
                });
            }
        }
        out.line(ItemJson.trailer(earlierCount + count));
        if (transactionalCount > 0) {
            pace.say("this is no snapshot: of a transaction that ran meanwhile, it may have only some writes");
        }
        return "exported " + Numbers.counted(count - atomicCount - transactionalCount, "plain key")
                + (transactionalCount == 0 ? "" : ", " + Numbers.counted(transactionalCount, "transactional key"))
                + " and "
                + Numbers.counted(atomicCount, "atomic key")
                + (leaseCount == 0
                        ? ""
                        : "; left out " + Numbers.counted(leaseCount, "lease")
                                + ", which only the holder can renew or release")
                + (expiredCount == 0 ? "" : "; left out " + Numbers.counted(expiredCount, "key") + " that had expired")
                + (count + leaseCount + expiredCount == 0 ? Hints.onPrefix(typedPrefix()) : "");
    }

    /** The rest of an export makes sense only for the same prefix in the same cluster. */
    private static String markOf(final QuorateClient client, final byte[] prefix) {
        final CRC32C sum = new CRC32C();
        sum.update(String.valueOf(TargetCluster.of(client).history()).getBytes(StandardCharsets.UTF_8));
        sum.update(prefix);
        return Long.toHexString(sum.getValue()) + "-";
    }

    /** A place has the mark, the cursor, and the number of keys before it, which the last line must count too. */
    private String adviceAt(final TokenSpan left, final String mark) {
        return left.equals(TokenSpan.ALL)
                ? "run the same command again"
                : "run the same command with --resume " + mark + left.cursor() + "-" + (earlierCount + count)
                        + ", and append its output";
    }

    private TokenSpan resumeAt(final String marked, final String mark) {
        if (!marked.startsWith(mark)) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--resume is no place of an export of this prefix from this cluster: copy it from the run that has failed, or export all again");
        }
        final String place = marked.substring(mark.length());
        final int dash = place.lastIndexOf('-');
        try {
            earlierCount = Long.parseLong(place.substring(dash + 1));
            return TokenSpan.ALL.from(TokenSpan.tokenOf(place.substring(0, Math.max(0, dash))));
        } catch (final IllegalArgumentException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--resume is no place of an export: copy it from the last line of the run that has failed",
                    e);
        }
    }

    private void refuseOptionsOfBackups() {
        for (final OptionSpec option :
                Objects.requireNonNull(spec.mixins().get("backups")).options()) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new UsageError(
                        spec, option.longestName() + " is only for " + BackupScan.OPTION + ": leave it out");
            }
        }
    }

    /** The backups tell how their keys were placed. Only the secret of a keyed hash is not in them. */
    private void refuseOptionsOfClients() {
        for (final OptionSpec option :
                Objects.requireNonNull(spec.mixins().get("options")).options()) {
            if (!option.longestName().startsWith("--hash")) {
                Exclusion.check(spec, BackupScan.OPTION, option.longestName());
            }
        }
    }

    private void readBackups(final Output out) {
        refuseOptionsOfClients();
        final Path hashKeyFile = spec.findOption("--hash-key-file").getValue();
        final Instant now = Instant.now();
        final String word = typedPrefix();
        if (backups.isUnlistedBackup(word)) {
            throw new UsageError(
                    spec,
                    word + " is a backup, but stands in the place of the prefix: write " + BackupScan.OPTION
                            + " before each backup. If it is a prefix, run the command in another directory");
        }
        final List<KeyHash> hashes = hashKeyFile == null ? List.of() : List.of(HashKeyFile.read(spec, hashKeyFile));
        final byte[] prefix = new TypedKey(word).choose(reading -> {
            final AtomicBoolean isFound = new AtomicBoolean();
            backups.run(hashes, line -> {}, () -> {}, record -> {
                final Item item = Item.of(record);
                if (item != null && !item.isQueue() && Listing.hasPrefix(item.key(), reading)) {
                    isFound.set(true);
                }
            });
            return isFound.get();
        });
        final BackupCells cells = new BackupCells();
        backups.run(hashes, pace::say, () -> out.line(ItemJson.header()), record -> {
            pace.step();
            final Item stored = Item.of(record);
            final Item item = stored != null && stored.kind() == Item.Kind.TRANSACTIONAL ? cells.take(stored) : stored;
            if (item == null || item.isQueue() || !Listing.hasPrefix(item.key(), prefix)) {
                return;
            }
            if (item.expires() != null && item.expires().isBefore(now)) {
                expiredCount++;
            } else {
                write(item, out);
            }
        });
        cells.rest().stream()
                .filter(item -> Listing.hasPrefix(item.key(), prefix))
                .forEach(item -> write(item, out));
        if (atomicCount > 0) {
            pace.say(
                    "an import creates the atomic keys that are absent, so a deleted session or token returns. With --overwrite it takes"
                            + " them only with " + KeyWrites.REWIND
                            + ", and then a counter hands out its numbers a second time."
                            + " To leave them out, pass the file through jq -c 'select((.key or .keyBase64) and ((.atomic or .transactional) | not))'");
        }
    }

    private void write(final Item item, final Output out) {
        if (item.isLease()) {
            leaseCount++;
        } else {
            out.line(ItemJson.forExport(item));
            count++;
            atomicCount += item.kind() == Item.Kind.ATOMIC ? 1 : 0;
            transactionalCount += item.kind() == Item.Kind.TRANSACTIONAL ? 1 : 0;
        }
    }
}
