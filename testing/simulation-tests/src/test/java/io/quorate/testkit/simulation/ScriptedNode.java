package io.quorate.testkit.simulation;

import io.quorate.node.HashTree;
import io.quorate.node.MemoryEngine;
import io.quorate.node.NodeConfig;
import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.StorageNode;
import io.quorate.node.StoreFacts;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.StoreSync;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster.Phase;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.peer.SalvageDeferredException;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingState;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.testkit.TestRequest;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import java.util.function.UnaryOperator;

/** A memory node whose writes and calls a test can hold up. Its store outlives restarts. */
final class ScriptedNode {
    static final long HORIZON_MS = 120_000;
    private static final long DELAY_NS = 1_000_000;

    final String name;
    final SimulatedClock clock;
    StorageNode node;
    SimulatedFacts facts = new SimulatedFacts();
    final MemoryEngine keys;
    SyncOptions options = SimulatedNode.DEFAULT_OPTIONS;
    long repairEveryNs = SyncOptions.NEVER;
    boolean hasTree;
    boolean refusesWrites;
    boolean isNearlyFull;
    boolean isBusyOnce;
    boolean isOutOfMemory;

    /** Scans fail at the records with these timestamps. */
    LongPredicate isUnreadable = timestamp -> false;

    /** What its store reports as its number of keys; 0 for the true one. */
    long claimedKeyCount;

    boolean isUp;
    boolean stallsNextWrite;
    boolean stallsNextReadOfPromise;
    /** The latest reply to {@link #ask}, also one that had stalled. */
    TestReply lastReply;

    long visitCount;
    long scanCount;

    /** How long its call takes to reach a node. */
    ToLongBiFunction<PeerCall, ScriptedNode> delayNs = (call, other) -> DELAY_NS;

    /** Which of its calls get their answers only at {@link #resume}. */
    Predicate<PeerCall> stallsAnswer = call -> false;

    /** Changes the calls that reach it. */
    UnaryOperator<PeerCall> hearing = call -> call;

    /** Changes what it answers. */
    UnaryOperator<PeerAnswer> answering = answer -> answer;

    private final SimulatedWorld world;
    private final SimulatedEnv env;
    private final List<ScriptedNode> all;
    private final List<Runnable> stalled = new ArrayList<>();

    ScriptedNode(final SimulatedWorld world, final String name, final List<ScriptedNode> all) {
        this.world = world;
        this.name = name;
        this.all = all;
        this.clock = new SimulatedClock(world, name, 0);
        this.env = new SimulatedEnv(world, name, new SimulatedProcess(world, name), clock, world.random(name));
        this.keys = MemoryEngine.withHashTree(env, RingConfig.DEFAULT.hash(), MemoryEngine.defaultMaxBytes());
    }

    void start(final long graceMs) {
        facts.countStart();
        final List<NodeDescriptor> members =
                all.stream().map(other -> NodeDescriptor.of(other.name)).toList();
        node = new StorageNode(NodeConfig.of(name, members).withTombstoneGraceMs(graceMs), new Engine(), env);
        Nodes.partsOf(node).setAtomicHorizonMs(HORIZON_MS);
        isUp = true;
        new StoreSync(node, new Network(), options.withUpkeep(SyncOptions.NEVER, repairEveryNs), env).start();
    }

    /** Restarts on a store that remembers something more. */
    void startAfter(final Consumer<StoreHistory> event, final long graceMs) {
        event.accept(new StoreHistory(new Engine(), 0, Phase.NEW, history -> {}));
        start(graceMs);
    }

    /** Returns how many writes and answers had been held up. */
    int resume() {
        stallsAnswer = call -> false;
        final List<Runnable> due = List.copyOf(stalled);
        stalled.clear();
        due.forEach(Runnable::run);
        return due.size();
    }

    void resumeFirst() {
        stalled.remove(0).run();
    }

    void raiseEpoch() {
        final NodeConfig config = node.config().withEpoch(node.ringState().epoch() + 1);
        node.updateRing(new StorageNode(config, new MemoryEngine(env), env).ringState());
    }

    /** Returns null if the request fails, or stalls. */
    TestReply ask(final TestRequest request) {
        final RingState ring = node.ringState();
        return ask(
                node,
                request.withRingEpoch(ring.epoch()).withRoster(ring.roster().number()));
    }

    /** Writes past the node's checks, as if the store had never lost the record. */
    void plant(final TestRequest request) {
        ask(new StorageNode(node.config(), keys, env), request);
    }

    private TestReply ask(final StorageNode asked, final TestRequest request) {
        final TestReply[] answer = new TestReply[1];
        asked.handle(request, new NodeReply(), new ReplySink() {
            @Override
            public void onReply(final NodeReply reply) {
                answer[0] = TestReply.copyOf(reply);
                lastReply = answer[0];
            }

            @Override
            public void onFailure(final NodeReply reply, final int fate, final int code, final String detail) {}
        });
        return answer[0];
    }

    private final class Engine extends ForwardingEngine {
        Engine() {
            super(keys);
        }

        @Override
        public StoreFacts facts() {
            return facts;
        }

        @Override
        public HashTree hashTree() {
            return hasTree ? super.hashTree() : null;
        }

        @Override
        public long allowedBytes() {
            if (isNearlyFull) {
                return usedBytes() * 10 / 9;
            }
            return refusesWrites ? usedBytes() : super.allowedBytes();
        }

        @Override
        public long entryCount() {
            return claimedKeyCount == 0 ? super.entryCount() : claimedKeyCount;
        }

        @Override
        public void store(final ReplicaRequest request, final NodeReply reply) {
            if (isOutOfMemory) {
                throw new OutOfMemoryError("planted");
            } else if (refusesWrites) {
                reply.failAsFull(ReplicaListener.CODE_OVERLOADED, "the store is full");
            } else if (isBusyOnce) {
                isBusyOnce = false;
                reply.fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, "too many writes wait");
            } else if (stallsNextWrite) {
                stallsNextWrite = false;
                stalled.add(() -> super.store(request, reply));
            } else {
                super.store(request, reply);
            }
        }

        @Override
        public void read(final ReplicaRequest request, final NodeReply reply) {
            if (stallsNextReadOfPromise && request.kind() == ReplicaRequest.READ_VERSION) {
                stallsNextReadOfPromise = false;
                stalled.add(() -> super.read(request, reply));
            } else {
                super.read(request, reply);
            }
        }

        @Override
        public byte[] scan(
                final byte[] start,
                final byte[] end,
                final int limitCount,
                final boolean wantValues,
                final Visitor visitor) {
            scanCount++;
            return super.scan(start, end, limitCount, wantValues, (key, entry) -> {
                visitCount++;
                if (isUnreadable.test(entry.timestamp())) {
                    throw new IllegalStateException("the record is damaged");
                }
                return visitor.visit(key, entry);
            });
        }
    }

    private final class Network implements PeerNetwork {
        private final StorageNode owner = node;

        @Override
        public void after(final long delayNs, final Runnable action) {
            world.after(delayNs, () -> {
                if (isUp && node == owner) {
                    action.run();
                }
            });
        }

        @Override
        public void call(final String member, final PeerCall call, final Callback callback) {
            final ScriptedNode other = all.stream()
                    .filter(one -> one.name.equals(member))
                    .findFirst()
                    .orElseThrow();
            after(delayNs.applyAsLong(call, other), () -> {
                if (!other.isUp) {
                    callback.onFailure("is down");
                    return;
                }
                final PeerAnswer answer;
                try {
                    answer = other.answering.apply(Nodes.partsOf(other.node).answer(other.hearing.apply(call)));
                } catch (final SalvageDeferredException e) {
                    callback.onFailure(e.getMessage());
                    return;
                }
                if (stallsAnswer.test(call)) {
                    stalled.add(() -> callback.onAnswer(answer));
                } else {
                    callback.onAnswer(answer);
                }
            });
        }
    }
}
