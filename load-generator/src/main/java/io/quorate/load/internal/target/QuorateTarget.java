package io.quorate.load.internal.target;

import io.quorate.CallOptions;
import io.quorate.CallbackQuorateClient;
import io.quorate.OperationCallback;
import io.quorate.QuorateClient;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.OperationView;
import io.quorate.error.QuorateException;
import io.quorate.load.internal.record.Recorded;
import io.quorate.load.internal.record.ReplicaRecorder;
import io.quorate.load.internal.record.ReplicaSummary;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.Counter;
import io.quorate.target.Capabilities;
import io.quorate.target.Outcome;
import io.quorate.target.Promise;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import io.quorate.target.Target;
import io.quorate.target.TargetEvents;
import io.quorate.target.TargetException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Sends a load through the callback API of a Quorate client.
 *
 * <p><b>Threads.</b> Thread-safe after {@link #connect}. <b>Allocation.</b> None of its own, except for failures and atomic keys.
 */
public final class QuorateTarget implements Target, ReplicaView {

    /** A cluster that may have to be started first. */
    @FunctionalInterface
    public interface Cluster extends AutoCloseable {

        /**
         * Starts what is not there yet, and connects a new client to it.
         *
         * @param listener to be given to the client
         * @return a connected client, which the target closes
         * @throws InterruptedException if the thread is interrupted
         */
        QuorateClient connect(ClientListener listener) throws InterruptedException;

        /** {@return which nodes were started here and have ended by themselves, for people; null if none has} */
        default @Nullable String casualties() {
            return null;
        }

        /** {@return the ids of the processes that were started here} */
        default List<Long> processIds() {
            return List.of();
        }

        /**
         * {@return the space of the replicas that tell a limit}
         *
         * @param client the connected client
         * @param share which part of the keys each replica gets
         */
        default List<ServerState> states(final QuorateClient client, final double share) {
            return client.nodes().stream()
                    .flatMap(node -> NodeStates.of(node, share).stream())
                    .toList();
        }

        /** Stops what was started. Idempotent. */
        @Override
        default void close() {}
    }

    private static final CallOptions OPTIONS = CallOptions.DEFAULT.withWantPrevious(false);

    private final Cluster cluster;
    private final Promise promise;
    private final Capabilities limits;
    private final ReplicaRecorder recorder;
    private final ReplicaEvents replicas;
    private final ClientListener listener;
    private final OwnWriters writers;
    private final OwnWriters.Writer writer;

    /** Of this target and its {@linkplain #sibling siblings}. */
    private final List<QuorateClient> allClients;

    private @Nullable QuorateClient client;
    private boolean hasAtomicValues;

    /**
     * Prepares to put a cluster under load.
     *
     * @param cluster gives the client
     * @param promise what its quorums promise
     * @param limits what the client's policy admits
     * @param events take what the client notices; without them, replicas are not watched either, which costs the client's threads time
     */
    public QuorateTarget(
            final Cluster cluster, final Promise promise, final Capabilities limits, final TargetEvents events) {
        this.cluster = cluster;
        this.promise = promise;
        this.limits = limits;
        this.recorder = new ReplicaRecorder(SystemNanoClock.INSTANCE);
        this.replicas = new ReplicaEvents(recorder, events);
        this.listener = events == TargetEvents.NONE ? ClientListener.NONE : replicas;
        this.writers = new OwnWriters();
        this.writer = writers.add();
        this.allClients = new CopyOnWriteArrayList<>();
    }

    @SuppressWarnings("UnnecessaryMethodReference") // it leaves out the cluster's close
    private QuorateTarget(final QuorateTarget first) {
        // Only the first stops the cluster.
        this.cluster = first.cluster::connect;
        this.promise = first.promise;
        this.limits = first.limits;
        this.recorder = first.recorder;
        this.replicas = first.replicas;
        this.listener = first.listener;
        this.writers = first.writers;
        this.allClients = first.allClients;
        this.hasAtomicValues = first.hasAtomicValues;
        this.writer = writers.add();
    }

    /** {@return a target with another client of the same cluster, not yet connected} Each one's {@link ReplicaView} covers both. Close it before this one. */
    public QuorateTarget sibling() {
        return new QuorateTarget(this);
    }

    @Override
    public void connect() throws TargetException, InterruptedException {
        try {
            client = cluster.connect(listener);
            allClients.add(client);
            hasAtomicValues &= nodes().stream().noneMatch(NodeStatus::olderServer);
        } catch (final QuorateException e) {
            throw new TargetException(String.valueOf(e.getMessage()), e);
        }
    }

    /** {@return the ids of the processes that were started for it} */
    public List<Long> processIds() {
        return cluster.processIds();
    }

    private QuorateClient client() {
        return Objects.requireNonNull(client, "connect first");
    }

    @Override
    public Capabilities capabilities() {
        final boolean deletes = limits.deletes() && nodes().stream().noneMatch(NodeStatus::olderServer);
        return new Capabilities(deletes, limits.binary(), limits.maxKeyBytes(), limits.maxValueBytes());
    }

    @Override
    public Promise promise() {
        return hasAtomicValues ? Promise.LINEARIZABLE : promise;
    }

    @Override
    public List<ServerSpace> space() {
        return ServerState.spaceOf(states());
    }

    @Override
    public List<ServerState> states() {
        final double share = Math.min(1, (double) client().replication().ring().replicationFactor() / nodes().size());
        return cluster.states(client(), share);
    }

    @Override
    public Map<String, String> facts() {
        final long older = nodes().stream().filter(NodeStatus::olderServer).count();
        final Map<String, String> facts = new LinkedHashMap<>();
        facts.put("nodes", Integer.toString(nodes().size()));
        if (older > 0) {
            facts.put("older servers", Long.toString(older));
        }
        return facts;
    }

    @Override
    public boolean hasCounters() {
        return true;
    }

    /** Keeps all values in atomic keys, since only those can expire or be documents. Older servers have none. Call it before {@link #connect}. */
    public void useAtomicValues() {
        hasAtomicValues = true;
    }

    @Override
    public boolean hasDocuments() {
        return hasAtomicValues;
    }

    @Override
    public boolean hasLocks() {
        return true;
    }

    @Override
    public boolean hasRateLimits() {
        return true;
    }

    @Override
    public boolean hasTtls() {
        return hasAtomicValues;
    }

    @Override
    public boolean hasMultiGets() {
        return true;
    }

    @Override
    public Call newCall(final Completion completion) {
        return hasAtomicValues
                ? new AtomicKeysCall(client().atomic().async(), completion)
                : new QuorateCall(client(), writer, completion);
    }

    @Override
    public void close() {
        try {
            if (client != null) {
                client.close();
            }
        } finally {
            cluster.close();
        }
    }

    // ---- of replicas

    @Override
    public Recorded recorded() {
        return recorder;
    }

    @Override
    public void startMeasuring(final long lateNs) {
        replicas.startMeasuring(allClients, lateNs);
    }

    @Override
    public ReplicaSummary summary() {
        return replicas.summary(allClients);
    }

    @Override
    public Map<String, Object> counters() {
        final Map<String, Object> all = new LinkedHashMap<>();
        for (final Counter counter : Counter.values()) {
            all.put(counter.name().toLowerCase(Locale.ROOT), ReplicaEvents.sum(allClients, counter));
        }
        return all;
    }

    @Override
    public long conflicts() {
        return ReplicaEvents.sum(allClients, Counter.ATOMIC_CONFLICTS);
    }

    @Override
    public List<NodeStatus> nodes() {
        return client().nodes();
    }

    @Override
    public @Nullable String casualties() {
        return cluster.casualties();
    }

    /** Keeps the values in plain keys. */
    private static final class QuorateCall extends AtomicKeysCall implements OperationCallback {

        private final CallbackQuorateClient client;
        private final OwnWriters.Writer writer;
        private final Completion completion;
        private final MultiGetCall multiGet;
        private boolean isGet;

        QuorateCall(final QuorateClient client, final OwnWriters.Writer writer, final Completion completion) {
            super(client.atomic().async(), completion);
            this.client = client.callbacks();
            this.writer = writer;
            this.completion = completion;
            this.multiGet = new MultiGetCall(client.async(), OPTIONS, completion);
        }

        @Override
        public void get(final byte[] key) {
            isGet = true;
            client.get(key, 0, key.length, OPTIONS, this);
        }

        @Override
        public void put(final byte[] key, final byte[] value, final int valueLength) {
            isGet = false;
            writer.beginsWrite();
            client.put(key, 0, key.length, value, 0, valueLength, OPTIONS, this);
        }

        @Override
        public void delete(final byte[] key) {
            isGet = false;
            writer.beginsWrite();
            client.delete(key, 0, key.length, OPTIONS, this);
        }

        @Override
        public void multiGet(final byte[][] keys, final int count) {
            multiGet.begin(keys, count);
        }

        @Override
        public void onDecided(final OperationView view) {
            final QuorateException error = view.error();
            if (error != null) {
                completion.onDone(Outcomes.of(error), error.getMessage());
                return;
            }
            if (!isGet) {
                writer.wroteAs(view.writerId());
            }
            // Only a stranger's version hides a put. Losing to another put of this load is normal.
            final boolean isHidden = !isGet && view.superseded() && writer.isStranger(view.previousWriterId());
            completion.onVersion(view.timestamp(), view.writerId(), isHidden);
            if (isGet && view.exists()) {
                completion.onValue(view.bytes(), view.valueOffset(), view.valueLength());
            }
            completion.onDone(isGet && !view.exists() ? Outcome.ABSENT : Outcome.OK, null);
        }
    }
}
