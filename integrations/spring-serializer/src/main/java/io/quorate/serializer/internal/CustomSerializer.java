package io.quorate.serializer.internal;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.util.ClassUtils;

/** The application's own serializer: the bean that Spring Session's store for JDBC or for Redis would use. */
interface CustomSerializer {
    /** A {@code ConversionService}. */
    String JDBC_BEAN = "springSessionConversionService";

    /** A {@code RedisSerializer}. */
    String REDIS_BEAN = "springSessionDefaultRedisSerializer";

    byte @Nullable [] write(Object value);

    @Nullable
    Object read(byte[] bytes);

    /** Returns null if the application has neither bean. */
    static @Nullable CustomSerializer in(final BeanFactory beans, final String serviceName, final String redisName) {
        final ConversionService service = find(beans, ConversionService.class, serviceName);
        if (service != null) {
            return new OfJdbc(service);
        }
        return ClassUtils.isPresent(
                        "org.springframework.data.redis.serializer.RedisSerializer",
                        CustomSerializer.class.getClassLoader())
                ? OfRedis.in(beans, redisName)
                : null;
    }

    private static <T> @Nullable T find(final BeanFactory beans, final Class<T> type, final String qualifier) {
        if (beans.containsBean(qualifier) && !beans.isTypeMatch(qualifier, type)) {
            return null;
        }
        try {
            return BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, type, qualifier);
        } catch (final NoSuchBeanDefinitionException e) {
            if (e.getNumberOfBeansFound() > 0) {
                throw e;
            }
            return null;
        }
    }

    /** Converts between Object and byte[]. */
    record OfJdbc(ConversionService service) implements CustomSerializer {
        private static final TypeDescriptor OBJECT = TypeDescriptor.valueOf(Object.class);
        private static final TypeDescriptor BYTES = TypeDescriptor.valueOf(byte[].class);

        @Override
        public byte @Nullable [] write(final Object value) {
            return (byte[]) service.convert(value, OBJECT, BYTES);
        }

        @Override
        public @Nullable Object read(final byte[] bytes) {
            return service.convert(bytes, BYTES, OBJECT);
        }
    }

    /** Needs Spring Data Redis, but no server. */
    record OfRedis(RedisSerializer<Object> serializer) implements CustomSerializer {
        @SuppressWarnings("unchecked") // as in Spring Session
        static @Nullable CustomSerializer in(final BeanFactory beans, final String name) {
            final RedisSerializer<Object> found = find(beans, RedisSerializer.class, name);
            return found == null ? null : new OfRedis(found);
        }

        @Override
        public byte @Nullable [] write(final Object value) {
            return serializer.serialize(value);
        }

        @Override
        public @Nullable Object read(final byte[] bytes) {
            return serializer.deserialize(bytes);
        }
    }

    /** Needs no bean. */
    record OfFunctions(Function<Object, byte[]> writer, Function<byte[], ?> reader) implements CustomSerializer {
        @Override
        public byte @Nullable [] write(final Object value) {
            return writer.apply(value);
        }

        @Override
        public @Nullable Object read(final byte[] bytes) {
            return reader.apply(bytes);
        }
    }
}
