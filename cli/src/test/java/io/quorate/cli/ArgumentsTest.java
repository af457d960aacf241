package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(OS.WINDOWS)
class ArgumentsTest {

    @ParameterizedTest
    @ValueSource(strings = {"ANSI_X3.4-1968", "ISO-8859-1"})
    void shouldTakeOnlyAsciiWhenTheLocaleIsNotUtf8(final String charset) {
        assertDoesNotThrow(() -> Arguments.check(charset, "/", "put", "", "a\nb"));

        final String message =
                refusal(charset, new String("ключ".getBytes(StandardCharsets.UTF_8), Charset.forName(charset)));
        assertTrue(message.startsWith("argument 2 is not ASCII") && message.endsWith("LC_ALL=C.UTF-8"), message);
    }

    @Test
    void shouldTakeOnlyTextWhenTheLocaleIsUtf8() {
        assertDoesNotThrow(() -> Arguments.check("UTF-8", "/dür", "put", "ключ", "\ud83d\ude00"));

        final String message = refusal("UTF-8", new String(new byte[] {'k', (byte) 0xff}, StandardCharsets.UTF_8));
        assertTrue(message.startsWith("argument 2 is not text in UTF-8") && message.contains("--key-hex"), message);
    }

    private static String refusal(final String charset, final String key) {
        final CommandFailure refused =
                assertThrows(CommandFailure.class, () -> Arguments.check(charset, "/", "get", key));
        assertEquals(ExitCode.USAGE, refused.exitCode());
        return String.valueOf(refused.getMessage());
    }
}
