package io.quorate.cli.internal.restore;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.server.grpc.internal.calls.RestoreCalls.Description;
import io.quorate.validation.internal.KeyText;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The checks before a restore writes anything. Prints what would be restored, and refuses a restore that would lose
 * keys or bring deleted ones back.
 */
final class Preflight {

    /** Begins the line that counts all records of the backups. */
    static final String TOTAL = "to restore: ";

    private static final int MAX_GAPS_SHOWN = 5;

    private final boolean acceptsLoss;
    private final DoubtfulKeys doubtful;
    private final boolean listsRanges;
    private final Consumer<String> say;
    private final ProgressPrinter progress;

    Preflight(
            final boolean acceptsLoss,
            final DoubtfulKeys doubtful,
            final boolean listsRanges,
            final Consumer<String> say,
            final ProgressPrinter progress) {
        this.acceptsLoss = acceptsLoss;
        this.doubtful = doubtful;
        this.listsRanges = listsRanges;
        this.say = say;
        this.progress = progress;
    }

    static void requireOneCluster(final List<Source> sources) {
        if (sources.size() > 1) {
            throw refusal("the backups are of " + sources.size() + " different clusters, "
                    + String.join(
                            " and ",
                            sources.stream()
                                    .map(source -> source.names().toString())
                                    .toList())
                    + ": name only those of one, or add --mix-clusters to restore all");
        }
    }

    /**
     * Refuses to restore backups into their own cluster if it may have purged the tombstones of later deletes.
     *
     * @param members the names of the destination's members
     */
    void checkAge(
            final Source source, final List<String> members, final List<Description> destination, final long nowMs) {
        for (final Description node : destination) {
            if (source.isOf(node.history())) {
                requireClockReset(source, node.clockReset(), "use 'quorate export --backup' and 'quorate import'");
            }
        }
        if (doubtful == DoubtfulKeys.KEEP) {
            return;
        }
        for (final Copy copy : source.copies()) {
            for (final Description node : destination) {
                final String risk = node.tombstoneGraceMs() > 0 ? riskOf(copy, members, node, nowMs) : null;
                if (risk != null) {
                    throw refusal(copy.name() + risk + " come back: restore into a new cluster, or add "
                            + DoubtfulKeys.OPTION + "=keep");
                }
            }
        }
    }

    private static void requireClockReset(final Source source, final long number, final String advice) {
        for (final Copy copy : source.copies()) {
            if (copy.age().clockReset() < number) {
                throw refusal(copy.name()
                        + " is from before a 'quorate cluster reset-clock', so its versions may hide later writes: "
                        + advice);
            }
        }
    }

    /** A new cluster has no floor, and its ballots start at its clock. */
    void warnOfFutureTokens(final Source source, final long nowMs) {
        source.copies().stream()
                .mapToLong(copy -> HybridLogicalClock.wallMsOf(copy.age().atomicPurgedUpTo()))
                .filter(floorMs -> floorMs - nowMs > HybridLogicalClock.DEFAULT_MAX_AHEAD_MS)
                .max()
                .ifPresent(
                        floorMs -> say.accept(
                                "the clocks of these backups had reached " + Instant.ofEpochMilli(floorMs)
                                        + ", so fencing tokens go back: run 'quorate cluster reset-clock' before you start clients"));
    }

    /** Returns why a backup is unsafe for a node that has purged tombstones, or null if it is safe. */
    private static @Nullable String riskOf(
            final Copy copy, final List<String> members, final Description node, final long nowMs) {
        if (!copy.mayBeOf(node.history(), members)) {
            return null;
        }
        final boolean areIdsKnown = copy.origin().history() != null && node.history() != null;
        final String relation =
                areIdsKnown ? " is a backup of this very cluster" : " may be a backup of this very cluster";
        final Copy.Age age = copy.age();
        if (nowMs - age.timeMs() > Math.min(node.tombstoneGraceMs(), age.graceMs())) {
            return relation + ", and older than its --tombstone-grace, so keys that were deleted since would";
        }
        return age.isExact() ? null : relation + ", and does not tell its age, so keys that were deleted since may";
    }

    /** A second copy of a running cluster cannot carry the deletes of atomic keys that were purged since the first. */
    void checkRepetition(final Source source, final List<Description> destination) throws IOException {
        if (doubtful != DoubtfulKeys.KEEP
                && destination.stream().anyMatch(Description::hasAtomicKeys)
                && hasPurgedAtomicKeys(source)) {
            throw refusal("the cluster to restore into has atomic keys already. If they were copied from "
                    + RunningCluster.OPTION
                    + " while it had writers, those that were deleted since would stay: restore into an empty cluster. Otherwise add "
                    + DoubtfulKeys.OPTION + "=keep");
        }
    }

    private static boolean hasPurgedAtomicKeys(final Source source) throws IOException {
        for (final Copy copy : source.copies()) {
            final Description node = copy.records().describe();
            if (node != null && node.hasAtomicKeys() && node.atomicPurgedUpTo() != 0) {
                return true;
            }
        }
        return false;
    }

    /** Reads the backups completely, and returns how many keys would be restored. */
    long checkBackups(final Source source, final Predicate<PeerEntry> isForgotten) throws IOException {
        requireClockReset(
                source,
                source.copies().stream()
                        .mapToLong(copy -> copy.age().clockReset())
                        .max()
                        .orElseThrow(),
                "name only backups from before it, or only later ones");
        final List<String> incomplete = source.copies().stream()
                .filter(copy -> !copy.origin().isComplete())
                .map(Copy::name)
                .toList();
        if (!acceptsLoss && !incomplete.isEmpty()) {
            throw refusal("the stores of " + incomplete + " were incomplete: leave these backups out, or add"
                    + " --accept-loss to take what they have");
        }
        if (!acceptsLoss && !new Coverage(source).hasAllPlainKeys()) {
            // Fail now, rather than after hours of reading. But only reading shows that no plain key is lost.
            checkCoverage(source);
        }
        final Survey survey = survey(source, isForgotten);
        for (final Copy copy : source.copies()) {
            copy.damage().forEach((range, why) -> say.accept(copy.name() + " is damaged in " + range + ": " + why));
        }
        checkCoverage(source);
        survey.print();
        checkReservedKeys(source);
        if (survey.forgottenCount > 0 && doubtful == DoubtfulKeys.REFUSE) {
            throw refusal("the backups are of this very cluster, which no longer knows whether "
                    + Numbers.counted(survey.forgottenCount, "atomic key")
                    + " in them got deleted: restore into a new cluster, or add " + DoubtfulKeys.OPTION
                    + "=drop so that no deleted key comes back, or " + DoubtfulKeys.OPTION
                    + "=keep so that no key is lost");
        }
        if (survey.doubtfulCount > 0 && doubtful == DoubtfulKeys.REFUSE) {
            throw refusal("newer backups lack " + Numbers.counted(survey.doubtfulCount, "key")
                    + " of older ones, which may have been deleted in between: use backups of one day, or add "
                    + DoubtfulKeys.OPTION + "=drop so that no deleted key comes back, or " + DoubtfulKeys.OPTION
                    + "=keep so that no key is lost");
        }
        return survey.restoredCount;
    }

    /** Checks a running cluster, which is not read in advance. */
    void checkCluster(final Source source) {
        if (!acceptsLoss && RunningCluster.isBeingRestored(source)) {
            throw refusal("the cluster of " + RunningCluster.OPTION + " is being restored, so it lacks keys: complete"
                    + " that restore first, or add --accept-loss to take what it has");
        }
        checkCoverage(source);
    }

    /** Prints how many copies cover each range, and refuses gaps unless the loss is accepted. */
    void checkCoverage(final Source source) {
        final Coverage coverage = new Coverage(source);
        coverage.summary().forEach(say);
        final List<Coverage.Part> shown = listsRanges
                ? coverage.parts()
                : coverage.gaps().stream().limit(MAX_GAPS_SHOWN).toList();
        shown.forEach(part -> say.accept("  " + part.range() + " " + Numbers.counted(part.copyCount(), "time")));
        if (shown.size() < coverage.gaps().size()) {
            say.accept("  and " + (coverage.gaps().size() - shown.size()) + " more; --dry-run lists all ranges");
        }
        final String gaps = gapsOf(source);
        if (!gaps.isEmpty()) {
            throw refusal(gaps);
        }
    }

    /** {@return the gaps in the coverage, with advice; empty if there are none, or the loss is accepted} */
    String gapsOf(final Source source) {
        final Coverage coverage = new Coverage(source);
        if (acceptsLoss || coverage.gaps().isEmpty()) {
            return "";
        }
        return Coverage.shareOf(coverage.gaps()) + " of the ring is covered less than "
                + Numbers.counted(coverage.neededCount(), "time")
                + ", which it takes to have every write "
                + (coverage.hasAllPlainKeys()
                        ? "of atomic keys, as these reach only a majority even"
                        : "that was acknowledged")
                + " with W = " + source.writeQuorum()
                + ": add the data of more of the members " + coverage.missingMembers()
                + ", or add --accept-loss to restore what is there"
                + (coverage.hasAllPlainKeys()
                                && source.reservedKeys().values().stream().allMatch(PeerEntry::tombstone)
                        ? ", which loses no plain key"
                        : "");
    }

    /** Names the keys that a merge has left out because of their names, and fails unless the loss is accepted. */
    private void checkReservedKeys(final Source source) {
        final List<byte[]> keys = source.reservedKeys().values().stream()
                .filter(record -> !record.tombstone())
                .map(PeerEntry::key)
                .toList();
        keys.forEach(key -> say.accept("left out: key " + KeyText.withItsEnd(key) + " (--key-hex "
                + HexFormat.of().formatHex(key) + ")"));
        if (!keys.isEmpty() && !acceptsLoss) {
            throw refusal(Numbers.counted(keys.size(), "key") + ", such as " + KeyText.withItsEnd(keys.get(0))
                    + ", cannot be restored, since the last 8 bytes are now reserved for atomic keys: with the release that"
                    + " wrote them, copy them to other names and delete them; or add --accept-loss to go without them");
        }
    }

    private Survey survey(final Source source, final Predicate<PeerEntry> isForgotten) throws IOException {
        final Survey survey = new Survey();
        final Merge merge = new Merge(source, Checkpoint.Point.START.position(), isForgotten);
        long readCount = 0;
        for (Merge.Merged key = merge.next(); key != null; key = merge.next()) {
            survey.count(key);
            readCount++;
            if (progress.isDue()) {
                progress.print("checked " + Numbers.counted(readCount, "key"));
            }
        }
        survey.unownedCount = merge.unownedCount();
        return survey;
    }

    static CommandFailure refusal(final String message) {
        return new CommandFailure(ExitCode.USAGE, message + "; nothing was written");
    }

    /** Counts of the keys in the backups. */
    private final class Survey {
        private long restoredCount;
        private long tombstoneCount;
        private long doubtfulCount;
        private long forgottenCount;
        private long changingCount;
        private long deletedCount;
        private long unownedCount;

        void count(final Merge.Merged key) {
            restoredCount += doubtful.restores(key.fate()) ? 1 : 0;
            tombstoneCount += key.record().tombstone() ? 1 : 0;
            doubtfulCount += key.fate() == Merge.Fate.DOUBTFUL ? 1 : 0;
            forgottenCount += key.fate() == Merge.Fate.FORGOTTEN ? 1 : 0;
            changingCount += key.fate() == Merge.Fate.CHANGING ? 1 : 0;
            deletedCount += key.fate() == Merge.Fate.DELETED ? 1 : 0;
        }

        void print() {
            say.accept(TOTAL + Numbers.counted(restoredCount - tombstoneCount, "value") + " and "
                    + Numbers.counted(tombstoneCount, "tombstone"));
            if (unownedCount > 0) {
                say.accept("left out: " + Numbers.counted(unownedCount, "record") + " that members no longer owned");
            }
            if (deletedCount > 0) {
                say.accept("left out: " + Numbers.counted(deletedCount, "key") + " deleted since the older backups");
            }
            if (changingCount > 0) {
                say.accept((doubtful.restores(Merge.Fate.CHANGING) ? "included: " : "left out: ")
                        + Numbers.counted(changingCount, "atomic key") + " that only some of the backups have");
            }
            if (doubtfulCount + forgottenCount > 0 && doubtful != DoubtfulKeys.REFUSE) {
                say.accept((doubtful == DoubtfulKeys.KEEP ? "included: " : "left out: ")
                        + Numbers.counted(doubtfulCount + forgottenCount, "key") + " that may have been deleted");
            }
        }
    }
}
