package io.quorate.transport.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.ring.NodeDescriptor;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.Firewall;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import io.quorate.transport.internal.SilenceWatch;
import io.quorate.version.Version;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Dropped connections and paused servers. The limit of silence, 5 s, bounds the time of each test. */
@Tag("timed")
class SilentServerTest {
    private static final byte[] KEY = {'k'};

    @Test
    void shouldGiveUpEarlyWhenTheConnectionIsDropped() throws IOException {
        try (RedisHarness servers = new RedisHarness();
                Firewall firewall =
                        new Firewall(servers.server(servers.startNode()).port());
                Transport transport = servers.newTransport()) {
            final Link link = new Link(transport, NodeDescriptor.of(firewall.address())).dial();

            firewall.dropAllBut(0);
            final long startNs = System.nanoTime();

            assertEquals(SilenceWatch.DROPPED, link.call(TestRequest.read(KEY)).detail());
            link.listener.awaitState(ReplicaListener.DISCONNECTED, Link.PATIENCE_NS);
            link.dial().ask(TestRequest.read(KEY));
            System.out.println(
                    "service was back after " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) + " ms");
        }
    }

    @Test
    void shouldKeepTheConnectionWhenOnlyWritesArePaused() {
        try (RedisHarness servers = new RedisHarness();
                Transport transport = servers.newTransport()) {
            final NodeDescriptor node = servers.startNode();
            final Link link = new Link(transport, node).dial();

            servers.server(node).run("CLIENT", "PAUSE", "3500", "WRITE");

            link.ask(TestRequest.store(KEY, KEY, new Version(1, 1)));
            assertEquals(List.of(ReplicaListener.CONNECTED), link.listener.states());
        }
    }

    @Test
    void shouldBoundTheBytesWhenAServerHangs() {
        try (RedisHarness servers = new RedisHarness();
                Transport transport = servers.newTransport()) {
            final NodeDescriptor node = servers.startNode();
            final Link link = new Link(transport, node).dial();
            final TestRequest put = TestRequest.store(KEY, new byte[64 << 10], new Version(1, 1));
            servers.server(node).pause();

            int count = 0;
            while (link.connection.send(-1L - count, put, System.nanoTime() + Link.PATIENCE_NS)
                    == ReplicaConnection.ACCEPTED) {
                count++;
                assertTrue(count <= 1_024, "more than 64 MiB");
            }

            servers.server(node).resume();
            link.listener.awaitEnds(count, Link.PATIENCE_NS);
            link.ask(put);
        }
    }
}
