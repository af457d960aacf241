package io.quorate.transport.inprocess;

import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.StoreSync;
import io.quorate.ring.Standing;
import io.quorate.time.Env;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds a node by sync before vote, on the calling thread. A real {@link StoreSync} fences the sources, pulls from
 * them, and accepts the loss of what they do not have.
 *
 * <p>The sync lasts only as long as the join. It belongs to a second {@link StorageNode} in front of the rebuilt one,
 * and its facts stay in memory. So the nodes of an embedded cluster need no roster numbers, no thread and no peers to
 * vote, and they start without a handshake between them. Instead of roster numbers, a new epoch keeps
 * operations from counting on the lost store.
 *
 * <p><b>Threads.</b> Create and run it on one thread. Clients may use {@link #joiner()} meanwhile.
 */
final class Join {

    /** On the clock of the {@link JoinNetwork}, so it takes no real time. */
    private static final long ACCEPT_LOSS_AFTER_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long GIVE_UP_AFTER_NS = TimeUnit.HOURS.toNanos(1);

    private final NodeAsEngine engine;
    private final StorageNode joiner;
    private final JoinNetwork network;
    private final StoreSync sync;

    /**
     * Prepares the join. The joiner has no vote from now on.
     *
     * @param target the node that gets the keys
     * @param config its configuration, with the ring to join in
     * @param sources the other nodes of that ring that run
     * @param readsNonReplicas whether keys may lie on nodes that are not their replicas, because members have changed
     */
    Join(
            final StorageNode target,
            final NodeConfig config,
            final List<StorageNode> sources,
            final boolean readsNonReplicas,
            final Env env) {
        this.engine = new NodeAsEngine(target);
        this.joiner = new StorageNode(config, engine, env);
        this.network = new JoinNetwork(env);
        JoinSource.of(sources, config, network.clock()).forEach(network::add);
        // With W = 2 a store reads all other replicas. With W = 1 even those are too few, so it reads every member.
        final SyncOptions options = new SyncOptions(
                        0, Long.MAX_VALUE, ACCEPT_LOSS_AFTER_NS, SyncOptions.NEVER, SyncOptions.NEVER)
                .withWriteQuorum(readsNonReplicas ? 1 : 2);
        this.sync = new StoreSync(joiner, network, options, network.clock());
        // The advice is for operators who have to accept a loss, which this join does by itself.
        sync.onAdvice(advice -> {});
    }

    /** The node as clients see it while it joins. Closing it ends the join, and leaves the target open. */
    StorageNode joiner() {
        return joiner;
    }

    /**
     * Runs until the target has its keys.
     *
     * @param onVote lets the target take over from the joiner
     * @return false if the joiner was closed before that
     * @throws IllegalStateException if the target cannot store its keys
     */
    boolean run(final Runnable onVote) {
        final AtomicBoolean hasVoted = new AtomicBoolean();
        Nodes.partsOf(joiner).onStanding(standing -> {
            if (standing == Standing.VOTES && !hasVoted.getAndSet(true)) {
                onVote.run();
                // At once: next it would tell clients a history ID, which the next join would contradict.
                joiner.close();
            }
        });
        sync.start();
        while (!engine.isClosed()) {
            if (!network.runNext(GIVE_UP_AFTER_NS)) {
                throw failure(joiner.notReady());
            }
            final String problem = engine.awaitOwnWrites();
            if (problem != null) {
                throw failure(problem);
            }
        }
        return hasVoted.get();
    }

    private IllegalStateException failure(final @Nullable String problem) {
        return new IllegalStateException(
                "node " + joiner.config().selfName() + " cannot store what it gets back from the others: " + problem);
    }
}
