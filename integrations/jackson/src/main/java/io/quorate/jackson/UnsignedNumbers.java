package io.quorate.jackson;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import java.io.IOException;
import java.math.BigInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads a number into a field that may be of an unsigned Kotlin type. The JVM knows only the signed type of the same width. */
final class UnsignedNumbers extends JsonDeserializer<Object> {

    private final Class<?> type;
    private final int bits;
    private final Function<BigInteger, Object> narrow;

    private UnsignedNumbers(final Class<?> type, final int bits, final Function<BigInteger, Object> narrow) {
        this.type = type;
        this.bits = bits;
        this.narrow = narrow;
    }

    /** Null if the type needs no such reader. Jackson itself accepts unsigned bytes. */
    static @Nullable UnsignedNumbers readerOf(final Class<?> type) {
        if (type == short.class) {
            return new UnsignedNumbers(type, Short.SIZE, BigInteger::shortValue);
        }
        if (type == int.class) {
            return new UnsignedNumbers(type, Integer.SIZE, BigInteger::intValue);
        }
        return type == long.class ? new UnsignedNumbers(type, Long.SIZE, BigInteger::longValue) : null;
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
