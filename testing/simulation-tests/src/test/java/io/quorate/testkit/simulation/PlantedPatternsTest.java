package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Planted bugs are text, which no compiler checks. This finds a stale one without the slow tests that plant it. */
final class PlantedPatternsTest {

    static List<Named<SourceBug>> bugs() {
        return SourceBugs.all();
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void shouldMatchOnceAndHaveItsCheckWhenABugIsPlanted(final SourceBug bug) throws Exception {
        assertFalse(PlantedSource.edited(bug.edits()).isEmpty());
        assertNotNull(bug.check().methodIn(getClass().getClassLoader()));
    }

    @Test
    void shouldSelectBugsWhenAnAreaOrABugIsNamed() {
        assertEquals(
                SetBugs.ALL.size() + 1, SourceBugs.select("set,atomic/NO_FENCE").size());
        assertThrows(AssertionError.class, () -> SourceBugs.select("set,atom"));
    }

    @Test
    void shouldFailWhenAPieceIsMissingOrAmbiguous() {
        assertThrows(AssertionError.class, () -> PlantedSource.edited(List.of(in("Proposer", "no such piece", ""))));
        assertThrows(AssertionError.class, () -> PlantedSource.edited(List.of(in("Proposer", "final", ""))));
    }
}
