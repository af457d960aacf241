package io.quorate.jackson;

import io.quorate.Codec;
import io.quorate.call.internal.CheckingCodec;
import io.quorate.error.ErrorDetails;
import io.quorate.error.Outcome;
import io.quorate.error.RedactedException;
import io.quorate.error.ValidationException;
import io.quorate.jackson.Comparison.Difference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The codec behind {@link JacksonCodec} and {@link Jackson3Codec}.
 *
 * <p>It catches every exception, since code in Kotlin throws checked ones without declaring them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class JsonCodec<V> implements Codec<V>, CheckingCodec<V> {

    private static final String UPDATE_ADVICE =
            ": update it with a class that knows all that is stored, or give the class @JsonAnySetter with @JsonAnyGetter to carry"
                    + " unknown properties along, or @JsonIgnoreProperties(\"name\") to let one go";

    private final Mapping<V> mapping;
    private final StoredClasses classes;
    private final RoundTrip<V> roundTrip;
    private final Updates<V> updates;

    JsonCodec(final Mapping<V> mapping) {
        this.mapping = mapping;
        this.classes = new StoredClasses(mapping);
        this.roundTrip = new RoundTrip<>(mapping, classes);
        this.updates = new Updates<>(mapping, classes, roundTrip);
    }

    @Override
    public byte[] encode(final V value) {
        return checked(value).bytes();
    }

    private Encoded<V> checked(final V value) {
        Objects.requireNonNull(value, "value");
        final byte[] json;
        try {
            json = mapping.write(value);
        } catch (final Exception e) {
            throw refusal(
                    value, subjectOf(e) + " cannot be written as JSON: give its class getters or a serializer", e);
        }
        final V back;
        final Difference loss;
        try {
            back = mapping.read(json);
            loss = roundTrip.lossOf(value, json, back);
        } catch (final Exception e) {
            throw refusal(value, whyUnreadable(value, e), e);
        }
        if (loss != null) {
            throw refusal(value, subjectOf(loss.path()) + " " + loss.problem(), null);
        }
        return new Encoded<>(json, back);
    }

    @Override
    public V decode(final byte[] bytes) {
        try {
            return mapping.read(bytes);
        } catch (final Exception e) {
            throw RedactedException.of("the JSON does not fit the class, since " + subjectOf(e) + " cannot be read", e);
        }
    }

    @Override
    public byte[] encodeUpdate(final byte[] stored, final V value) {
        return encodeChecked(stored, value).bytes();
    }

    @Override
    public Encoded<V> encodeChecked(final byte @Nullable [] stored, final V value) {
        final Encoded<V> next = checked(value);
        try {
            return stored == null ? next : updates.merged(stored, value, next);
        } catch (final UnsafeUpdateException e) {
            throw refusal(value, subjectOf(e.path()) + " " + e.getMessage() + UPDATE_ADVICE, null);
        } catch (final Exception e) {
            throw refusal(value, subjectOf(e) + " cannot be merged with the stored value" + UPDATE_ADVICE, e);
        }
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
