package io.quorate.load.internal.target;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class OwnWritersTest {
    @Test
    void shouldCallNobodyAStrangerWhenAFirstWriteIsInFlight() {
        final OwnWriters writers = new OwnWriters();
        final OwnWriters.Writer one = writers.add();
        final OwnWriters.Writer other = writers.add();
        one.wroteAs(1);
        assertTrue(one.isStranger(2));

        other.beginsWrite();
        assertFalse(one.isStranger(2));

        other.wroteAs(2);
        assertFalse(one.isStranger(2));
        assertTrue(one.isStranger(3));
    }
}
