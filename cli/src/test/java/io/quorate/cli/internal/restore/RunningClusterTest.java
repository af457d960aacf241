package io.quorate.cli.internal.restore;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.node.internal.message.PeerEntry;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.Roster;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.server.grpc.internal.calls.RestoreCalls;
import io.quorate.transport.grpc.GrpcTransport;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunningClusterTest {
    @Test
    void shouldReadAPageAgainWhenARestartHasUsedUpTheTimeout() throws Exception {
        final PeerEntry record = new PeerEntry(new byte[] {'k'}, false, 1, 1, new byte[] {'v'});
        try (MemoryCluster cluster = new MemoryCluster(1);
                GrpcTransport transport = GrpcTransport.create()) {
            cluster.fill(List.of(record));
            final String member = cluster.name(0);
            final Roster beforeRestart =
                    new Roster(1, Standing.VOTES, "", 1, List.of(new StoreRecord(member, 1, 1, 1, 1, 7)));
            // Only the wait for the vote has no time left, so a busy machine fails no call.
            final Records scan = new RunningCluster.Scan(
                    member,
                    new RestoreCalls(transport, NodeDescriptor.of(member), Duration.ofSeconds(60)),
                    new VoteWatch(member, beforeRestart),
                    Duration.ZERO,
                    cluster.ring().epoch());

            scan.seek(new byte[0], null);

            assertArrayEquals(record.value(), scan.next().value());
            assertNull(scan.next());
        }
    }
}
