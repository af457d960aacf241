package io.quorate.session;

import java.io.IOException;
import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.NestedExceptionUtils;

/** Turns an attribute into bytes, and back. The first byte tells which serializer has written them, so sessions outlive the move to a custom one. */
final class AttributeCodec {
    /** Java serialization begins with 0xAC. */
    private static final byte CUSTOM = 1;

    private final JavaSerializer standard;
    private final @Nullable CustomSerializer custom;

    AttributeCodec(final List<String> patterns, final @Nullable ClassLoader loader) {
        this(new JavaSerializer(new AllowedClasses(patterns, loader), null, loader), null);
    }

    private AttributeCodec(final JavaSerializer standard, final @Nullable CustomSerializer custom) {
        this.standard = standard;
        this.custom = custom;
        if (custom != null) {
            LoggerFactory.getLogger(AttributeCodec.class)
                    .info("sessions use the application's serializer: an instance without it cannot read them");
        }
    }

    /** With the application's own classes, scoped beans and serializer. */
    static AttributeCodec of(final List<String> patterns, final ConfigurableListableBeanFactory beans) {
        final ClassLoader loader = beans.getBeanClassLoader();
        final List<String> all = new ArrayList<>(patterns);
        all.addAll(ApplicationClasses.patternsOf(beans));
        return new AttributeCodec(
                new JavaSerializer(new AllowedClasses(all, loader), new InjectedProxies(beans), loader),
                CustomSerializer.in(beans));
    }

    byte[] encode(final String name, final Object value) {
        try {
            if (custom == null) {
                return standard.write(value);
            }
            final byte[] bytes = Objects.requireNonNull(custom.write(value), "the serializer has returned null");
            return ByteBuffer.allocate(1 + bytes.length).put(CUSTOM).put(bytes).array();
        } catch (final NotSerializableException e) {
            throw refusal(name, "must be Serializable, with all fields that are not transient", e);
        } catch (final IOException | RuntimeException | StackOverflowError e) {
            throw refusal(name, "cannot be written", e);
        }
    }

    Object decode(final String name, final byte[] bytes) {
        try {
            if (bytes[0] != CUSTOM) {
                return standard.read(bytes);
            }
            if (custom == null) {
                throw new IOException("it needs the bean " + CustomSerializer.JDBC_BEAN + " or "
                        + CustomSerializer.REDIS_BEAN + " that has written it");
            }
            return Objects.requireNonNull(
                    custom.read(Arrays.copyOfRange(bytes, 1, bytes.length)), "the serializer has returned null");
        } catch (final IOException | ClassNotFoundException | RuntimeException | LinkageError | StackOverflowError e) {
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
                "the session attribute " + name + " " + problem + ": "
                        + NestedExceptionUtils.getMostSpecificCause(cause),
                cause);
    }
}
