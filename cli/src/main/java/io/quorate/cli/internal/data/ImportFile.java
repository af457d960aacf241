package io.quorate.cli.internal.data;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import io.quorate.load.internal.file.Compression;
import io.quorate.load.internal.file.Lines;
import io.quorate.load.internal.file.SavedText;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.validation.internal.KeyText;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the keys of an export, of several in a row, or of a file that a user has written. Every error names the line. */
final class ImportFile {
    private static final Set<String> FIELDS = Set.of(
            "key", "keyBase64", "value", "valueBase64", "atomic", "transactional", "expires", "written", "version");
    private static final String PARTS =
            "export again; to import a part on purpose, pass it through jq -c 'select(.key or .keyBase64)'";

    /** JSON can spell a byte in six characters. */
    private static final int CHARS_PER_BYTE = 6;

    private static final int SPARE_CHARS = 1_024;
    /** ISO 8601, also with the offsets that date, Git and PostgreSQL print. */
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
            .appendPattern("[ ][XXXXX][X]")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private static final long OUTSIDE = -1;

    private final String name;
    private final Lines lines;
    private final ItemRules rules;
    private long countSinceHeader = OUTSIDE;
    private boolean isEmpty = true;
    private boolean canGoOn;

    /** The caller closes the stream. */
    ImportFile(final String name, final InputStream bytes, final KeyValuePolicy policy) throws IOException {
        this.name = name;
        this.rules = new ItemRules(policy);
        try {
            this.lines = new Lines(
                    name,
                    SavedText.reader(Compression.unpacked(bytes)),
                    CHARS_PER_BYTE * (policy.maxKeyBytes() + policy.maxValueBytes()) + SPARE_CHARS);
        } catch (final IOException e) {
            throw Compression.isDamage(e) ? new IOException(Compression.explain(e, 0), e) : e;
        }
    }

    long lineNumber() {
        return lines.number();
    }

    /** After an error of {@link #next}: whether that concerns only its line. */
    boolean canGoOn() {
        return canGoOn;
    }

    /** Returns null at the end of a whole file. */
    @Nullable
    Item next() throws IOException {
        for (String line = nextLine(); line != null; line = nextLine()) {
            if (line.isBlank()) {
                continue;
            }
            isEmpty = false;
            // Until it is known as the first or the last line of an export, it counts as a key, even a bad one.
            canGoOn = true;
            final long countBefore = countSinceHeader;
            countSinceHeader += countSinceHeader == OUTSIDE ? 0 : 1;
            final Map<String, String> fields = fieldsOf(line);
            final boolean hasKey = fields.containsKey("key") || fields.containsKey("keyBase64");
            if (!hasKey && fields.containsKey("format")) {
                canGoOn = false;
                onHeader(fields);
            } else if (!hasKey && fields.containsKey("end")) {
                countSinceHeader = OUTSIDE;
                onTrailer(fields, countBefore);
            } else {
                return itemOf(fields);
            }
        }
        if (isEmpty) {
            throw new IOException(name + " is empty, as after an export that has failed: check what has written it");
        }
        if (countSinceHeader != OUTSIDE) {
            throw bad("the export is cut off after this line: " + PARTS);
        }
        return null;
    }

    private @Nullable String nextLine() throws IOException {
        canGoOn = false;
        try {
            return lines.next();
        } catch (final IOException e) {
            throw Compression.isDamage(e)
                    ? new IOException(name + ": " + Compression.explain(e, lines.number()), e)
                    : e;
        }
    }

    private void onHeader(final Map<String, String> fields) throws IOException {
        if (!ItemJson.FORMAT_NAME.equals(fields.get("format"))
                || !Integer.toString(ItemJson.FORMAT_VERSION).equals(fields.get("version"))) {
            throw bad("the format is " + shown(fields.get("format")) + " " + shown(fields.get("version"))
                    + ", and this release reads " + ItemJson.FORMAT_NAME + " " + ItemJson.FORMAT_VERSION
                    + ": import it with the release that has written it");
        }
        if (countSinceHeader != OUTSIDE) {
            throw bad("the export before this line is cut off: " + PARTS);
        }
        countSinceHeader = 0;
    }

    private void onTrailer(final Map<String, String> fields, final long count) throws IOException {
        if (count == OUTSIDE) {
            throw bad("the start of this export is cut off: " + PARTS);
        }
        if (!Long.toString(count).equals(fields.get("count"))) {
            throw bad("the export had " + shown(fields.get("count")) + " keys, but " + count + " are here: " + PARTS);
        }
    }

    /** Numbers and booleans become their text. A field that is null counts as absent. */
    private Map<String, String> fieldsOf(final String line) throws IOException {
        final Map<String, String> fields = new HashMap<>();
        try (JsonReader in = new JsonReader(new StringReader(line))) {
            in.setStrictness(Strictness.STRICT);
            in.beginObject();
            while (in.hasNext()) {
                final String field = in.nextName();
                final JsonToken token = in.peek();
                if (token == JsonToken.BEGIN_OBJECT || token == JsonToken.BEGIN_ARRAY) {
                    throw new IllegalArgumentException(
                            shown(field) + " is an object or an array: make it a string, as jq's tojson does");
                } else if (token == JsonToken.NULL) {
                    in.nextNull();
                } else if (fields.put(
                                field,
                                token == JsonToken.BOOLEAN ? Boolean.toString(in.nextBoolean()) : in.nextString())
                        != null) {
                    throw new IllegalArgumentException("it has " + shown(field) + " twice: remove one");
                }
            }
            in.endObject();
            // Fails if anything follows.
            final var unused = in.peek();
            return fields;
        } catch (final IllegalArgumentException e) {
            throw bad(String.valueOf(e.getMessage()));
        } catch (final IOException | IllegalStateException e) {
            throw bad(
                    !lines.isEnded() && countSinceHeader != OUTSIDE
                            ? "the export is cut off within this line: export again"
                            : "it is not one whole JSON object: write each on a line of its own, as jq -c does, like {\"key\":\"a\",\"value\":\"b\"}");
        }
    }

    private Item itemOf(final Map<String, String> fields) throws IOException {
        for (final String field : fields.keySet()) {
            if (!FIELDS.contains(field)) {
                throw bad("the field " + shown(field)
                        + " is unknown: use key or keyBase64, value or valueBase64, atomic, transactional and expires");
            }
        }
        final byte[] key = bytesOf(fields, "key");
        final byte[] value = bytesOf(fields, "value");
        final Item.Kind kind = kindOf(fields);
        final String expires = fields.get("expires");
        if (expires != null && kind != Item.Kind.ATOMIC) {
            throw bad("only atomic keys expire: " + (kind == Item.Kind.PLAIN ? "add \"atomic\":true, or " : "")
                    + "remove expires");
        }
        final Item item = new Item(kind, key, value, null, expires == null ? null : timeOf(expires));
        try {
            rules.checkName(key, kind);
            rules.checkValue(item);
        } catch (final Obstacle e) {
            throw bad(String.valueOf(e.getMessage()));
        }
        return item;
    }

    private Item.Kind kindOf(final Map<String, String> fields) throws IOException {
        final boolean isAtomic = flagOf(fields, "atomic");
        if (!flagOf(fields, "transactional")) {
            return isAtomic ? Item.Kind.ATOMIC : Item.Kind.PLAIN;
        }
        if (isAtomic) {
            throw bad("a key is atomic or transactional: remove one of the two");
        }
        return Item.Kind.TRANSACTIONAL;
    }

    private boolean flagOf(final Map<String, String> fields, final String field) throws IOException {
        return switch (fields.getOrDefault(field, "false")) {
            case "true" -> true;
            case "false" -> false;
            default -> throw bad(field + " is " + shown(fields.get(field)) + ": write true or false");
        };
    }

    private byte[] bytesOf(final Map<String, String> fields, final String field) throws IOException {
        final String text = fields.get(field);
        final String base64 = fields.get(field + ItemJson.BASE64);
        if ((text == null) == (base64 == null)) {
            throw bad("it needs either " + field + " or " + field + ItemJson.BASE64);
        }
        if (text != null) {
            final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            if (!text.equals(new String(bytes, StandardCharsets.UTF_8))) {
                throw bad(field + " is not valid text: save the file as UTF-8, or use " + field + ItemJson.BASE64);
            }
            return bytes;
        }
        try {
            return Base64.getDecoder().decode(base64);
        } catch (final IllegalArgumentException e) {
            throw bad(
                    field + ItemJson.BASE64 + " is not Base64: use only letters, digits, + and /, without line breaks");
        }
    }

    private Instant timeOf(final String text) throws IOException {
        try {
            return OffsetDateTime.parse(text.replaceFirst("(?<=^[0-9-]{10}) ", "T"), TIME)
                    .toInstant();
        } catch (final DateTimeParseException e) {
            throw bad("expires is " + shown(text) + ": write a time with its zone, like 2031-05-06T07:08:09Z");
        }
    }

    private static String shown(final @Nullable String text) {
        return KeyText.withItsEnd(String.valueOf(text).getBytes(StandardCharsets.UTF_8));
    }

    private IOException bad(final String problem) {
        return new IOException(name + ", line " + lines.number() + ": " + problem);
    }
}
