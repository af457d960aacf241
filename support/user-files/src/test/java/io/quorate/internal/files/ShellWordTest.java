package io.quorate.internal.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Timeout(60)
class ShellWordTest {
    private static final long SEED = Long.getLong("quorate.seed", System.nanoTime());

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a shell")
    void shouldGiveTheSameWordsWhenAShellReadsThem() throws IOException {
        System.out.println("seed " + SEED);
        final Random random = new Random(SEED);
        final String alphabet = "a/.-:,_= '\"\\$*?~#!;&|(){}[]<>`\n";
        final List<String> words = Stream.generate(() -> random.ints(random.nextInt(5), 0, alphabet.length())
                        .mapToObj(i -> alphabet.substring(i, i + 1))
                        .collect(Collectors.joining()))
                .limit(500)
                .toList();

        final String script = words.stream().map(ShellWord::of).collect(Collectors.joining(" ", "printf %s@ ", ""));
        final Process shell = new ProcessBuilder("sh", "-c", script).start();

        assertEquals(
                String.join("@", words) + "@",
                new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8),
                "seed " + SEED);
    }
}
