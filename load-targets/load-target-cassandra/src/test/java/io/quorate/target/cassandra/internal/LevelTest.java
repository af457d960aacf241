package io.quorate.target.cassandra.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LevelTest {

    @ParameterizedTest
    @CsvSource({
        "quorum,       quorum,       3, 3, true",
        "one,          one,          3, 3, false",
        "one,          all,          3, 3, true",
        "one,          quorum,       3, 3, false",
        "two,          quorum,       3, 3, true",
        "one,          one,          1, 1, true",
        "local-quorum, local-quorum, 3, 3, true",
        "local-quorum, local-quorum, 3, 6, true",
        "local-quorum, quorum,       3, 6, false",
        "quorum,       quorum,       3, 6, true",
        "local-one,    all,          3, 6, true",
        "local-one,    local-quorum, 3, 6, false",
        "local_one,    ONE,          2, 5, false",
    })
    void shouldKnowWhetherReadsMeetWrites(
            final String reads, final String writes, final int local, final int all, final boolean expected) {
        assertEquals(expected, Level.parse("r", reads).overlaps(Level.parse("w", writes), local, all));
    }

    @Test
    void shouldNameTheLevelsWhenThereIsNoneOfThisName() {
        final IllegalArgumentException e =
                assertThrows(IllegalArgumentException.class, () -> Level.parse("consistency", "most"));
        assertTrue(e.getMessage().contains("consistency=most") && e.getMessage().contains("local-quorum"));
    }
}
