package io.quorate.load.internal.verdict;

import com.google.gson.JsonObject;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.recorded.Members;
import java.util.List;
import java.util.stream.Stream;

/** Reads the result of a run from its {@code run.json}, of any release. What a release did not record counts as not checked. */
public final class SavedVerdict {
    /** The members of the checks that consist of counts and violations. */
    public static final List<String> NAMED_CHECKS = List.of("locks", "limits", "documents", "creates");

    /** The member that says why a load was stopped for lack of space. */
    public static final String NO_SPACE = "noSpace";

    private SavedVerdict() {}

    /** {@return what the run has remarked on beside its result} */
    public static List<Remark> remarksOf(final JsonObject run) {
        if (run.has(Remark.MEMBER)) {
            return Members.objects(run, Remark.MEMBER).stream()
                    .map(remark ->
                            RemarkKind.ofLabel(Members.text(remark, "kind")).of(Members.text(remark, "text")))
                    .toList();
        }
        return Stream.concat(
                        RemarkKind.STILL_WARMING.ofEach(WarmUpSigns.lines(WarmUpSigns.signsIn(run))).stream(),
                        RemarkKind.OTHER.ofEach(Members.texts(run, Remark.TEXTS)).stream())
                .toList();
    }

    /** {@return the result of a run, of one shard, or of a merged run} */
    public static LoadVerdict of(final JsonObject run) {
        final JsonObject load = Members.object(run, "load");
        final JsonObject check = Members.object(run, "check");
        final JsonObject failover = Members.object(run, "failover");
        final String status = Members.text(Members.object(run, "verdict"), "status");
        final long violations = sum(check, "violations")
                + sum(Members.object(run, "counters"), "violations")
                + NAMED_CHECKS.stream()
                        .mapToLong(name -> sum(Members.object(run, name), "violations"))
                        .sum();
        // The merged runs of early releases have only the exit code.
        final long exitCode = sum(Members.object(run, "verdict"), "exitCode");
        final LoadVerdict found = LoadVerdict.CLEAN
                .with(Trouble.LOST_WRITES, sum(Members.object(failover, "lostWrites"), "count"))
                .with(Trouble.VIOLATIONS, Math.max(violations, exitCode == ExitCode.VIOLATION ? 1 : 0))
                .with(Trouble.OTHER_LOAD, sum(check, "otherLoadReads"))
                .with(Trouble.OTHER_WRITERS, sum(check, "overtaken", "hiddenWrites"))
                .with(Trouble.OUTAGES, Members.objects(failover, "outages").size())
                .with(Trouble.OUTAGES, sum(failover, "failedInWarming") > 0)
                .with(
                        Trouble.AT_CAPACITY,
                        !Members.objects(failover, "overloads").isEmpty())
                .with(
                        Trouble.FAILED_COMMANDS,
                        Members.objects(failover, "commands").stream().anyMatch(command -> command.has("problem")))
                .with(Trouble.INVALID_TIMES, status.equals("INVALID") || exitCode == ExitCode.RATE_NOT_HELD)
                .with(
                        Trouble.INTERRUPTED,
                        (Members.text(run, "state").equals("interrupted") && !run.has(NO_SPACE))
                                || exitCode == ExitCode.INTERRUPTED)
                .with(Trouble.NO_SPACE, run.has(NO_SPACE))
                .with(Trouble.ABORTED, Members.isTrue(load, "aborted"))
                .with(Trouble.UNWRITTEN_FILES, Members.array(run, "problems").size())
                .withOperations(
                        sum(load, "failed", "unfinished", "unsent"),
                        objectivesOf(run)
                                .map(objective -> Members.isTrue(objective, "passed"))
                                .toList())
                .withRemarks(remarksOf(run))
                .withGaps(gapsOf(run))
                .holdingUpTo(
                        status.equals("VALID") || status.equals("NONE")
                                ? LoadVerdict.ALL_TIMES
                                : (int) sum(run, "timesHoldUpTo"));
        return found.with(Trouble.FAILED_RUNS, found.passes() && exitCode != ExitCode.OK);
    }

    /** Where a merge could not judge the whole load, the results of its shards stand. */
    private static Stream<JsonObject> objectivesOf(final JsonObject run) {
        final List<JsonObject> own = Members.objects(run, "objectives");
        return own.isEmpty()
                ? Members.objects(run, "shards").stream()
                        .flatMap(shard -> Members.objects(shard, "objectives").stream())
                : own.stream();
    }

    private static List<Gap> gapsOf(final JsonObject run) {
        if (!run.has(Gap.MEMBER)) {
            return List.of(new Gap("unknown parts of runs", "they were cut off, or are of an older version"));
        }
        return Members.objects(run, Gap.MEMBER).stream()
                .map(gap -> new Gap(Members.text(gap, "what"), Members.text(gap, "why"), sum(gap, "count")))
                .toList();
    }

    private static long sum(final JsonObject parent, final String... names) {
        return Stream.of(names)
                .mapToLong(name -> (long) Members.number(parent, name, 0))
                .sum();
    }
}
