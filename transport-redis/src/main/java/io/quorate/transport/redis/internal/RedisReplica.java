package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisConnection;
import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RedisLimits;
import io.quorate.redis.internal.RedisListener;
import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.Capabilities;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.SafeListener;
import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.StateTeller;
import io.quorate.transport.redis.RedisTransportOptions;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to one server.
 *
 * <p><b>Threads.</b> Thread-safe. The lock is held briefly, never while the listener is called, and by no send.
 */
public final class RedisReplica implements ReplicaConnection {
    private static final Logger LOG = LoggerFactory.getLogger(RedisReplica.class);

    private static final int MAX_ORPHANS = 256;
    private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(20);

    /**
     * The interval between marks. An old copy of a server's files is detected unless the server stops within two
     * intervals of the first write that the copy lacks.
     */
    private static final long MARK_NS = TimeUnit.SECONDS.toNanos(1);

    private final RedisRuntime runtime;
    private final NodeDescriptor node;
    private final ReplicaListener listener;
    private final String clientName;
    private final StateTeller states;
    private final RedisLimits limits;
    private final CallPool calls;
    private final HeldValues values;
    private final Object lock = new Object();

    /** Written under the lock; null while there is no connection. */
    private volatile @Nullable Session session;

    private volatile boolean closed;
    private boolean dialling;

    /** Whether the operator has been told about the server's settings; one event loop at a time. */
    private volatile boolean warned;

    RedisReplica(final RedisRuntime runtime, final NodeDescriptor node, final ReplicaListener listener) {
        final RedisTransportOptions options = runtime.options();
        this.runtime = runtime;
        this.node = node;
        this.listener = new SafeListener(listener);
        this.clientName = Introduction.of(listener).name();
        this.states = new StateTeller(node, this.listener);
        this.limits = new RedisLimits(
                runtime.dialTimeout().ns(),
                options.silenceNs(),
                MAX_ORPHANS,
                // Purged versions and the server's own framing come on top of the value.
                options.maxValueBytes() + (1 << 20));
        this.calls = new CallPool(this, options.maxInFlight());
        this.values = new HeldValues(runtime.backlog().newShare());
    }

    ReplicaListener listener() {
        return listener;
    }

    boolean hasDyingKeys() {
        final Session current = session;
        return current != null && current.hasDyingKeys();
    }

    String address() {
        return node.address();
    }

    HeldValues values() {
        return values;
    }

    CallPool calls() {
        return calls;
    }

    @Override
    public int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        final Session current = session;
        if (closed) {
            return CLOSED;
        }
        if (current == null || current.witness().isDismissed()) {
            return NOT_CONNECTED;
        }
        final ReplicaCall call = calls.take();
        if (call == null) {
            return BACK_PRESSURED;
        }
        if (!call.reserve(request.valueLength())) {
            call.release(false);
            return BACK_PRESSURED;
        }
        try {
            if (call.start(current, correlationId, request, deadlineNs)) {
                return ACCEPTED;
            }
        } catch (final Throwable e) {
            call.releaseBytes(false);
            throw e;
        }
        call.release(false);
        return closed ? CLOSED : NOT_CONNECTED;
    }

    /** Does nothing: the event loop writes at once what has come together. */
    @Override
    public void flush() {}

    /** Does nothing: a command that was sent keeps its place. */
    @Override
    public void cancel(final long correlationId) {}

    @Override
    public void connect() {
        synchronized (lock) {
            if (closed || dialling || session != null) {
                return;
            }
            dialling = true;
        }
        try {
            runtime.threads().dial(runtime.server(node.address()), limits, new Attempt());
        } catch (final IllegalArgumentException e) {
            end(null, ReplicaListener.DISCONNECTED, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public boolean isReliable() {
        return true;
    }

    @Override
    public long capabilities() {
        return session == null ? 0 : Capabilities.QUORATE_NODE;
    }

    @Override
    public void close() {
        final Session last;
        synchronized (lock) {
            if (closed) {
                return;
            }
            closed = true;
            last = session;
            if (last == null) {
                states.add(ReplicaListener.CLOSED, null);
            }
        }
        runtime.unregister(this);
        if (last == null) {
            states.tell();
        } else {
            last.connection().close();
        }
    }

    /** Ends a dial or a connection. */
    private void end(final @Nullable Session ended, final int state, final String cause) {
        synchronized (lock) {
            dialling = false;
            if (session == ended) {
                session = null;
            }
            states.add(closed ? ReplicaListener.CLOSED : state, closed ? null : cause);
        }
        states.tell();
    }

    private void keepAlive(final Session current) {
        if (session == current) {
            current.askTime(System.nanoTime() + limits.dialNs());
            runtime.threads().schedule(() -> keepAlive(current), KEEP_ALIVE_NS);
        }
    }

    private void keepMarks(final Session current, final @Nullable String ofSettings, final @Nullable String told) {
        if (session == current) {
            current.checkKeyPrefix();
            current.witness().keepUp();
            final String warning = current.warning(ofSettings);
            if (!Objects.equals(warning, told) && !closed) {
                listener.onWarning(warning);
            }
            runtime.threads().schedule(() -> keepMarks(current, ofSettings, warning), MARK_NS);
        }
    }

    /** One dial, and the connection that it makes. */
    private final class Attempt implements RedisListener {
        private volatile @Nullable Witness handshakeWitness;
        private volatile int endState = ReplicaListener.DISCONNECTED;

        /** Under the lock, like {@link #over}. */
        private @Nullable Session made;

        private boolean over;

        @Override
        public String clientName() {
            return clientName;
        }

        @Override
        public void onConnected(final RedisConnection connection, final RedisInfo info) {
            final String unfit = ServerChecks.problem(info);
            if (unfit != null && info.problem() == null && info.eviction() != null) {
                // Reading the marker records evictions, before a restart can clear their count.
                SideCall.send(
                        connection,
                        MarkerCommands.read(),
                        limits.dialNs(),
                        Marker::decode,
                        now -> refuse(connection, info, unfit));
                return;
            }
            if (unfit != null) {
                refuse(connection, info, unfit);
                return;
            }
            final Probe probe = new Probe(
                    (marker, wallMs) -> beginHandshake(connection, info, marker, wallMs),
                    problem -> refuse(connection, info, problem),
                    connection::abandon);
            connection.send(probe, Probe.REPLIES, System.nanoTime() + limits.dialNs());
        }

        private void beginHandshake(
                final RedisConnection connection, final RedisInfo info, final Marker marker, final long wallMs) {
            final Witness witness = new Witness(
                    runtime, node.address(), connection, info, marker, why -> refuse(connection, info, why));
            handshakeWitness = witness;
            final long probedNs = System.nanoTime();
            final Consumer<String> admitted = keyPrefix -> {
                final long nowMs = wallMs + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - probedNs);
                begin(
                        ServerChecks.warning(marker.requireStore(), info),
                        new Session(
                                connection,
                                new LargeConnection(dialBeside(connection), witness.process(), clientName),
                                runtime.options(),
                                witness,
                                keyPrefix,
                                runtime.clocks().newClock(node.address(), nowMs)));
            };
            new Handshake(runtime, node.address(), connection, witness, wallMs, admitted).begin(info);
        }

        private Consumer<RedisListener> dialBeside(final RedisConnection beside) {
            return told -> runtime.threads().dial(runtime.server(node.address()), limits, told, beside);
        }

        private void refuse(final RedisConnection connection, final RedisInfo info, final String cause) {
            // A server that is still loading its data is not unfit: it only needs more time.
            endState = info.is("loading", "1") ? ReplicaListener.DISCONNECTED : ReplicaListener.UNFIT;
            connection.abandon("cannot be a replica: " + cause);
        }

        private void begin(final @Nullable String ofSettings, final Session begun) {
            final String warning = begun.warning(ofSettings);
            synchronized (lock) {
                if (over) {
                    return;
                }
                made = begun;
                if (closed) {
                    begun.connection().close();
                    return;
                }
                dialling = false;
                session = begun;
                states.add(ReplicaListener.CONNECTED, warning);
            }
            if (warning != null && !warned) {
                warned = true;
                LOG.info("{}: {}", node.address(), warning);
            }
            states.tell();
            new DropCheck(runtime, begun, dialBeside(begun.connection())).planLook();
            runtime.threads().schedule(() -> keepAlive(begun), KEEP_ALIVE_NS);
            runtime.threads().schedule(() -> keepMarks(begun, ofSettings, warning), MARK_NS);
        }

        @Override
        public void onClosed(final RedisFailure failure, final String detail) {
            final Session last;
            synchronized (lock) {
                over = true;
                last = made;
            }
            final Witness witness = handshakeWitness;
            if (witness != null) {
                witness.end();
            }
            if (last == null) {
                end(null, endState, detail);
            } else {
                last.large().end(failure, detail, () -> end(last, endState, detail));
            }
        }
    }
}
