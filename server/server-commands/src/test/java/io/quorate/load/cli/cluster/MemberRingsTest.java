package io.quorate.load.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.Transport;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MemberRingsTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @Test
    void shouldDialOnlyWhenAMemberIsNewOrHasRestarted() throws InterruptedException {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3);
                Counting transport = new Counting(cluster.transport(), new AtomicInteger())) {
            final MemberRings rings = new MemberRings(transport);
            assertEquals(3, answerCount(rings, cluster));
            assertEquals(3, answerCount(rings, cluster));
            assertEquals(3, transport.opened().get());

            cluster.node(1).crash();
            cluster.node(1).restart();
            assertEquals(3, answerCount(rings, cluster));
            assertEquals(4, transport.opened().get());

            cluster.node(2).crash();
            assertEquals(2, answerCount(rings, cluster));
        }
    }

    private static long answerCount(final MemberRings rings, final EmbeddedCluster cluster)
            throws InterruptedException {
        return rings.ask(cluster.members(), LIMIT).values().stream()
                .filter(answer -> answer.ring() != null)
                .count();
    }

    private record Counting(Transport real, AtomicInteger opened) implements Transport {
        @Override
        public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
            opened.incrementAndGet();
            return real.open(node, listener);
        }

        @Override
        public boolean onTransportThread() {
            return real.onTransportThread();
        }

        @Override
        public void close() {
            real.close();
        }
    }
}
