package io.quorate.transport;

/** What a {@link Transport} says about its connections, so that a client can check them against its URL. */
public enum Encryption {
    /** Every connection uses TLS. */
    TLS,

    /** Connections cross the network in plaintext. */
    NONE,

    /** The transport does not say. */
    UNKNOWN
}
