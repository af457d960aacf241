package io.quorate.load.internal.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.target.ServerSpace;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RoomTest {
    @Test
    void shouldLetOnlyBuffersIntoTheMarginWhenTheServerFills() {
        final Room.Reading reading = new Room(1).add(new ServerSpace("a", 1_600, 1, 1), 0, 0);
        assertTrue(reading.fits(1_500, 50));
        assertFalse(reading.fits(1_500, 51));
        assertFalse(reading.fits(1_501, 0));
    }

    @Test
    void shouldCountOnlyTheOthersWhenTheFullestServerIsSilent() {
        final Room room = new Room(1);
        room.add(new ServerSpace("tight", 1_000, 1, 1), 0, 0);
        final Room.Reading wide = room.add(new ServerSpace("wide", 9_000, 1, 1), 600, 1);

        assertEquals(9_000, room.after(0));
        assertEquals(wide, room.firstToFill(1));
        assertEquals(List.of(), room.silent(1));
        assertEquals(List.of("tight"), room.silent(Room.LONGEST_SILENCE.toNanos() + 1));
    }

    @Test
    void shouldLeaveLessToInsertsWhenClientsHaveConnected() {
        final Room room = new Room(1);
        room.add(new ServerSpace("a", 16_000, 1, 1), 0, 0);
        room.add(new ServerSpace("a", 1_600, 1, 1), 0, 1);
        room.restart();
        assertEquals(1_500, room.firstToFill(1).fullAtBytes());
    }

    @Test
    void shouldCountNoWriteTwiceWhenAReadingShowsItEarly() {
        final Room room = new Room(2);
        assertEquals(750, room.add(new ServerSpace("a", 1_600, 1, 1), 0, 0).fullAtBytes());
        assertEquals(750, room.add(new ServerSpace("a", 1_000, 1, 1), 0, 1).fullAtBytes());
    }
}
