package io.quorate.transport.redis.internal;

import io.quorate.ring.internal.AtomicNames;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Which records a scan of a server is for. */
enum RecordNames {
    ALL,
    /** Values and tombstones of plain keys. */
    PLAIN,
    /** Promises and states of atomic keys. */
    ATOMIC,
    /** States of atomic keys. */
    STATES;

    /** Whether a name that matches the pattern is meant. A short prefix, such as {@code q}, matches the marker's keys too. */
    boolean includes(final byte[] name) {
        return !(this == PLAIN && AtomicNames.isReserved(name, 0, name.length))
                && !Script.MARKER_KEYS.contains(new String(name, StandardCharsets.ISO_8859_1));
    }

    /** The pattern for {@code SCAN}. */
    byte[] pattern(final byte[] keyPrefix) {
        final ByteArrayOutputStream pattern = new ByteArrayOutputStream();
        for (final byte one : keyPrefix) {
            pattern.write('\\');
            pattern.write(one);
        }
        pattern.write('*');
        if (this == ATOMIC || this == STATES) {
            final byte[] state = AtomicNames.stateOf(new byte[0]);
            final byte[] promise = AtomicNames.promiseOf(new byte[0]);
            for (int i = 0; i < state.length; i++) {
                pattern.write('[');
                pattern.write(state[i]);
                pattern.write(this == ATOMIC ? promise[i] : state[i]);
                pattern.write(']');
            }
        }
        return pattern.toByteArray();
    }
}
