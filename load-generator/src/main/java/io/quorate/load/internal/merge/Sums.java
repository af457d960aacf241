package io.quorate.load.internal.merge;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.quorate.load.internal.recorded.Members;
import java.util.Map;

/** Combines the members of JSON objects by name. */
final class Sums {

    private Sums() {}

    /** Adds every number of an object to those of the same names. */
    static void addNumbers(final JsonObject sums, final JsonObject more) {
        for (final Map.Entry<String, JsonElement> member : more.entrySet()) {
            if (Members.number(more, member.getKey()) != null) {
                final JsonElement before = sums.get(member.getKey());
                sums.add(member.getKey(), before == null ? member.getValue() : sum(before, member.getValue()));
            }
        }
    }

    /** Keeps the first text of a name, and whether any truth value of a name is true. */
    static void addWords(final JsonObject all, final JsonObject more) {
        for (final Map.Entry<String, JsonElement> member : more.entrySet()) {
            final JsonElement before = all.get(member.getKey());
            if (member.getValue().isJsonPrimitive() && (before == null || Members.isTrue(more, member.getKey()))) {
                all.add(member.getKey(), member.getValue());
            }
        }
    }

    private static JsonPrimitive sum(final JsonElement one, final JsonElement other) {
        return isWhole(one) && isWhole(other)
                ? new JsonPrimitive(one.getAsLong() + other.getAsLong())
                : new JsonPrimitive(one.getAsDouble() + other.getAsDouble());
    }

    private static boolean isWhole(final JsonElement number) {
        return number.getAsString().chars().allMatch(c -> Character.isDigit(c) || c == '-');
    }
}
