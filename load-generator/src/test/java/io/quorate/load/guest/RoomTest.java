package io.quorate.load.guest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.target.ServerSpace;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RoomTest {
    @Test
    void shouldGrantNoRoomTwiceWhenTheFullestServerIsSilent() {
        final Room room = new Room();
        room.add(new ServerSpace("tight", 1_000, 1, 1), 0, 0);
        room.add(new ServerSpace("wide", 9_000, 1, 1), 600, 1);

        assertEquals(List.of(), room.dropSilent(1));
        assertEquals(400, room.after(600));
        assertEquals(0, room.after(1_600));

        assertEquals(List.of("tight"), room.dropSilent(Room.LONGEST_SILENCE.toNanos() + 1));
        assertEquals(8_000, room.after(1_600));
    }
}
