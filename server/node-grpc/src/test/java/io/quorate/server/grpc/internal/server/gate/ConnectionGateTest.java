package io.quorate.server.grpc.internal.server.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.serving.internal.limits.AddressLimits;
import io.quorate.serving.internal.limits.ConnectionPace;
import io.quorate.transport.grpc.GrpcTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConnectionGateTest {
    private static final Logger OWN = Logger.getLogger(ConnectionGate.class.getName());

    private final List<String> lines = new ArrayList<>();
    private final ConnectionLimit limit =
            new ConnectionLimit(GrpcNodeServerOptions.builder().build(), new AddressLimits(100, System::nanoTime));
    private final EmbeddedChannel listening = new EmbeddedChannel(
            new ConnectionGate(limit, new ConnectionPace(100), ChannelInboundHandlerAdapter::new, 1));
    private final Handler recorder = new Handler() {
        @Override
        public void publish(final LogRecord record) {
            lines.add(new SimpleFormatter().formatMessage(record));
        }

        @Override
        public void flush() {
            // Nothing is held back.
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    };

    @BeforeEach
    void listen() {
        listening.freezeTime();
        OWN.addHandler(recorder);
    }

    @AfterEach
    void stopListening() {
        OWN.removeHandler(recorder);
        listening.finishAndReleaseAll();
    }

    private void pass(final long ms) {
        listening.advanceTimeBy(ms, TimeUnit.MILLISECONDS);
        listening.runScheduledPendingTasks();
    }

    /** Returns the last one. */
    private Channel accept(final int count) {
        return accept(listening, count);
    }

    private static Channel accept(final EmbeddedChannel port, final int count) {
        final Channel connection = new EmbeddedChannel(false, false) {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress("10.0.0.1", count);
            }
        };
        port.pipeline().fireChannelRead(connection);
        return count == 1 ? connection : accept(port, count - 1);
    }

    @Test
    void shouldPassConnectionsOnInTurnWhenAnAddressOpensMany() {
        accept(ConnectionPace.BURST + 2);
        assertEquals(ConnectionPace.BURST, listening.inboundMessages().size());

        pass(TimeUnit.NANOSECONDS.toMillis(ConnectionPace.LONGEST_GAP_NS));

        assertEquals(ConnectionPace.BURST + 1, listening.inboundMessages().size());
        assertEquals(ConnectionPace.BURST + 2, limit.openCount());
    }

    @Test
    void shouldCountNoFailedLoginWhenAConnectionEndsWhileItWaits() {
        final AddressLimits addresses = new AddressLimits(1_000, () -> 0);
        final GrpcTls tls = new GrpcTls(null, Path.of("unread.crt"), Path.of("unread.key"));
        final ConnectionLimit secure =
                new ConnectionLimit(GrpcNodeServerOptions.builder().tls(tls).build(), addresses);
        final EmbeddedChannel port = new EmbeddedChannel(
                new ConnectionGate(secure, new ConnectionPace(100), ChannelInboundHandlerAdapter::new, 1));
        port.freezeTime();
        accept(port, ConnectionPace.BURST + AddressLimits.MAX_FAILURES);

        port.finish();

        final SocketAddress address = new InetSocketAddress("10.0.0.1", 1);
        assertTrue(addresses.isBlocked(address));
        assertFalse(addresses.isGuessing(address));
    }

    @Test
    void shouldCloseWaitingConnectionsWhenTheNodeStopsListening() {
        final Channel waiting = accept(ConnectionPace.BURST + 1);

        listening.finish();

        assertFalse(waiting.isOpen());
        assertEquals(ConnectionPace.BURST, limit.openCount());
    }

    @Test
    void shouldAcceptAgainAfterASecondWhenThereWasNoDescriptor() {
        listening.pipeline().fireExceptionCaught(new IOException("accept(..) failed: Too many open files"));
        assertFalse(listening.config().isAutoRead());

        pass(ConnectionGate.RETRY_MS);

        assertTrue(listening.config().isAutoRead());
        listening.checkException();
    }

    @Test
    void shouldSayOnceInHalfAMinuteThatThereIsNoDescriptor() {
        for (int i = 0; i < 45; i++) {
            listening.pipeline().fireExceptionCaught(new IOException("accept(..) failed: Too many open files"));
            pass(ConnectionGate.RETRY_MS);
        }

        assertEquals(2, lines.size(), lines::toString);
        assertTrue(lines.get(0).contains("cannot accept connections"), lines.get(0));
        assertTrue(lines.get(0).endsWith("Too many open files"), lines.get(0));
    }
}
