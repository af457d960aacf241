package io.quorate.load.internal.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LossesTest {
    @Test
    void shouldCountEachAcknowledgedWriteOnceWhenItsKeyIsReadOften() {
        final Losses losses = new Losses(3);
        final long first = NewestWrites.pack(10, NewestWrites.ACKNOWLEDGED);

        losses.add(0, first, true);
        losses.add(0, first, true);
        losses.add(0, NewestWrites.pack(20, NewestWrites.DELETED), false);
        losses.add(0, first, false);
        losses.add(1, first, false);
        losses.add(2, NewestWrites.pack(10, NewestWrites.READ), false);

        assertEquals(new LostWrites(1, 2, 0), losses.sum());
    }
}
