package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.Cli;
import io.quorate.cli.Program;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What one store has after many power losses. {@code quorate.crash.cycles} and {@code quorate.crash.seed} say how many, and which. */
@Tag("slow")
@Timeout(2 * RecoveriesIT.LIMIT_S)
class RecoveriesIT {
    static final int LIMIT_S = 1_800;
    private static final int COUNT = 5 * Integer.getInteger("quorate.crash.cycles", 5);
    private static final long SEED = Long.getLong("quorate.crash.seed", System.nanoTime() & Integer.MAX_VALUE);

    @TempDir
    private Path temp;

    private Cli.Result recover(final int intervalMs) throws Exception {
        final PowerLoss power = new PowerLoss(temp);
        try (Program program = Program.startClass(
                temp,
                power.environment(),
                "-Xmx256m",
                Recoveries.class,
                temp.toString(),
                Integer.toString(intervalMs),
                Integer.toString(COUNT),
                Long.toString(SEED))) {
            final Cli.Result result = program.end(LIMIT_S);
            System.out.println("seed " + SEED + ", synced every " + intervalMs + " ms: " + result.out());
            return result;
        }
    }

    @Test
    void shouldHaveWhatWasAcknowledgedOrReadWhenEveryStoreIsSynced() throws Exception {
        final Cli.Result result = recover(0);

        assertEquals(0, result.exitCode(), result::toString);
    }

    /** The other test would say nothing if this one found no loss. */
    @Test
    @Tag("full")
    void shouldLoseTheLastStoresWhenTheyAreSyncedLater() throws Exception {
        final Cli.Result result = recover(50);

        assertEquals(1, result.exitCode(), result::toString);
        assertTrue(result.out().contains(COUNT + " recoveries"), result::toString);
    }
}
