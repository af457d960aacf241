package io.quorate.cli.internal.data;

import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.error.QuorateException;
import io.quorate.scan.internal.PrefixDeletion;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code quorate delete --prefix}: its options, and its work. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class PrefixDelete {

    /** Atomic deletes bring the old value from each replica, as gets do. */
    public static final int IN_FLIGHT = Listing.GETS_IN_FLIGHT + PrefixDeletion.IN_FLIGHT;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Instead of KEY: all plain keys that begin with this text. Without --yes, only count them.")
    private @Nullable String prefix;

    @Option(names = "--atomic", description = "With --prefix: the atomic keys instead of the plain ones. Leases stay.")
    private boolean isAtomic;

    @Option(
            names = KindOption.TRANSACTIONAL,
            description = "With --prefix: the keys of transactional maps instead, each by a transaction of its own.")
    private boolean isTransactional;

    @Option(names = "--yes", description = "With --prefix: delete the keys.")
    private boolean isConfirmed;

    @Mixin
    private Pace pace;

    private final Pipeline transactions = new Pipeline(PrefixDeletion.IN_FLIGHT);
    private Item.Kind kind = Item.Kind.PLAIN;
    private long committedCount;
    private long changedCount;
    private long foundCount;
    private long leaseCount;

    /** {@return whether a prefix is given. Fails if the options do not fit each other} */
    public boolean isWanted(final boolean hasKey) {
        if (prefix == null && isAtomic) {
            throw new UsageError(spec, "--atomic is only for --prefix: for one key, use 'quorate atomic delete'");
        }
        if (prefix == null && isTransactional) {
            throw new UsageError(spec, KindOption.TRANSACTIONAL + " is only for --prefix");
        }
        kind = KindOption.of(spec, isAtomic, isTransactional);
        if (prefix == null
                && (isConfirmed || spec.commandLine().getParseResult().hasMatchedOption("--rate"))) {
            throw new UsageError(spec, "--yes and --rate are only for --prefix: leave them out");
        }
        if (prefix != null && hasKey) {
            throw new UsageError(spec, "a key and --prefix are both given: remove one of them");
        }
        if (prefix != null && prefix.isEmpty()) {
            throw new UsageError(spec, "--prefix is empty, which would delete every key: give at least one character");
        }
        return prefix != null;
    }

    /** Counts or deletes the keys, prints the result, and returns the exit code. */
    public int run(final QuorateClient client, final ClientOptions options) throws InterruptedException {
        final byte[] start = Listing.prefixOf(Objects.requireNonNull(prefix), client, options, pace);
        final Listing listing = new Listing(client, options, start, pace);
        final PrefixDeletion deletion = PrefixDeletion.of(isAtomic ? client.atomic() : client, start, this::tellOfWait);
        try (deletion) {
            final TransactionalWrites writes = new TransactionalWrites(client);
            listing.run(kind, item -> take(deletion, writes, item));
            transactions.finishAll();
            deletion.finish();
        } catch (final CommandFailure | QuorateException e) {
            pace.say("it has stopped early, and can be repeated. So far it " + result(deletion)
                    + (isConfirmed ? ", and perhaps a few more" : ""));
            throw e;
        }
        final String next = isConfirmed || foundCount == 0 ? "" : ". Add --yes to do it";
        spec.commandLine()
                .getOut()
                .println(result(deletion)
                        + (foundCount + leaseCount == 0 ? listing.hint() : listing.hintOnKind() + next));
        FutureVersions.requireNone(deletion.futureCount());
        HiddenWrites.requireNone(deletion.hiddenCount());
        return isConfirmed && deletedCount(deletion) == 0 && listing.hasOtherKind() ? ExitCode.FAILED : ExitCode.OK;
    }

    private void take(final PrefixDeletion deletion, final TransactionalWrites writes, final Item item) {
        if (item.isLease()) {
            leaseCount++;
            return;
        }
        foundCount++;
        if (isConfirmed && isTransactional) {
            transactions.start(
                    () -> writes.writeIf(item.key(), null, value -> Arrays.equals(value, item.value())), result -> {
                        committedCount += result.isWritten() ? 1 : 0;
                        changedCount += result.isWritten() || result.before() == null ? 0 : 1;
                    });
        } else if (isConfirmed) {
            deletion.delete(item.key(), Objects.requireNonNull(item.version()), item.size());
        }
    }

    private void tellOfWait() {
        pace.say("the nodes are full or overloaded: waiting up to " + PrefixDeletion.FULL_MINUTES
                + " minutes for them to free the space of deleted keys");
    }

    private long deletedCount(final PrefixDeletion deletion) {
        return deletion.deletedCount() + committedCount;
    }

    private String result(final PrefixDeletion deletion) {
        final long keptCount = deletion.keptCount() + changedCount;
        return (isConfirmed ? "deleted " : "would delete ")
                + Numbers.counted(isConfirmed ? deletedCount(deletion) : foundCount, kind + " key")
                + (keptCount == 0 ? "" : "; " + Numbers.counted(keptCount, "key") + " kept a newer version")
                + (leaseCount == 0
                        ? ""
                        : "; left out " + Numbers.counted(leaseCount, "lease") + ", which only the holder may release");
    }
}
