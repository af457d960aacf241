package io.quorate.load.internal.report;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes maps as JSON: names, and texts, numbers, booleans, null, lists, maps and Gson's elements as values. A double that JSON cannot hold, such as
 * NaN, becomes null.
 *
 * <p><b>Threads.</b> Any.
 */
public final class JsonText {

    private static final Gson LINE = new GsonBuilder()
            .disableHtmlEscaping()
            .serializeNulls()
            .registerTypeAdapter(Double.class, (JsonSerializer<Double>)
                    (number, type, context) -> Double.isFinite(number) ? new JsonPrimitive(number) : JsonNull.INSTANCE)
            .create();

    private static final Gson INDENTED = LINE.newBuilder().setPrettyPrinting().create();

    /** UTF-8 has no half of a surrogate pair, so that it must be escaped. */
    private static final Pattern HALF_PAIR = Pattern.compile("\\p{Cs}");

    private JsonText() {}

    /** {@return an object with two spaces of indent, and an end of line} */
    public static String of(final Map<String, ? extends @Nullable Object> members) {
        return write(INDENTED, members) + "\n";
    }

    /** {@return an object on one line, without its end} */
    public static String line(final Map<String, ? extends @Nullable Object> members) {
        return write(LINE, members);
    }

    private static String write(final Gson gson, final Map<String, ? extends @Nullable Object> members) {
        return HALF_PAIR
                .matcher(gson.toJson(members))
                .replaceAll(
                        half -> String.format("\\\\u%04x", (int) half.group().charAt(0)));
    }
}
