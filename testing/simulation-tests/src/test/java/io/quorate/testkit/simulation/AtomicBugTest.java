package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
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

    @TempDir
    private Path classes;

    @ParameterizedTest
    @EnumSource(AtomicBug.class)
    void shouldCatchItWhenABugIsPlanted(final AtomicBug bug) throws Exception {
        try (URLClassLoader planted = PlantedSource.load(bug.edits, classes)) {
            String found = HUNT > 0 || bug.script.isEmpty() ? simulate(planted, bug.firstSeed) : null;
            if (found == null && !bug.script.isEmpty()) {
                found = runScript(planted, bug.script);
            }

            System.out.println(bug + ": " + found);
            assertNotNull(found, "nothing has caught it");
        }
    }

    private static String simulate(final ClassLoader planted, final long firstSeed)
            throws ReflectiveOperationException {
        final Class<?> simulation = planted.loadClass(AtomicSimulation.class.getName());
        final Method optionsOf = simulation.getMethod("optionsOf", long.class);
        final Method run =
                simulation.getDeclaredMethod(firstSeed == 0 ? "run" : "runWithoutQueues", optionsOf.getReturnType());
        run.setAccessible(true);
        final Method withEventLoops = optionsOf.getReturnType().getMethod("withEventLoops", int.class);
        for (long seed = firstSeed; seed < firstSeed + (HUNT > 0 ? HUNT : MAX_SEEDS); seed++) {
            final Object drawn = optionsOf.invoke(null, seed);
            // A rare bug names a seed that finds it without event loops and queues.
            final Object report = run.invoke(null, firstSeed == 0 ? drawn : withEventLoops.invoke(drawn, 0));
            final List<?> violations =
                    (List<?>) report.getClass().getMethod("violations").invoke(report);
            if (!violations.isEmpty()) {
                return "seed " + seed + ": " + violations.get(0);
            }
        }
        return null;
    }

    private static String runScript(final ClassLoader planted, final String name) throws ReflectiveOperationException {
        final boolean isOfPurges = Stream.of(PurgeScriptsTest.class.getDeclaredMethods())
                .anyMatch(method -> method.getName().equals(name));
        return PlantedSource.failureOf(planted, isOfPurges ? PurgeScriptsTest.class : AtomicScriptsTest.class, name);
    }
}
