package io.quorate.jackson;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Makes the JSON of an update: the new value, with all that its reader has not understood of the stored one. */
final class Updates<V> {

    private final Mapping<V> mapping;
    private final StoredClasses classes;
    private final RoundTrip<V> roundTrip;

    Updates(final Mapping<V> mapping, final StoredClasses classes, final RoundTrip<V> roundTrip) {
        this.mapping = mapping;
        this.classes = classes;
        this.roundTrip = roundTrip;
    }

    /** {@code json} is {@code value} as written. Throws an {@link UnknownPlaceException} if something stored would be lost or misplaced. */
    byte[] merged(final byte[] stored, final V value, final byte[] json) throws IOException {
        // The function may have changed the object that it was given.
        final V before = mapping.read(stored);
        final byte[] understood;
        try {
            understood = mapping.write(before);
        } catch (final IOException | RuntimeException e) {
            // A derived getter may fail until the update has filled a new property.
            if (skipsAnything(stored, json)) {
                throw e;
            }
            return json;
        }
        if (Arrays.equals(understood, stored)) {
            return json;
        }
        final Object base = Json.parse(understood);
        final FleetingNames fleeting =
                new FleetingNames(classes, base, Json.parse(mapping.write(mapping.read(stored))));
        final SkippedProperties skipped = skipped(stored, understood, base, fleeting);
        // Stored forms do not fit the new value if a class converts old values as it reads them.
        for (final SkippedProperties.Forms forms : SkippedProperties.Forms.values()) {
            final Object kept = skipped.addedToBase(forms);
            if (kept.equals(base)) {
                return json;
            }
            final UpdateMerge merge = new UpdateMerge(base, kept, fleeting);
            final byte[] merged = Json.write(merge.into(Json.parse(json)));
            if (isSame(value, json, merged)) {
                if (merge.undoFleetingChanges() && !isSame(value, json, Json.write(merge.result()))) {
                    throw new UnknownPlaceException(List.of(), UpdateMerge.PROBLEM);
                }
                return merged;
            }
        }
        throw new UnknownPlaceException(List.of(), "would be changed by the stored properties that its class skips");
    }

    private boolean skipsAnything(final byte[] stored, final byte[] json) throws IOException {
        final Object next = Json.parse(json);
        final Object kept = skipped(stored, json, next, new FleetingNames(classes, next, next))
                .addedToBase(SkippedProperties.Forms.OF_NUMBERS);
        return Json.countNames(kept) > Json.countNames(next);
    }

    private SkippedProperties skipped(
            final byte[] stored, final byte[] written, final Object base, final FleetingNames fleeting)
            throws IOException {
        final V value = mapping.read(written);
        final byte[] json = mapping.write(value);
        return new SkippedProperties(
                Json.parse(stored), base, probe -> isSame(value, json, probe), classes::isProperty, fleeting);
    }

    private boolean isSame(final V value, final byte[] json, final byte[] other) {
        try {
            return roundTrip.lossOf(value, json, mapping.read(other)) == null;
        } catch (final Exception e) {
            return false;
        }
    }
}
