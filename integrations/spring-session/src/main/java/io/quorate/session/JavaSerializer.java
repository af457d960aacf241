package io.quorate.session;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.ConfigurableObjectInputStream;

/** Java serialization, which Spring Security's classes need, confined to an allow-list. */
final class JavaSerializer {
    private final AllowedClasses allowed;
    private final @Nullable InjectedProxies proxies;
    private final @Nullable ClassLoader loader;

    /** If the user allows their serial form, it stays in use, because instances of older releases read only that. */
    private final boolean replacesScopedProxies;

    JavaSerializer(
            final AllowedClasses allowed, final @Nullable InjectedProxies proxies, final @Nullable ClassLoader loader) {
        this.allowed = allowed;
        this.proxies = proxies;
        this.loader = loader;
        this.replacesScopedProxies = proxies != null && !allowed.allows(ProxyFactory.class);
    }

    byte[] write(final Object value) throws IOException {
        if (!FailedLogins.isOne(value)) {
            return writeReplacing(value, this::replaceProxy);
        }
        try {
            final byte[] bytes = writeReplacing(
                    value,
                    part -> part instanceof Throwable cause && !cause.equals(value) && !allowed.allows(cause.getClass())
                            ? FailedLogins.textOf(cause)
                            : FailedLogins.withoutPassword(part));
            read(bytes);
            return bytes;
        } catch (final IOException | ClassNotFoundException | RuntimeException e) {
            // The exception itself is not allowed, or it holds something like a connection.
            return writeReplacing(FailedLogins.summaryOf((Throwable) value), part -> part);
        }
    }

    private Object replaceProxy(final Object part) {
        return replacesScopedProxies || (proxies != null && part instanceof Proxy)
                ? InjectedProxies.replace(part)
                : part;
    }

    private static byte[] writeReplacing(final Object value, final UnaryOperator<Object> replacement)
            throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new Output(bytes, replacement)) {
            out.writeObject(value);
        }
        return bytes.toByteArray();
    }

    Object read(final byte[] bytes) throws IOException, ClassNotFoundException {
        try (Input in = new Input(bytes)) {
            return Objects.requireNonNull(in.readObject());
        }
    }

    private static final class Output extends ObjectOutputStream {
        private final UnaryOperator<Object> replacement;

        Output(final OutputStream out, final UnaryOperator<Object> replacement) throws IOException {
            super(out);
            this.replacement = replacement;
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(final Object part) {
            return replacement.apply(part);
        }
    }

    private final class Input extends ConfigurableObjectInputStream {
        private final ObjectInputFilter filter;

        /** The filter is asked about a resolved proxy next. That comes from the context, not from the stream. */
        private boolean hasJustResolved;

        Input(final byte[] bytes) throws IOException {
            super(new ByteArrayInputStream(bytes), loader);
            this.filter = allowed.filterFor(bytes.length);
            enableResolveObject(true);
            // A filter for the whole JVM stays in force.
            setObjectInputFilter(ObjectInputFilter.merge(this::check, getObjectInputFilter()));
        }

        private ObjectInputFilter.Status check(final ObjectInputFilter.FilterInfo next) {
            final boolean isOurs =
                    hasJustResolved || (proxies != null && next.serialClass() == InjectedProxies.Reference.class);
            hasJustResolved = false;
            return isOurs ? ObjectInputFilter.Status.ALLOWED : filter.checkInput(next);
        }

        @Override
        protected Object resolveObject(final Object part) throws IOException {
            if (proxies == null || !(part instanceof InjectedProxies.Reference reference)) {
                return part;
            }
            final Object proxy = proxies.resolve(reference);
            hasJustResolved = true;
            return proxy;
        }
    }
}
