package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static io.quorate.testkit.simulation.SourceBug.bug;
import static io.quorate.testkit.simulation.SourceBug.seed;

import java.util.List;

/** Bugs in the recovery from {@link Accidents}. */
final class AccidentBugs {

    static final List<SourceBug> ALL = List.of(
            bug(
                    "OWN_CLOCK_TRUSTED",
                    seed("purgesWithoutQueues", 9),
                    in("PeerClocks", "versionMs <= admittedMs ||", "true ||")),
            bug(
                    "FLOOR_NOT_LOWERED",
                    seed("purgesWithoutQueues", 2),
                    in("ClusterHistory", "PurgeLimits.min(purgedUpTo, limit)", "purgedUpTo")),
            bug(
                    "OLD_FLOOR_STAYS_CONFIRMED",
                    seed("purgesWithoutQueues", 418),
                    in(
                            "ClusterHistory",
                            "PurgeLimits.min(confirmedFloor, 1)",
                            "PurgeLimits.min(confirmedFloor, limit)")),
            bug(
                    "FOLDER_FROM_BEFORE_JOINS",
                    seed("purgesWithoutQueues", 14),
                    in("SyncMachine", "!hasOldRecords || timer.hasWaitedForLoss()", "true")),
            bug(
                    "NEWEST_VERSION_NOT_COPIED",
                    seed("purgesWithoutQueues", 518),
                    in("ClockResetStep", "case COPY -> records;", "case COPY -> List.of();")),
            bug(
                    "SNAPSHOTS_NOT_NAMED",
                    seed("purgesWithoutQueues", 7),
                    in("Advice", "answers.areComplete() && isOldCopy()", "false")));

    private AccidentBugs() {}
}
