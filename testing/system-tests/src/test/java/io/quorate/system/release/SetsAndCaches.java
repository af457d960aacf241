package io.quorate.system.release;

import static io.quorate.system.release.SetsAndCachesWriter.CACHE_KEYS;
import static io.quorate.system.release.SetsAndCachesWriter.DAY;
import static io.quorate.system.release.SetsAndCachesWriter.LEADER;
import static io.quorate.system.release.SetsAndCachesWriter.RELEASED;
import static io.quorate.system.release.SetsAndCachesWriter.USER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.session.QuorateSessionRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.cache.Cache;

/** Uses what a release has written by {@link SetsAndCachesWriter}, with today's code. */
final class SetsAndCaches {
    private SetsAndCaches() {}

    static void check(final QuorateClient client, final Path recorded) throws IOException {
        checkSets(client.atomic(), recorded);
        checkCache(SetsAndCachesWriter.cache(client));
        checkIndex(LocksAndSessionsWriter.sessions(client), recorded);
        checkLeases(client.atomic(), recorded);
    }

    private static void checkSets(final AtomicKeys keys, final Path recorded) throws IOException {
        assertEquals(Files.readAllLines(recorded.resolve("sets.txt")), SetsAndCachesWriter.describeSets(keys));
        assertFalse(keys.get("set/expired").found());
        for (final String key : SetsAndCachesWriter.SET_KEYS) {
            assertTrue(keys.replace(key, "replaced", keys.get(key).version()).applied(), key);
            keys.set(key, "today");
            assertEquals("today", keys.get(key).text());
        }
    }

    private static void checkCache(final Cache cache) {
        for (int i = 0; i < CACHE_KEYS.size(); i++) {
            assertEquals(i, cache.get(CACHE_KEYS.get(i), Integer.class), CACHE_KEYS.get(i)::toString);
        }
        assertNotNull(cache.get("null"));
        assertNull(cache.get("null").get());
        assertNull(cache.get("cleared"));
        assertNull(cache.get("evicted"));

        cache.evict("null");
        assertNull(cache.get("null"));
        cache.clear();
        CACHE_KEYS.forEach(key -> assertNull(cache.get(key), key::toString));
    }

    private static void checkIndex(final QuorateSessionRepository sessions, final Path recorded) throws IOException {
        final List<String> ids = Files.readAllLines(recorded.resolve(SetsAndCachesWriter.LOGINS_FILE));
        final List<String> handles = Files.readAllLines(recorded.resolve("handles.txt"));
        assertEquals(ids.size(), handles.size());
        assertEquals(Set.copyOf(handles), sessions.findByPrincipalName(USER).keySet());

        sessions.deleteById(handles.get(0));
        assertEquals(1, ids.stream().filter(id -> sessions.findById(id) == null).count());
        assertEquals(ids.size() - 1, sessions.findByPrincipalName(USER).size());
    }

    private static void checkLeases(final AtomicKeys keys, final Path recorded) throws IOException {
        assertEquals(
                SetsAndCachesWriter.LEADER_TEXT,
                keys.holderOf(LEADER).orElseThrow().text());
        assertEquals(Optional.empty(), keys.acquire(LEADER, DAY, Duration.ZERO));
        assertEquals(Optional.empty(), keys.holderOf(RELEASED));

        keys.set(LEADER, "no lease");
        keys.delete(LEADER);
        for (final String name : List.of(LEADER, RELEASED)) {
            try (Lease next = keys.acquire(name, DAY, Duration.ZERO).orElseThrow()) {
                assertTrue(next.token() > Long.parseLong(Files.readString(recorded.resolve(name + ".token"))), name);
            }
        }
    }
}
