package io.quorate.cli.internal.restore;

import io.quorate.node.RingPlace;

/** The order in which a store lists its keys. Positions are compared as unsigned bytes. */
enum Order {
    /** By token, then by key. */
    RING,
    /** By key, as nodes of the first release do. */
    KEYS;

    byte[] positionOf(final long token, final byte[] key) {
        return this == RING ? RingPlace.of(token, key, key.length) : key;
    }
}
