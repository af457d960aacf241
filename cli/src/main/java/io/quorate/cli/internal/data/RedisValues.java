package io.quorate.cli.internal.data;

import com.google.gson.stream.JsonWriter;
import io.quorate.internal.net.PeerText;
import io.quorate.target.internal.SourceKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Turns the keys of Redis into ours. Equal contents give equal bytes, so that a further pass can compare them. */
record RedisValues(Item.Kind kind, ItemRules rules, long clusterAheadMs) {

    /** Returns the key under a name that {@link #checkName} has accepted. */
    Item itemOf(final SourceKey key, final byte[] name) throws Obstacle {
        final List<byte[]> parts = key.parts();
        if (!SourceKey.TYPES.contains(key.type())) {
            throw new Obstacle(Obstacle.Kind.TYPE, "its type " + PeerText.clean(key.type()) + " has no counterpart");
        }
        if (parts == null) {
            throw new Obstacle(
                    Obstacle.Kind.SIZE,
                    "the " + key.type() + " would take more than "
                            + rules.policy().maxValueBytes()
                            + " bytes; if the servers allow more, add max-value-bytes to the URL");
        }
        final boolean expires = key.expiresAtMs() != SourceKey.NEVER;
        if (expires && kind != Item.Kind.ATOMIC) {
            throw new Obstacle(Obstacle.Kind.EXPIRY, "it has a TTL, and only atomic keys expire: leave out --plain");
        }
        final Item item = new Item(
                kind,
                name,
                key.type().equals(SourceKey.STRING) ? parts.get(0) : jsonOf(key.type(), parts),
                null,
                expires ? Instant.ofEpochMilli(key.expiresAtMs() + clusterAheadMs) : null);
        rules.checkValue(item);
        return item;
    }

    void checkName(final byte[] name) throws Obstacle {
        rules.checkName(name, kind);
        if (kind == Item.Kind.ATOMIC && ImportLedger.isLedger(name)) {
            throw new Obstacle(Obstacle.Kind.NAME, "this command keeps its own notes under that name: use --rename");
        }
    }

    private static byte[] jsonOf(final String type, final List<byte[]> parts) throws Obstacle {
        final List<String> texts = new ArrayList<>(parts.size());
        for (final byte[] part : parts) {
            final String text = SafeText.decode(part);
            if (text == null) {
                throw new Obstacle(
                        Obstacle.Kind.BINARY,
                        "the " + type + " has bytes that are no UTF-8 text, which JSON cannot hold");
            }
            texts.add(text);
        }
        if (type.equals(SourceKey.SET)) {
            Collections.sort(texts);
        }
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonWriter out = new JsonWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8))) {
            if (type.equals(SourceKey.HASH)) {
                writeObject(texts, out);
            } else {
                writeArray(texts, out);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void writeObject(final List<String> fieldsAndValues, final JsonWriter out) throws IOException {
        final Map<String, String> fields = new TreeMap<>();
        for (int i = 0; i < fieldsAndValues.size(); i += 2) {
            fields.put(fieldsAndValues.get(i), fieldsAndValues.get(i + 1));
        }
        out.beginObject();
        for (final Map.Entry<String, String> field : fields.entrySet()) {
            out.name(field.getKey()).value(field.getValue());
        }
        out.endObject();
    }

    private static void writeArray(final List<String> elements, final JsonWriter out) throws IOException {
        out.beginArray();
        for (final String element : elements) {
            out.value(element);
        }
        out.endArray();
    }
}
