package io.quorate.load.internal.html;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats members of JSON objects for people. */
final class MemberText {

    private MemberText() {}

    static @Nullable String of(final JsonObject parent, final String name) {
        final JsonElement member = parent.get(name);
        return member == null ? null : text(member);
    }

    /** Formats a value as text: numbers as written, and the items of lists and objects separated by commas. */
    private static @Nullable String text(final JsonElement value) {
        if (value.isJsonNull()) {
            return null;
        }
        if (value.isJsonPrimitive()) {
            final String text = value.getAsString();
            final boolean isWhole = value.getAsJsonPrimitive().isNumber() && text.endsWith(".0");
            return isWhole ? text.substring(0, text.length() - 2) : text;
        }
        if (value.isJsonArray()) {
            final List<String> items = new ArrayList<>();
            for (final JsonElement item : value.getAsJsonArray()) {
                items.add(String.valueOf(text(item)));
            }
            return String.join(", ", items);
        }
        final List<String> members = new ArrayList<>();
        value.getAsJsonObject().asMap().forEach((name, member) -> members.add(name + " " + text(member)));
        return String.join(", ", members);
    }

    private static boolean isEmpty(final JsonElement value) {
        return (value.isJsonArray() && value.getAsJsonArray().isEmpty())
                || (value.isJsonObject() && value.getAsJsonObject().isEmpty());
    }

    /** Returns pairs of name and text, without empty lists and objects. */
    static JsonArray pairs(final @Nullable JsonObject members) {
        final JsonArray pairs = new JsonArray();
        if (members != null) {
            members.asMap().forEach((name, value) -> {
                final String text = isEmpty(value) ? null : text(value);
                if (text != null) {
                    final JsonArray pair = new JsonArray();
                    pair.add(name);
                    pair.add(text);
                    pairs.add(pair);
                }
            });
        }
        return pairs;
    }
}
