package io.quorate.load.internal.workload;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The type of an operation. */
public enum OperationType {
    /** Reads a key. */
    GET,

    /** Writes a value. */
    PUT,

    /** Removes a key. */
    DELETE,

    /** Reads a key, and then writes a value to it: two requests, one operation. */
    RMW,
    /** Adds 1 to a counter if it has the number that the generator saw last: one conditional write. */
    CAS,
    /** Adds 1 to a counter. */
    INCREMENT,
    /** Reads several keys as one operation. */
    MGET,
    /** Tries to take a lock, and frees it if it has won. */
    LOCK,
    /** Adds 1 to a counter that expires, as a rate limit does. */
    LIMIT,
    /** Replaces a document atomically by its next revision. */
    UPDATE,
    /** Writes a new document if its key has none. */
    CREATE;

    /** How many types there are. */
    public static final int COUNT = 11;

    private final String label = name().toLowerCase(Locale.ROOT);

    /**
     * The type of a name.
     *
     * @param label as {@link #label} gives it
     * @return the type, null if none has that name
     */
    public static @Nullable OperationType of(final String label) {
        for (final OperationType type : values()) {
            if (type.label.equals(label)) {
                return type;
            }
        }
        return null;
    }

    /** {@return the name in options, tables and tags, for example {@code get}} */
    public String label() {
        return label;
    }

    /** {@return whether it writes a value of {@code --value-size}} */
    public boolean writesValue() {
        return this == PUT || this == RMW || this == UPDATE || this == CREATE;
    }

    /** {@return whether it works on a counter, whose key no other type uses} */
    public boolean isOnCounter() {
        return this == CAS || this == INCREMENT;
    }

    /** {@return whether it reads or writes the values of the load} A create has keys of its own. */
    public boolean isOnValue() {
        return !isOnCounter() && this != LOCK && this != LIMIT && this != CREATE;
    }
}
