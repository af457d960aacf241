package io.quorate.engine.internal.atomic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class LeaseValueTest {

    private static final List<String> PIECES =
            List.of(", token ", "7", ", text ", ", ", "é", "😀", Character.toString(0x2028), " ");

    @Test
    void shouldReadWhatWasWrittenWhenATextLooksLikeTheRestOfTheValue() {
        final long seed = Long.getLong("quorate.seed", System.nanoTime());
        System.out.println("-Dquorate.seed=" + seed);
        final Random random = new Random(seed);
        for (int i = 0; i < 2_000; i++) {
            final UUID id = new UUID(random.nextLong(), random.nextLong());
            final long token = random.nextLong() >>> random.nextInt(2, 64);
            final String text = random.ints(random.nextInt(12), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining());
            final byte[] value =
                    new LeaseValue(id, LeaseValue.checkedText(text), random.nextBoolean()).encode(0, token);

            assertEquals(new LeaseValue.Published(text, token), LeaseValue.publishedIn(value));
            assertEquals(id, LeaseValue.idOf(value));
            assertTrue(LeaseValue.hasFormOfLease(value));
            assertNull(LeaseValue.publishedIn(new LeaseValue(id, null, true).encode(0, token)));
        }
    }

    @Test
    void shouldKeepItsStoredFormWhenTheCodeChanges() {
        final String stored =
                "lease of process 42, on web-1 since 2031-05-06T07:08:09Z, token 123, text a:80, " + new UUID(1, 2);

        assertEquals(
                new LeaseValue.Published("a:80", 123), LeaseValue.publishedIn(stored.getBytes(StandardCharsets.UTF_8)));
        assertNull(LeaseValue.publishedIn(stored.replace("123", "9".repeat(19)).getBytes(StandardCharsets.UTF_8)));
    }
}
