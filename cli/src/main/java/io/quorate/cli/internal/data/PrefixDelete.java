package io.quorate.cli.internal.data;

import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.error.InDoubtException;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code quorate delete --prefix}: its options, and its work. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class PrefixDelete {

    /** Atomic deletes bring the old value from each replica, as gets do. */
    public static final int IN_FLIGHT = 2 * Listing.GETS_IN_FLIGHT;

    /** A delete takes space before it frees more. A full node gets that back when it purges, or rewrites its files. */
    private static final long FULL_MINUTES = 6;

    private enum Effect {
        DELETED,
        NEWER,
        FROM_THE_FUTURE
    }

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Instead of KEY: all plain keys that begin with this text. Without --yes, only count them.")
    private @Nullable String prefix;

    @Option(names = "--atomic", description = "With --prefix: the atomic keys instead of the plain ones. Leases stay.")
    private boolean isAtomic;

    @Option(names = "--yes", description = "With --prefix: delete the keys.")
    private boolean isConfirmed;

    @Mixin
    private Pace pace;

    private final Pipeline deletes = new Pipeline(IN_FLIGHT - Listing.GETS_IN_FLIGHT, this::repeats);
    private long count;
    private long changedCount;
    private long futureCount;
    private long leaseCount;
    private boolean hasToldOfWait;

    /** {@return whether a prefix is given. Fails if the options do not fit each other} */
    public boolean isWanted(final boolean hasKey) {
        if (prefix == null && isAtomic) {
            throw new UsageError(spec, "--atomic is only for --prefix: for one key, use 'quorate atomic delete'");
        }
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
        final Listing listing = new Listing(
                client, options, Listing.prefixOf(Objects.requireNonNull(prefix), client, options, pace), pace);
        try {
            listing.run((isAtomic ? Item.Kind.ATOMIC : Item.Kind.PLAIN).wants(), item -> take(client, item));
            deletes.finishAll();
        } catch (final CommandFailure | QuorateException e) {
            pace.say("it has stopped early, and can be repeated. So far it " + result()
                    + (isConfirmed ? ", and perhaps a few more" : ""));
            throw e;
        }
        final String next = isConfirmed || count == 0 ? "" : ". Add --yes to do it";
        spec.commandLine()
                .getOut()
                .println(result()
                        + (count + changedCount + leaseCount == 0 ? listing.hint() : listing.hintOnKind() + next));
        FutureVersions.requireNone(futureCount);
        // An atomic key that has changed since it was listed is meant to stay.
        HiddenWrites.requireNone(isAtomic ? 0 : changedCount);
        return isConfirmed && count == 0 && listing.hasOtherKind() ? ExitCode.FAILED : ExitCode.OK;
    }

    private void take(final QuorateClient client, final Item item) {
        if (item.isLease()) {
            leaseCount++;
        } else if (isConfirmed) {
            deletes.start(() -> delete(client, item), effect -> {
                count += effect == Effect.DELETED ? 1 : 0;
                changedCount += effect == Effect.DELETED ? 0 : 1;
                futureCount += effect == Effect.FROM_THE_FUTURE ? 1 : 0;
            });
        } else {
            count++;
        }
    }

    /** An atomic key goes by its version, since it may have become a lease. */
    private static CompletableFuture<Effect> delete(final QuorateClient client, final Item item) {
        final Effect kept = FutureVersions.isFromTheFuture(item.version()) ? Effect.FROM_THE_FUTURE : Effect.NEWER;
        return item.kind() == Item.Kind.ATOMIC
                ? client.atomic()
                        .async()
                        .delete(item.key(), Objects.requireNonNull(item.version()))
                        .thenApply(result -> result.value().found() ? kept : Effect.DELETED)
                : FutureVersions.orIfBlocked(
                        client.async()
                                .delete(item.key(), CallOptions.DEFAULT.withWantPrevious(false))
                                .thenApply(result ->
                                        HiddenWrites.isHidden(client, result.superseded()) ? kept : Effect.DELETED),
                        Effect.FROM_THE_FUTURE);
    }

    /** A second delete does no harm, so one in doubt is repeated too. */
    private boolean repeats(final QuorateException error, final long waitedNs) {
        final QuorateException cause =
                error instanceof InDoubtException && error.getCause() instanceof QuorateException inner ? inner : error;
        if (waitedNs <= Pipeline.RETRY_NS) {
            return cause.retryable();
        }
        if (cause instanceof OverloadedException && !hasToldOfWait) {
            hasToldOfWait = true;
            pace.say("the nodes are full or overloaded: waiting up to " + FULL_MINUTES
                    + " minutes for them to free the space of deleted keys");
        }
        return cause instanceof OverloadedException && waitedNs < TimeUnit.MINUTES.toNanos(FULL_MINUTES);
    }

    private String result() {
        return (isConfirmed ? "deleted " : "would delete ")
                + Numbers.counted(count, isAtomic ? "atomic key" : "plain key")
                + (changedCount == 0 ? "" : "; " + Numbers.counted(changedCount, "key") + " kept a newer version")
                + (leaseCount == 0
                        ? ""
                        : "; left out " + Numbers.counted(leaseCount, "lease") + ", which only the holder may release");
    }
}
