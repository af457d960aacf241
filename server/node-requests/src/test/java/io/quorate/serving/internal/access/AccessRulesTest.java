package io.quorate.serving.internal.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AccessRulesTest {

    private static String rules(final int count) {
        return IntStream.range(0, count).mapToObj(i -> "p" + i + " read\n").collect(Collectors.joining());
    }

    @Test
    void shouldNameTheLimitWhenAFileHasTooManyRules() {
        assertEquals(50_000, AccessRules.parse(rules(50_000)).certificates().size());

        final String refusal = assertThrows(IllegalArgumentException.class, () -> AccessRules.parse(rules(300_000)))
                .getMessage();

        assertTrue(refusal.startsWith("line 50001: a file may have at most 50000 rules"), refusal);
    }
}
