package io.quorate.load.internal.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.target.TargetConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommonOptionsTest {

    @TempDir
    private Path temp;

    private static @Nullable String password(final String url) {
        return CommonOptions.password(TargetUrl.parse(url, OptionalInt.empty()), Map.of("DB", "from env")::get);
    }

    @Test
    void shouldTakeThePasswordFromWhereItIs() throws IOException {
        final Path file = Files.writeString(temp.resolve("password"), "\ufeff\r\nfrom file \r\nmore\n");

        assertEquals("p", password("x://ann:p@a:1"));
        assertEquals("from env", password("x://ann@a:1?password-env=DB"));
        assertEquals("from file", password("x://ann@a:1?password-file=" + file));
        assertNull(password("x://ann@a:1"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "x://ann:p@a:1?password-env=DB|more than one password",
                "x://a:1?password-env=NONE|password-env=NONE: there is no such environment variable",
                "x://a:1?password-file=/no/such|password-file=/no/such cannot be read",
            })
    void shouldSayWhyThereIsNoPassword(final String url, final String message) {
        final IllegalArgumentException error = assertThrows(IllegalArgumentException.class, () -> password(url));
        assertTrue(String.valueOf(error.getMessage()).contains(message), error.getMessage());
    }

    @Test
    void shouldEncryptWhenAskedOrWhenFilesSaySo() throws IOException {
        final Path pem = Files.createFile(temp.resolve("x.pem"));
        final String name = pem.toString();

        assertNull(CommonOptions.tls(Map.of()));
        assertNull(CommonOptions.tls(Map.of("tls", "false")));
        assertEquals(new TargetConfig.Tls(null, null, null), CommonOptions.tls(Map.of("tls", "true")));
        assertEquals(new TargetConfig.Tls(pem, null, null), CommonOptions.tls(Map.of("tls-ca", name)));
        assertEquals(
                new TargetConfig.Tls(null, pem, pem),
                CommonOptions.tls(Map.of("tls", "true", "tls-cert", name, "tls-key", name)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tls|yes|tls=yes must be true or false",
                "tls-ca|/no/such|tls-ca=/no/such cannot be read",
                "tls-cert|/dev/null|tls-cert and tls-key belong together",
            })
    void shouldRefuseWhatCannotEncrypt(final String option, final String value, final String message) {
        final IllegalArgumentException error =
                assertThrows(IllegalArgumentException.class, () -> CommonOptions.tls(Map.of(option, value)));
        assertTrue(String.valueOf(error.getMessage()).contains(message), error.getMessage());
    }
}
