package io.quorate.comparison.internal.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.comparison.internal.results.Row;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KillTest {

    private static final String RUN = """
            {"load": {"failed": 7, "unfinished": 0, "unsent": 0}, "operations": [{"response": {"maxNs": 2e9}}],
             "failover": {"commands": [{}], "lostWrites": {"count": 3},
                          "outages": [{"writes": {"forNs": 4e9}, "reads": {"forNs": 3e9}}]}}
            """;

    @Test
    void shouldTakeTheLongerTimeWhenOperationsFailOrWait() throws IOException {
        assertEquals(new Kill("a", 3, 7, 3_000), Kill.of("a", Row.parse(RUN)));
        assertEquals(new Kill("a", 3, 7, 9_000), Kill.of("a", Row.parse(RUN.replace("2e9", "9e9"))));
    }

    @ParameterizedTest
    @CsvSource({"3e9, 11e9", "count, notCounted", "[{}], [{\"problem\": 1}]", "unsent\": 0, unsent\": 1"})
    void shouldGiveNoFigureWhenTheRunHasNotSeenEverything(final String seen, final String unseen) {
        final Row run = Row.parse(RUN.replace(seen, unseen));

        assertThrows(IOException.class, () -> Kill.of("a", run));
    }
}
