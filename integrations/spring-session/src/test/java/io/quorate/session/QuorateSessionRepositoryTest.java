package io.quorate.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.inprocess.FaultPlan;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.session.Session;

class QuorateSessionRepositoryTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    /** Faults last until an operation has failed. */
    private final QuorateClient client = cluster.clientBuilder()
            .requestTimeout(Duration.ofMinutes(1))
            .listener(new ClientListener() {
                @Override
                public void onFailure(final OperationKind kind, final long latencyNs, final QuorateException error) {
                    cluster.nodes().forEach(node -> node.faults().clear());
                }
            })
            .connect();

    private final SessionKeys keys =
            new SessionKeys(client.atomic(), "s", Application.UNKNOWN, new AttributeCodec(List.of(), null));
    private final QuorateSessionRepository sessions =
            new QuorateSessionRepository(client, new QuorateSessionProperties("s", List.of()), TIMEOUT);
    private final String id = save(sessions.createSession(), "user", "zoë");
    /** Two requests that are under way. */
    private final Session first = sessions.findById(id);

    private final Session second = sessions.findById(id);

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    void shouldKeepBothChangesWhenTwoRequestsChangeDifferentAttributes() {
        first.removeAttribute("user");
        save(first, "a", 1);
        save(second, "b", 2);
        assertEquals(Set.of("a", "b"), sessions.findById(id).getAttributeNames());

        // Spring saves twice in a request.
        save(second, "a", 3);
        sessions.save(first);
        assertEquals(3, sessions.findById(id).<Integer>getAttribute("a"));
    }

    @Test
    void shouldSaveAnObjectOnlyWhenTheRequestHasChangedIt() {
        // Its capacity is part of its bytes, and shrinks when it is read.
        final Map<String, Integer> cart = new HashMap<>(1_000);
        cart.put("tea", 1);
        save(first, "cart", cart);
        final Session reader = sessions.findById(id);
        final Session writer = sessions.findById(id);

        writer.<Map<String, Integer>>getAttribute("cart").put("tea", 2);
        sessions.save(writer);
        save(reader, "cart", reader.getAttribute("cart"));
        assertEquals(Map.of("tea", 2), sessions.findById(id).getAttribute("cart"));

        writer.<Map<String, Integer>>getAttribute("cart").put("tea", 1);
        sessions.save(writer);
        assertEquals(Map.of("tea", 1), sessions.findById(id).getAttribute("cart"));
    }

    @Test
    void shouldYieldWhenAChangeWasOnlyDetected() {
        save(first, "cart", new ArrayList<>(List.of("tea")));
        final Session reader = sessions.findById(id);
        final List<String> stale = reader.getAttribute("cart");
        stale.add("total");
        save(second, "cart", List.of("tea", "milk"));

        save(reader, "page", 2);
        stale.add("tax");
        sessions.save(reader);
        assertEquals(List.of("tea", "milk"), sessions.findById(id).getAttribute("cart"));
        assertEquals(2, sessions.findById(id).<Integer>getAttribute("page"));

        // The advice of the warning.
        save(reader, "cart", stale);
        assertEquals(stale, sessions.findById(id).getAttribute("cart"));

        final Session late = sessions.findById(id);
        late.<List<String>>getAttribute("cart").add("total");
        save(second, "cart", null);
        sessions.save(late);
        assertNull(sessions.findById(id).getAttribute("cart"));
    }

    @Test
    void shouldStayDeadWhenARequestEndsAfterTheLogout() {
        sessions.deleteById(id);
        save(first, "a", 1);
        second.changeSessionId();

        assertEquals(id, save(second, "b", 2));
        assertNull(sessions.findById(id));
    }

    @Test
    void shouldMoveEarlierChangesAndNoLaterOnesWhenTheIdChanges() {
        save(second, "before", 1);
        final String newId = first.changeSessionId();
        save(first, "login", 2);
        save(second, "after", 3);

        assertEquals(id, second.changeSessionId());
        assertNull(sessions.findById(id));
        assertEquals(Set.of("user", "before", "login"), sessions.findById(newId).getAttributeNames());
    }

    @Test
    void shouldEndTheSessionWhenTheLogoutBeganUnderAnOldId() {
        first.changeSessionId();
        first.changeSessionId();
        sessions.deleteById(id);

        assertNull(sessions.findById(save(first, "a", 1)));
    }

    @Test
    void shouldLeaveNoSessionWhenALogoutRacesWithChangesOfTheId() {
        for (int round = 0; round < 50; round++) {
            final Session session = sessions.createSession();
            final String oldId = save(session, "user", "zoë");
            final CompletableFuture<Void> logout = CompletableFuture.runAsync(() -> sessions.deleteById(oldId));
            session.changeSessionId();
            save(session, "a", 1);
            logout.join();

            assertNull(sessions.findById(session.getId()));
        }
    }

    @Test
    void shouldWriteNothingWhenAnIdIsUnknown() {
        final long entries = cluster.node(0).storage().entryCount();
        for (final String unknown : List.of("", "unknown", "\ud800\0".repeat(4_000))) {
            assertNull(sessions.findById(unknown));
            sessions.deleteById(unknown);
        }

        assertEquals(entries, cluster.node(0).storage().entryCount());
    }

    @Test
    void shouldRenewOnceAMinuteWhenRequestsOnlyRead() {
        final long writes = client.metrics().value(Counter.ATOMIC_WRITES);
        for (int seconds = 1; seconds <= 180; seconds++) {
            final Session session = sessions.findById(id);
            session.setLastAccessedTime(session.getCreationTime().plusSeconds(seconds));
            save(session, "user", "zoë");
        }

        assertEquals(writes + 3, client.metrics().value(Counter.ATOMIC_WRITES));
        assertTrue(expiry().isAfter(first.getCreationTime().plus(TIMEOUT).plusSeconds(60)));
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 30})
    void shouldKeepALongerTimeoutWhenAnEarlierRequestSaves(final int days) {
        first.setMaxInactiveInterval(Duration.ofDays(days));
        sessions.save(first);
        save(second, "a", 1);

        assertEquals(Duration.ofDays(days), sessions.findById(id).getMaxInactiveInterval());
        assertTrue(expiry().isAfter(Instant.now().plus(Duration.ofDays(29))));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void shouldStayDeadWhenItHasExpired(final int timeoutMs) {
        first.setMaxInactiveInterval(Duration.ofMillis(timeoutMs));
        sessions.save(first);
        final Instant deadline = Instant.now().plusSeconds(60);
        while (sessions.findById(id) != null) {
            assertTrue(Instant.now().isBefore(deadline));
        }

        assertTrue(first.isExpired());
        assertNull(sessions.findById(save(second, "a", 1)));
    }

    @Test
    void shouldEndWhenItsLastAccessIsBackdated() {
        first.setLastAccessedTime(first.getCreationTime().minus(TIMEOUT).minusSeconds(1));

        assertTrue(first.isExpired());
        assertNull(sessions.findById(save(first, "a", 1)));
    }

    @Test
    void shouldStayAliveWhenALongRequestEndsOnAnInstanceWhoseClockIsBehind() {
        final Instant began = Instant.now().minus(TIMEOUT.multipliedBy(2));
        final StoredSession read =
                new StoredSession(began, began.plusSeconds(1), TIMEOUT, "", Owner.NAMESPACE, Map.of());
        final Session stream = new QuorateSession(keys, new AttributeCodec(List.of(), null), id, read);
        stream.setLastAccessedTime(began);

        assertNotNull(sessions.findById(save(stream, "a", 1)));
    }

    @Test
    void shouldFreeAnOldIdWhenALateSaveHasNoTimeout() {
        first.changeSessionId();
        second.setMaxInactiveInterval(Duration.ofSeconds(-1));
        sessions.save(second);

        assertTrue(expiry().isBefore(Instant.now().plus(TIMEOUT)));
    }

    @Test
    void shouldFailAllButARenewalWhenTheClusterFails() {
        refuseOnTwoNodes();
        assertThrows(QuorateException.class, () -> sessions.findById(id));
        refuseOnTwoNodes();
        assertThrows(QuorateException.class, () -> sessions.deleteById(id));
        refuseOnTwoNodes();
        assertThrows(QuorateException.class, () -> save(first, "a", 1));
        refuseOnTwoNodes();
        second.setLastAccessedTime(Instant.now().plus(Duration.ofMinutes(2)));
        sessions.save(second);
    }

    @Test
    void shouldApplyAChangeOnceWhenItWasInDoubt() {
        keys.change(id, keys.read(id).orElseThrow(), stored -> {
            if (client.metrics().value(Counter.FAILED_IN_DOUBT) == 0) {
                refuseOnTwoNodes();
            }
            return stored.with(stored.accessed(), stored.timeout().plusDays(1), Map.of());
        });

        assertEquals(1, client.metrics().value(Counter.FAILED_IN_DOUBT));
        assertEquals(TIMEOUT.plusDays(1), sessions.findById(id).getMaxInactiveInterval());
    }

    @Test
    void shouldFailTheSaveAndHideTheSessionWhenAClassIsNotAllowed() {
        assertThrows(IllegalArgumentException.class, () -> save(first, "a", new File("a")));
        assertNotNull(sessions.findById(id));

        final var lenient = new QuorateSessionRepository(
                client, new QuorateSessionProperties("s", List.of("java.io.File")), TIMEOUT);
        save(lenient.findById(id), "a", new File("a"));
        assertNull(sessions.findById(id));
    }

    @Test
    void shouldReadAndWriteTheSameBytesWhenTheFormatIsOne() {
        final String stored = "01" + "0000000000000001" + "0000000000000002" + "00000000001b7740" + "0000" + "000161"
                + "00000008aced000574000162";
        final byte[] key =
                "s/ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad".getBytes(StandardCharsets.UTF_8);
        client.atomic().put(key, HexFormat.of().parseHex(stored));

        assertEquals("b", sessions.findById("abc").getAttribute("a"));
        assertEquals(
                stored, HexFormat.of().formatHex(keys.read("abc").orElseThrow().encode()));
        for (final String damaged : List.of("", "02", stored + "0001627fffffff", stored + "000162ffffffff")) {
            client.atomic().put(key, HexFormat.of().parseHex(damaged));
            assertNull(sessions.findById("abc"));
        }
    }

    private void refuseOnTwoNodes() {
        cluster.nodes().subList(1, 3).forEach(node -> node.faults().requests(FaultPlan.NONE.withRefuse(1)));
    }

    private Instant expiry() {
        return client.atomic().get(keys.keyOf(id)).expiresAt();
    }

    private String save(final Session session, final String name, final Object value) {
        session.setAttribute(name, value);
        sessions.save(session);
        return session.getId();
    }
}
