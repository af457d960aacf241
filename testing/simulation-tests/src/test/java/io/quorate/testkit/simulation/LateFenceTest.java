package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.quorum.Consistency;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@ExtendWith(QuietLogs.class)
class LateFenceTest {
    private static final long SEED = 7741;

    @Test
    void shouldLoseNothingWhenAnUndoneSlipCostsAVoteWhileAnotherStoreIsLost() {
        assertEquals(
                List.of(),
                Simulation.run(SimulationOptions.builder(SEED)
                                .consistency(Consistency.LINEARIZABLE)
                                .build()
                                .withEventLoops(0))
                        .violations(),
                "seed " + SEED);
    }
}
