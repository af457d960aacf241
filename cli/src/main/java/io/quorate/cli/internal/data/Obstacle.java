package io.quorate.cli.internal.data;

import java.util.Locale;

/** Why a key cannot be imported as it is. */
final class Obstacle extends Exception {
    private static final long serialVersionUID = 1L;

    /** The values of {@code --skip}. */
    enum Kind {
        TYPE,
        SIZE,
        BINARY,
        EXPIRY,
        RESERVED,
        NAME;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Kind kind;

    Obstacle(final Kind kind, final String problem) {
        // A source may have millions.
        super(problem, null, false, false);
        this.kind = kind;
    }

    Kind kind() {
        return kind;
    }
}
