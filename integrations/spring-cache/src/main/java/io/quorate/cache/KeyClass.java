package io.quorate.cache;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** What the class of a key says about its equality. */
final class KeyClass {
    private static final Set<Class<?>> STABLE_HASHES =
            Set.of(String.class, UUID.class, BigDecimal.class, BigInteger.class, Instant.class, LocalDate.class);

    private static final ClassValue<KeyClass> ALL = new ClassValue<>() {
        @Override
        protected KeyClass computeValue(final Class<?> type) {
            return new KeyClass(type);
        }
    };

    private final Class<?> type;
    private final boolean hasOwnEquals;
    private final boolean hasStableHash;
    private final boolean showsItsState;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    private KeyClass(final Class<?> type) {
        this.type = type;
        final List<Field> fields = new ArrayList<>();
        ReflectionUtils.doWithFields(type, fields::add, field -> !Modifier.isStatic(field.getModifiers()));
        final Method equals = ClassUtils.getMethod(type, "equals", Object.class);
        // The one that the compiler writes for a record is final. Spring's keys and arguments compare their fields.
        this.hasOwnEquals = equals.getDeclaringClass() != Object.class
                && !(type.isRecord() && Modifier.isFinal(equals.getModifiers()))
                && !type.getName().startsWith("org.springframework.");
        this.hasStableHash = hasOwnEquals
                && ClassUtils.getMethod(type, "hashCode").getDeclaringClass() != Object.class
                && fields.stream()
                        .map(Field::getType)
                        .allMatch(each -> ClassUtils.isPrimitiveOrWrapper(each) || STABLE_HASHES.contains(each));
        this.showsItsState = !type.getName().startsWith("java.")
                && !type.isHidden()
                && fields.stream()
                        .allMatch(field -> !field.isSynthetic()
                                && (hasOwnEquals || !Modifier.isTransient(field.getModifiers()))
                                && field.trySetAccessible());
    }

    static KeyClass of(final Object key) {
        return ALL.get(key.getClass());
    }

    /** Whether the hash code follows {@code equals}, and is the same in every JVM. That of an enum or a class is not. */
    boolean hasStableHash(final Object key) {
        return hasStableHash && key.hashCode() != type.hashCode();
    }

    /** Whether its fields tell its objects apart. */
    boolean showsItsState() {
        return showsItsState;
    }

    /** Whether equal objects may differ in their fields. */
    boolean hasOwnEquals() {
        return hasOwnEquals;
    }

    void warnOnceOfEqualTwins() {
        if (!hasWarned.getAndSet(true)) {
            LoggerFactory.getLogger(QuorateCacheManager.class)
                    .warn(
                            "the cache key {} is not cached, since equal keys may differ in their fields or text, and an evict by one would miss the other:"
                                    + " give it a text by QuorateCacheConfiguration.withKeyConverter, or name the key, as in key = \"#id\"",
                            type.getName());
        }
    }
}
