package io.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.internal.CallEnd;
import io.quorate.testkit.internal.Poll;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.GrpcWire;
import io.quorate.transport.grpc.Transports;
import io.quorate.transport.grpc.Wire;
import io.quorate.transport.grpc.internal.client.channel.AddressLookup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections that are replaced while they are used. */
@Tag("slow")
@Tag("full")
class RenewalTest {
    private static final int REPLACEMENTS = 20;
    private static final int BURST = 16;

    @TempDir
    private static Path folder;

    @Test
    void shouldLoseNoRequestWhenConnectionsAreReplaced() throws Exception {
        final TestAuthority authority = TestAuthority.in(folder);
        final TestCertificate certificate = authority.issue(Duration.ofDays(1), "127.0.0.1");
        final GrpcTls tls = new GrpcTls(authority.certificate(), certificate.certificate(), certificate.key());
        for (final GrpcWire kind : GrpcWire.values()) {
            final AtomicInteger dials = new AtomicInteger();
            try (TestNode node = new TestNode(options -> options.tls(tls));
                    GrpcTransport transport = Transports.create(
                            GrpcTransportOptions.builder()
                                    .wire(kind)
                                    .tls(tls)
                                    .maxConnectionAge(Duration.ofMillis(100))
                                    .build(),
                            System::nanoTime,
                            server -> {
                                dials.incrementAndGet();
                                return AddressLookup.SYSTEM.find(server);
                            })) {
                final Wire wire = new Wire(transport, node.address()).dial();
                int unsent = 0;
                int sent = 0;
                while (dials.get() <= REPLACEMENTS) {
                    final List<Long> burst = new ArrayList<>();
                    for (int i = 0; i < BURST; i++) {
                        burst.add(wire.post(Wire.store("key" + i, "value", ++sent), Wire.PATIENCE_NS));
                    }
                    for (final long id : burst) {
                        final CallEnd end = wire.listener().await(id, Wire.PATIENCE_NS);
                        if (end.reply() == null) {
                            // The only failure that the client repeats without a trace.
                            assertEquals(ReplicaListener.NOT_SENT, end.fate(), end.toString());
                            unsent++;
                        }
                    }
                }
                assertEquals(List.of(ReplicaListener.CONNECTED), wire.listener().states());
                assertTrue(unsent <= REPLACEMENTS, unsent + " of " + sent + " requests were not sent");
                Poll.until("old connections are closed", () -> node.server().connectionCount() <= 2);
            }
        }
    }
}
