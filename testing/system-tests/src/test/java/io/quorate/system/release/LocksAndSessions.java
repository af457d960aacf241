package io.quorate.system.release;

import static io.quorate.system.release.LocksAndSessionsWriter.DAY;
import static io.quorate.system.release.LocksAndSessionsWriter.LEASE;
import static io.quorate.system.release.LocksAndSessionsWriter.QUEUE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicKeys;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.session.QuorateSessionProperties;
import io.quorate.session.QuorateSessionRepository;
import io.quorate.shedlock.QuorateLockProvider;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.session.Session;

/** Uses what a release has written by {@link LocksAndSessionsWriter}, with today's code. */
final class LocksAndSessions {
    private static final int TIMEOUT_S = 60;

    private LocksAndSessions() {}

    static void check(final QuorateClient client, final Path recorded) throws Exception {
        checkShedLock(client);
        checkSession(client, recorded);
        checkQueue(client.atomic(), recorded);
    }

    private static void checkShedLock(final QuorateClient client) {
        final QuorateLockProvider locks = new QuorateLockProvider(client);
        assertEquals(Optional.empty(), locks.lock(LocksAndSessionsWriter.job()));
        client.atomic().delete("shedlock/report");
        locks.lock(LocksAndSessionsWriter.job()).orElseThrow().unlock();
    }

    private static QuorateSessionRepository ofApplication(
            final QuorateClient client, final Map<String, Object> settings) {
        final StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("test", settings));
        final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerSingleton("environment", environment);
        return new QuorateSessionRepository(
                client,
                new QuorateSessionProperties("spring-session", List.of()),
                LocksAndSessionsWriter.LIFETIME,
                beans);
    }

    private static void checkSession(final QuorateClient client, final Path recorded) throws IOException {
        final List<String> idAndCreation = Files.readAllLines(recorded.resolve("session.txt"));
        final String id = idAndCreation.get(0);
        assertNull(
                ofApplication(client, Map.of("spring.application.name", "shop")).findById(id),
                "a session that names no application belongs to its namespace");
        final QuorateSessionRepository sessions = ofApplication(
                client,
                Map.of("spring.application.name", "shop", "spring.session.quorate.namespace", "spring-session"));
        final Session session = sessions.findById(id);
        assertNotNull(session, "the upgrade has logged the user out");
        assertEquals(Instant.parse(idAndCreation.get(1)), session.getCreationTime());
        assertEquals(LocksAndSessionsWriter.LIFETIME, session.getMaxInactiveInterval());

        session.setAttribute("visits", session.<Integer>getAttribute("visits") + 1);
        sessions.save(session);
        assertEquals("ada", sessions.findById(id).getAttribute("user"));
        assertEquals(8, sessions.findById(id).<Integer>getAttribute("visits"));
        sessions.deleteById(id);
        assertNull(sessions.findById(id));
    }

    static void checkCustomSession(final QuorateClient client, final Path recorded) throws Exception {
        final String id = Files.readString(recorded.resolve(CustomSessionWriter.ID_FILE));
        assertNull(LocksAndSessionsWriter.sessions(client).findById(id), "only the custom serializer can read it");

        final Session session = withCustomSerializer(client).findById(id);
        assertNotNull(session, "the upgrade has logged the user out");
        assertEquals(CustomSessionWriter.CART, session.getAttribute("cart"));
    }

    private static QuorateSessionRepository withCustomSerializer(final QuorateClient client) {
        return new QuorateSessionRepository(
                client,
                new QuorateSessionProperties("spring-session", List.of()),
                LocksAndSessionsWriter.LIFETIME,
                CustomSessionWriter.beans());
    }

    /** A client never changes a queue that it cannot read. So joining it shows that the format is understood. */
    private static void checkQueue(final AtomicKeys keys, final Path recorded) throws Exception {
        final byte[] released = keys.get(QUEUE).bytes();
        final FutureTask<Optional<Lease>> waiter = new FutureTask<>(() -> keys.acquire(LEASE, DAY, DAY));
        new Thread(waiter).start();
        try {
            assertTrue(Poll.withinSeconds(TIMEOUT_S, () -> keys.get(QUEUE).bytes().length > released.length));
            assertArrayEquals(
                    released,
                    Arrays.copyOf(keys.get(QUEUE).bytes(), released.length),
                    "the release's waiter stays first");
            assertFalse(waiter.isDone());

            keys.set(LEASE, "no lease");
            keys.delete(LEASE);
            try (Lease next = waiter.get(TIMEOUT_S, TimeUnit.SECONDS).orElseThrow()) {
                assertTrue(next.token() > Long.parseLong(Files.readString(recorded.resolve(LEASE + ".token"))));
                assertTrue(Poll.withinSeconds(TIMEOUT_S, () -> !keys.get(QUEUE).found()), "the dead waiter is removed");
            }
        } finally {
            waiter.cancel(true);
        }
    }
}
