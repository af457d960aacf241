package io.quorate.internal.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretsTest {
    @TempDir
    private Path temp;

    @Test
    void shouldReadTheSameSecretWhenTheFileIsSavedInAnyWay() throws IOException {
        for (final Map.Entry<String, byte[]> saved :
                Savings.of("Zo\u00eb's pass word\nsecond line\n").entrySet()) {
            assertEquals(
                    "Zo\u00eb's pass word",
                    Secrets.read(Files.write(temp.resolve("secret"), saved.getValue())),
                    saved.getKey());
        }
        assertEquals("s", Secrets.read(Files.writeString(temp.resolve("secret"), "\ufeff\n\ufeff\ufeffs")));
        assertEquals("", Secrets.read(Files.writeString(temp.resolve("secret"), "")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        redis://app:s@a:1/0                | redis://***@a:1/0
        --target=redis://:a@b/c@a:1        | --target=redis://***@a:1
        app:s@a:1                          | ***@a:1
        redis://a:1?password=s&tls=true    | redis://a:1?password=***
        redis://a:1?password=s@t           | redis://***
        redis://u@a:1?token=s              | redis://***@a:1?token=***
        etcd://a:1/p?password-file=/run/pw | etcd://a:1/p?password-file=/run/pw
        redis://app:secret/0               | redis://app:***
        redis://[::1]:1,b:2/0              | redis://[::1]:1,b:2/0
        a:1,[::1]:2                        | a:1,[::1]:2
        """)
    void shouldKeepTheRestWhenItHidesASecret(final String url, final String shown) {
        assertEquals(shown, Secrets.hide(url));
    }

    @Test
    void shouldLeaveKeysAndFilesWhenItHidesArguments() {
        assertEquals("--out=/home/ann@corp/run", Secrets.hideInArgument("--out=/home/ann@corp/run"));
        assertEquals("user:ann@example.com", Secrets.hideInArgument("user:ann@example.com"));
        assertEquals("-Daws.secretAccessKey=***", Secrets.hideInArgument("-Daws.secretAccessKey=s"));
        assertEquals("--target=***@a:1", Secrets.hideInArgument("--target=:s@a:1"));
        assertEquals(
                "-Djavax.net.ssl.keyStorePassword=***", Secrets.hideInArgument("-Djavax.net.ssl.keyStorePassword=s"));
        assertEquals(
                "x://***@a:1 is wrong: write x://host:port, and @ as %40",
                Secrets.hideInText("x://u:s@a:1 is wrong: write x://host:port, and @ as %40"));
    }

    @Test
    void shouldHideEveryPartWhenASecretHasAnyCharacters() {
        final long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + seed);
        final Random random = new Random(seed);
        final List<String> parts =
                List.of("Zq7", "@", ":", "/", "//", "://", "?", "#", "&", "=", ",", " ", "\n", "%", "pw=");
        final List<String> forms = List.of(
                "redis://u:$@a:1",
                "redis://$@a",
                "redis:/:$@a",
                ":$@a:1",
                "redis://a?Password=$",
                "x://u:$@a/p?pwd=$&b=c");
        for (int i = 0; i < 20_000; i++) {
            final StringBuilder secret = new StringBuilder();
            random.ints(1 + random.nextInt(6), 0, parts.size()).forEach(part -> secret.append(parts.get(part)));
            final String url = forms.get(random.nextInt(forms.size())).replace("$", secret);
            assertFalse(Secrets.hide(url).contains("Zq7"), url);
        }
    }
}
