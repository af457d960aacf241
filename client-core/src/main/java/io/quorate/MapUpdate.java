package io.quorate;

import io.quorate.call.internal.CallFuture;
import io.quorate.call.internal.CheckingCodec.Encoded;
import io.quorate.error.ErrorDetails;
import io.quorate.error.Outcome;
import io.quorate.error.UndecodableValueException;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.validation.internal.KeyText;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One update of a typed value.
 *
 * @param <V> the values
 */
final class MapUpdate<V> implements AtomicCalls.Plan {

    private final MapFormat<V> format;
    private final String key;
    private final Predicate<@Nullable V> condition;
    private final UnaryOperator<@Nullable V> function;
    private volatile @Nullable Encoded<V> last;

    MapUpdate(final MapFormat<V> format, final String key, final UnaryOperator<@Nullable V> function) {
        this(format, key, value -> true, function);
    }

    MapUpdate(
            final MapFormat<V> format,
            final String key,
            final Predicate<@Nullable V> condition,
            final UnaryOperator<@Nullable V> function) {
        this.format = format;
        this.key = key;
        this.condition = Objects.requireNonNull(condition, "condition");
        this.function = Objects.requireNonNull(function, "function");
    }

    CallFuture<AtomicResult> start(final AtomicCalls calls) {
        return calls.updateTyped(format.key(key), this);
    }

    @Override
    public @Nullable UnaryOperator<byte @Nullable []> functionFor(final @Nullable Entry present) {
        // A codec may keep the array that it decodes, and the function may then change it.
        final V value = present == null
                ? null
                : format.decode(key, present.value().clone(), present.version()).orElse(null);
        if (!condition.test(value)) {
            return null;
        }
        return stored -> {
            final V next = function.apply(value);
            if (next == null) {
                return null;
            }
            final Encoded<V> encoded = format.encodeUpdate(key, stored, next);
            last = encoded;
            return encoded.bytes();
        };
    }

    /** The function may have run again after the attempt that was applied. */
    Optional<V> valueOf(final AtomicResult result) {
        final Encoded<V> encoded = last;
        if (encoded != null && Arrays.equals(encoded.bytes(), result.value().bytes())) {
            return Optional.of(encoded.decoded());
        }
        try {
            return format.decode(key, result.value());
        } catch (final UndecodableValueException e) {
            // Only an inconsistent codec fails here: it decoded the same bytes before the write.
            throw new UndecodableValueException(
                    "the update of key \"" + KeyText.of(format.key(key))
                            + "\" was applied, but then its codec failed: do not repeat it",
                    e.key(),
                    new ErrorDetails(Outcome.INDETERMINATE, result.value().version(), false, List.of(), e.getCause()));
        }
    }
}
