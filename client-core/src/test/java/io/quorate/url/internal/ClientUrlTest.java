package io.quorate.url.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientUrlTest {

    private static final int TRIES = 5_000;

    private static Random seeded() {
        final long seed = Long.getLong("quorate.url.seed", System.nanoTime());
        System.out.println("seed " + seed);
        return new Random(seed);
    }

    private static <T> T any(final Random random, final List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static String anyText(final Random random) {
        final List<String> pieces =
                List.of("a", "Z", "7", "/", " ", "+", "%", "&", "=", "?", "#", "@", ":", "%41", ";", ",", ".");
        return IntStream.rangeClosed(0, random.nextInt(8))
                .mapToObj(i -> any(random, pieces))
                .collect(Collectors.joining());
    }

    private static String anyValue(final Random random, final Form form) {
        return switch (form.kind()) {
            case FLAG -> any(random, List.of("true", "false", "TRUE"));
            case COUNT -> Integer.toString(random.nextInt(1_000_000_000));
            case SIZE, SMALL_SIZE -> random.nextInt(2_000) + any(random, List.of("", "KiB", "MiB"));
            case DURATION ->
                random.nextInt(100_000)
                        + any(random, List.of("", ".5"))
                        + any(random, List.of("us", "ms", "s", "m", "h"));
            case TEXT -> anyText(random) + any(random, List.of("", "ë", "😀"));
            case FILE -> anyText(random).replaceAll("[?:]", "_") + "x";
            case CHOICE -> any(random, form.choices());
        };
    }

    private record Made(String text, Scheme scheme, List<String> servers, Map<Parameter, String> parameters) {}

    /** Escapes every byte that must be, and others by chance. */
    private static Made anyUrl(final Random random) {
        final Scheme scheme = any(random, List.of(Scheme.values()));
        final List<String> servers = scheme == Scheme.EMBEDDED
                ? List.of()
                : IntStream.rangeClosed(1, 1 + random.nextInt(4))
                        .mapToObj(port -> any(random, List.of("a", "node-1.example", "10.0.0.4", "[::1]")) + ":" + port)
                        .toList();
        final Map<Parameter, String> parameters = new EnumMap<>(Parameter.class);
        final List<String> pairs = new ArrayList<>();
        for (final Parameter parameter : Parameter.values()) {
            if (parameter.schemes().contains(scheme) && random.nextInt(8) == 0) {
                final String value = anyValue(random, parameter.form());
                final StringBuilder pair = new StringBuilder(parameter.text()).append('=');
                for (final byte b : value.getBytes(StandardCharsets.UTF_8)) {
                    final boolean escapes = b < 0 || " %&#@".indexOf(b) >= 0 || random.nextInt(10) == 0;
                    pair.append(escapes ? "%" + HexFormat.of().toHexDigits(b) : Character.toString(b));
                }
                parameters.put(parameter, value);
                pairs.add(pair.toString());
            }
        }
        Collections.shuffle(pairs, random);
        final String text =
                scheme.prefix() + String.join(",", servers) + any(random, List.of("?", "/?")) + String.join("&", pairs);
        return new Made(text, scheme, servers, parameters);
    }

    @Test
    void shouldReadBackEveryPartWhenAUrlIsValid() {
        final Random random = seeded();
        for (int i = 0; i < TRIES; i++) {
            final Made made = anyUrl(random);
            final ClientUrl url = ClientUrl.parse(made.text());
            final ClientUrl again = ClientUrl.parse(url.toString());

            assertEquals(made, new Made(made.text(), url.scheme(), url.servers(), url.parameters()));
            assertEquals(made, new Made(made.text(), again.scheme(), again.servers(), again.parameters()));
        }
    }

    @Test
    void shouldParseOrExplainWhenAUrlIsDamaged() {
        final Random random = seeded();
        int refused = 0;
        for (int i = 0; i < TRIES; i++) {
            final StringBuilder text = new StringBuilder(anyUrl(random).text());
            final int at = random.nextInt(text.length());
            text.replace(at, at + random.nextInt(4), random.nextBoolean() ? anyText(random) : "");
            try {
                final ClientUrl url = ClientUrl.parse(text.toString());
                assertEquals(url.parameters(), ClientUrl.parse(url.toString()).parameters(), text.toString());
            } catch (final IllegalArgumentException e) {
                assertEquals(IllegalArgumentException.class, e.getClass(), text.toString());
                assertFalse(e.getMessage().isBlank());
                refused++;
            }
        }
        assertTrue(refused > TRIES / 4 && refused < TRIES, "refused " + refused);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a:7001                                      | must begin with quorate://
            redis://:hunter2@a:6379                     | must begin with quorate://
            quorate://                                  | names no server
            quorate://a:1,quorate://b:1                 | name the scheme once
            quorate://a:1&timeout=1s                    | before its ?
            quorate://me:hunter2@a:1                    | secrets come from files
            quorate://me:hunter2?x@a:1                  | secrets come from files
            quorate+redis://a?password=hunter2          | secrets come from files
            quorate://a:1?token=hunter2                 | secrets come from files
            quorate://a:1?timeout=1s;token=hunter2      | join parameters by &
            quorate://a:1?timout=1s                     | did you mean timeout?
            quorate://a:1?requestTimeout=1s             | timeout?
            quorate://a:1?readQuorum=1                  | did you mean read-quorum?
            quorate://a:1?xyzzy=hunter2                 | use one of dial-timeout,
            quorate://a:1?timeout=500                   | timeout=500 must be a number followed by us, ms
            quorate://a:1?timeout                       | timeout= must be
            quorate://a:1?timeout=1s&timeout=2s         | timeout twice
            quorate://a:1?consistency=strong            | one of eventual, quorum, linearizable
            quorate://a:1?max-value-bytes=2GiB          | below 2GiB
            quorate://a:1?max-in-flight-bytes=999999999999999999GiB | must be a whole number
            quorate://a:1?redis-user=me                 | is for quorate+redis://, not for quorate://
            quorate://a:1?tls-ca=100%                   | write %25
            quorate+embedded://a:1                      | takes no servers
            """)
    void shouldNameTheFixAndNoSecretWhenAUrlIsWrong(final String url, final String advice) {
        final String message = assertThrows(IllegalArgumentException.class, () -> ClientUrl.parse(url))
                .getMessage();

        assertTrue(message.contains(advice), message);
        assertFalse(message.contains("hunter2"), message);
    }

    @Test
    void shouldWantTlsWhenItIsNamedOrHasAFile() {
        assertFalse(ClientUrl.parse("quorate://a:1").wantsTls());
        assertTrue(ClientUrl.parse(" QUORATE://a:1?tls\n").wantsTls());
        assertTrue(ClientUrl.parse("quorate://a:1?tls-ca=ca.pem").wantsTls());
        assertThrows(
                IllegalArgumentException.class, ClientUrl.parse("quorate://a:1?tls=false&tls-ca=ca.pem")::wantsTls);
    }
}
