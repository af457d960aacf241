package io.quorate.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AtomicValue;
import io.quorate.QuorateClient;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;

/** Applications on one cluster. */
class OwnerTest {
    private static final String USER = FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client =
            cluster.clientBuilder().requestTimeout(Duration.ofMinutes(1)).connect();

    private final QuorateSessionRepository shop = application("application.name=shop");
    private final QuorateSessionRepository office = application("application.name=office");
    private final QuorateSessionRepository withoutOwner =
            new QuorateSessionRepository(client, new QuorateSessionProperties("spring-session", List.of()), TIMEOUT);

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    /** Takes settings below {@code spring}, with spaces between them. */
    private QuorateSessionRepository application(final String settings) {
        final MockEnvironment environment = new MockEnvironment();
        for (final String setting : settings.split(" ", -1)) {
            final String[] parts = setting.split("=", -1);
            environment.setProperty("spring." + parts[0], parts[1]);
        }
        final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerSingleton("environment", environment);
        final QuorateSessionProperties properties =
                Binder.get(environment).bindOrCreate("spring.session.quorate", QuorateSessionProperties.class);
        return new QuorateSessionRepository(client, properties, TIMEOUT, beans);
    }

    private static String logIn(final QuorateSessionRepository sessions) {
        final Session session = sessions.createSession();
        session.setAttribute(USER, "ada");
        sessions.save(session);
        return session.getId();
    }

    private static String change(
            final QuorateSessionRepository sessions, final String id, final Consumer<Session> change) {
        final Session session = sessions.findById(id);
        change.accept(session);
        sessions.save(session);
        return session.getId();
    }

    private AtomicValue stored(final String id) {
        return client.atomic().get("spring-session/" + SessionIds.hashOf(id));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | application.name=a                                          | application.name=a
            false | application.name=a                                          | application.name=b
            true  | other=a                                                     | other=b
            false | other=a                                                     | application.name=b
            false | application.name=a                                          | other=b
            true  | application.name=a session.redis.namespace=x                | application.name=b session.data.redis.namespace=x
            false | application.name=a session.redis.namespace=x                | application.name=a session.redis.namespace=y
            false | application.name=a session.data.redis.namespace=x           | application.name=a session.data.redis.namespace=y
            false | application.name=a session.redis.namespace=${GONE}          | application.name=b session.redis.namespace=${GONE}
            false | application.name=a session.redis.namespace=                 | application.name=b session.redis.namespace=
            true  | application.name=a session.quorate.namespace=x              | application.name=b session.quorate.namespace=x
            true  | application.name=a session.quorate.namespace=spring-session | application.name=b session.quorate.namespace=spring-session
            false | application.name=a session.quorate.namespace=${GONE}        | application.name=b session.quorate.namespace=${GONE}
            true  | application.name=a                                          | application.name=a session.quorate.namespace=spring-session
            false | application.name=a                                          | application.name=b session.quorate.namespace=spring-session
            """)
    void shouldShareASessionOnlyWhenTheSettingsSaySo(final boolean isShared, final String writer, final String reader) {
        final String id = logIn(application(writer));
        final QuorateSessionRepository other = application(reader);

        assertEquals(isShared, other.findById(id) != null);
        assertEquals(isShared ? 1 : 0, other.findByPrincipalName("ada").size());
    }

    @Test
    void shouldHideASessionWhenNobodyHasLoggedInYet() {
        final Session cart = shop.createSession();
        shop.save(cart);

        assertNotNull(shop.findById(cart.getId()));
        assertNull(office.findById(cart.getId()));
    }

    @Test
    void shouldNeitherShowNorEndASessionWhenItHasAnotherOwner() {
        final String id = logIn(shop);
        final String handle = SessionIds.handleOf(SessionIds.hashOf(id));
        final AtomicValue before = stored(id);
        final SessionsEndpoint endpoint = new SessionsEndpoint(office);
        final QuorateSessionRegistry registry = new QuorateSessionRegistry(office);

        for (final String name : List.of(id, handle)) {
            assertNull(endpoint.show(name));
            assertNull(registry.getSessionInformation(name));
            endpoint.end(name);
        }

        assertEquals(List.of(), endpoint.list("ada").sessions());
        assertEquals(List.of(), registry.getAllSessions("ada", true));
        assertEquals(before.version(), stored(id).version());
        assertEquals(Set.of(handle), shop.findByPrincipalName("ada").keySet());
    }

    @Test
    void shouldEndOnlyItsOwnSessionsWhenAUserOfTheSameNameIsLoggedOutEverywhere() {
        final String inShop = logIn(shop);
        final String inOffice = logIn(office);

        office.findByPrincipalName("ada").keySet().forEach(office::deleteById);

        assertNull(office.findById(inOffice));
        assertNotNull(shop.findById(inShop));
        assertEquals(1, shop.findByPrincipalName("ada").size());
    }

    @Test
    void shouldStayWithoutOwnerWhenNobodyLogsIn() {
        final String id = logIn(withoutOwner);

        change(office, id, session -> session.setAttribute("page", 2));
        change(office, id, session -> session.setAttribute(USER, "ada"));
        change(office, id, session -> session.setMaxInactiveInterval(Duration.ofHours(1)));
        new QuorateSessionRegistry(office).getSessionInformation(id).expireNow();
        assertEquals(1, shop.findByPrincipalName("ada").size());
        change(office, id, session -> session.removeAttribute(USER));

        assertEquals(2, shop.findById(id).<Integer>getAttribute("page"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "context", "new ID", "new ID after another request"})
    void shouldGetAnOwnerWhenAUserLogsIn(final String way) {
        final String id = change(shop, logIn(withoutOwner), session -> {
            switch (way) {
                case "name" -> session.setAttribute(USER, "bob");
                case "context" ->
                    session.setAttribute(
                            "SPRING_SECURITY_CONTEXT",
                            new SecurityContextImpl(
                                    UsernamePasswordAuthenticationToken.authenticated("ada", null, List.of())));
                case "new ID" -> session.changeSessionId();
                default -> {
                    change(shop, session.getId(), same -> same.setAttribute("page", 2));
                    session.changeSessionId();
                }
            }
        });

        assertNotNull(shop.findById(id));
        assertNull(office.findById(id));
    }

    @Test
    void shouldLoseItsOwnerAtALoginWhenTheApplicationHasBegunToShare() {
        final String shared = " session.quorate.namespace=spring-session";
        final String id = change(application("application.name=shop" + shared), logIn(shop), Session::changeSessionId);

        assertNotNull(application("application.name=office" + shared).findById(id));
    }

    @ParameterizedTest
    @ValueSource(strings = {"attribute", "login", "renewal", "timeout", "end", "new ID"})
    void shouldWriteNothingWhenAnotherApplicationHasClaimedTheSessionDuringTheRequest(final String write) {
        final String id = logIn(withoutOwner);
        final Session late = office.findById(id);
        change(shop, id, session -> session.setAttribute(USER, "bob"));
        final AtomicValue before = stored(id);

        switch (write) {
            case "attribute" -> late.setAttribute("page", 2);
            case "login" -> late.setAttribute(USER, "boss");
            case "renewal" -> late.setLastAccessedTime(late.getCreationTime().plusSeconds(120));
            case "timeout" -> late.setMaxInactiveInterval(Duration.ofSeconds(1));
            case "end" -> late.setMaxInactiveInterval(Duration.ZERO);
            default -> assertEquals(id, late.changeSessionId());
        }
        office.save(late);

        assertEquals(before.version(), stored(id).version());
        assertEquals(1, shop.findByPrincipalName("bob").size());
        assertEquals(Map.of(), office.findByPrincipalName("ada"));
        assertEquals(Map.of(), office.findByPrincipalName("boss"));
    }

    @Test
    void shouldForwardALogoutUnderAnOldIdOnlyWhenItComesFromTheOwner() {
        final String oldId = logIn(withoutOwner);
        final String newId = change(shop, oldId, Session::changeSessionId);

        office.deleteById(oldId);
        assertNotNull(shop.findById(newId));
        assertEquals(Map.of(), office.findByPrincipalName("ada"));
        shop.deleteById(oldId);
        assertNull(shop.findById(newId));
    }

    @Test
    void shouldKeepItsOwnerWhenTheApplicationChangesAllAttributes() {
        final String id = change(shop, logIn(shop), session -> {
            assertEquals(Set.of(USER), session.getAttributeNames());
            session.removeAttribute(USER);
            session.removeAttribute(StoredSession.OWNER_PREFIX + "shop");
            assertThrows(
                    IllegalArgumentException.class,
                    () -> session.setAttribute(StoredSession.OWNER_PREFIX + "office", ""));
        });

        assertNotNull(shop.findById(id));
        assertNull(office.findById(id));
    }

    @Test
    void shouldWarnOnceWhenCookiesOfAnotherApplicationArrive() {
        final String id = logIn(shop);
        final String log = Logs.during(() -> {
            office.findById("unknown");
            office.findByPrincipalName("ada");
        });
        final String later = Logs.during(() -> List.of(id, id).forEach(office::findById));

        assertEquals("", log);
        assertEquals(1, later.lines().count(), later);
        assertTrue(later.contains("spring.session.quorate.namespace"), later);
    }

    @Test
    void shouldBeAnAttributeOfFormatOneWhenItIsStored() {
        final HexFormat hex = HexFormat.of();
        final String old = "01" + "0000000000000001" + "0000000000000002" + "00000000001b7740" + "0000" + "000161"
                + "00000008aced000574000162";
        final String name = "001d" + hex.formatHex("io.quorate.session.OWNER:shop".getBytes(StandardCharsets.UTF_8));
        final StoredSession read = StoredSession.decode(hex.parseHex(old));

        assertNull(read.owner());
        assertEquals(
                old + name + "00000007aced0005740000",
                hex.formatHex(read.withOwner("shop").encode()));
        // As an older release copies it with a serializer of the application.
        assertEquals(
                "shop",
                StoredSession.decode(hex.parseHex(old + name + "00000003012222"))
                        .owner());
    }
}
