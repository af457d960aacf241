package io.quorate.testkit.simulation;

import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the checks: plants each {@link SourceBug}. {@code -Dquorate.bugs=set,atomic/NO_FENCE} chooses areas or single bugs. */
@Tag("slow")
@Tag("full")
@ExtendWith(QuietLogs.class)
final class SourceBugTest {

    static List<Named<SourceBug>> bugs() {
        final String names = System.getProperty("quorate.bugs");
        return names == null ? SourceBugs.all() : SourceBugs.select(names);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("bugs")
    void shouldCatchItWhenABugIsPlanted(final SourceBug bug, @TempDir final Path classes) throws Exception {
        try (URLClassLoader planted = PlantedSource.load(bug.edits(), classes)) {
            final String found = bug.assertCaughtIn(planted);

            System.out.println(bug.name() + ": " + found.lines().findFirst().orElseThrow());
        }
    }
}
