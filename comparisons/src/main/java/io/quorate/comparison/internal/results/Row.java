package io.quorate.comparison.internal.results;

import com.google.gson.Gson;
import io.quorate.comparison.internal.rounds.Spread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A JSON object of {@link Results}, or of a run folder. A missing member is an {@link IllegalArgumentException}. */
public final class Row {

    private final Map<?, ?> fields;

    private Row(final Object object) {
        if (!(object instanceof Map<?, ?> map)) {
            throw new IllegalArgumentException("these are no results: there is " + object);
        }
        this.fields = map;
    }

    /**
     * {@return the object in a text}
     *
     * @param json the text
     */
    public static Row parse(final String json) {
        return new Row(new Gson().fromJson(json, Object.class));
    }

    /**
     * {@return the object in a file}
     *
     * @param file with JSON
     */
    public static Row read(final Path file) throws IOException {
        return parse(Files.readString(file));
    }

    /** {@return whether there is a member} */
    public boolean has(final String name) {
        return fields.containsKey(name);
    }

    /** {@return a member as text} */
    public String text(final String name) {
        return field(name).toString();
    }

    /** {@return a member that is a number} */
    public double number(final String name) {
        return (Double) field(name);
    }

    /** {@return whether a member is true} */
    public boolean flag(final String name) {
        return (Boolean) field(name);
    }

    /** {@return a member that is an object} */
    public Row row(final String name) {
        return new Row(field(name));
    }

    /** {@return the objects of a list; none if it is missing} */
    public List<Row> rows(final String name) {
        return has(name) ? ((List<?>) field(name)).stream().map(Row::new).toList() : List.of();
    }

    /** {@return the elements of a list, as text} */
    public List<String> texts(final String name) {
        return ((List<?>) field(name)).stream().map(Object::toString).toList();
    }

    /** {@return all members, which the caller must not change} */
    public Map<?, ?> members() {
        return fields;
    }

    /** {@return a number of each object in the list {@code samples}} */
    public double[] samples(final String name) {
        return rows("samples").stream()
                .mapToDouble(sample -> sample.number(name))
                .toArray();
    }

    /**
     * {@return median and range of {@link #samples}}
     *
     * @param divisor of each sample
     */
    public Spread spread(final String name, final double divisor) {
        final Spread spread = Spread.of(samples(name));
        return new Spread(spread.median() / divisor, spread.min() / divisor, spread.max() / divisor);
    }

    private Object field(final String name) {
        final Object value = fields.get(name);
        if (value == null) {
            throw new IllegalArgumentException("these are no results: " + name + " is missing in " + fields);
        }
        return value;
    }
}
