package io.quorate.jackson;

import java.util.List;

/** An update could lose or misplace something that is stored. The message is a predicate of the property that holds it. */
@SuppressWarnings("serial") // never leaves the codec
final class UnsafeUpdateException extends RuntimeException {

    private final List<String> path;

    UnsafeUpdateException(final List<String> path, final String problem) {
        super(problem);
        this.path = List.copyOf(path);
    }

    /** The names of the properties on the way to it. The keys of maps are left out, since they are users' data. */
    List<String> path() {
        return path;
    }
}
