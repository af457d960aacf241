package io.quorate.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.Serializable;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.userdetails.User;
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
    void shouldReadAValueWhenSpringSecurityOrTheJdkHasMadeIt() throws IOException {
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

        assertTrue(refusal(codec, codec.encode("a", deep)).contains("40 deep"));
        assertTrue(refusal(codec, huge).contains("elements per byte"));
    }

    private static String refusal(final AttributeCodec reader, final byte[] bytes) {
        return assertThrows(IllegalArgumentException.class, () -> reader.decode("a", bytes))
                .getMessage();
    }
}
