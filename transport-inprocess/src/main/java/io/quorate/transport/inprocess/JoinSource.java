package io.quorate.transport.inprocess;

import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.StorageEngine;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.MemoryFacts;
import io.quorate.node.internal.history.ClusterIdentity;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.history.WriteMarks;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.peer.PeerRequestHandler;
import io.quorate.node.internal.ring.NodeRing;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.ring.RingState;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.time.Env;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets a running node answer a {@link Join} as a store with a vote does. What it learns of the joiner stays here, so
 * the node itself, its clients and its folder notice nothing.
 *
 * <p><b>Threads.</b> That of the join.
 */
final class JoinSource {

    private final StorageNode node;
    private final StoreRoster roster;
    private final PeerRequestHandler handler;

    private JoinSource(final StorageNode node, final RingState ring, final Env env) {
        final NodeConfig config = node.config().withRing(ring);
        final StorageEngine engine = new NodeAsEngine(node);
        this.node = node;
        this.roster = new StoreRoster(engine, config.selfName(), env, published -> {});
        roster.vote();
        roster.setStanding(Standing.VOTES, "");
        final StoreHistory history = new StoreHistory(engine, 0, roster.phase(), published -> {});
        this.handler = new PeerRequestHandler(
                new LocalStore(
                        config, engine, env, (request, reserve, sink) -> node.handle(request, new NodeReply(), sink)),
                new NodeRing(config, new MemoryFacts(), env.wallMs()),
                roster,
                history,
                new WriteMarks(engine.facts(), roster),
                new ClusterIdentity(engine, roster, history),
                () -> true,
                env);
    }

    /** The sources for a joiner. They know each other, which shows the joiner that they are one cluster. */
    static List<JoinSource> of(final List<StorageNode> nodes, final NodeConfig joiner, final Env env) {
        final RingState ring = joiner.ringState(0);
        final List<JoinSource> sources =
                nodes.stream().map(node -> new JoinSource(node, ring, env)).toList();
        final List<StoreRecord> stores = new ArrayList<>();
        sources.forEach(source -> stores.add(source.roster.self()));
        // Stands for the lost store. Without one, the joiner would take itself for a new member that has lost nothing.
        stores.add(new StoreRecord(joiner.selfName(), 0, 0, StoreRecord.FIRST_GENERATION, 1, 0));
        sources.forEach(source -> source.roster.learn(stores));
        return sources;
    }

    String member() {
        return node.config().selfName();
    }

    /** Whether the node has crashed since the join began. */
    boolean isDown() {
        return node.notReady() != null;
    }

    PeerAnswer answer(final PeerCall call) {
        return handler.answer(call);
    }
}
