package io.quorate.jackson;

import io.quorate.Codec;
import io.quorate.error.ErrorDetails;
import io.quorate.error.Outcome;
import io.quorate.error.RedactedException;
import io.quorate.error.ValidationException;
import io.quorate.jackson.Comparison.Difference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The codec behind {@link JacksonCodec} and {@link Jackson3Codec}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class JsonCodec<V> implements Codec<V> {

    private static final String UPDATE_ADVICE =
            ": update it with a class that knows all stored properties, or put the whole value to drop them";

    private final Mapping<V> mapping;
    private final StoredClasses classes;
    private final RoundTrip<V> roundTrip;

    JsonCodec(final Mapping<V> mapping) {
        this.mapping = mapping;
        this.classes = new StoredClasses(mapping);
        this.roundTrip = new RoundTrip<>(mapping, classes);
    }

    @Override
    public byte[] encode(final V value) {
        Objects.requireNonNull(value, "value");
        final byte[] json;
        try {
            json = mapping.write(value);
        } catch (final IOException | RuntimeException e) {
            throw refusal(
                    value, subjectOf(e) + " cannot be written as JSON: give its class getters or a serializer", e);
        }
        final Difference loss;
        try {
            loss = roundTrip.lossOf(value, json, read(json));
        } catch (final IOException | RuntimeException e) {
            throw refusal(value, whyUnreadable(value, e), e);
        }
        if (loss != null) {
            throw refusal(value, subjectOf(loss.path()) + " " + loss.problem(), null);
        }
        return json;
    }

    @Override
    public V decode(final byte[] bytes) {
        try {
            return read(bytes);
        } catch (final IOException | RuntimeException e) {
            throw RedactedException.of("the JSON does not fit the class, since " + subjectOf(e) + " cannot be read", e);
        }
    }

    @Override
    public byte[] encodeUpdate(final byte[] stored, final V value) {
        final byte[] json = encode(value);
        final byte[] merged;
        try {
            merged = withSkipped(stored, json);
            if (merged == json || roundTrip.lossOf(value, json, read(merged)) == null) {
                return merged;
            }
        } catch (final UnknownPlaceException e) {
            final List<String> path =
                    e.names().stream().filter(classes::isProperty).toList();
            throw refusal(value, subjectOf(path) + " " + e.getMessage() + UPDATE_ADVICE, null);
        } catch (final IOException | RuntimeException e) {
            throw refusal(value, subjectOf(e) + " cannot be merged with the stored value" + UPDATE_ADVICE, e);
        }
        throw refusal(value, "the stored properties that its class skips would change it" + UPDATE_ADVICE, null);
    }

    private byte[] withSkipped(final byte[] stored, final byte[] json) throws IOException {
        // The function may have changed the object that it was given.
        final byte[] understood = mapping.write(read(stored));
        if (Arrays.equals(understood, stored)) {
            return json;
        }
        final Object base = Json.parse(understood);
        final Object kept =
                new SkippedProperties(Json.parse(stored), base, probe -> readsAlike(understood, probe)).addedToBase();
        return kept.equals(base) ? json : Json.write(UpdateMerge.of(base, kept, Json.parse(json)));
    }

    private boolean readsAlike(final byte[] json, final byte[] other) throws IOException {
        final V value = read(json);
        try {
            return roundTrip.lossOf(value, mapping.write(value), read(other)) == null;
        } catch (final IOException | RuntimeException e) {
            return false;
        }
    }

    private V read(final byte[] json) throws IOException {
        return Objects.requireNonNull(mapping.read(json), "the JSON is null");
    }

    private String whyUnreadable(final V value, final Exception error) {
        final List<Class<?>> owners = new ArrayList<>(List.of(value.getClass()));
        mapping.pathOf(error).forEach(step -> owners.add(classOf(step)));
        final Optional<Class<?>> kotlin = owners.stream()
                .filter(type -> classes.get(type).lacksKotlinModule())
                .findFirst();
        if (kotlin.isPresent()) {
            return KotlinSupport.adviceFor(kotlin.get());
        }
        final Throwable cause = Objects.requireNonNullElse(error.getCause(), error);
        return subjectOf(error)
                + (cause.getClass().getSimpleName().equals("StreamConstraintsException")
                        ? " is longer or deeper than Jackson reads: shorten it, or raise the StreamReadConstraints of a mapper of your own"
                        : " cannot be read back: give its class a constructor that Jackson can call with the written properties, or mark a derived property @JsonIgnore");
    }

    private static Class<?> classOf(final Mapping.Step step) {
        final Object from = Objects.requireNonNullElse(step.from(), Object.class);
        return from instanceof Class<?> type ? type : from.getClass();
    }

    private String subjectOf(final Exception error) {
        final List<String> path = new ArrayList<>();
        for (final Mapping.Step step : mapping.pathOf(error)) {
            if (step.name() != null && classes.get(classOf(step)).hasProperty(step.name())) {
                path.add(step.name());
            }
        }
        return subjectOf(path);
    }

    private static String subjectOf(final List<String> path) {
        return path.isEmpty() ? "it" : "its property \"" + String.join(".", path) + '"';
    }

    private static ValidationException refusal(
            final Object value, final String reason, final @Nullable Exception cause) {
        return new ValidationException(
                "a value of " + value.getClass().getName() + " was not stored, because " + reason,
                new ErrorDetails(
                        Outcome.NOT_APPLIED,
                        null,
                        false,
                        List.of(),
                        cause == null ? null : RedactedException.of(cause)));
    }
}
