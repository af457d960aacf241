package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.SignedJWT;
import io.quorate.QuorateClient;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.core.session.SessionInformation;
import org.springframework.security.core.session.SessionRegistry;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.oauth2.server.authorization.InMemoryOAuth2AuthorizationService;
import org.springframework.security.oauth2.server.authorization.OAuth2AuthorizationService;

/** Two instances of Spring Authorization Server. Browsers log in at the first, and clients fetch their tokens from the second. */
@Tag("slow")
@Tag("full")
class OpenIdTest {
    private static final String CLIENT = "spring.security.oauth2.authorizationserver.client.shop.";
    private static final String BACK = "http://127.0.0.1/back";
    private static final String AUTHORIZE =
            "/oauth2/authorize?response_type=code&client_id=shop&scope=openid&redirect_uri=" + BACK;
    private static final String CODE = "/back?code=";
    private static final String LOGOUT = "/connect/logout?id_token_hint=";
    private static final OAuth2AuthorizationService AUTHORIZATIONS = new InMemoryOAuth2AuthorizationService();

    private static EmbeddedCluster cluster;
    private static ConfigurableApplicationContext first;
    private static ConfigurableApplicationContext second;

    private final String user = UUID.randomUUID().toString();

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Server {
        @Bean(destroyMethod = "")
        EmbeddedCluster cluster() {
            return cluster;
        }

        @Bean
        OAuth2AuthorizationService authorizations() {
            return AUTHORIZATIONS;
        }

        @Bean
        UserDetailsService users() {
            return name -> new User(name, "{noop}secret", List.of());
        }
    }

    @BeforeAll
    static void start() {
        cluster = EmbeddedCluster.start(3);
        first = startInstance();
        second = startInstance();
    }

    private static ConfigurableApplicationContext startInstance() {
        return Shop.builder(Server.class)
                .properties(
                        "spring.autoconfigure.exclude=" + Shop.REDIS_OF_BOOT_3,
                        CLIENT + "require-proof-key=false",
                        CLIENT + "registration.client-id=shop",
                        CLIENT + "registration.client-secret={noop}secret",
                        CLIENT + "registration.client-authentication-methods=client_secret_post",
                        CLIENT + "registration.authorization-grant-types=authorization_code",
                        CLIENT + "registration.redirect-uris=" + BACK,
                        CLIENT + "registration.scopes=openid")
                .run();
    }

    @AfterAll
    static void stop() {
        second.close();
        first.close();
        cluster.close();
    }

    @Test
    void shouldEndTheSessionWhenAnyInstanceGetsTheLogout() throws Exception {
        for (final ConfigurableApplicationContext instance : List.of(first, second)) {
            final Visitor browser = logIn(new Visitor());

            assertEquals("/", browser.ask(Shop.portOf(instance), LOGOUT + tokenOf(browser)));

            assertFalse(isLoggedIn(browser));
            assertEquals(List.of(), sessions());
        }
    }

    @Test
    void shouldEndTheSessionWhenTheLogoutIsAForm() throws Exception {
        final Visitor browser = logIn(new Visitor());

        assertEquals("/", browser.submit(Shop.portOf(first), "/connect/logout", "id_token_hint=" + tokenOf(browser)));

        assertFalse(isLoggedIn(browser));
    }

    /** So are all tokens of release 5. */
    @Test
    void shouldEndTheSessionWhenTheTokenWasMadeFromItsId() throws Exception {
        final Visitor browser = logIn(new Visitor());
        final String token = fetchToken(browser, browser);
        assertNotEquals(claimOf(tokenOf(browser), "sid"), claimOf(token, "sid"));

        assertEquals("/", browser.ask(Shop.portOf(first), LOGOUT + token));

        assertFalse(isLoggedIn(browser));
    }

    @Test
    void shouldTakeOnlyItsOwnTokenFromEachWhenAUserHasTwoBrowsers() throws Exception {
        final Visitor laptop = logIn(new Visitor());
        final Visitor phone = logIn(new Visitor());
        final String earlier = tokenOf(laptop);
        final String ofPhone = tokenOf(phone);
        final String ofLaptop = tokenOf(laptop);
        assertEquals(claimOf(earlier, "sid"), claimOf(ofLaptop, "sid"));

        assertEquals("400", laptop.ask(Shop.portOf(first), LOGOUT + ofPhone));
        assertTrue(isLoggedIn(laptop));
        assertEquals("/", laptop.ask(Shop.portOf(first), LOGOUT + ofLaptop));
        assertFalse(isLoggedIn(laptop));
        assertTrue(isLoggedIn(phone));
        assertEquals("/", phone.ask(Shop.portOf(second), LOGOUT + ofPhone));
    }

    @Test
    void shouldAdvanceTheTimeOfAuthenticationOnlyWhenTheUserLogsInAgain() throws Exception {
        final Visitor browser = logIn(new Visitor());
        final Object time = claimOf(tokenOf(browser), "auth_time");
        final long thenS = Instant.now().getEpochSecond();
        Awaitility.await().until(() -> Instant.now().getEpochSecond() > thenS);

        assertEquals(time, claimOf(tokenOf(browser), "auth_time"));
        assertNotEquals(time, claimOf(tokenOf(logIn(browser)), "auth_time"));
    }

    @Test
    void shouldKeepTheIdSecretWhenASessionHasAuthorizedAClient() throws Exception {
        final Visitor browser = logIn(new Visitor());
        tokenOf(browser);

        final String handle = sessions().get(0).getSessionId();
        assertTrue(handle.startsWith("sha256-"), handle);
        final byte[] stored = first.getBean(QuorateClient.class)
                .atomic()
                .get(handle.replace("sha256-", "spring-session/"))
                .bytes();
        assertFalse(new String(stored, StandardCharsets.ISO_8859_1).contains(browser.sessionId()));
    }

    private List<SessionInformation> sessions() {
        return first.getBean(SessionRegistry.class).getAllSessions(user, true);
    }

    private Visitor logIn(final Visitor browser) {
        final int port = Shop.portOf(first);
        final String csrf =
                browser.ask(port, "/login").replaceFirst("(?s).*name=\"_csrf\"[^>]*value=\"([^\"]*)\".*", "$1");
        assertEquals("/", browser.submit(port, "/login", "username=" + user + "&password=secret&_csrf=" + csrf));
        return browser;
    }

    private static boolean isLoggedIn(final Visitor browser) {
        return browser.ask(Shop.portOf(first), AUTHORIZE).startsWith(CODE);
    }

    private static String tokenOf(final Visitor browser) throws ParseException {
        return fetchToken(browser, new Visitor());
    }

    private static String fetchToken(final Visitor browser, final Visitor client) throws ParseException {
        final String redirect = browser.ask(Shop.portOf(first), AUTHORIZE);
        assertTrue(redirect.startsWith(CODE), redirect);
        final String answer = client.submit(
                Shop.portOf(second),
                "/oauth2/token",
                "client_id=shop&client_secret=secret&grant_type=authorization_code&redirect_uri=" + BACK + "&code="
                        + redirect.substring(CODE.length()));
        return JSONObjectUtils.getString(JSONObjectUtils.parse(answer), "id_token");
    }

    private static Object claimOf(final String token, final String name) throws ParseException {
        return SignedJWT.parse(token).getJWTClaimsSet().getClaim(name);
    }
}
