package io.quorate.load.internal.verdict;

import io.quorate.cli.support.internal.program.ExitCode;
import java.util.Locale;

/** What can be wrong with a load, in the order in which a result names it. */
public enum Trouble {
    /** Acknowledged, and gone. */
    LOST_WRITES(ExitCode.VIOLATION, "at least %,d acknowledged write%s LOST"),
    /** Answers that the target has promised not to give. */
    VIOLATIONS(ExitCode.VIOLATION, "%,d violation%s"),
    /** Reads that say nothing of the target, since another load had changed their keys. */
    OTHER_LOAD(ExitCode.FAILED, "another load used these keys"),
    /** The same, where versions keep the check sound. */
    OTHER_WRITERS(ExitCode.OK, "another writer used these keys"),
    /** Their failed operations count by themselves. */
    OUTAGES(ExitCode.OK, "%,d outage%s"),
    /** The client held operations back. They count by themselves too. */
    AT_CAPACITY(ExitCode.OK, "the cluster was overloaded"),
    /** It did not inject its fault, so the run has not tested what it should. */
    FAILED_COMMANDS(ExitCode.FAILED, "a command failed"),
    /** Of {@code --slo}. */
    MISSED_OBJECTIVES(ExitCode.FAILED, "%,d objective%s missed"),
    /** Work piled up, or the target did not recover between two loads. */
    OVERLOAD(ExitCode.FAILED, "the target fell behind"),
    /** The generator could not hold the rate. */
    INVALID_TIMES(ExitCode.RATE_NOT_HELD, "the times are not valid"),
    /** Whoever has caused it, the load was stopped. */
    HARM(ExitCode.FAILED, "stopped because a server lost data or refused writes"),
    /** The load was stopped to protect other keys. */
    NO_SPACE(ExitCode.FAILED, "stopped before a server was full"),
    /** By Ctrl-C. */
    INTERRUPTED(ExitCode.INTERRUPTED, "ended early"),
    /** By the in-flight cap. */
    ABORTED(ExitCode.FAILED, "ended early"),
    /** Failed, unfinished or unsent, in a load without objectives. */
    FAILURES(ExitCode.FAILED, "%,d operation%s did not succeed"),
    /** The same, where objectives decide. */
    TOLERATED_FAILURES(ExitCode.OK, "%,d operation%s did not succeed"),
    /** The times are those of empty replies. */
    NO_VALUES(ExitCode.OK, "reads found no value"),
    /** The rate is not one of locks. */
    REFUSED_LOCKS(ExitCode.OK, "most lock tries were refused"),
    /** The times include waits in this program. */
    HELD_BACK(ExitCode.OK, "slowed to protect a server"),
    /** The target may drop keys, but then they are not loaded. */
    MISSING_KEYS(ExitCode.FAILED, "%,d key%s missing that the checkpoint counts as written"),
    /** Just written, to a target that may lag. */
    STALE_KEYS(ExitCode.OK, "%,d key%s did not show what was written"),
    /** In a read-back. */
    UNREAD_KEYS(ExitCode.FAILED, "%,d key%s could not be read"),
    /** Of a run folder. */
    UNWRITTEN_FILES(ExitCode.FAILED, "%,d file%s could not be written"),
    /** By a saved exit code whose cause this release does not know. */
    FAILED_RUNS(ExitCode.FAILED, "%,d run%s failed"),
    /** Deciding metrics of a comparison. */
    REGRESSIONS(ExitCode.FAILED, "%,d regression%s"),
    /** A comparison that lacks evidence. */
    INCONCLUSIVE(ExitCode.NOT_COMPARABLE, "the comparison is inconclusive");

    private final int exitCode;
    private final String format;

    Trouble(final int exitCode, final String format) {
        this.exitCode = exitCode;
        this.format = format;
    }

    int exitCode() {
        return exitCode;
    }

    String words(final long count) {
        return String.format(Locale.ROOT, format, count, count == 1 ? "" : "s");
    }
}
