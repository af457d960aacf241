package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Named.named;

import io.quorate.testkit.simulation.PlantedSource.Edit;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Planted bugs are text, which no compiler checks. This finds a stale one without the slow tests that plant it. */
final class PlantedPatternsTest {

    static Stream<Named<List<Edit>>> bugs() {
        return Stream.of(
                        Stream.of(AtomicBug.values()).map(bug -> named(bug.name(), bug.edits)),
                        Stream.of(SetBugTest.Bug.values()).map(bug -> named(bug.name(), bug.edits)),
                        Stream.of(TurnBugTest.Bug.values()).map(bug -> named(bug.name(), List.of(bug.edit))),
                        Stream.of(NearBugTest.Bug.values()).map(bug -> named(bug.name(), List.of(bug.edit))),
                        Stream.of(BatchBugTest.Bug.values()).map(bug -> named(bug.name(), List.of(bug.edit))),
                        Stream.of(AccidentBugTest.Bug.values()).map(bug -> named(bug.name(), List.of(bug.edit))))
                .flatMap(bugs -> bugs);
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void shouldMatchOnceWhenABugIsPlanted(final List<Edit> edits) throws IOException {
        assertFalse(PlantedSource.edited(edits).isEmpty());
    }

    @Test
    void shouldFailWhenAPieceIsMissingOrAmbiguous() {
        assertThrows(AssertionError.class, () -> PlantedSource.edited(List.of(in("Proposer", "no such piece", ""))));
        assertThrows(AssertionError.class, () -> PlantedSource.edited(List.of(in("Proposer", "final", ""))));
    }
}
