package io.quorate.load.internal.recorded;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads members of a run's JSON files. Older and killed runs lack some; a member of another type counts as missing. */
public final class Members {
    private Members() {}

    /** Empty if it is missing. */
    public static JsonObject object(final JsonObject parent, final String name) {
        return parent.get(name) instanceof JsonObject member ? member : new JsonObject();
    }

    /** Empty if it is missing. */
    public static JsonArray array(final JsonObject parent, final String name) {
        return parent.get(name) instanceof JsonArray member ? member : new JsonArray();
    }

    /** The items of an array that are objects. */
    public static List<JsonObject> objects(final JsonObject parent, final String name) {
        return array(parent, name).asList().stream()
                .filter(JsonObject.class::isInstance)
                .map(JsonObject.class::cast)
                .toList();
    }

    /** Empty if it is missing. */
    public static String text(final JsonObject parent, final String name) {
        return text(parent, name, "");
    }

    /** A string, or a number or boolean as it is written. */
    public static String text(final JsonObject parent, final String name, final String otherwise) {
        return parent.get(name) instanceof JsonPrimitive member ? member.getAsString() : otherwise;
    }

    /** Null if it is missing. */
    public static @Nullable Number number(final JsonObject parent, final String name) {
        return parent.get(name) instanceof JsonPrimitive member && member.isNumber() ? member.getAsNumber() : null;
    }

    /** A number with a default. */
    public static double number(final JsonObject parent, final String name, final double otherwise) {
        final Number number = number(parent, name);
        return number == null ? otherwise : number.doubleValue();
    }

    /** False if it is missing. */
    public static boolean isTrue(final JsonObject parent, final String name) {
        return parent.get(name) instanceof JsonPrimitive member && member.isBoolean() && member.getAsBoolean();
    }

    /** The items of an array that are strings, without what could steer a terminal. */
    public static List<String> texts(final JsonObject parent, final String name) {
        return array(parent, name).asList().stream()
                .filter(JsonPrimitive.class::isInstance)
                .map(item -> item.getAsString().replaceAll("\\p{Cc}", "?"))
                .toList();
    }
}
