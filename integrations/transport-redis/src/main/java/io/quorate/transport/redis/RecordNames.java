package io.quorate.transport.redis;

import io.quorate.ring.AtomicNames;
import java.io.ByteArrayOutputStream;

/** Which records a scan of a server is for. */
enum RecordNames {
    ALL,
    /** Promises and states of atomic keys. */
    ATOMIC,
    /** States of atomic keys. */
    STATES;

    /** The pattern for {@code SCAN}. */
    byte[] pattern(final byte[] keyPrefix) {
        final ByteArrayOutputStream pattern = new ByteArrayOutputStream();
        for (final byte one : keyPrefix) {
            pattern.write('\\');
            pattern.write(one);
        }
        pattern.write('*');
        if (this != ALL) {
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
