package io.quorate.cli.internal.options;

import io.quorate.cli.support.internal.option.Durations;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.node.SyncOptions;
import io.quorate.ring.RingConfig;
import io.quorate.server.NodeServerBuilder;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** How a node gets what it lacks from the others, and gives up what it does not need any more. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class VoteOptions {
    /** Long enough for members that are starting too. */
    private static final long ACCEPT_LOSS_AFTER_NS = TimeUnit.SECONDS.toNanos(5);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--read-quorum",
            paramLabel = "NUMBER",
            defaultValue = "0",
            description =
                    "Highest --read-quorum of any client; decides how many other replicas a node that lacks data must"
                            + " read (default: a majority of the replicas).")
    private int readQuorum;

    @Option(
            names = "--write-quorum",
            paramLabel = "NUMBER",
            defaultValue = "0",
            description = "Lowest --write-quorum of any client, if that is less than a majority; nodes that lack"
                    + " data then read more replicas. The cluster remembers the lowest value that any node was given.")
    private int writeQuorum;

    @Option(
            names = "--pull-rate",
            paramLabel = "BYTES",
            converter = Numbers.Bytes.class,
            description =
                    "Most bytes per second that the node pulls from the others (default: 2M for each processor after the first, at least 2M, at most 64M).")
    private @Nullable Double pullRate;

    @Option(
            names = "--accept-loss",
            description =
                    "If the node lacks data and too few others have answered after 5 s, continue with every record that is left."
                            + " Acknowledged writes may be lost. Only for data that will not come back.")
    private boolean acceptLoss;

    @Option(
            names = "--repair-every",
            paramLabel = "DURATION",
            converter = Durations.class,
            description =
                    "How often the node looks for old tombstones to purge. It compares its keys with the other replicas and pulls missed writes"
                            + " about once a minute, and at least this often; 0s: neither, except for one comparison after each restart (default: 24h).")
    private @Nullable Duration repairEvery;

    @Option(
            names = "--reclaim-after",
            paramLabel = "DURATION",
            converter = Durations.class,
            description =
                    "How long the node keeps keys that a change of members has given to others; 0s: only until they have"
                            + " them (default: 24h).")
    private @Nullable Duration reclaimAfter;

    @Option(
            names = "--tombstone-grace",
            paramLabel = "DURATION",
            converter = Durations.class,
            description =
                    "How long nodes remember deleted plain keys, the same for all nodes; 0s: for ever, atomic keys too. A write"
                            + " that is older than half of it, or dated so by a wrong clock, cannot create a key (default: 240h;"
                            + " with an --epoch above 1, or a --sync that can lose writes: for ever).")
    private @Nullable Duration tombstoneGrace;

    @Option(
            names = "--atomic",
            description = "Turn atomic keys on for a cluster that an older release bootstrapped, once all its nodes are"
                    + " upgraded. Needed once, on one node. A new cluster has them anyway.")
    private boolean atomic;

    /** Sets what these options say; a usage error if one is out of range. */
    public void apply(final NodeServerBuilder node) {
        node.syncOptions(options()).atomicKeys(atomic);
        if (tombstoneGrace != null) {
            node.tombstoneGrace(tombstoneGrace);
        }
    }

    private SyncOptions options() {
        final double rate = pullRate == null ? (double) SyncOptions.defaultBytesPerSecond() : pullRate;
        if (rate < 1) {
            throw new UsageError(spec, "--pull-rate=" + rate + " must be 1 or more");
        }
        if (readQuorum < 0) {
            throw new UsageError(spec, "--read-quorum=" + readQuorum + " must be 1 or more");
        }
        checkWriteQuorum(spec, writeQuorum);
        return new SyncOptions(
                readQuorum,
                (long) rate,
                acceptLoss ? ACCEPT_LOSS_AFTER_NS : SyncOptions.NEVER,
                reclaimAfter == null ? SyncOptions.DEFAULT_RECLAIM_AFTER_NS : reclaimAfter.toNanos(),
                repairEveryNs(),
                writeQuorum);
    }

    /** Refuses a declared write quorum that no cluster can have; 0 stands for none. */
    public static void checkWriteQuorum(final CommandSpec spec, final int writeQuorum) {
        if (writeQuorum < 0 || writeQuorum > RingConfig.MAX_REPLICATION_FACTOR) {
            throw new UsageError(
                    spec, "--write-quorum=" + writeQuorum + " must be 1 to " + RingConfig.MAX_REPLICATION_FACTOR);
        }
    }

    private long repairEveryNs() {
        if (repairEvery == null) {
            return SyncOptions.DEFAULT_REPAIR_EVERY_NS;
        }
        return repairEvery.isZero() ? SyncOptions.NEVER : repairEvery.toNanos();
    }
}
