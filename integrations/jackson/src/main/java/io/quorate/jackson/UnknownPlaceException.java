package io.quorate.jackson;

import java.util.List;

/** An update cannot tell where skipped properties belong. The message is a predicate of the property that holds them. */
@SuppressWarnings("serial") // never leaves the codec
final class UnknownPlaceException extends RuntimeException {

    private final List<String> names;

    UnknownPlaceException(final List<String> names, final String problem) {
        super(problem);
        this.names = List.copyOf(names);
    }

    /** Those of the properties, and the keys of the maps, on the way to the place. */
    List<String> names() {
        return names;
    }
}
