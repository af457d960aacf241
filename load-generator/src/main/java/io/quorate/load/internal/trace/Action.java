package io.quorate.load.internal.trace;

/** What is sent for an operation of a trace. */
public enum Action {
    /** Reads a key. */
    GET,
    /** Writes a value. */
    PUT,
    /** Removes a key. */
    DELETE,
    /** Reads several keys at once. */
    MGET;

    /** {@return whether it only reads} */
    public boolean isRead() {
        return this == GET || this == MGET;
    }
}
