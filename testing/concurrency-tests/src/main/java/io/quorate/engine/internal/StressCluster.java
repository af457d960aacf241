package io.quorate.engine.internal;

import io.quorate.engine.OperationView;
import io.quorate.engine.internal.slot.StillEnv;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.Consistency;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import io.quorate.testkit.internal.InstantConnection;
import io.quorate.testkit.internal.TestReply;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * One engine for all states of a test, over three nodes that take every send and leave the answer to the test. Nothing here locks or
 * publishes, so that it hides no race; time stands still. A thread that wakes the timer plays it afterwards.
 */
final class StressCluster {

    static final int REPLICAS = 3;
    static final int MAX_SENDS = 2 * REPLICAS;
    /** Whether this thread has left work for the timer. */
    private static final ThreadLocal<Boolean> IS_TIMER_DUE = ThreadLocal.withInitial(() -> false);

    static final QuorumEngine ENGINE = startEngine();

    private static final byte[] KEY = "key".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NOTHING = {};
    private static final int MANY = 400_000;
    private static final int MAX_POLLS = 200_000;
    private static final long POLL_NS = 50_000;
    static final long TIMEOUT_NS = 1_000_000_000_000L;

    /** What an operation of this thread has sent, in the order of its sends. */
    private static final ThreadLocal<Sends> SENDS = ThreadLocal.withInitial(Sends::new);

    /** The sends of each batch that is being set up, by its keys without their last byte. Whichever thread owns the shard sends a write's second phase. */
    static final Map<String, BlockingQueue<Send>> BATCH_SENDS = new ConcurrentHashMap<>();

    private StressCluster() {}

    /** A request's id, and who hears its answer. */
    record Send(long id, ReplicaListener listener) {}

    /** The sends of one operation: ids, and who hears the answers. */
    private static final class Sends {
        final long[] ids = new long[MAX_SENDS];
        final ReplicaListener[] listeners = new ReplicaListener[MAX_SENDS];
        int count;
    }

    /** A get that has been sent to all replicas, and what its caller was told. */
    static final class Get implements DecisionHandler {
        private final long[] ids;
        private final ReplicaListener[] listeners;
        private long name;
        private volatile int decisions;
        private volatile boolean exists;
        private volatile boolean failed;

        private Get(final long[] ids, final ReplicaListener[] listeners) {
            this.ids = ids;
            this.listeners = listeners;
        }

        @Override
        @SuppressWarnings({"NonAtomicVolatileUpdate", "NonAtomicOperationOnVolatileField"
        }) // decisions come one at a time, or the test fails
        public void onDecided(final OperationView view, final Object attachment) {
            exists = view.exists();
            failed = view.error() != null;
            decisions++;
        }

        void absent(final int replica) {
            reply(replica, TestReply.of(ReplicaReply.ABSENT, Version.NONE));
        }

        void value(final int replica) {
            reply(replica, TestReply.of(ReplicaReply.VALUE, new Version(1, 1), KEY));
        }

        void cancel() {
            ENGINE.cancel(name);
            playTimer();
        }

        int decisions() {
            return decisions;
        }

        /** For a reply of an arbiter: another arbiter may own the shard, and deliver it a moment later. */
        int awaitDecisions() {
            for (int i = 0; i < MAX_POLLS && decisions == 0; i++) {
                LockSupport.parkNanos(POLL_NS);
            }
            return decisions;
        }

        boolean exists() {
            return exists;
        }

        boolean failed() {
            return failed;
        }

        private void reply(final int replica, final ReplicaReply reply) {
            listeners[replica].onReply(ids[replica], reply);
            playTimer();
        }
    }

    /** Begins a get; its answers are up to the caller. */
    static Get get() {
        final Sends sends = SENDS.get();
        sends.count = 0;
        final Get get = new Get(new long[REPLICAS], new ReplicaListener[REPLICAS]);
        get.name = ENGINE.begin(OperationKind.GET, KEY, 0, KEY.length, NOTHING, 0, 0, false, TIMEOUT_NS, get, get);
        playTimer();
        if (sends.count != REPLICAS) {
            throw new IllegalStateException("the get was sent " + sends.count + " times: " + ENGINE.nodes());
        }
        System.arraycopy(sends.ids, 0, get.ids, 0, REPLICAS);
        System.arraycopy(sends.listeners, 0, get.listeners, 0, REPLICAS);
        return get;
    }

    static void playTimer() {
        while (IS_TIMER_DUE.get()) {
            IS_TIMER_DUE.set(false);
            ENGINE.shards().onTimer(0);
        }
    }

    private static QuorumEngine startEngine() {
        final EngineConfig.Limits limits = new EngineConfig.Limits(MANY, Long.MAX_VALUE, MANY, 1, 1, 3);
        final EngineConfig config = new EngineConfig(
                List.of("a:1", "b:1", "c:1"),
                RingConfig.DEFAULT.withVnodesPerWeight(4),
                2,
                2,
                Consistency.QUORUM,
                KeyValuePolicy.original(),
                EngineConfig.Timing.DEFAULT,
                limits);
        final QuorumEngine engine = new QuorumEngine(
                config, new StillEnv(() -> IS_TIMER_DUE.set(true)), new AllTaking(config), ClientListener.NONE);
        engine.start(error -> {
            if (error != null) {
                throw error;
            }
        });
        return engine;
    }

    /** Connects at once, tells the ring at once, and takes everything else. */
    private static final class AllTaking implements Transport {
        private final byte[] ring;

        AllTaking(final EngineConfig config) {
            final List<NodeDescriptor> nodes =
                    config.seeds().stream().map(NodeDescriptor::of).toList();
            final ByteBuffer encoded = RingStateCodec.encode(new RingState(
                    false,
                    1,
                    null,
                    nodes.stream().map(node -> new RingMember(node, true)).toList(),
                    RingFingerprint.of(config.ring(), nodes, false).text(),
                    0));
            ring = new byte[encoded.remaining()];
            encoded.get(ring);
        }

        @Override
        public ReplicaConnection open(final NodeDescriptor node, final ReplicaListener listener) {
            return new Connection(node, listener, ring);
        }

        @Override
        public boolean onTransportThread() {
            return false;
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }

    private static final class Connection extends InstantConnection {
        private final byte[] ring;

        Connection(final NodeDescriptor node, final ReplicaListener listener, final byte[] ring) {
            super(node, listener);
            this.ring = Arrays.copyOf(ring, ring.length);
        }

        private static String batchOf(final ReplicaRequest request) {
            return StandardCharsets.US_ASCII
                    .decode(request.bytes().slice(request.keyOffset(), request.keyLength() - 1))
                    .toString();
        }

        @Override
        public int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
            if (request.kind() == ReplicaRequest.RING_STATE) {
                listener.onReply(correlationId, TestReply.of(ReplicaReply.VALUE, Version.NONE, ring));
            } else if (request.keyLength() > KEY.length) {
                final BlockingQueue<Send> sends = BATCH_SENDS.get(batchOf(request));
                if (sends != null) {
                    sends.add(new Send(correlationId, listener));
                }
            } else {
                final Sends sends = SENDS.get();
                if (sends.count < MAX_SENDS) {
                    sends.ids[sends.count] = correlationId;
                    sends.listeners[sends.count] = listener;
                }
                sends.count++;
            }
            return ACCEPTED;
        }
    }
}
