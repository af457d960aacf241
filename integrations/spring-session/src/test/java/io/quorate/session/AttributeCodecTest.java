package io.quorate.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.EOFException;
import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.chrono.JapaneseDate;
import java.util.Calendar;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.http.MediaType;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.oidc.OidcIdToken;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;

class AttributeCodecTest {

    private static final AtomicInteger CARTS = new AtomicInteger();

    private final AttributeCodec codec =
            new AttributeCodec(List.of(), getClass().getClassLoader());

    record Cart() implements Serializable {
        Cart {
            CARTS.incrementAndGet();
        }
    }

    @Test
    void shouldReadAValueWhenSpringSecurityOrTheJdkHasMadeIt() throws Exception {
        final var token = OidcIdToken.withTokenValue("t")
                .subject("zoe")
                .issuedAt(Instant.EPOCH)
                .claim("iss", URI.create("file:/issuer").toURL())
                .build();
        for (final Object value : List.of(
                new DefaultOidcUser(List.of(), token),
                User.withUsername("zoe").password("p").roles("USER").build(),
                new BadCredentialsException("wrong", new IllegalStateException()),
                new ConcurrentHashMap<>(Map.of(UUID.randomUUID(), new CopyOnWriteArrayList<>(Set.of(Duration.ZERO)))),
                new Timestamp(0),
                new Time(0),
                new Date(0),
                Calendar.getInstance(),
                TimeZone.getTimeZone("Europe/Paris"),
                JapaneseDate.of(2020, 1, 1),
                Pattern.compile("a"),
                InetAddress.getLoopbackAddress(),
                TimeUnit.DAYS,
                MediaType.TEXT_PLAIN,
                anyCertificate(),
                new byte[100_000])) {
            assertEquals(
                    value.getClass(),
                    codec.decode("a", codec.encode("a", value)).getClass());
        }
    }

    @Test
    void shouldCreateNoObjectAndNameItsClassWhenItIsNotAllowed() {
        final byte[] bytes = codec.encode("a", List.of(new Cart()));

        assertTrue(refusal(codec, bytes).contains(Cart.class.getName() + " is not allowed"));
        assertEquals(1, CARTS.get());
        assertEquals(List.of(new Cart()), new AttributeCodec(List.of(Cart.class.getName()), null).decode("a", bytes));
    }

    @Test
    void shouldRefuseAUrlWhenThereIsNoOpenIdConnect() throws IOException {
        final AttributeCodec plain = new AttributeCodec(List.of(), new FilteredClassLoader(OidcIdToken.class));

        assertTrue(
                refusal(plain, codec.encode("a", URI.create("file:/a").toURL())).contains("java.net.URL is not"));
    }

    @Test
    void shouldRefuseAValueWhenItIsTooDeepOrClaimsAHugeArray() {
        Object deep = "";
        for (int i = 0; i < 50; i++) {
            deep = new Object[] {deep};
        }
        final byte[] huge = codec.encode("a", new long[0]);
        huge[huge.length - Integer.BYTES] = 0x7f;

        assertTrue(refusal(codec, codec.encode("a", deep)).contains("maxdepth=40"));
        assertTrue(refusal(codec, huge).contains("elements per byte"));
    }

    private static Object anyCertificate() throws GeneralSecurityException {
        final TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        return ((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers()[0];
    }

    @Test
    void shouldRefuseAClassWhenItIsAKnownGadget() throws ClassNotFoundException {
        for (final String gadget : List.of(
                "com.sun.org.apache.xalan.internal.xsltc.trax.TemplatesImpl",
                "com.sun.rowset.JdbcRowSetImpl",
                "com.sun.jndi.ldap.LdapAttribute",
                "sun.reflect.annotation.AnnotationInvocationHandler",
                "javax.management.BadAttributeValueExpException",
                "javax.naming.Reference",
                "java.security.SignedObject",
                "java.rmi.server.UnicastRemoteObject",
                "java.lang.reflect.Proxy",
                "java.lang.invoke.SerializedLambda",
                "org.springframework.aop.framework.JdkDynamicAopProxy",
                "org.springframework.aop.target.HotSwappableTargetSource",
                "org.springframework.core.SerializableTypeWrapper$MethodInvokeTypeProvider",
                "org.springframework.beans.factory.support.AutowireUtils$ObjectFactoryDelegatingInvocationHandler",
                "org.springframework.beans.factory.support.DisposableBeanAdapter")) {
            assertTrue(
                    refusal(codec, codec.encode("a", Class.forName(gadget))).contains(gadget + " is not allowed"),
                    gadget);
        }
    }

    @Test
    void shouldStoreNoPasswordWhenALoginHasFailed() {
        final BadCredentialsException failure = new BadCredentialsException("down", new EOFException());
        failure.setAuthenticationRequest(UsernamePasswordAuthenticationToken.unauthenticated("zoe", "secret"));
        final byte[] bytes = codec.encode("a", failure);

        assertFalse(new String(bytes, StandardCharsets.ISO_8859_1).contains("secret"));
        assertEquals(
                "zoe",
                ((BadCredentialsException) codec.decode("a", bytes))
                        .getAuthenticationRequest()
                        .getName());
    }

    @Test
    void shouldKeepTheErrorWhenAnOpenIdProviderFails() {
        final OAuth2AuthenticationException failure = new OAuth2AuthenticationException(
                new OAuth2Error("invalid_token_response"), new EOFException("no answer"));

        final OAuth2AuthenticationException read =
                (OAuth2AuthenticationException) codec.decode("a", codec.encode("a", failure));

        assertEquals("invalid_token_response", read.getError().getErrorCode());
        assertTrue(read.getCause().getMessage().contains("no answer"));
    }

    record Handler() implements InvocationHandler, Serializable {
        @Override
        public Object invoke(final Object proxy, final Method method, final Object[] arguments) {
            return "answer";
        }
    }

    @Test
    void shouldReadAValueWhenTheUserHasAllowedIt() {
        Object deep = "";
        for (int i = 0; i < 50; i++) {
            deep = List.of(deep);
        }
        final ClassLoader loader = getClass().getClassLoader();
        Map.of(
                        "maxdepth=100",
                        deep,
                        "maxarray=100000",
                        Collections.nCopies(100_000, ""),
                        "java.io.EOFException",
                        new EOFException("its superclass is not named"),
                        getClass().getName(),
                        new Handler(),
                        "java.lang.reflect.Proxy;io.quorate.**",
                        Proxy.newProxyInstance(loader, new Class<?>[] {Runnable.class}, new Handler()))
                .forEach((pattern, value) -> {
                    final byte[] bytes = codec.encode("a", value);
                    assertTrue(refusal(codec, bytes).contains("spring.session.quorate.allowed-classes"), pattern);
                    assertEquals(
                            value.toString(),
                            new AttributeCodec(List.of(pattern), loader)
                                    .decode("a", bytes)
                                    .toString());
                });
        assertTrue(refusal(new AttributeCodec(List.of("!java.util.UUID"), loader), codec.encode("a", new UUID(0, 0)))
                .contains("UUID is not"));
    }

    private static String refusal(final AttributeCodec reader, final byte[] bytes) {
        return assertThrows(IllegalArgumentException.class, () -> reader.decode("a", bytes))
                .getMessage();
    }
}
