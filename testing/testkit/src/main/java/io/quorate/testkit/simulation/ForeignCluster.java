package io.quorate.testkit.simulation;

import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.StoreSync;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.ring.Standing;
import io.quorate.testkit.TestRequest;
import io.quorate.version.Version;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Creates the data folders of another cluster, with the same members and keys but different values. Threads: the
 * simulation thread.
 */
final class ForeignCluster {

    private static final int MAX_STEPS = 100_000;
    private static final long WRITER = 0xF0;
    private static final byte[] VALUE = "foreign".getBytes(StandardCharsets.US_ASCII);

    private final Map<String, StorageNode> running = new TreeMap<>();
    /** The bootstrap takes no simulated time: delayed actions simply run next. */
    private final Queue<Runnable> steps = new ArrayDeque<>();

    private ForeignCluster() {}

    /** Bootstraps a cluster of these nodes, and returns the folder of each, by name. */
    static Map<String, SimulatedStorage.Folder> found(final List<SimulatedNode> members, final List<String> keys) {
        final ForeignCluster cluster = new ForeignCluster();
        final Map<String, SimulatedStorage.Folder> folders = new TreeMap<>();
        for (final SimulatedNode member : members) {
            final SimulatedStorage.Folder folder = member.storage().emptyFolder();
            folders.put(member.name(), folder);
            cluster.start(member, folder);
        }
        cluster.runUntilAllVote();
        for (final SimulatedNode member : members) {
            final long timestamp = HybridLogicalClock.of(member.clock().wallMs(), 0);
            keys.forEach(key -> cluster.store(member.name(), key, timestamp));
            // No process keeps running that could sync this disk later.
            final SimulatedDisk disk =
                    Objects.requireNonNull(folders.get(member.name())).disk();
            disk.syncAtOnce();
        }
        return folders;
    }

    private void start(final SimulatedNode member, final SimulatedStorage.Folder folder) {
        final StorageNode node =
                new StorageNode(member.firstConfig(), member.storage().openOther(folder), member.env());
        running.put(member.name(), node);
        final PeerNetwork network = new PeerNetwork() {
            @Override
            public void call(final String other, final PeerCall call, final Callback callback) {
                steps.add(() -> callback.onAnswer(Nodes.partsOf(nodeOf(other)).answer(call)));
            }

            @Override
            public void after(final long delayNs, final Runnable action) {
                steps.add(action);
            }
        };
        new StoreSync(
                        node,
                        network,
                        SimulatedNode.DEFAULT_OPTIONS.withUpkeep(SyncOptions.NEVER, SyncOptions.NEVER),
                        member.env())
                .start();
    }

    private StorageNode nodeOf(final String member) {
        return Objects.requireNonNull(running.get(member));
    }

    private void runUntilAllVote() {
        for (int step = 0; !running.values().stream().allMatch(node -> node.standing() == Standing.VOTES); step++) {
            if (step == MAX_STEPS || steps.isEmpty()) {
                throw new IllegalStateException("the nodes of another cluster do not get their votes");
            }
            steps.remove().run();
        }
    }

    private void store(final String member, final String key, final long timestamp) {
        final TestRequest request =
                TestRequest.store(key.getBytes(StandardCharsets.US_ASCII), VALUE, new Version(timestamp, WRITER));
        nodeOf(member).handle(request, new NodeReply(), new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                // Nobody waits for it.
            }

            @Override
            public void onFailure(
                    final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
                throw new IllegalStateException(member + " of another cluster refuses a write: " + detail);
            }
        });
    }
}
