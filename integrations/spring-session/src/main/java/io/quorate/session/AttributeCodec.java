package io.quorate.session;

import io.quorate.error.RedactedException;
import io.quorate.serializer.internal.SerializerErrors;
import io.quorate.serializer.internal.ValueSerializer;
import java.io.IOException;
import java.io.NotSerializableException;
import java.lang.reflect.Proxy;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Turns an attribute into bytes, and back. Its errors show no value. */
final class AttributeCodec {
    private static final String SETTING = "spring.session.quorate.allowed-classes";

    private final ValueSerializer serializer;
    private final @Nullable InjectedProxies proxies;

    /** If the user allows their serial form, it stays in use, because instances of older releases read only that. */
    private final boolean replacesScopedProxies;

    AttributeCodec(final List<String> patterns, final @Nullable ClassLoader loader) {
        this(ValueSerializer.allowing(patterns, SETTING, loader), null);
    }

    private AttributeCodec(final ValueSerializer serializer, final @Nullable InjectedProxies proxies) {
        this.serializer = serializer;
        this.proxies = proxies;
        this.replacesScopedProxies = proxies != null && !serializer.allows(ProxyFactory.class);
        if (serializer.isCustom()) {
            LoggerFactory.getLogger(AttributeCodec.class)
                    .info("sessions use the application's serializer: an instance without it cannot read them");
        }
    }

    /** With the application's own classes, scoped beans and serializer. */
    static AttributeCodec of(final List<String> patterns, final ConfigurableListableBeanFactory beans) {
        return new AttributeCodec(ValueSerializer.of(patterns, SETTING, beans), new InjectedProxies(beans));
    }

    byte[] encode(final String name, final Object value) {
        try {
            return FailedLogins.isOne(value) && !serializer.isCustom()
                    ? writeFailedLogin((Throwable) value)
                    : serializer.write(value, this::replaceProxy);
        } catch (final NotSerializableException e) {
            throw refusal(name, "must be Serializable, with all fields that are not transient", e);
        } catch (final Exception | LinkageError | AssertionError | StackOverflowError e) {
            throw refusal(name, "cannot be written", e);
        }
    }

    private byte[] writeFailedLogin(final Throwable failure) throws IOException {
        try {
            final byte[] bytes = serializer.write(
                    failure,
                    part -> part instanceof Throwable cause
                                    && !cause.equals(failure)
                                    && !serializer.allows(cause.getClass())
                            ? FailedLogins.textOf(cause)
                            : FailedLogins.withoutPassword(part));
            serializer.read(bytes, proxies);
            return bytes;
        } catch (final IOException | ClassNotFoundException | RuntimeException e) {
            // The exception itself is not allowed, or it holds something like a connection.
            return serializer.write(FailedLogins.summaryOf(failure), part -> part);
        }
    }

    private Object replaceProxy(final Object part) {
        return replacesScopedProxies || (proxies != null && part instanceof Proxy)
                ? InjectedProxies.replace(part)
                : part;
    }

    Object decode(final String name, final byte[] bytes) {
        try {
            return serializer.read(bytes, proxies);
        } catch (final Exception | LinkageError | AssertionError | StackOverflowError e) {
            throw refusal(name, "cannot be read", e);
        }
    }

    boolean canStore(final String name, final Object value) {
        try {
            decode(name, encode(name, value));
            return true;
        } catch (final IllegalArgumentException e) {
            return false;
        }
    }

    private static IllegalArgumentException refusal(final String name, final String problem, final Throwable cause) {
        return new IllegalArgumentException(
                "the session attribute " + name + " " + problem + ": " + SerializerErrors.describe(cause),
                RedactedException.of(cause));
    }
}
