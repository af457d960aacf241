package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static io.quorate.testkit.simulation.SourceBug.bug;
import static io.quorate.testkit.simulation.SourceBug.script;

import java.util.List;

/** A bug for each rule of rate limiters. */
final class LimiterBugs {

    static final List<SourceBug> ALL = List.of(
            bug(
                    "TAKES_MORE_THAN_IS_LEFT",
                    script(LimiterSimulationTest.class, "shouldNeverAllowMoreThanTheLimitWhenAnyFaultsStrike"),
                    in("PermitRequest", "needed <= limit.permits() - before", "before < limit.permits()")),
            bug(
                    "BLOCK_KEPT_FOR_THE_NEXT_WINDOW",
                    script(LimiterSimulationTest.class, "shouldDropItsBlockWhenAQuietWindowIsFollowedByAFlood"),
                    in("Allowance", "block = 0; used = 0;", "used = 0;")),
            bug(
                    "CREDIT_USED_TWICE",
                    script(LimiterSimulationTest.class, "shouldNeverAllowMoreThanTheLimitWhenAnyFaultsStrike"),
                    in("Allowance", "block -= credit;", "")),
            bug(
                    "BLOCK_ENDS_LATE",
                    script(LimiterSimulationTest.class, "shouldUseNoBlockWhenItsWindowHasEnded"),
                    in("Allowance", "clocks.latestMs(", "clocks.earliestMs(")),
            bug(
                    "SUSPENSION_IGNORED",
                    script(LimiterSimulationTest.class, "shouldAskAnewWhenTheMachineWasSuspended"),
                    in("Allowance", "|| !Clocks.haveKeptPace(", "|| false && Clocks.haveKeptPace(")),
            bug(
                    "REMAINDER_FORGOTTEN",
                    script(LimiterSimulationTest.class, "shouldAskAFewTimesPerWindowWhenAKeyIsFlooded"),
                    in("Allowance", "permits > left + usable", "false")),
            bug(
                    "RESET_NOT_SEEN",
                    script(LimiterSimulationTest.class, "shouldLiftARefusalWhenItsWindowIsResetButNotInAnOutage"),
                    in("Allowance", "window == knownWindow", "false")),
            bug(
                    "EVERY_REFUSAL_CHECKED",
                    script(LimiterSimulationTest.class, "shouldLiftARefusalWhenItsWindowIsResetButNotInAnOutage"),
                    in("CheckQueue", "refusing.postponeCheck();", "")),
            bug(
                    "BLOCK_RETURNED_TWICE",
                    script(LimiterSimulationTest.class, "shouldReturnABlockOnceWhenItIsAskedTwice"),
                    in("Allowance", "block -= unused;", "")),
            bug(
                    "BLOCK_RETURNED_TO_THE_NEXT_WINDOW",
                    script(LimiterSimulationTest.class, "shouldReturnNothingWhenTheNextWindowHasBegunUnnoticed"),
                    in("PermitReturn", "present.expiresAtMs() != window", "present.expiresAtMs() < window")),
            bug(
                    "BLOCK_RETURNED_AFTER_A_RESET",
                    script(LimiterSimulationTest.class, "shouldReturnNothingWhenAnotherClientHasResetTheWindow"),
                    in("PermitReturn", "present.expiresAtMs() != window", "present.expiresAtMs() - window > 30_000")),
            bug(
                    "BRIEF_USE_COUNTS_AS_SUSTAINED",
                    script(LimiterSimulationTest.class, "shouldTakeLittleAheadWhenUseIsBriefOrSlow"),
                    in("SustainedUse", "calls < MIN_CALLS", "false")),
            bug(
                    "BLOCKS_IGNORE_THE_RATE",
                    script(LimiterSimulationTest.class, "shouldTakeLittleAheadWhenUseIsBriefOrSlow"),
                    in("SustainedUse", "nowNs - beganNs", "0")),
            bug(
                    "BLOCKS_IGNORE_DEMAND",
                    script(LimiterSimulationTest.class, "shouldRefuseNothingWhenDemandIsFourFifthsOfTheLimit"),
                    in("WindowLimit", "used / SHARE_OF_USE", "permits")));

    private LimiterBugs() {}
}
