package io.quorate.serializer.internal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Turns an object into bytes, and back: by Java serialization with an allow-list, or by the application's own serializer. The first
 * byte tells which has written them, so stored values outlive the move to a custom one.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Errors.</b> Serializers run code of the application, and may throw anything, also with a
 * value in its message. So show their errors only by {@link SerializerErrors#describe}.
 */
public final class ValueSerializer {
    /** Java serialization begins with 0xAC. */
    private static final byte CUSTOM = 1;

    /** Stands in a stream for objects of the running application. Neither needs a place in the allow-list. */
    public interface References {
        /** {@return the class of a reference} */
        Class<?> type();

        /**
         * {@return the object that a reference stands for}
         *
         * @param reference as the stream has it, so it is not to be trusted
         * @throws IOException if there is none; its message is shown, so it must have no value
         */
        Object resolve(Object reference) throws IOException;
    }

    private final JavaSerializer standard;
    private final @Nullable CustomSerializer custom;

    private ValueSerializer(final JavaSerializer standard, final @Nullable CustomSerializer custom) {
        this.standard = standard;
        this.custom = custom;
    }

    /**
     * {@return Java serialization of the default classes and further ones}
     *
     * @param patterns as for {@link java.io.ObjectInputFilter}; the first that matches decides
     * @param setting the property that has the patterns, for messages
     * @param loader finds the classes
     */
    public static ValueSerializer allowing(
            final List<String> patterns, final String setting, final @Nullable ClassLoader loader) {
        return new ValueSerializer(new JavaSerializer(new AllowedClasses(patterns, setting, loader), loader), null);
    }

    /**
     * {@return a serializer that also allows the application's classes, and uses its bean for Spring Session if it has one}
     *
     * @param patterns as for {@link java.io.ObjectInputFilter}; the first that matches decides
     * @param setting the property that has the patterns, for messages
     * @param beans the application's beans
     */
    public static ValueSerializer of(
            final List<String> patterns, final String setting, final ConfigurableListableBeanFactory beans) {
        final List<String> all = new ArrayList<>(patterns);
        all.addAll(ApplicationClasses.patternsOf(beans));
        return new ValueSerializer(
                allowing(all, setting, beans.getBeanClassLoader()).standard,
                CustomSerializer.in(beans, CustomSerializer.JDBC_BEAN, CustomSerializer.REDIS_BEAN));
    }

    /**
     * {@return a serializer that uses another bean, or this one if there is none}
     *
     * @param name of a {@code RedisSerializer}, or of a {@code ConversionService} between {@code Object} and {@code byte[]}
     * @param beans the application's beans
     */
    public ValueSerializer preferring(final String name, final BeanFactory beans) {
        final CustomSerializer found = CustomSerializer.in(beans, name, name);
        return found == null ? this : new ValueSerializer(standard, found);
    }

    /**
     * {@return a serializer that uses two functions, and still reads what Java serialization has written}
     *
     * @param writer gives the bytes of a value
     * @param reader gives the value of such bytes
     * @since 0.7.0
     */
    public ValueSerializer using(final Function<Object, byte[]> writer, final Function<byte[], ?> reader) {
        return new ValueSerializer(standard, new CustomSerializer.OfFunctions(writer, reader));
    }

    /**
     * {@return Java serialization alone, with the same allow-list}
     *
     * @since 0.7.0
     */
    public ValueSerializer withoutCustom() {
        return new ValueSerializer(standard, null);
    }

    /** {@return whether it writes by the application's serializer} */
    public boolean isCustom() {
        return custom != null;
    }

    /**
     * {@return whether a pattern of the allow-list has a class}
     *
     * @param type any class
     */
    public boolean allows(final Class<?> type) {
        return standard.allows(type);
    }

    /**
     * {@return the bytes of a value, at least one}
     *
     * @param value any object; only reading checks the allow-list
     * @param replacement chooses what Java serialization writes for each of its parts
     * @throws IOException if a part is not serializable
     */
    public byte[] write(final Object value, final UnaryOperator<Object> replacement) throws IOException {
        if (custom == null) {
            return JavaSerializer.write(value, replacement);
        }
        final byte[] bytes = present(custom.write(value));
        return ByteBuffer.allocate(1 + bytes.length).put(CUSTOM).put(bytes).array();
    }

    /**
     * {@return the value that some bytes hold}
     *
     * @param bytes from {@link #write}
     * @param references null if the value has none
     * @throws IOException if they are malformed, or hold a class that is not allowed
     * @throws ClassNotFoundException if they hold an unknown class
     */
    public Object read(final byte[] bytes, final @Nullable References references)
            throws IOException, ClassNotFoundException {
        if (bytes[0] != CUSTOM) {
            return standard.read(bytes, references);
        }
        if (custom == null) {
            throw new IOException(new Refusal("it needs the bean that has written it, such as "
                    + CustomSerializer.JDBC_BEAN + " or " + CustomSerializer.REDIS_BEAN));
        }
        return present(custom.read(Arrays.copyOfRange(bytes, 1, bytes.length)));
    }

    private static <T> T present(final @Nullable T result) {
        if (result == null) {
            throw new Refusal("the serializer has returned null");
        }
        return result;
    }
}
