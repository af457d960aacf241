package io.quorate.engine.internal;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.ring.ClusterFacts;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.time.Env;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** The connected members of a ring with three replicas, for the tests of single classes in other packages. */
public final class FakeMembers implements AutoCloseable {
    private final Rig rig = new Rig();

    public FakeMembers(final int count) {
        this(count, 0);
    }

    /** The members declare that their cluster provides for this write quorum, or nothing if it is 0. */
    public FakeMembers(final int count, final int safeWriteQuorum) {
        final String[] names =
                IntStream.range(0, count).mapToObj(i -> "n" + i + ":1").toArray(String[]::new);
        final RingState ring =
                rig.state(1, names).withCluster(safeWriteQuorum == 0 ? null : new ClusterFacts(null, safeWriteQuorum));
        rig.seeds(names)
                .peers(peer -> {
                    peer.ring = ring;
                    peer.isHeard = true;
                })
                .start();
    }

    public Topology topology() {
        return Objects.requireNonNull(rig.engine().parts().scans().topology());
    }

    /** The same members, while the last of them is being added. */
    public Topology topologyWhileTheLastJoins() {
        final Topology settled = topology();
        final List<NodeDescriptor> all = settled.ring().nodes();
        final RingState bare = new RingState(
                false,
                2,
                null,
                rig.state(2, all.stream().map(NodeDescriptor::name).toList()).members(),
                all.subList(0, all.size() - 1),
                null,
                0,
                null);
        final RingSnapshot changing = RingSnapshot.of(bare, rig.ring());
        return new Topology(
                changing,
                changing.nodes().stream()
                        .map(node -> settled.node(settled.ring().indexOf(node.name())))
                        .toArray(Node[]::new),
                true);
    }

    public void silence(final Node node) {
        rig.peer(node.name()).isHeard = false;
    }

    public Env env() {
        return rig.env;
    }

    public ClientMetrics metrics() {
        return rig.engine().metrics();
    }

    @Override
    public void close() {
        rig.close();
    }
}
