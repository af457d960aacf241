package io.quorate.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ArgumentsTest {

    private static final List<Charset> PLATFORMS = List.of(US_ASCII, ISO_8859_1, UTF_8);

    @Test
    void shouldTakeTheBytesThatWereTypedWhateverTheLocale() {
        final String[] typed = {"put", "", "ключ", "plain", "a\nb", "\ufffd \ud83d\ude00"};
        final byte[] commandLine = ("java\0-jar\0x.jar\0" + String.join("\0", typed) + "\0").getBytes(UTF_8);
        for (final Charset platform : PLATFORMS) {
            final String[] damaged = new String[typed.length];
            for (int i = 0; i < typed.length; i++) {
                damaged[i] = new String(typed[i].getBytes(UTF_8), platform);
            }
            assertArrayEquals(typed, Arguments.real(commandLine, platform, damaged), platform.toString());
        }
    }

    @Test
    void shouldRefuseBytesThatAreNoTextSoThatTwoKeysNeverBecomeOne() {
        final byte[] commandLine = "java\0get\0k\u00ff\0".getBytes(ISO_8859_1);
        for (final Charset platform : PLATFORMS) {
            final String damaged = new String(new byte[] {'k', (byte) 0xff}, platform);
            final CommandFailure refused =
                    assertThrows(CommandFailure.class, () -> Arguments.real(commandLine, platform, "get", damaged));
            assertEquals(ExitCode.USAGE, refused.exitCode());
            assertTrue(
                    String.valueOf(refused.getMessage()).startsWith("argument 2 is not text in UTF-8"),
                    refused.getMessage());
        }
    }

    @Test
    void shouldRefuseWhatWasDamagedWhenTheBytesAreNotToBeHad() {
        final byte[] fromAFileOfJava = "java\0@arguments\0".getBytes(UTF_8);
        for (final byte[] commandLine : Arrays.asList(null, fromAFileOfJava)) {
            final CommandFailure refused =
                    assertThrows(CommandFailure.class, () -> Arguments.real(commandLine, US_ASCII, "get", "k\ufffd"));
            assertTrue(String.valueOf(refused.getMessage()).contains("LC_ALL=C.UTF-8"), refused.getMessage());
            assertArrayEquals(new String[] {"ü"}, Arguments.real(commandLine, ISO_8859_1, "ü"));
        }
    }

    @Test
    void shouldLeaveArgumentsAloneThatNoLocaleDamages() {
        final String[] args = {"get", "k"};
        assertSame(args, Arguments.real(args));
    }
}
