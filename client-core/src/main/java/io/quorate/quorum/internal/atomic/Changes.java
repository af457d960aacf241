package io.quorate.quorum.internal.atomic;

import io.quorate.error.ErrorDetails;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** What the operations on atomic keys do to the value that they find. */
public final class Changes {

    public static final Change DELETE =
            as(Change.Kind.UPDATING, (Deleting) present -> present == null ? null : Change.Edit.DELETE);

    public static final Change GET = as(Change.Kind.GET, present -> null);

    /**
     * Its verdict has a lineage that tells the fate of earlier attempts. It is a round, not a get: only a state that is
     * chosen after the attempts ends their chances.
     */
    public static final Change SETTLE = as(Change.Kind.SETTLING, present -> null);

    private record OfKind(Kind kind, Change change) implements Change {
        @Override
        public @Nullable Edit editOf(final @Nullable Entry present) {
            return change.editOf(present);
        }

        @Override
        public String name() {
            return kind == Kind.UPDATING ? change.name() : Change.super.name();
        }
    }

    /** Saves the most frequent changes a wrapper. */
    private interface Creating extends Change {
        @Override
        default Kind kind() {
            return Kind.CREATING;
        }
    }

    private record BlindSet(Edit edit) implements Change {

        @Override
        public Kind kind() {
            return Kind.BLIND;
        }

        @Override
        public Edit editOf(final @Nullable Entry present) {
            return edit;
        }
    }

    private interface Deleting extends Change {
        @Override
        default String name() {
            return "delete";
        }
    }

    private interface Incrementing extends Creating {
        @Override
        default String name() {
            return "increment";
        }
    }

    /** A change that runs the function of an update. */
    public interface Updating extends Change {
        @Override
        default String name() {
            return "update";
        }
    }

    private Changes() {}

    public static Change as(final Change.Kind kind, final Change change) {
        return new OfKind(kind, change);
    }

    public static Change put(final byte[] value, final Ttl ttl) {
        return (Creating) present -> new Change.Edit(value, ttl.ofPut(present), ttl.notBeforeMs());
    }

    /** An initial TTL depends on the value before. */
    public static Change set(final byte[] value, final Ttl ttl) {
        return ttl.isInitial()
                ? as(Change.Kind.REPEATABLE, put(value, ttl))
                : new BlindSet(new Change.Edit(value, ttl.ms(), ttl.notBeforeMs()));
    }

    public static Change ifAbsent(final Change change) {
        return as(Change.Kind.CLAIMING, present -> present == null ? change.editOf(null) : null);
    }

    public static Change ifVersion(final Version expected, final Change change) {
        Objects.requireNonNull(expected, "expected is null, as the version of an absent value is: use putIfAbsent");
        final Change guarded =
                present -> present != null && present.version().equals(expected) ? change.editOf(present) : null;
        return change == DELETE ? (Deleting) guarded::editOf : guarded;
    }

    public static Change ifValue(final byte[] expected, final Change change) {
        return present -> present != null && Arrays.equals(present.value(), expected) ? change.editOf(present) : null;
    }

    /** Frees the key if it has this value, which must name its owner. Also ends the chances of that owner's writes in doubt. */
    public static Change release(final byte[] value) {
        return as(Change.Kind.RELEASING, ifValue(value, DELETE));
    }

    /** {@code check} returns the error of a value that must not be written. */
    public static Change update(
            final UnaryOperator<byte @Nullable []> function,
            final Ttl ttl,
            final Function<byte[], @Nullable QuorateException> check) {
        return (Updating) present -> {
            final byte[] value =
                    function.apply(present == null ? null : present.value().clone());
            if (value == null) {
                return DELETE.editOf(present);
            }
            final QuorateException invalid = check.apply(value);
            if (invalid != null) {
                throw invalid;
            }
            return new Change.Edit(value.clone(), ttl.ofUpdate(present), ttl.notBeforeMs());
        };
    }

    public static Change increment(final long delta, final Ttl ttl) {
        return (Incrementing) present -> {
            final long before = present == null ? 0 : numberOf(present.value());
            final long after;
            try {
                after = Math.addExact(before, delta);
            } catch (final ArithmeticException e) {
                throw new ValidationException(
                        "adding " + delta + " would take the counter beyond 64 bits: put a smaller number first",
                        new ErrorDetails(Outcome.NOT_APPLIED, null, false, List.of(), e));
            }
            return new Change.Edit(
                    Long.toString(after).getBytes(StandardCharsets.US_ASCII), ttl.ofUpdate(present), ttl.notBeforeMs());
        };
    }

    @SuppressWarnings("UnusedException") // its message would show the value
    public static long numberOf(final byte[] value) {
        try {
            return Long.parseLong(new String(value, StandardCharsets.US_ASCII));
        } catch (final NumberFormatException e) {
            throw new ValidationException(
                    "the key's value of " + value.length
                            + " bytes is no whole number of 64 bits: put one, or use another key for the counter",
                    ErrorDetails.PERMANENT);
        }
    }
}
