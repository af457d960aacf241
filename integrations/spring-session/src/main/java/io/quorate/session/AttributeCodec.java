package io.quorate.session;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ConfigurableObjectInputStream;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ClassUtils;

/** Java serialization, which Spring Security's classes need, confined to an allow-list. */
final class AttributeCodec {

    private static final String ALLOWED = """
            java.lang.* java.math.* java.time.* java.util.* java.net.URI
            java.util.concurrent.Concurrent* java.util.concurrent.CopyOnWrite*
            java.util.concurrent.atomic.* java.util.concurrent.locks.*
            org.springframework.security.** org.springframework.web.servlet.FlashMap
            org.springframework.util.Linked* org.springframework.util.MultiValueMapAdapter
            """;
    /** Claims of OpenID Connect. Not for everybody, because reading a URL can cause a DNS query. */
    private static final String CLAIMS = "java.net.URL net.minidev.json.JSONArray net.minidev.json.JSONObject ";

    private static final int MAX_DEPTH = 40;
    /** Hash tables have more slots than entries. */
    private static final int MAX_SLOTS_PER_BYTE = 8;

    private final ObjectInputFilter allowed;
    private final @Nullable ClassLoader loader;

    AttributeCodec(final List<String> patterns, final @Nullable ClassLoader loader) {
        final boolean hasOidc =
                ClassUtils.isPresent("org.springframework.security.oauth2.core.oidc.OidcIdToken", loader);
        final String all = String.join(" ", patterns) + " " + ALLOWED + (hasOidc ? CLAIMS : "") + "!*";
        this.allowed = ObjectInputFilter.Config.createFilter(all.strip().replaceAll("\\s+", ";"));
        this.loader = loader;
    }

    byte[] encode(final String name, final Object value) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(value);
        } catch (final IOException e) {
            throw new IllegalArgumentException("the session attribute " + name + " must be Serializable: " + e, e);
        }
        return bytes.toByteArray();
    }

    Object decode(final String name, final byte[] bytes) {
        try (ObjectInputStream in = new ConfigurableObjectInputStream(new ByteArrayInputStream(bytes), loader, false)) {
            final AtomicLong slots = new AtomicLong((long) MAX_SLOTS_PER_BYTE * bytes.length);
            // A filter for the whole JVM stays in force.
            in.setObjectInputFilter(ObjectInputFilter.merge(next -> check(next, slots), in.getObjectInputFilter()));
            return Objects.requireNonNull(in.readObject());
        } catch (final IOException | ClassNotFoundException | RuntimeException | LinkageError | StackOverflowError e) {
            throw new IllegalArgumentException(
                    "the session attribute " + name + " cannot be read: "
                            + NestedExceptionUtils.getMostSpecificCause(e),
                    e);
        }
    }

    /** Rejects by an exception, because a status has no reason. */
    private ObjectInputFilter.Status check(final ObjectInputFilter.FilterInfo next, final AtomicLong slots) {
        if (next.depth() > MAX_DEPTH || slots.addAndGet(-Math.max(0, next.arrayLength())) < 0) {
            throw new IllegalArgumentException("it is nested more than " + MAX_DEPTH + " deep, or has more than "
                    + MAX_SLOTS_PER_BYTE + " array elements per byte: store a simpler value");
        }
        if (allowed.checkInput(next) == ObjectInputFilter.Status.REJECTED) {
            throw new IllegalArgumentException(
                    next.serialClass().getTypeName().replace("[]", "")
                            + " is not allowed: if the application stores it, add it to spring.session.quorate.allowed-classes");
        }
        return ObjectInputFilter.Status.ALLOWED;
    }
}
