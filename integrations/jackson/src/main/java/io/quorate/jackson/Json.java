package io.quorate.jackson;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** JSON as a tree of {@link Fields}, lists, strings and {@link Literal}s. Jackson's own trees do not keep the text of a number. */
final class Json {

    static final Literal NULL = new Literal("null");
    private static final JsonFactory FACTORY = lenientFactory();

    private Json() {}

    /** An object. */
    @SuppressWarnings("serial") // never serialized
    static final class Fields extends LinkedHashMap<String, Object> {
        private final @Nullable Object owner;

        Fields(final @Nullable Object owner) {
            this.owner = owner;
        }

        /** What it was written from, if that is known. */
        @Nullable
        Object owner() {
            return owner;
        }

        Fields inOrderOf(final Fields other) {
            final Fields ordered = new Fields(owner);
            ordered.putAll(other);
            ordered.keySet().retainAll(keySet());
            ordered.putAll(this);
            return ordered;
        }
    }

    /** A number, a truth value or null, as it is written. */
    record Literal(String text) {
        /** The same for all ways to write a number. */
        Object value() {
            try {
                return Character.isLetter(text.charAt(0)) ? this : new BigDecimal(text).stripTrailingZeros();
            } catch (final NumberFormatException | ArithmeticException e) {
                return this;
            }
        }
    }

    /** A value and the names above it. Places in lists are left out, so that the order of a set does not count. */
    record Leaf(@Nullable Leaf parent, Object value) {}

    /** It parses only what a user's mapper has read or written, so that mapper's rules and limits have been applied. */
    private static JsonFactory lenientFactory() {
        final JsonFactoryBuilder builder = new JsonFactoryBuilder()
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNumberLength(Integer.MAX_VALUE)
                        .maxStringLength(Integer.MAX_VALUE)
                        .build());
        for (final JsonReadFeature feature : JsonReadFeature.values()) {
            builder.enable(feature);
        }
        return builder.build();
    }

    static Object parse(final byte[] json) throws IOException {
        return parse(new Mapping.Layout(json, Map.of(), false));
    }

    static Object parse(final Mapping.Layout layout) throws IOException {
        try (JsonParser in = FACTORY.createParser(layout.json())) {
            in.nextToken();
            return parse(in, layout.owners());
        }
    }

    private static Object parse(final JsonParser in, final Map<String, Object> owners) throws IOException {
        if (in.hasToken(JsonToken.START_OBJECT)) {
            final Fields fields = new Fields(
                    owners.isEmpty()
                            ? null
                            : owners.get(in.getParsingContext().pathAsPointer().toString()));
            for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
                in.nextToken();
                fields.put(name, parse(in, owners));
            }
            return fields;
        }
        if (in.hasToken(JsonToken.START_ARRAY)) {
            final List<Object> list = new ArrayList<>();
            while (in.nextToken() != JsonToken.END_ARRAY) {
                list.add(parse(in, owners));
            }
            return list;
        }
        return in.hasToken(JsonToken.VALUE_STRING) ? in.getText() : new Literal(in.getText());
    }

    static byte[] write(final Object tree) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator out = FACTORY.createGenerator(bytes)) {
            write(tree, out);
        }
        return bytes.toByteArray();
    }

    private static void write(final Object tree, final JsonGenerator out) throws IOException {
        if (tree instanceof Fields fields) {
            out.writeStartObject();
            for (final Map.Entry<String, Object> field : fields.entrySet()) {
                out.writeFieldName(field.getKey());
                write(field.getValue(), out);
            }
            out.writeEndObject();
        } else if (tree instanceof List<?> list) {
            out.writeStartArray();
            for (final Object element : list) {
                write(element, out);
            }
            out.writeEndArray();
        } else if (tree instanceof Literal literal) {
            out.writeRawValue(literal.text());
        } else {
            out.writeString((String) tree);
        }
    }

    static Collection<?> childrenOf(final Object tree) {
        return tree instanceof Fields fields ? fields.values() : tree instanceof List<?> list ? list : List.of();
    }

    /** A mapper may leave these out. */
    static boolean isEmpty(final @Nullable Object tree) {
        return tree == null
                || (isScalar(tree)
                        ? NULL.equals(tree) || "".equals(tree)
                        : childrenOf(tree).isEmpty());
    }

    /** The same for all ways to write a number. */
    static Object valueOf(final @Nullable Object tree) {
        return tree instanceof Literal literal ? literal.value() : Objects.requireNonNullElse(tree, NULL);
    }

    static boolean isScalar(final @Nullable Object tree) {
        return tree instanceof String || tree instanceof Literal;
    }

    /** How often each leaf occurs. Objects and lists are leaves too, so that empty ones count. */
    static Map<Leaf, Integer> leavesOf(final Object tree) {
        final Map<Leaf, Integer> leaves = new HashMap<>();
        count(tree, null, leaves);
        return leaves;
    }

    private static void count(final Object tree, final @Nullable Leaf parent, final Map<Leaf, Integer> leaves) {
        if (tree instanceof Fields fields) {
            leaves.merge(new Leaf(parent, Fields.class), 1, Integer::sum);
            fields.forEach((name, value) -> count(value, new Leaf(parent, name), leaves));
        } else if (tree instanceof List<?> list) {
            leaves.merge(new Leaf(parent, List.class), 1, Integer::sum);
            list.forEach(element -> count(element, parent, leaves));
        } else if (!NULL.equals(tree)) {
            leaves.merge(new Leaf(parent, valueOf(tree)), 1, Integer::sum);
        }
    }
}
