package io.quorate.load.internal.meet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.internal.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class OwnAddressTest {
    private static final HostPort NAME = new HostPort("load-0.load", 7400);

    @Test
    void shouldWaitWhenTheNameIsUnknownOrStillLeadsElsewhere() throws Exception {
        // Reserved for documentation, and never dialled.
        final InetAddress elsewhere = InetAddress.getByAddress(new byte[] {(byte) 203, 0, 113, 77});
        final InetAddress own = InetAddress.getLoopbackAddress();
        final AtomicInteger lookups = new AtomicInteger();

        final InetSocketAddress found = OwnAddress.await(
                NAME,
                host -> switch (lookups.getAndIncrement()) {
                    case 0 -> throw new UnknownHostException(host);
                    case 1 -> new InetAddress[] {elsewhere};
                    default -> new InetAddress[] {elsewhere, own};
                },
                System.nanoTime() + TimeUnit.MINUTES.toNanos(1));

        assertEquals(new InetSocketAddress(own, 7400), found);
    }

    @Test
    void shouldNameTheFixWhenTheNameNeverComes() {
        final OwnAddress.Names none = host -> {
            throw new UnknownHostException(host);
        };

        final String message = assertThrows(IOException.class, () -> OwnAddress.await(NAME, none, System.nanoTime()))
                .getMessage();

        assertTrue(message.startsWith("load-0.load is an unknown name") && message.contains("--meet-timeout"), message);
    }
}
