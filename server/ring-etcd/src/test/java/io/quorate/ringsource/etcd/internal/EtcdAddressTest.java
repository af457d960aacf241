package io.quorate.ringsource.etcd.internal;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.etcd.internal.EtcdOptions;
import java.nio.file.Path;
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

    @Test
    void shouldDecodeEscapesOnlyWhenTheOptionHasTheNameOfAClientUrl() {
        final EtcdOptions.Tls files = new EtcdOptions.Tls(Path.of("a%20b"), Path.of("c+d"), Path.of("5%"));

        assertEquals(files, tlsOf("ca=first&ca=a%20b&certificate=c+d&key=5%"));
        assertEquals(files, tlsOf("tls-ca=a%2520b&tls-cert=c+d&tls-key=5%25"));
        assertThrows(IllegalArgumentException.class, () -> tlsOf("tls-ca=5%"));
    }

    private static EtcdOptions.Tls tlsOf(final String query) {
        return requireNonNull(
                EtcdAddress.parse("//127.0.0.1:1/q?" + query).etcd().tls());
    }
}
