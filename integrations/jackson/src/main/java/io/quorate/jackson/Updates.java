package io.quorate.jackson;

import io.quorate.call.internal.CheckingCodec.Encoded;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Makes the JSON of an update: the new value, with what its class has not read of the stored one. */
final class Updates<V> {

    private final Mapping<V> mapping;
    private final StoredClasses classes;
    private final RoundTrip<V> roundTrip;

    Updates(final Mapping<V> mapping, final StoredClasses classes, final RoundTrip<V> roundTrip) {
        this.mapping = mapping;
        this.classes = classes;
        this.roundTrip = roundTrip;
    }

    /** {@code next} is {@code value} as a put would store it. Throws an {@link UnsafeUpdateException} if something stored could be lost or misplaced. */
    Encoded<V> merged(final byte[] stored, final V value, final Encoded<V> next) throws IOException {
        // The function may have changed the object that it was given.
        final V before = mapping.read(stored);
        final byte[] understood;
        try {
            understood = mapping.write(before);
        } catch (final IOException | RuntimeException e) {
            // A derived getter may fail until the update has filled a new property.
            final Object result = Json.parse(mapping.layoutOf(value));
            if (!new Reading(classes, result, result).isWhole(Json.parse(stored), result)) {
                throw e;
            }
            return next;
        }
        if (Arrays.equals(understood, stored)) {
            return next;
        }
        if (Arrays.equals(understood, next.bytes())) {
            return new Encoded<>(stored, before);
        }
        final Mapping.Layout layout = mapping.layoutOf(before);
        final Object base = Json.parse(layout);
        final Object storedTree = Json.parse(stored);
        final Reading reading =
                new Reading(classes, base, Arrays.equals(understood, layout.json()) ? base : Json.parse(understood));
        // What the class does not know may refer to an object that the update removes, or numbers anew.
        if (layout.hasObjectIds() || mapping.layoutOf(value).hasObjectIds()) {
            // A set that has another order gives its objects each other's numbers.
            if (!reading.isWhole(storedTree, base) && !Json.leavesOf(storedTree).equals(Json.leavesOf(base))) {
                throw new UnsafeUpdateException(
                        List.of(), "has object IDs, and is stored with more than its class reads");
            }
            return next;
        }
        final Object nextTree = Json.parse(next.bytes());
        // A default may depend on a property that has changed. Only then is it written.
        for (final boolean writesDefaults : List.of(false, true)) {
            final byte[] merged = Json.write(
                    new UpdateMerge(classes, reading, before, writesDefaults).of(storedTree, base, nextTree));
            final V back = mapping.read(merged);
            if (roundTrip.lossOf(value, next.bytes(), back) == null) {
                return new Encoded<>(merged, back);
            }
        }
        throw new UnsafeUpdateException(
                List.of(), "would be read differently beside the stored properties that the update keeps");
    }
}
