package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks the checks: compiles each {@link AtomicBug} into a copy of the real classes, and runs the simulation or its
 * script on these. {@code quorate.atomic.hunt} makes the simulation try so many seeds on every bug.
 */
@Tag("slow")
@ExtendWith(QuietLogs.class)
final class AtomicBugTest {

    private static final int HUNT = Integer.getInteger("quorate.atomic.hunt", 0);
    private static final int MAX_SEEDS = 1_000;

    /** The seeds of these bugs find them without event loops and queues. */
    private static final Set<AtomicBug> RARE = Set.of(
            AtomicBug.FAILURE_WITHOUT_ACCEPT,
            AtomicBug.SUCCESS_WITHOUT_ACCEPT,
            AtomicBug.ANSWER_FROM_UNCHOSEN_STATE,
            AtomicBug.ANSWER_FROM_EARLIER_READ,
            AtomicBug.FLOOR_IGNORED,
            AtomicBug.ONLY_LAST_ATTEMPT_REMEMBERED,
            AtomicBug.RELEASE_FROM_THE_CLOCK,
            AtomicBug.LOST_RELEASE_COUNTS,
            AtomicBug.RELEASE_NEVER_IN_DOUBT,
            AtomicBug.MIXED_ANSWERS_WIN,
            AtomicBug.TURN_FORGETS_ITS_ATTEMPT);

    @TempDir
    private Path classes;

    @ParameterizedTest
    @EnumSource(AtomicBug.class)
    void shouldCatchItWhenABugIsPlanted(final AtomicBug bug) throws Exception {
        try (URLClassLoader planted = PlantedSource.load(bug.edits, classes)) {
            final PinnedSeed.Trial trial = seed -> simulate(planted, bug, seed);
            String found = hunt(bug.firstSeed, trial);
            if (found == null) {
                found = bug.script.isEmpty()
                        ? PinnedSeed.find(bug, bug.firstSeed, MAX_SEEDS, trial)
                        : runScript(planted, bug.script);
            }

            System.out.println(bug + ": " + found);
            assertNotNull(found, "nothing has caught it");
        }
    }

    private static String hunt(final long firstSeed, final PinnedSeed.Trial trial) throws ReflectiveOperationException {
        for (long seed = firstSeed; seed < firstSeed + HUNT; seed++) {
            final String found = trial.run(seed);
            if (found != null) {
                return "seed " + seed + ": " + found;
            }
        }
        return null;
    }

    private static String simulate(final ClassLoader planted, final AtomicBug bug, final long seed)
            throws ReflectiveOperationException {
        final Class<?> simulation = planted.loadClass(AtomicSimulation.class.getName());
        final Method optionsOf = simulation.getMethod("optionsOf", long.class);
        final Method run = simulation.getDeclaredMethod(
                RARE.contains(bug) ? "runWithoutQueues" : "run", optionsOf.getReturnType());
        run.setAccessible(true);
        final Method withEventLoops = optionsOf.getReturnType().getMethod("withEventLoops", int.class);
        final Object drawn = optionsOf.invoke(null, seed);
        final Object report = run.invoke(null, RARE.contains(bug) ? withEventLoops.invoke(drawn, 0) : drawn);
        final List<?> violations =
                (List<?>) report.getClass().getMethod("violations").invoke(report);
        return violations.isEmpty() ? null : violations.get(0).toString();
    }

    private static String runScript(final ClassLoader planted, final String name) throws ReflectiveOperationException {
        final boolean isOfPurges = Stream.of(PurgeScriptsTest.class.getDeclaredMethods())
                .anyMatch(method -> method.getName().equals(name));
        return PlantedSource.failureOf(planted, isOfPurges ? PurgeScriptsTest.class : AtomicScriptsTest.class, name);
    }
}
