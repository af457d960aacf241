package io.quorate.transport.grpc.internal.client;

import io.grpc.SynchronizationContext;
import io.quorate.ring.NodeDescriptor;
import io.quorate.thread.internal.FaultLog;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.SafeListener;
import io.quorate.transport.grpc.GrpcWire;
import io.quorate.transport.grpc.internal.wire.Failure;
import io.quorate.transport.internal.Introduction;
import io.quorate.transport.internal.ReplyRun;
import io.quorate.transport.internal.SilenceWatch;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to one node: dials on request, holds the current session, and counts calls in flight.
 *
 * <p>All state changes run one by one in {@code events}, so that the listener gets them in order. A send only reads the current session; if that
 * ends meanwhile, the call fails.
 */
public final class GrpcConnection implements ReplicaConnection {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcConnection.class);
    private static final VarHandle HEARD_NS = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "heardNs", VarHandle.class, GrpcConnection.class, long.class);
    /** Time that a slow node may need to prepare one large value. Measured: 200 values of 1 MiB kept a busy node silent for 0.5 to 1 s. */
    private static final long LARGE_CALL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long RENEWAL_GAP_NS = TimeUnit.SECONDS.toNanos(5);

    private static final Failure CLOSED_HERE =
            Failure.maybeApplied(ReplicaListener.CODE_CLOSED, "the connection was closed on this side");

    private final ClientRuntime runtime;
    private final NodeDescriptor node;
    private final ReplicaListener listener;
    private final Introduction client;
    private final ReplyRun.@Nullable Source runs;
    private final CallTable calls;
    private final DeadlineSweep sweep;
    private final AtomicInteger callbacksDue = new AtomicInteger();
    private final SynchronizationContext events = new SynchronizationContext(
            (thread, thrown) -> FaultLog.error(LOG, "a change of state of a connection failed", thrown));

    private volatile @Nullable Established established;
    /** Written for every network read, so without the fence of a volatile write. */
    private volatile long heardNs;

    /** When a call last ended without an answer. One with a short timeout may begin and end between two looks. */
    private volatile long missedNs;

    private volatile boolean closing;

    /** Until then, a reply to an accept may be that of a unary call. */
    private final AtomicLong unaryAcceptsEndNs;

    private volatile boolean closed;

    /** Whether the node opened a stream but then did not understand it. */
    private volatile boolean withoutStream;

    // Accessed only in {@code events}.
    private final List<Session> leaving = new ArrayList<>();
    private @Nullable Dial dial;
    private boolean olderLastTime;
    private long nextRenewalNs;

    public GrpcConnection(final ClientRuntime runtime, final NodeDescriptor node, final ReplicaListener listener) {
        this.runtime = runtime;
        this.unaryAcceptsEndNs = new AtomicLong(runtime.nowNs());
        this.node = node;
        this.listener = new SafeListener(listener);
        this.client = Introduction.of(listener);
        this.runs = listener instanceof ReplyRun.Source source ? source : null;
        this.calls = new CallTable(
                runtime.options().maxInFlightPerNode(), runtime.backlog().newShare(), () -> heardNs);
        this.heardNs = nowNs();
        this.nextRenewalNs = heardNs;
        this.missedNs = heardNs;
        this.sweep = new DeadlineSweep(runtime::nowNs, runtime.threads()::onFirstLoop, this::expire);
    }

    @Override
    public int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        // Reserve first: a concurrent close either sees the reservation and waits for this call, or is seen here.
        final boolean hasCapacity = calls.acquire();
        final Established current = established;
        if (closing || current == null || !hasCapacity) {
            if (hasCapacity) {
                calls.release();
            } else if (current != null) {
                current.session.full();
            }
            return closing ? CLOSED : current == null ? NOT_CONNECTED : BACK_PRESSURED;
        }
        final int result;
        try {
            result = current.session.send(correlationId, request, deadlineNs);
        } catch (final Throwable e) {
            // The request had invalid bounds; there is no call yet.
            calls.release();
            throw e;
        }
        if (result != ACCEPTED) {
            calls.release();
            return result;
        }
        if (closed) {
            // {@code close} had looked for calls before this one was added.
            abandonAll(current);
        }
        return ACCEPTED;
    }

    @Override
    public void flush() {
        final Established current = established;
        if (current != null) {
            current.session.flush();
        }
    }

    @Override
    public void cancel(final long correlationId) {
        final Established current = established;
        if (current != null) {
            current.session.cancel(correlationId);
        }
        calls.cancel(correlationId);
    }

    @Override
    public void connect() {
        if (!closing && established == null) {
            runtime.onLoop(() -> events.execute(this::startFirstDial));
        }
    }

    /** {@inheritDoc} A proxy or an older server may lose a unary call. Those beside a stream share its connection. */
    @Override
    public boolean isReliable() {
        final Established current = established;
        return current != null && current.session instanceof StreamSession;
    }

    /** {@inheritDoc} A proxy may retry a unary call, but not a message within a stream. */
    @Override
    public boolean mayHaveDuplicated() {
        return nowNs() - unaryAcceptsEndNs.get() < 0;
    }

    @Override
    public boolean carriesHeld(final byte kind) {
        return true;
    }

    void onUnaryAccept(final long finalDeadlineNs) {
        unaryAcceptsEndNs.accumulateAndGet(finalDeadlineNs, (one, other) -> one - other > 0 ? one : other);
    }

    @Override
    public boolean wasHeardWithin(final long periodNs) {
        return nowNs() - heardNs() < periodNs;
    }

    @Override
    public long capabilities() {
        final Established current = established;
        return current == null ? 0 : current.session.peer().capabilities();
    }

    @Override
    public void close() {
        closing = true;
        events.execute(this::closeNow);
    }

    public CallTable calls() {
        return calls;
    }

    /** Makes sure that a call in the table ends by its deadline. */
    void expireBy(final long deadlineNs) {
        sweep.by(deadlineNs);
    }

    long nowNs() {
        return runtime.nowNs();
    }

    private long expire(final long nowNs) {
        return calls.expire(nowNs, heardNs());
    }

    /**
     * The last time that any byte came from the node, plus an allowance for outstanding large values: the node prepares them one by one, and may
     * be silent until the last is ready.
     */
    long heardNs() {
        final Established current = established;
        final boolean sendsOnlyLargeCalls = current != null && current.session instanceof StreamSession;
        return heardNs + (sendsOnlyLargeCalls ? calls.listed() * LARGE_CALL_NS : 0);
    }

    /** Records that bytes came from the node. */
    void heard() {
        HEARD_NS.setRelease(this, nowNs());
    }

    NodeDescriptor node() {
        return node;
    }

    /** Whether the connection is closed and all callbacks have returned. */
    public boolean isQuiet() {
        return closed && calls.inFlight() == 0 && callbacksDue.get() == 0;
    }

    /** Announces the callback of an ended call; {@link #tellReply} or {@link #tellFailure} must follow. */
    void callbackDue() {
        callbacksDue.incrementAndGet();
    }

    void tellReply(final long correlationId, final ReplicaReply reply) {
        final boolean entered = runtime.threads().enter();
        try {
            tellReplyInside(correlationId, reply);
        } finally {
            leaveCallback(entered);
        }
    }

    Introduction client() {
        return client;
    }

    /** For the reader of a stream; null if the listener offers none. */
    @Nullable
    ReplyRun newRun() {
        return runs == null ? null : runs.newRun();
    }

    /** Starts a callback with several replies. End it with {@link #leaveCallback}, and pass the result. */
    boolean enterCallback() {
        callbackDue();
        return runtime.threads().enter();
    }

    /** Delivers a reply between {@link #enterCallback} and {@link #leaveCallback}. */
    void tellReplyInside(final long correlationId, final ReplicaReply reply) {
        listener.onReply(correlationId, reply);
    }

    void tellFailure(final long correlationId, final Failure failure) {
        final boolean entered = runtime.threads().enter();
        try {
            listener.onFailure(correlationId, failure.fate(), failure.code(), failure.detail());
        } finally {
            leaveCallback(entered);
        }
    }

    /** Handles a successful handshake, which has identified the kind of server. */
    void dialled(final Dial source, final Session session) {
        events.execute(() -> {
            if (dial != source) {
                source.drop();
                return;
            }
            if (source.isLost()) {
                dialFailed(source, "connection lost during the handshake");
                return;
            }
            final Established before = established;
            established = new Established(source, session, new DropCheck(runtime, node, source.channel(), events));
            dial = null;
            if (before == null) {
                tellState(ReplicaListener.CONNECTED, null);
                LOG.debug("connected to {}: {}", node, session.peer());
            } else {
                leave(before);
                LOG.debug("replaced the connection to {}", node);
            }
        });
    }

    /** Dials again, because the server is of another kind than the dial was made for. */
    void dialOtherwise(final Dial source, final boolean older) {
        events.execute(() -> {
            if (source.isSecond()) {
                dialFailed(source, "two kinds of servers answer at this address alternately");
                return;
            }
            source.drop();
            if (dial == source) {
                olderLastTime = older;
                startDial(true);
            }
        });
    }

    void dialFailed(final Dial source, final String cause) {
        events.execute(() -> {
            if (dial == source) {
                dial = null;
                if (established == null) {
                    tellState(ReplicaListener.DISCONNECTED, cause);
                    LOG.debug("no connection to {}: {}", node, cause);
                } else {
                    nextRenewalNs = nowNs() + RENEWAL_GAP_NS;
                    LOG.warn(
                            "the connection to {} keeps its old credentials, because a new one fails: {}", node, cause);
                }
            }
            source.drop();
        });
    }

    /** Handles the loss of a dial's connection. Calls that the server still answers may finish. */
    void connectionLost(final Dial source) {
        events.execute(() -> {
            final Established current = established;
            if (current != null && current.dial == source) {
                disconnected("connection closed by the peer");
                leave(current);
            }
        });
    }

    /** Lets the calls on a connection end, then closes it. */
    private void leave(final Established old) {
        old.check.endComparison();
        if (old.session.retire()) {
            leaving.add(old.session);
        }
        old.dial.retire();
    }

    /**
     * Replaces the connection if its credentials have changed or it has become old. Requests go to the old one until the new one is there, and
     * those on the old one end there.
     */
    public void renewIfDue() {
        final Established current = established;
        if (current != null && current.dial.isDueForRenewal()) {
            events.execute(() -> {
                final Established now = established;
                final boolean isStill = now != null && now.dial == current.dial;
                if (isStill && !closing && dial == null && nowNs() - nextRenewalNs >= 0) {
                    startDial(false);
                }
            });
        }
    }

    /** Gives the connection up if the network has dropped it. To be called every {@link SilenceWatch#LOOK_NS}. */
    public void watchSilence() {
        events.execute(() -> {
            final Established current = established;
            final boolean isOwed = (calls.inFlight() > 0 || missedNs - heardNs > 0) && nowNs() - heardNs() >= 0;
            if (current != null && !closing && current.check.isDropped(heardNs, isOwed)) {
                giveUp(current.session, SilenceWatch.DROPPED);
            }
        });
    }

    /** Records that a call has timed out. */
    void missed() {
        missedNs = nowNs();
    }

    /** Gives up a session whose server seems dead, although the connection looks healthy. */
    void giveUp(final Session session, final String cause) {
        events.execute(() -> {
            final Established current = established;
            if (current != null && current.session == session) {
                disconnected(cause);
                current.check.endComparison();
                current.dial.drop();
            }
        });
    }

    /** Switches to unary calls from the next dial on. */
    void doWithoutStream() {
        withoutStream = true;
    }

    boolean wantsStream() {
        return !withoutStream && runtime.options().wire() == GrpcWire.STREAM;
    }

    /** Handles the end of a session and all its calls. */
    void sessionEnded(final Session session) {
        events.execute(() -> leaving.remove(session));
    }

    private void startFirstDial() {
        final Dial before = dial;
        if (closing || established != null || (before != null && !before.isOverdue())) {
            return;
        }
        startDial(false);
        if (before != null) {
            before.drop();
        }
    }

    private void startDial(final boolean second) {
        final Dial started = new Dial(this, runtime, olderLastTime, second);
        dial = started;
        started.start();
    }

    private void disconnected(final String cause) {
        established = null;
        tellState(ReplicaListener.DISCONNECTED, cause);
        LOG.debug("connection to {} is gone: {}", node, cause);
    }

    private void closeNow() {
        if (closed) {
            return;
        }
        final Established current = established;
        final Dial dialling = dial;
        established = null;
        dial = null;
        // Announce the callback before closing, so that the connection does not count as quiet before the last state is
        // delivered.
        callbackDue();
        closed = true;
        leaving.forEach(session -> session.abandon(CLOSED_HERE));
        calls.abandonAll(CLOSED_HERE);
        if (current != null) {
            abandonAll(current);
            current.dial.drop();
            current.check.endComparison();
        }
        if (dialling != null) {
            dialling.drop();
        }
        tellState(ReplicaListener.CLOSED, null);
        callbacksDue.decrementAndGet();
    }

    private void abandonAll(final Established current) {
        current.session.abandon(CLOSED_HERE);
        calls.abandonAll(CLOSED_HERE);
    }

    private void tellState(final int state, final @Nullable String detail) {
        callbackDue();
        final boolean entered = runtime.threads().enter();
        try {
            listener.onState(node, state, detail);
        } finally {
            leaveCallback(entered);
        }
    }

    void leaveCallback(final boolean entered) {
        runtime.threads().leave(entered);
        callbacksDue.decrementAndGet();
    }

    /** An established connection: its dial and its session. */
    private record Established(Dial dial, Session session, DropCheck check) {}
}
