package io.quorate.jackson;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import java.io.IOException;
import java.lang.reflect.Field;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads a number into a field of an unsigned Kotlin type. The JVM knows only the signed type of the same width. */
final class UnsignedNumbers extends JsonDeserializer<Object> {

    private final Class<?> type;
    private final int bits;
    private final Function<BigInteger, Object> narrow;

    private UnsignedNumbers(final Class<?> type, final int bits, final Function<BigInteger, Object> narrow) {
        this.type = type;
        this.bits = bits;
        this.narrow = narrow;
    }

    /** Null unless the member is such a field or its setter. */
    static @Nullable UnsignedNumbers readerOf(final AnnotatedMember member) {
        return Arrays.stream(member.getDeclaringClass().getDeclaredFields())
                .filter(field -> field.equals(member.getMember()) || isSetterOf(field, member))
                .findFirst()
                .map(UnsignedNumbers::readerOfField)
                .orElse(null);
    }

    /** The setter's name has a suffix, unless {@code @JvmName} has removed that. */
    private static boolean isSetterOf(final Field field, final AnnotatedMember member) {
        return member instanceof AnnotatedMethod
                && member.getName().replaceFirst("-.*", "").equalsIgnoreCase("set" + field.getName());
    }

    /** Jackson itself accepts unsigned bytes. */
    private static @Nullable UnsignedNumbers readerOfField(final Field field) {
        return switch (field.getType().isPrimitive() ? kotlinTypeOf(field) : "") {
            case "kotlin.UShort" -> new UnsignedNumbers(short.class, Short.SIZE, BigInteger::shortValue);
            case "kotlin.UInt" -> new UnsignedNumbers(int.class, Integer.SIZE, BigInteger::intValue);
            case "kotlin.ULong" -> new UnsignedNumbers(long.class, Long.SIZE, BigInteger::longValue);
            default -> null;
        };
    }

    /** Asks kotlin-reflect, which Jackson's Kotlin module brings. Returns an empty string if that does not know the field. */
    private static String kotlinTypeOf(final Field field) {
        final ClassLoader loader = field.getDeclaringClass().getClassLoader();
        try {
            final Object property = Class.forName("kotlin.reflect.jvm.ReflectJvmMapping", true, loader)
                    .getMethod("getKotlinProperty", Field.class)
                    .invoke(null, field);
            if (property == null) {
                return "";
            }
            final Object type = Class.forName("kotlin.reflect.KCallable", true, loader)
                    .getMethod("getReturnType")
                    .invoke(property);
            return String.valueOf(type);
        } catch (final ReflectiveOperationException | LinkageError e) {
            // The field then counts as signed, so a number beyond that range is refused, and not wrapped.
            return "";
        }
    }

    @Override
    public Object deserialize(final JsonParser parser, final DeserializationContext context) throws IOException {
        if (parser.hasToken(JsonToken.VALUE_NUMBER_INT)) {
            final BigInteger number = parser.getBigIntegerValue();
            if (number.signum() > 0 && number.bitLength() == bits) {
                return narrow.apply(number);
            }
        }
        return context.readValue(parser, type);
    }

    @Override
    public Object getNullValue(final DeserializationContext context) {
        return narrow.apply(BigInteger.ZERO);
    }
}
