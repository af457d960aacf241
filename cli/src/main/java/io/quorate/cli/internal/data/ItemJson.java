package io.quorate.cli.internal.data;

import com.google.gson.JsonObject;
import java.util.Base64;

/** Writes keys as JSON. An export and {@code --json} use the same fields, which {@code docs/files.md} describes. */
public final class ItemJson {
    static final String FORMAT_NAME = "quorate-export";
    static final int FORMAT_VERSION = 1;
    static final String BASE64 = "Base64";

    private ItemJson() {}

    static JsonObject header() {
        final JsonObject line = new JsonObject();
        line.addProperty("format", FORMAT_NAME);
        line.addProperty("version", FORMAT_VERSION);
        return line;
    }

    static JsonObject trailer(final long count) {
        final JsonObject line = new JsonObject();
        line.addProperty("end", true);
        line.addProperty("count", count);
        return line;
    }

    static JsonObject forExport(final Item item) {
        final JsonObject line = new JsonObject();
        addBytes(line, "key", item.key());
        addBytes(line, "value", item.value());
        return withKind(line, item);
    }

    /** {@return the line of a get, which an import takes too} */
    public static JsonObject forGet(final Item item) {
        return withVersion(forExport(item), item);
    }

    /** {@return the line of a watch whose key has no value} */
    public static JsonObject forAbsent(final byte[] key, final boolean isAtomic) {
        final JsonObject line = new JsonObject();
        addBytes(line, "key", key);
        line.addProperty("absent", true);
        if (isAtomic) {
            line.addProperty("atomic", true);
        }
        return line;
    }

    static JsonObject forListing(final Item item) {
        final JsonObject line = new JsonObject();
        addBytes(line, "key", item.key());
        line.addProperty("size", item.size());
        return withVersion(withKind(line, item), item);
    }

    private static JsonObject withKind(final JsonObject line, final Item item) {
        if (item.kind() != Item.Kind.PLAIN) {
            line.addProperty(item.kind().toString(), true);
        }
        if (item.expires() != null) {
            line.addProperty("expires", item.expires().toString());
        }
        return line;
    }

    private static JsonObject withVersion(final JsonObject line, final Item item) {
        if (item.version() != null) {
            line.addProperty("written", item.written().toString());
            line.addProperty("version", item.version().toString());
        }
        return line;
    }

    /** Adds a field with text, or else one with Base64. */
    public static void addBytes(final JsonObject line, final String name, final byte[] bytes) {
        final String text = SafeText.of(bytes);
        line.addProperty(
                text == null ? name + BASE64 : name,
                text == null ? Base64.getEncoder().encodeToString(bytes) : text);
    }
}
