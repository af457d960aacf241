package io.quorate.load.internal.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetUrlTest {

    private static TargetUrl parse(final String text) {
        return TargetUrl.parse(text, OptionalInt.empty());
    }

    @Test
    void shouldUseTheDefaultPortWhenAServerNamesNone() {
        assertEquals(
                List.of("a:9", "[::1]:9", "b_1:2"),
                TargetUrl.parse("x://u:p@a,[::1],b_1:2/0?c=d@e", OptionalInt.of(9))
                        .servers());
    }

    @Test
    void shouldTakeAUrlApart() {
        final TargetUrl url = parse("Redis://ann%40x:p%3Aa%2Fss+%25@a.example:1,[0::1]:2/db%201?pool=4&name=a%26b+c");

        assertEquals("redis", url.scheme());
        assertEquals("ann@x", url.user());
        assertEquals("p:a/ss+%", url.password());
        assertEquals(List.of("a.example:1", "[::1]:2"), url.servers());
        assertEquals("db 1", url.path());
        assertEquals(Map.of("pool", "4", "name", "a&b+c"), url.options());
        assertEquals("redis://ann%40x@a.example:1,[0::1]:2/db%201?pool=4&name=a%26b+c", url.toString());
    }

    @Test
    void shouldHaveNothingWhereThereIsNothing() {
        final TargetUrl url = parse("etcd://a:1");

        assertNull(url.user());
        assertNull(url.password());
        assertEquals("", url.path());
        assertEquals(Map.of(), url.options());
        assertEquals("etcd://a:1", url.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "x://:secret@a:1, x://a:1",
        "x://ann:@a:1?tls=true, x://ann@a:1?tls=true",
        "x://ann:secret@a:1/p?mail=a@b, x://ann@a:1/p?mail=a@b",
        "x://ann:secret@a:1/p%40q, x://ann@a:1/p%40q",
        "x://secret@a:1, x://a:1",
        "x://ann@a:1?password-env=P, x://ann@a:1?password-env=P",
        "x://a:1?token=secret, x://a:1?token=***",
    })
    void shouldShowNoPassword(final String text, final String shown) {
        assertEquals(shown, parse(text).toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "://a:1|must begin with a scheme",
                "x://|a server is missing",
                "x://a|server \"a\" has no port",
                "x://a:1,|a server is missing",
                "x://a:1,a:1|it names a:1 twice",
                "x://::1:1|IPv6 addresses in brackets",
                "x://ann:s3cret|password-file",
                "x://ann:1/s3cret@a|%40 for an @ in the path",
                "x://a:1?b|option \"b\" must be name=value",
                "x://a:1?b=1&b=2|option b is given twice",
                "x://a:1?b=%zz|write % as %25",
                "x://ann:s3cret%zz@a:1|password-file",
                "x://ann:s3cret/more@a:1|password-file",
                "x://ann:s3cret?more@a:1|password-file",
                "x://ann:s3cret more@a:1|password-file",
            })
    void shouldSayWhatIsWrongWithoutThePassword(final String text, final String message) {
        final IllegalArgumentException error = assertThrows(IllegalArgumentException.class, () -> parse(text));

        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            assertFalse(cause.toString().contains("s3cret"), cause.toString());
        }
        assertTrue(String.valueOf(error.getMessage()).contains(message), error.getMessage());
    }
}
