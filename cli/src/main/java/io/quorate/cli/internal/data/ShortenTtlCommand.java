package io.quorate.cli.internal.data;

import io.quorate.AsyncAtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.option.TargetCluster;
import io.quorate.cli.support.internal.option.TargetOptions;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.engine.NodeStatus;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Moves expiry times back that the nodes' wrong clocks have set. Such a record looks like any with a long TTL, so the operator names them. */
@Command(
        name = "shorten-ttl",
        description = {
            "Shortens the TTLs that began while the clocks of the nodes were ahead, and that of the client was right.",
            "It takes the atomic keys with the prefix that had at least --by left at their last write. Those whose time is then up are deleted."
                    + " It cannot tell them from keys that really have such a long TTL. Without --yes it only counts."
        },
        footer = {
            "",
            "Example:",
            "  quorate atomic shorten-ttl --target quorate://127.0.0.1:7001 --prefix code/ --by 24h --yes",
            "",
            "Correct the clocks first. It needs the permissions of 'quorate keys'. See docs/recovery.md."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ShortenTtlCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private TargetOptions target;

    @Mixin
    private ClientOptions options;

    @Mixin
    private Pace pace;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            required = true,
            description = "Only keys that begin with this text.")
    private String prefix;

    @Option(
            names = "--by",
            paramLabel = "TIME",
            required = true,
            converter = Durations.class,
            description = "How far the clocks were ahead, for example 24h.")
    private Duration offset;

    @Option(
            names = "--written-before",
            paramLabel = "INSTANT",
            description =
                    "Only keys that were last written before this time, such as 2030-01-31T12:00:00Z. With the same time, a repeated command shortens no key twice (default: now).")
    private @Nullable Instant writtenBefore;

    @Option(names = "--yes", description = "Change the keys.")
    private boolean isConfirmed;

    private final Pipeline writes = new Pipeline(Listing.GETS_IN_FLIGHT);
    private long shortenedCount;
    private long deletedCount;
    private long leftCount;
    private long leaseCount;

    @Override
    public Integer call() throws InterruptedException {
        if (prefix.isEmpty()) {
            throw new UsageError(spec, "--prefix is empty, which would shorten every TTL: give at least one character");
        }
        if (offset.isZero()) {
            throw new UsageError(spec, "--by=0s must be above 0: give the time by which the clocks were ahead");
        }
        final Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        final Instant limit = writtenBefore == null ? now : writtenBefore;
        if (limit.isAfter(now)) {
            throw new UsageError(
                    spec,
                    "--written-before=" + limit + " must not be after " + now
                            + ": give the time at which the clocks were corrected");
        }
        try (QuorateClient client = target.connectForMany(options, 2 * Listing.GETS_IN_FLIGHT)) {
            requireRightClocks(client);
            if (isConfirmed && writtenBefore == null) {
                pace.say("if you repeat this command, add --written-before=" + limit
                        + ", so that it shortens no key twice");
            }
            new Listing(client, options, Listing.prefixOf(prefix, client, options, pace), pace)
                    .run(Item.Kind.ATOMIC, item -> take(client.atomic().async(), item, limit));
            writes.finishAll();
        }
        spec.commandLine().getOut().println(result());
        return ExitCode.OK;
    }

    /** Nodes that are still ahead would expire every shortened key at once. */
    private static void requireRightClocks(final QuorateClient client) {
        for (final NodeStatus member : TargetCluster.membersOf(client)) {
            final long offsetMs = Math.abs(member.clockOffsetMs().orElse(0));
            if (offsetMs > HybridLogicalClock.DEFAULT_MAX_AHEAD_MS) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "the clocks of " + member.name() + " and this machine are " + offsetMs
                                + " ms apart, and may be " + HybridLogicalClock.DEFAULT_MAX_AHEAD_MS
                                + ": correct the wrong one first; nothing was changed");
            }
        }
    }

    private void take(final AsyncAtomicKeys keys, final Item item, final Instant limit) {
        final Instant expires = item.expires();
        if (expires == null
                || !item.written().isBefore(limit)
                || expires.minus(offset).isBefore(item.written())) {
            leftCount++;
            return;
        }
        if (item.isLease()) {
            leaseCount++;
            return;
        }
        final Instant corrected = expires.minus(offset);
        final boolean isOver = corrected.isBefore(Instant.now());
        final Version version = Objects.requireNonNull(item.version());
        if (isConfirmed) {
            writes.start(
                    () -> isOver
                            ? keys.delete(item.key(), version)
                            : keys.withExpiry(corrected).replace(item.key(), item.value(), version),
                    result -> count(result.applied(), isOver));
        } else {
            count(true, isOver);
        }
    }

    private void count(final boolean isApplied, final boolean isOver) {
        if (!isApplied) {
            leftCount++;
        } else if (isOver) {
            deletedCount++;
        } else {
            shortenedCount++;
        }
    }

    private String result() {
        return (isConfirmed ? "shortened " : "would shorten ") + Numbers.counted(shortenedCount, "TTL")
                + (isConfirmed ? ", and deleted " : ", and delete ") + Numbers.counted(deletedCount, "key")
                + " whose time is up"
                + (leftCount == 0
                        ? ""
                        : "; left out " + Numbers.counted(leftCount, "key")
                                + " with no TTL, a shorter one, or a later write")
                + (leaseCount == 0
                        ? ""
                        : "; left out " + Numbers.counted(leaseCount, "lease") + ", which only the holder may release")
                + (isConfirmed || shortenedCount + deletedCount == 0 ? "" : ". Add --yes to do it");
    }
}
