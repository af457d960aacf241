package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.testkit.simulation.PlantedSource.Edit;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the checks of {@link Accidents}: each rule is broken in a copy of the real classes, and must be missed. */
@Tag("slow")
@ExtendWith(QuietLogs.class)
final class AccidentBugTest {

    private static final int MAX_SEEDS = 400;

    @SuppressWarnings("ImmutableEnumChecker") // an edit is a record of constants
    enum Bug {
        OWN_CLOCK_TRUSTED(9, in("PeerClocks", "versionMs <= admittedMs ||", "true ||")),
        FLOOR_NOT_LOWERED(2, in("ClusterHistory", "PurgeLimits.min(purgedUpTo, limit)", "purgedUpTo")),
        OLD_FLOOR_STAYS_CONFIRMED(
                98,
                in("ClusterHistory", "PurgeLimits.min(confirmedFloor, 1)", "PurgeLimits.min(confirmedFloor, limit)")),
        FOLDER_FROM_BEFORE_JOINS(14, in("SyncMachine", "!hasOldRecords || timer.hasWaitedForLoss()", "true")),
        NEWEST_VERSION_NOT_COPIED(150, in("ClockResetStep", "case COPY -> records;", "case COPY -> List.of();")),
        SNAPSHOTS_NOT_NAMED(7, in("Advice", "answers.areComplete() && isOldCopy()", "false"));

        private final long firstSeed;
        final Edit edit;

        /** The simulation begins at a seed that finds the bug. */
        Bug(final long firstSeed, final Edit edit) {
            this.firstSeed = firstSeed;
            this.edit = edit;
        }
    }

    @ParameterizedTest
    @EnumSource(Bug.class)
    void shouldCatchItWhenABugIsPlanted(final Bug bug, @TempDir final Path classes) throws Exception {
        try (URLClassLoader planted = PlantedSource.load(List.of(bug.edit), classes)) {
            final String found = PinnedSeed.find(
                    bug,
                    bug.firstSeed,
                    MAX_SEEDS,
                    seed -> PlantedSource.failureOf(planted, AccidentBugTest.class, "simulate", seed));

            System.out.println(bug + ": " + found.lines().findFirst().orElseThrow());
        }
    }

    /** Runs on the planted classes. */
    void simulate(final Long seed) {
        assertEquals(
                List.of(),
                AtomicSimulation.runWithHorizonWithoutQueues(seed).report().violations());
    }
}
