package io.quorate.ring.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.NodeDescriptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {
    @ParameterizedTest
    @CsvSource({
        "[::1]:7000, ::1, [::1]:7000",
        "[0:0:0:0:0:0:0:1]:7000, ::1, [::1]:7000",
        "[::]:7000, ::, [::]:7000",
        "[2001:DB8:0:0:1:0:0:1]:7000, 2001:db8::1:0:0:1, [2001:db8::1:0:0:1]:7000",
        "[2001:db8:0:1:1:1:1:1]:7000, 2001:db8:0:1:1:1:1:1, [2001:db8:0:1:1:1:1:1]:7000",
        "[1:0:0:2:0:0:0:3]:7000, 1:0:0:2::3, [1:0:0:2::3]:7000",
        "[10:0:0:0:0:0:0:0]:7000, 10::, [10::]:7000",
        "[::FFFF:127.0.0.1]:7000, ::ffff:127.0.0.1, [::ffff:127.0.0.1]:7000",
        "[::ffff:7f00:1]:7000, ::ffff:127.0.0.1, [::ffff:127.0.0.1]:7000",
        "[FE80::1%Eth0.1_a]:7000, fe80::1%Eth0.1_a, [fe80::1%Eth0.1_a]:7000",
        "Node_1.Example:7000, Node_1.Example, Node_1.Example:7000",
        "127.0.0.1:65535, 127.0.0.1, 127.0.0.1:65535",
    })
    void shouldGiveEachAddressOneSpelling(final String text, final String host, final String spelling) {
        final HostPort address = HostPort.parse(text);

        assertEquals(host, address.host());
        assertEquals(spelling, address.toString());
        assertEquals(address, HostPort.parse(spelling));
        assertEquals(spelling, NodeDescriptor.of(text).name());
        assertEquals(spelling, NodeDescriptor.of(text).address());
    }

    @Test
    void shouldSpellAnAddressOfTheJdkLikeOneThatWasTyped() {
        assertEquals("[::1]:7", new HostPort("0:0:0:0:0:0:0:1", 7).toString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[::g]:7000",
                "[1:2:3]:7000",
                "[127.0.0.1]:7000",
                "[localhost]:7000",
                "[::1%]:7000",
                "[::1%a b]:7000",
                "[[::1]]:7000",
                "::1:7000",
                "[::1]7000",
                "[::1]:"
            })
    void shouldRefuseWhatIsNoAddress(final String text) {
        assertThrows(IllegalArgumentException.class, () -> HostPort.parse(text));
    }

    @Test
    void shouldTakePortZeroToListenOnly() {
        assertEquals(0, HostPort.parseListen("[::1]:0").port());
        assertThrows(IllegalArgumentException.class, () -> HostPort.parse("[::1]:0"));
    }

    @Test
    void shouldKnowWhatStandsForAllAddressesOfAMachine() {
        for (final String all : new String[] {"0.0.0.0:7000", "0:7000", "[::]:7000", "[::ffff:0.0.0.0]:1"}) {
            assertTrue(HostPort.isEveryAddress(all), all);
        }
        for (final String one : new String[] {"10.0.0.0:7000", "[::1]:7000", "node-0:7000", "0.0.0.0.example:1", "n"}) {
            assertFalse(HostPort.isEveryAddress(one), one);
        }
    }
}
