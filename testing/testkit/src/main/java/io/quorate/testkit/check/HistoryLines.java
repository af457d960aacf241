package io.quorate.testkit.check;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.Strictness;
import com.google.gson.ToNumberPolicy;
import com.google.gson.reflect.TypeToken;
import io.quorate.version.Version;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads histories as JSON lines, for other checkers and tools.
 *
 * <p>Each line is one operation, an object with these members, in this order:
 *
 * <table>
 *   <caption>Members of a line</caption>
 *   <tr><th>name</th><th>value</th></tr>
 *   <tr><td>{@code client}</td><td>number: who called</td></tr>
 *   <tr><td>{@code key}</td><td>string</td></tr>
 *   <tr><td>{@code operation}</td><td>{@code "get"}, {@code "put"} or {@code "delete"}</td></tr>
 *   <tr><td>{@code value}</td><td>string: what a put wrote, or a get found; null for absent, and for a delete</td></tr>
 *   <tr><td>{@code version}</td><td>string as {@link Version#toString()} writes it, or null: the write's own, or the one found; of an
 *       absent key that was deleted the tombstone's</td></tr>
 *   <tr><td>{@code invocation}</td><td>number: nanoseconds of the history's clock</td></tr>
 *   <tr><td>{@code response}</td><td>number, or null for one that has not returned</td></tr>
 *   <tr><td>{@code outcome}</td><td>{@code "ok"}, {@code "failed"} (a get: no answer; a write: not applied, and never will be) or
 *       {@code "indeterminate"} (a write: may take effect at any time, or never)</td></tr>
 * </table>
 *
 * <p>Times are whole numbers of 64 bits, more than a double holds. The characters that JSON does not allow, and halves of surrogate pairs,
 * are written as escapes, so that every history survives any encoding that knows Unicode. Values are written: take care of histories with
 * real data.
 *
 * <p><b>Threads.</b> Stateless. <b>Errors.</b> A line that is not as above (another name, twice the same, one missing, other types) is
 * refused with an {@link IllegalArgumentException} that names the line; members may stand in any order, with white space between them.
 */
public final class HistoryLines {

    private static final Gson JSON = new GsonBuilder()
            .disableHtmlEscaping()
            .serializeNulls()
            .setStrictness(Strictness.STRICT)
            .setObjectToNumberStrategy(ToNumberPolicy.LONG_OR_DOUBLE)
            .create();

    private static final Pattern HALF_PAIR = Pattern.compile("\\p{Cs}");

    private HistoryLines() {}

    /**
     * Writes a history.
     *
     * @param history what to write
     * @param out where to; not closed
     * @throws IOException if that fails
     */
    public static void write(final History history, final Appendable out) throws IOException {
        for (final Operation operation : history.operations()) {
            write(operation, out);
        }
    }

    /**
     * Writes one operation, and ends the line.
     *
     * @param operation what to write
     * @param out where to; not closed
     * @throws IOException if that fails
     */
    public static void write(final Operation operation, final Appendable out) throws IOException {
        final Version version = operation.version();
        final Map<String, @Nullable Object> members = new LinkedHashMap<>();
        members.put("client", operation.client());
        members.put("key", operation.key());
        members.put("operation", name(operation.kind()));
        members.put("value", operation.value());
        members.put("version", version == null ? null : version.toString());
        members.put("invocation", operation.invokedNs());
        members.put("response", operation.returnedNs() == Operation.NEVER ? null : operation.returnedNs());
        members.put("outcome", name(operation.end()));
        out.append(HALF_PAIR
                        .matcher(JSON.toJson(members))
                        .replaceAll(half ->
                                String.format("\\\\u%04x", (int) half.group().charAt(0))))
                .append('\n');
    }

    /**
     * Reads a history.
     *
     * @param in lines; empty ones are skipped; not closed
     * @return the history, in the order of the lines
     * @throws IOException if reading fails
     * @throws IllegalArgumentException if a line is not an operation
     */
    public static History read(final BufferedReader in) throws IOException {
        final History history = new History();
        int number = 1;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (!line.isBlank()) {
                try {
                    history.add(operation(members(line)));
                } catch (final IllegalArgumentException e) {
                    throw new IllegalArgumentException("line " + number + " is no operation: " + e.getMessage(), e);
                }
            }
            number++;
        }
        return history;
    }

    private static Map<String, @Nullable Object> members(final String line) {
        try {
            final Map<String, @Nullable Object> members = JSON.fromJson(line, new TypeToken<>() {});
            return members == null ? Map.of() : members;
        } catch (final JsonParseException e) {
            throw new IllegalArgumentException("it must be a JSON object that has each member once", e);
        }
    }

    private static Operation operation(final Map<String, @Nullable Object> members) {
        final String version = take(members, "version", String.class);
        final Long response = take(members, "response", Long.class);
        final Operation operation = new Operation(
                Math.toIntExact(require(members, "client", Long.class)),
                require(members, "key", String.class),
                constant(Operation.Kind.values(), require(members, "operation", String.class)),
                take(members, "value", String.class),
                version == null ? null : Version.parse(version),
                require(members, "invocation", Long.class),
                response == null ? Operation.NEVER : response,
                constant(Operation.End.values(), require(members, "outcome", String.class)));
        if (!members.isEmpty()) {
            throw new IllegalArgumentException("unknown members " + members.keySet());
        }
        return operation;
    }

    private static <T> T require(final Map<String, @Nullable Object> members, final String name, final Class<T> type) {
        final T value = take(members, name, type);
        if (value == null) {
            throw new IllegalArgumentException(name + " is null");
        }
        return value;
    }

    private static <T> @Nullable T take(
            final Map<String, @Nullable Object> members, final String name, final Class<T> type) {
        if (!members.containsKey(name)) {
            throw new IllegalArgumentException("no member " + name);
        }
        final Object value = members.remove(name);
        if (value != null && !type.isInstance(value)) {
            throw new IllegalArgumentException(
                    name + "=" + value + " is no " + (type == Long.class ? "whole number" : "string"));
        }
        return type.cast(value);
    }

    private static <E extends Enum<E>> E constant(final E[] all, final String name) {
        for (final E one : all) {
            if (name(one).equals(name)) {
                return one;
            }
        }
        throw new IllegalArgumentException("\"" + name + "\" is not one of " + List.of(all));
    }

    private static String name(final Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
