package io.quorate.jackson;

import java.net.URL;
import java.nio.Buffer;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import javax.xml.datatype.XMLGregorianCalendar;
import org.jspecify.annotations.Nullable;

/**
 * Values whose fields a {@link Comparison} cannot see: those of the JDK, and Jackson's nodes. Jackson decides what it writes of them, so no difference is on
 * purpose, and one that is not proven to be the same is a loss.
 */
final class OpaqueValues {

    /** A scalar node as it is written, whatever its class. */
    private record NodeText(String json) {}

    private OpaqueValues() {}

    /** Jackson writes these whole, unless the application has asked for less, as by a pattern for times. */
    static boolean mayBeShortened(final Class<?> type) {
        return StoredClass.isOfJdk(type)
                && (type == String.class
                        || type == Boolean.class
                        || TemporalAccessor.class.isAssignableFrom(type)
                        || TemporalAmount.class.isAssignableFrom(type));
    }

    /** An exception shows its state in its properties. */
    static boolean isOpaque(final Class<?> type) {
        return type == NodeText.class
                || (StoredClass.isOfJdk(type)
                        && type != Object.class
                        && !mayBeShortened(type)
                        && !Throwable.class.isAssignableFrom(type));
    }

    /** The JDK chooses among the subclasses of these. */
    static Class<?> familyOf(final Object value) {
        return value instanceof Buffer ? Buffer.class : value instanceof TimeZone ? TimeZone.class : value.getClass();
    }

    /** Equal for values that behave the same. */
    static Object stateOf(final Object value) {
        if (value instanceof Pattern pattern) {
            return List.of(pattern.pattern(), pattern.flags());
        }
        if (value instanceof StackTraceElement frame) {
            return Arrays.asList(
                    frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber());
        }
        if (value instanceof Calendar calendar) {
            // UTC has several names.
            final Calendar copy = (Calendar) calendar.clone();
            copy.setTimeZone(
                    TimeZone.getTimeZone(calendar.getTimeZone().toZoneId().normalized()));
            return copy;
        }
        if (value instanceof XMLGregorianCalendar xml) {
            // Its equals ignores the zone.
            return List.of(xml.toGregorianCalendar().toInstant(), xml.getTimezone());
        }
        // A URL would resolve its host to compare itself, and an AtomicBoolean has no equals.
        return value instanceof URL || value instanceof AtomicBoolean ? value.toString() : value;
    }

    static String problemOf(final Class<?> type) {
        if (type == NodeText.class) {
            return "has a JsonNode that would come back changed, as 5.00 does as 5.0: put such a number into it as text, or declare a BigDecimal, and add an object by valueToTree";
        }
        return "is a " + type.getName() + ", which would not come back as it is: "
                + (Calendar.class.isAssignableFrom(type) || XMLGregorianCalendar.class.isAssignableFrom(type)
                        ? "declare a ZonedDateTime"
                        : "store its state in properties of your own, or mark it @JsonIgnore");
    }

    static boolean isNode(final Class<?> type) {
        return type.getName().contains(".jackson.databind.node.") && Iterable.class.isAssignableFrom(type);
    }

    /** The values in an object or array, or else the node's text. */
    static @Nullable Object contentOfNode(final Object node) {
        final List<Object> children = new ArrayList<>();
        ((Iterable<?>) node).forEach(children::add);
        if (!children.isEmpty()) {
            return children;
        }
        final String json = node.toString();
        return List.of("", "null", "{}", "[]").contains(json) ? null : new NodeText(json);
    }
}
