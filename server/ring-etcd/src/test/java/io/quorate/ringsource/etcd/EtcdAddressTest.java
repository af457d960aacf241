package io.quorate.ringsource.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class EtcdAddressTest {

    @Test
    void shouldKeepRingAndHistoryBelowThePrefixWhenItHasSeveralParts() {
        final EtcdAddress address = EtcdAddress.parse("//127.0.0.1:1/quorate/east");

        assertEquals("quorate/east/ring", address.key());
        assertEquals("quorate/east/history", address.historyKey());
    }

    @Test
    void shouldShowTheFormWhenThePrefixIsMissing() {
        final Exception error = assertThrows(IllegalArgumentException.class, () -> EtcdAddress.parse("//127.0.0.1:1"));

        assertTrue(error.getMessage().contains("write etcd://host:port,.../prefix"), error.getMessage());
    }
}
