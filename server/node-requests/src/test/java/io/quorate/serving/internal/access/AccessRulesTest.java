package io.quorate.serving.internal.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessRulesTest {

    private static String rules(final int count) {
        return IntStream.range(0, count).mapToObj(i -> "p" + i + " read\n").collect(Collectors.joining());
    }

    private static String refusal(final String text) {
        return assertThrows(IllegalArgumentException.class, () -> AccessRules.parse(text))
                .getMessage();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "app write prefix=\"orders/\"|the prefix of app begins with a quote",
                "app write prefix='my orders/'|the prefix of app begins with a quote",
                "app write prefix=\u201Corders/\u201D|the prefix of app begins with a quote",
                "\"app\" write|the principal begins with a quote",
                "app write prefix=orders/\u00A0|column 25 has the invisible character U+00A0",
                "app write prefix=\u200Borders/|column 18 has the invisible character U+200B",
                "app\u2003write|column 4 has the invisible character U+2003",
                "app write prefix= orders/|right after the =",
                "app write prefix=my orders/|has a space in it",
                "app write prefix=orders/*|remove the *"
            })
    void shouldNameTheCauseWhenARuleWouldLockItsOwnerOut(final String rule, final String cause) {
        final String refusal = refusal("ops admin\n" + rule);
        assertTrue(refusal.startsWith("line 2: ") && refusal.contains(cause), refusal);
    }

    @Test
    void shouldAcceptAPrefixWhenItsOddCharactersBelongToIt() {
        final String text =
                "# \"all\"\u00A0rules\na\twrite\tprefix={\"t\":1\nb read prefix=\u0645\u06CC\u200C\u0631/*/x";
        assertEquals(2, AccessRules.parse(text).certificates().size());
    }

    @Test
    void shouldRepeatOnlyALineWhenAWordIsHuge() {
        final String huge = "x".repeat(100_000);
        assertTrue(refusal("app " + huge).length() < 300);
        assertTrue(refusal(huge + " read what").length() < 300);
    }

    @Test
    void shouldNameTheLimitWhenAFileHasTooManyRules() {
        assertEquals(50_000, AccessRules.parse(rules(50_000)).certificates().size());

        final String refusal = assertThrows(IllegalArgumentException.class, () -> AccessRules.parse(rules(300_000)))
                .getMessage();

        assertTrue(refusal.startsWith("line 50001: a file may have at most 50000 rules"), refusal);
    }
}
