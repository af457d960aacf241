package io.quorate.node.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class FileBudgetTest {

    @Test
    void shouldKeepFewerFilesOfTheStoreOpenWhenTheLimitIsLow() {
        final FileBudget low = FileBudget.of("Max open files    1024    4096    files", 40);
        final FileBudget none = FileBudget.of("Max open files    unlimited    unlimited    files", 40);

        assertEquals(new FileBudget(1_024, 40), low);
        assertEquals(256, low.tableFiles());
        assertEquals(512, none.tableFiles());
        assertTrue(none.serverFiles() > 1_000_000);
    }
}
