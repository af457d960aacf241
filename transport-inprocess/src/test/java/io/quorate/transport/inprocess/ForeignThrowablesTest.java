package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.testkit.FakeEnv;
import io.quorate.testkit.internal.RecordingListener;
import io.quorate.testkit.internal.ThrowingListener;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What callbacks throw keeps no other call from its end. */
class ForeignThrowablesTest {
    private static final int CALLS = 10;

    private final FakeEnv env = new FakeEnv(1, 0);
    private final RecordingListener told = new RecordingListener(env::nowNs);

    private void sendAll(final ReplicaConnection connection, final int firstId) {
        for (int i = 0; i < CALLS; i++) {
            assertEquals(
                    ReplicaConnection.ACCEPTED,
                    connection.send(firstId + i, Link.reading("k"), env.nowNs() + Link.SECOND_NS));
        }
    }

    @Test
    void shouldEndEveryCallOnceWhenEachCallbackThrowsACheckedException() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().nodes(1).env(env).start()) {
            final ReplicaConnection connection =
                    cluster.transport().open(cluster.node(0).descriptor(), new ThrowingListener(told));
            connection.connect();

            sendAll(connection, 1);
            assertEquals(CALLS, told.ends().size());

            cluster.node(0).pause();
            sendAll(connection, 1 + CALLS);
            env.advance(Duration.ofSeconds(2));
            assertEquals(2 * CALLS, told.ends().size());

            sendAll(connection, 1 + 2 * CALLS);
            cluster.node(0).crash();
            assertEquals(3 * CALLS, told.ends().size());
            assertEquals(List.of(), told.repeated());
            assertEquals(List.of(ReplicaListener.CONNECTED, ReplicaListener.DISCONNECTED), told.states());
        }
    }
}
