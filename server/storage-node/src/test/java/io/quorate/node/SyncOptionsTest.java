package io.quorate.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SyncOptionsTest {

    @Test
    void shouldLeaveOneProcessorToClientsWhenThePullRateIsTheDefault() {
        assertEquals(2_000_000, SyncOptions.defaultBytesPerSecond(1));
        assertEquals(2_000_000, SyncOptions.defaultBytesPerSecond(2));
        assertEquals(14_000_000, SyncOptions.defaultBytesPerSecond(8));
        assertEquals(64_000_000, SyncOptions.defaultBytesPerSecond(128));
        assertEquals(SyncOptions.defaultBytesPerSecond(), SyncOptions.DEFAULT.bytesPerSecond());
    }
}
