package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.AtomicValue;
import io.quorate.KeyEntry;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.ScanOptions;
import io.quorate.error.BatchFailedException;
import io.quorate.error.Outcome;
import io.quorate.error.ValidationException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/** A lease is changed only by its own calls. */
@Timeout(120)
final class LeaseGuardTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String NAME = "tenant/job";

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client = cluster.clientBuilder().connect();
    private final AtomicKeys keys = client.atomic();

    @AfterEach
    void close() {
        client.close(Duration.ZERO);
        cluster.close();
    }

    @Test
    void shouldRefuseEveryOrdinaryChangeWhenTheLeaseIsHeld() {
        keys.withLease(NAME, HOUR, Duration.ZERO, lease -> {
            final AtomicValue held = keys.get(NAME);
            for (final Executable change : List.<Executable>of(
                    () -> keys.put(NAME, "x"),
                    () -> keys.delete(NAME),
                    () -> keys.delete(NAME, held.version()),
                    () -> keys.replace(NAME, "x", held.version()),
                    () -> keys.update(NAME, value -> null),
                    () -> keys.withTtl(Duration.ofMillis(1)).update(NAME, value -> value),
                    () -> keys.release(NAME, held.text()))) {
                final ValidationException refusal = assertThrows(ValidationException.class, change);
                assertEquals(Outcome.NOT_APPLIED, refusal.outcome());
                assertTrue(refusal.getMessage().contains("is a lease"), refusal::getMessage);
            }
            assertThrows(ValidationException.class, () -> keys.increment(NAME, 1));
            assertThrows(BatchFailedException.class, () -> keys.deleteAll(List.of(NAME, "tenant/other")));
            assertFalse(keys.putIfAbsent(NAME, "x").applied());
            assertEquals(held, keys.get(NAME));
            return null;
        });

        assertTrue(keys.put(NAME, "free").applied());
    }

    @Test
    void shouldLeaveLeasesOutWhenAScanMeetsThem() {
        keys.set("tenant/session", "lease of process 7", HOUR);
        try (Lease lease =
                keys.withLeaseText("text").acquire(NAME, HOUR, Duration.ZERO).orElseThrow()) {
            for (final ScanOptions options : List.of(ScanOptions.DEFAULT, ScanOptions.DEFAULT.keysOnly())) {
                try (Stream<KeyEntry> all = keys.scan("tenant/", options)) {
                    assertEquals(
                            List.of("tenant/session"), all.map(KeyEntry::key).toList());
                }
            }
            assertTrue(lease.isHeld());
        }
    }

    @Test
    void shouldRefuseAValueWhenItWouldBeTakenForALease() {
        final String forged = "lease of process 7, " + UUID.randomUUID();
        final AtomicKeys expiring = keys.withTtl(HOUR);

        assertThrows(ValidationException.class, () -> expiring.set("name", forged));
        assertThrows(ValidationException.class, () -> expiring.put("name", forged));
        assertThrows(ValidationException.class, () -> expiring.update("name", value -> forged));

        assertFalse(keys.get("name").found());
        assertTrue(expiring.put("name", "name: " + forged).applied());
        assertTrue(keys.delete("name").applied());
    }
}
