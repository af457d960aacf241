package io.quorate.url.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class UrlQueryTest {
    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.of("a", "+", " ", "=", "&", "ë", "😀", "%", "%2", "%26", "%c3", "%AB", "%F0%9F", "%FF")
                .list()
                .ofMaxSize(6)
                .map(parts -> String.join("", parts));
    }

    @Property
    void shouldGiveTheValueBackWhenItWasEscaped(@ForAll("texts") final String value) {
        final String escaped = URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");

        final List<UrlQuery.Pair> pairs = UrlQuery.pairs("a=" + escaped + "&flag&&b=c=d");

        assertEquals(
                List.of("a", "flag", "", "b"),
                pairs.stream().map(UrlQuery.Pair::name).toList());
        assertEquals(
                List.of(value, "", "", "c=d"),
                pairs.stream().map(UrlQuery.Pair::value).toList());
    }

    /** Releases decode the URLs of load targets with the JDK. */
    @Property
    void shouldAgreeWithTheJdkWhenBytesThatAreNotUtf8AreReplaced(@ForAll("texts") final String text)
            throws CharacterCodingException {
        final String expected;
        try {
            expected = URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (final IllegalArgumentException e) {
            assertThrows(CharacterCodingException.class, () -> UrlQuery.decode(text, CodingErrorAction.REPLACE));
            return;
        }
        assertEquals(expected, UrlQuery.decode(text, CodingErrorAction.REPLACE));
    }
}
