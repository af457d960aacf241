package io.quorate.serializer.internal;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ConfigurableObjectInputStream;

/** Java serialization, which Spring Security's classes need, confined to an allow-list. */
final class JavaSerializer {
    private final AllowedClasses allowed;
    private final @Nullable ClassLoader loader;

    JavaSerializer(final AllowedClasses allowed, final @Nullable ClassLoader loader) {
        this.allowed = allowed;
        this.loader = loader;
    }

    boolean allows(final Class<?> type) {
        return allowed.allows(type);
    }

    static byte[] write(final Object value, final UnaryOperator<Object> replacement) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new Output(bytes, replacement)) {
            out.writeObject(value);
        }
        return bytes.toByteArray();
    }

    Object read(final byte[] bytes, final ValueSerializer.@Nullable References references)
            throws IOException, ClassNotFoundException {
        try (Input in = new Input(bytes, references)) {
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
        private final ValueSerializer.@Nullable References references;

        /** The filter is asked about a resolved proxy next. That comes from the context, not from the stream. */
        private boolean hasJustResolved;

        Input(final byte[] bytes, final ValueSerializer.@Nullable References references) throws IOException {
            super(new ByteArrayInputStream(bytes), loader);
            this.filter = allowed.filterFor(bytes.length);
            this.references = references;
            enableResolveObject(references != null);
            // A filter for the whole JVM stays in force.
            setObjectInputFilter(ObjectInputFilter.merge(this::check, getObjectInputFilter()));
        }

        private ObjectInputFilter.Status check(final ObjectInputFilter.FilterInfo next) {
            final boolean isOurs = hasJustResolved || (references != null && next.serialClass() == references.type());
            hasJustResolved = false;
            return isOurs ? ObjectInputFilter.Status.ALLOWED : filter.checkInput(next);
        }

        @Override
        protected Object resolveObject(final Object part) throws IOException {
            if (references == null || !references.type().isInstance(part)) {
                return part;
            }
            try {
                final Object proxy = references.resolve(part);
                hasJustResolved = true;
                return proxy;
            } catch (final IOException e) {
                throw new IOException(new Refusal(String.valueOf(e.getMessage())));
            }
        }
    }
}
