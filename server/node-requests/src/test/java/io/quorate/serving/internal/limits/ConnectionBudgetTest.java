package io.quorate.serving.internal.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.node.internal.FileBudget;
import org.junit.jupiter.api.Test;

class ConnectionBudgetTest {

    @Test
    void shouldLeaveTheStoreItsFilesWhenAnyNumberOfConnectionsIsAskedFor() {
        for (final int limit : new int[] {512, 1_024, 2_048, 4_096, 20_000, 65_536}) {
            final FileBudget files = new FileBudget(limit, 100);
            for (final int asked : new int[] {ConnectionBudget.defaultMax(files), limit, 1_000_000}) {
                final ConnectionBudget budget = new ConnectionBudget(asked, asked / 2).within(files, 8);

                final long taken = 100 + files.tableFiles() + files.metricsConnections() + budget.mostOpen();
                assertTrue(taken + 128 <= limit, budget + " of " + limit);
                assertTrue(budget.maxPerClient() <= budget.max() / 2, budget + " of " + limit);
            }
        }
    }

    @Test
    void shouldKeepItsLimitsWhenThereAreFilesEnough() {
        final FileBudget files = new FileBudget(4_096, 100);

        assertEquals(2_048, ConnectionBudget.defaultMax(files));
        assertEquals(8_192, ConnectionBudget.defaultMax(new FileBudget(1 << 20, 100)));
        assertEquals(new ConnectionBudget(2_048, 7), new ConnectionBudget(2_048, 7).within(files, 8));
        assertEquals(new ConnectionBudget(1, 1), new ConnectionBudget(1, 1).within(files, 8));
    }
}
