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
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.SpringBootApplication;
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
    private static final String SHARES = "session.quorate.namespace=spring-session";
    private static final String NAME = "io.quorate.session.OWNER:";
    private static final String MAIN_CLASS = "io.quorate.session.MAIN_CLASS:";
    private static final Map<String, Class<?>> CLASSES =
            Map.of("Shop", Shop.class, "Office", Office.class, "Other", Object.class);

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client =
            cluster.clientBuilder().requestTimeout(Duration.ofMinutes(1)).connect();

    private final QuorateSessionRepository shop = application("application.name=shop");
    private final QuorateSessionRepository office = application("application.name=office");
    private final QuorateSessionRepository namelessShop = application("main=Shop");
    private final QuorateSessionRepository namelessOffice = application("main=Office");

    @EnableAutoConfiguration
    static class Shop {}

    @SpringBootApplication
    static class Office {}

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    /** Takes settings below {@code spring}, with spaces between them. Each {@code main} registers a class instead. */
    private QuorateSessionRepository application(final String settings) {
        if (settings.equals("no beans")) {
            return new QuorateSessionRepository(
                    client, new QuorateSessionProperties("spring-session", List.of()), TIMEOUT);
        }
        final MockEnvironment environment = new MockEnvironment();
        final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerSingleton("environment", environment);
        for (final String setting : settings.replace("SHARES", SHARES).split(" ", -1)) {
            final String[] parts = setting.split("=", -1);
            if (parts[0].equals("main")) {
                beans.registerBeanDefinition(parts[1], new RootBeanDefinition(CLASSES.get(parts[1])));
            } else {
                environment.setProperty("spring." + parts[0], parts[1]);
            }
        }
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

    private static String keyOf(final String id) {
        return "spring-session/" + SessionIds.hashOf(id);
    }

    private AtomicValue stored(final String id) {
        return client.atomic().get(keyOf(id));
    }

    /** A login as an older release stores it, with these attributes of an owner. */
    private String oldLogin(final String... ownerAttributes) {
        final String id = logIn(application("no beans"));
        final Map<String, byte[]> added = new HashMap<>();
        for (final String name : ownerAttributes) {
            added.put(name, HexFormat.of().parseHex("aced0005740000"));
        }
        final StoredSession session = StoredSession.decode(stored(id).bytes());
        client.atomic()
                .withTtl(TIMEOUT)
                .put(
                        keyOf(id).getBytes(StandardCharsets.UTF_8),
                        session.with(session.accessed(), null, added).encode());
        return id;
    }

    private static void assertShared(final boolean isShared, final String id, final QuorateSessionRepository reader) {
        assertEquals(isShared, reader.findById(id) != null);
        assertEquals(isShared ? 1 : 0, reader.findByPrincipalName("ada").size());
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
            false | application.name=a SHARES                                   | application.name=b
            false | application.name=a SHARES                                   | application.name=a
            false | application.name=a SHARES                                   | session.redis.namespace=spring-session
            false | main=Shop SHARES                                            | main=Shop
            false | main=Shop SHARES                                            | other=b
            true  | main=Shop SHARES                                            | main=Office SHARES
            true  | main=Shop                                                   | main=Shop
            false | main=Shop                                                   | main=Office
            false | main=Shop application.name=${GONE}                          | main=Office application.name=${GONE}
            true  | main=Shop                                                   | main=Other main=Shop main=Office
            false | main=Shop main=Office                                       | main=Office main=Shop
            false | main=Shop                                                   | other=b
            false | other=a                                                     | main=Shop
            false | main=Shop                                                   | application.name=io.quorate.session.OwnerTest$Shop
            true  | main=Shop application.name=a                                | main=Office application.name=a
            true  | main=Shop                                                   | main=Shop SHARES
            false | main=Shop                                                   | main=Office SHARES
            true  | no beans                                                    | application.name=a SHARES
            true  | application.name=a SHARES                                   | no beans
            false | no beans                                                    | application.name=a
            false | main=Shop                                                   | no beans
            """)
    void shouldShareASessionOnlyWhenTheSettingsSaySo(final boolean isShared, final String writer, final String reader) {
        assertShared(isShared, logIn(application(writer)), application(reader));
    }

    /** A main class beside another name than the empty one is what a login on 0.10.0 leaves of the former owner. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false |    |      | application.name=a
            false |    |      | session.redis.namespace=a
            false |    |      | main=Shop
            true  |    |      | application.name=a SHARES
            true  |    |      | no beans
            true  | a  |      | application.name=a
            true  | a  |      | application.name=a SHARES
            false | a  |      | application.name=b SHARES
            true  | '' |      | main=Shop
            true  | '' |      | main=Office SHARES
            true  | '' |      | other=a
            false | '' |      | application.name=a
            true  | '' | Shop | main=Shop
            false | '' | Shop | main=Office
            true  |    | Shop | main=Office SHARES
            false |    | Shop | main=Shop
            true  | a  | Shop | main=Office application.name=a
            false | a  | Shop | main=Shop
            """)
    void shouldAcceptOnlyWhatMayBeItsOwnWhenAnOlderReleaseHasWrittenIt(
            final boolean isAccepted, final String name, final String main, final String reader) {
        final String id = oldLogin(Stream.concat(
                        Stream.ofNullable(name).map(NAME::concat),
                        Stream.ofNullable(main)
                                .map(key -> MAIN_CLASS + CLASSES.get(key).getName()))
                .toArray(String[]::new));

        assertShared(isAccepted, id, application(reader));
    }

    @Test
    void shouldHideASessionWhenNobodyHasLoggedInYet() {
        final Session cart = shop.createSession();
        shop.save(cart);

        assertNotNull(shop.findById(cart.getId()));
        assertNull(office.findById(cart.getId()));
    }

    @ParameterizedTest
    @CsvSource({
        "application.name=shop, application.name=office",
        "main=Shop, main=Office",
        "SHARES, application.name=office",
        "SHARES, main=Office"
    })
    void shouldNeitherShowNorEndASessionWhenItHasAnotherOwner(final String ofOwner, final String ofOther) {
        final QuorateSessionRepository owner = application(ofOwner);
        final QuorateSessionRepository other = application(ofOther);
        final String id = logIn(owner);
        final String handle = SessionIds.handleOf(SessionIds.hashOf(id));
        final AtomicValue before = stored(id);
        final SessionsEndpoint endpoint = new SessionsEndpoint(other);
        final QuorateSessionRegistry registry = new QuorateSessionRegistry(other);

        for (final String name : List.of(id, handle)) {
            assertNull(endpoint.show(name));
            assertNull(registry.getSessionInformation(name));
            endpoint.end(name);
        }

        assertEquals(List.of(), endpoint.list("ada").sessions());
        assertEquals(List.of(), registry.getAllSessions("ada", true));
        assertEquals(before.version(), stored(id).version());
        assertEquals(Set.of(handle), owner.findByPrincipalName("ada").keySet());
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
    void shouldGetNoMainClassWhenNobodyLogsIn() {
        final String id = oldLogin(NAME);

        change(namelessOffice, id, session -> session.setAttribute("page", 2));
        change(namelessOffice, id, session -> session.setAttribute(USER, "ada"));
        change(namelessOffice, id, session -> session.setMaxInactiveInterval(Duration.ofHours(1)));
        new QuorateSessionRegistry(namelessOffice).getSessionInformation(id).expireNow();
        assertEquals(1, namelessShop.findByPrincipalName("ada").size());
        change(namelessOffice, id, session -> session.removeAttribute(USER));

        assertEquals(2, namelessShop.findById(id).<Integer>getAttribute("page"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "context", "new ID", "new ID after another request"})
    void shouldGetAMainClassWhenAUserLogsIn(final String way) {
        final String id = change(namelessShop, oldLogin(NAME), session -> {
            switch (way) {
                case "name" -> session.setAttribute(USER, "bob");
                case "context" ->
                    session.setAttribute(
                            "SPRING_SECURITY_CONTEXT",
                            new SecurityContextImpl(
                                    UsernamePasswordAuthenticationToken.authenticated("ada", null, List.of())));
                case "new ID" -> session.changeSessionId();
                default -> {
                    change(namelessShop, session.getId(), same -> same.setAttribute("page", 2));
                    session.changeSessionId();
                }
            }
        });

        assertNotNull(namelessShop.findById(id));
        assertNull(namelessOffice.findById(id));
    }

    @Test
    void shouldPassToTheNamespaceAtALoginWhenTheApplicationHasBegunToShare() {
        final String id = change(application("application.name=shop SHARES"), logIn(shop), Session::changeSessionId);

        assertNotNull(application("application.name=office SHARES").findById(id));
    }

    @ParameterizedTest
    @ValueSource(strings = {"attribute", "login", "renewal", "timeout", "end", "new ID"})
    void shouldWriteNothingWhenAnotherApplicationHasClaimedTheSessionDuringTheRequest(final String write) {
        final String id = oldLogin(NAME);
        final Session late = namelessOffice.findById(id);
        change(namelessShop, id, session -> session.setAttribute(USER, "bob"));
        final AtomicValue before = stored(id);

        switch (write) {
            case "attribute" -> late.setAttribute("page", 2);
            case "login" -> late.setAttribute(USER, "boss");
            case "renewal" -> late.setLastAccessedTime(late.getCreationTime().plusSeconds(120));
            case "timeout" -> late.setMaxInactiveInterval(Duration.ofSeconds(1));
            case "end" -> late.setMaxInactiveInterval(Duration.ZERO);
            default -> assertEquals(id, late.changeSessionId());
        }
        namelessOffice.save(late);

        assertEquals(before.version(), stored(id).version());
        assertEquals(1, namelessShop.findByPrincipalName("bob").size());
        assertEquals(Map.of(), namelessOffice.findByPrincipalName("ada"));
        assertEquals(Map.of(), namelessOffice.findByPrincipalName("boss"));
    }

    @Test
    void shouldForwardALogoutUnderAnOldIdOnlyWhenItComesFromTheOwner() {
        final String oldId = oldLogin(NAME);
        final String newId = change(namelessShop, oldId, Session::changeSessionId);

        namelessOffice.deleteById(oldId);
        assertNotNull(namelessShop.findById(newId));
        assertEquals(Map.of(), namelessOffice.findByPrincipalName("ada"));
        namelessShop.deleteById(oldId);
        assertNull(namelessShop.findById(newId));
    }

    @Test
    void shouldKeepItsOwnerWhenTheApplicationChangesAllAttributes() {
        final String id = change(namelessShop, logIn(namelessShop), session -> {
            assertEquals(Set.of(USER), session.getAttributeNames());
            session.removeAttribute(USER);
            for (final String name : List.of(NAME, MAIN_CLASS + Shop.class.getName())) {
                session.removeAttribute(name);
                assertThrows(IllegalArgumentException.class, () -> session.setAttribute(name + "2", ""));
            }
        });

        assertNotNull(namelessShop.findById(id));
        assertNull(namelessOffice.findById(id));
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

        assertEquals(Owner.NAMESPACE, read.owner());
        assertEquals(
                old + name + "00000007aced0005740000",
                hex.formatHex(read.withOwner(new Owner("shop", "a.B")).encode()));
        assertEquals(
                old + "0021" + hex.formatHex((MAIN_CLASS + "a.B").getBytes(StandardCharsets.UTF_8))
                        + "00000007aced0005740000" + "0019" + hex.formatHex(NAME.getBytes(StandardCharsets.UTF_8))
                        + "00000007aced0005740000",
                hex.formatHex(read.withOwner(new Owner("", "a.B")).encode()));
        // As an older release copies it with a serializer of the application.
        assertEquals(
                new Owner("shop", null),
                StoredSession.decode(hex.parseHex(old + name + "00000003012222"))
                        .owner());
    }
}
