package io.quorate.load.internal.html;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.quorate.load.internal.recorded.Members;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads files with one JSON object per line, such as {@code events.jsonl}; skips unreadable lines. */
final class JsonLines {

    private static final String TIME = "t_s";
    private static final int MAX_EVENTS = 500;

    private JsonLines() {}

    /** Returns events with the second in which they happened; skips events without a time. */
    static JsonArray events(final List<String> lines) {
        final JsonArray events = new JsonArray();
        for (final String line : lines) {
            final JsonObject event = event(line);
            if (event != null && events.size() < MAX_EVENTS) {
                events.add(event);
            }
        }
        return events;
    }

    /** Returns the first {@code maxShown} objects as pairs of name and text, and the total number of objects. */
    static JsonObject firstObjects(final List<String> lines, final int maxShown) {
        final JsonArray shown = new JsonArray();
        int count = 0;
        for (final String line : lines) {
            final JsonObject object = object(line);
            if (object != null) {
                count++;
                if (shown.size() < maxShown) {
                    shown.add(MemberText.pairs(object));
                }
            }
        }
        final JsonObject json = new JsonObject();
        json.addProperty("count", count);
        json.add("shown", shown);
        return json;
    }

    private static @Nullable JsonObject event(final String line) {
        final JsonObject read = object(line);
        if (read == null) {
            return null;
        }
        final Number time = Members.number(read, TIME);
        if (time == null) {
            return null;
        }
        final JsonObject event = new JsonObject();
        event.addProperty("t", time.doubleValue());
        for (final String name : List.of("event", "node")) {
            final String text = MemberText.of(read, name);
            if (text != null) {
                event.addProperty(name, text);
            }
            read.remove(name);
        }
        read.remove(TIME);
        // This only repeats the event's time.
        read.remove("epochMs");
        event.add("more", MemberText.pairs(read));
        return event;
    }

    /** Returns null if the line is not an object, as at the end of a killed run. */
    static @Nullable JsonObject object(final String line) {
        try {
            final JsonElement element = JsonParser.parseString(line);
            return element.isJsonObject() ? element.getAsJsonObject() : null;
        } catch (final JsonParseException e) {
            return null;
        }
    }
}
