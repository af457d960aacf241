package io.quorate.transport.grpc.internal.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.quorate.thread.internal.FaultLog;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.internal.client.channel.Causes;
import io.quorate.transport.grpc.internal.client.message.PeerKind;
import io.quorate.transport.grpc.internal.netty.TransportThreads;
import io.quorate.transport.grpc.internal.wire.Failure;
import io.quorate.transport.grpc.internal.wire.StreamMethod;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.FrameFormatException;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests on one long-lived stream, and those too large for it as unary calls.
 *
 * <p><b>Batching.</b> A send only queues its request. The end of a burst wakes the drain, which runs on the event loop after its current task
 * and packs all waiting requests into as few frames as possible. While the loop is busy, more requests collect; when it is idle, a single one
 * leaves at once. Nothing waits for a timer. If gRPC cannot write as fast, the drain stops until gRPC is ready again (backpressure).
 *
 * <p><b>Threads.</b> Sends, cancels and the end of the connection run on any thread. One event loop writes frames and sweeps deadlines. Answers
 * arrive on the stream's own loop.
 *
 * <p><b>Allocation.</b> None per request; gRPC allocates for each frame.
 */
final class StreamSession extends ClientCall.Listener<InputStream> implements Session {
    private static final Logger LOG = LoggerFactory.getLogger(StreamSession.class);
    private static final VarHandle DRAIN_WANTED = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "drainWanted", VarHandle.class, StreamSession.class, boolean.class);
    /** Number of answers requested from gRPC at a time. gRPC counts them; there is no value for "all". */
    private static final int FRAMES_ASKED_FOR = 1 << 20;

    private static final Failure NO_CAPACITY = Failure.notSent(
            ReplicaListener.CODE_OVERLOADED, "the node had no capacity for the request within the attempt timeout");
    private static final Failure EXPIRED =
            Failure.maybeApplied(ReplicaListener.CODE_DEADLINE, "no answer by the deadline");

    /** Receives the outcome of opening a stream, once, on the event loop. */
    interface Opening {
        /** The node accepts frames from now on. */
        void opened(StreamSession session);

        /** The node does not support streams, or there was an error. */
        void refused(Status status);
    }

    private final GrpcConnection connection;
    private final TransportThreads threads;
    private final UnarySession unary;
    private final SignsOfLife signsOfLife;
    private final Opening opening;
    private final ClientCall<InputStream, InputStream> call;
    private final StreamCalls calls;
    private final OpenCalls openCalls;
    private final StreamWriter writer;
    private final StreamReader reader;
    private final LargeReads largeReads = new LargeReads();
    private final int maxEntryBytes;
    private final int maxReplyBytes;
    private final Runnable drain = this::drain;
    private final DeadlineSweep sweep;

    /** Whether the last drain had to leave requests in the queue. */
    private volatile boolean behind;

    @SuppressWarnings("unused") // written through DRAIN_WANTED
    private volatile boolean drainWanted;

    private volatile boolean opened;
    private volatile @Nullable EventExecutor loop;
    private volatile boolean ended;
    /**
     * Whether the call was cancelled on this side but has not ended yet. gRPC then refuses to send, even if it still reports that it is ready.
     */
    private volatile boolean broken;

    private volatile boolean retiring;

    /** Confined to the loop that drains. */
    private boolean halfClosed;

    // Confined to the loop that receives answers.
    private @Nullable String fault;
    private long framesReceived;

    StreamSession(
            final GrpcConnection connection,
            final ClientRuntime runtime,
            final UnarySession unary,
            final Channel channel,
            final Opening opening) {
        final GrpcTransportOptions options = runtime.options();
        this.connection = connection;
        this.threads = runtime.threads();
        this.unary = unary;
        this.signsOfLife = unary.signsOfLife();
        this.opening = opening;
        this.sweep = new DeadlineSweep(connection::nowNs, this::schedule, this::sweep);
        this.maxEntryBytes = Math.min(FrameFormat.MAX_ENTRY_BYTES, options.maxOutboundMessageBytes());
        this.maxReplyBytes = Math.max(FrameFormat.MAX_FRAME_BYTES, options.maxInboundMessageBytes());
        this.call = channel.newCall(StreamMethod.OPERATE, CallOptions.DEFAULT.withMaxInboundMessageSize(maxReplyBytes));
        this.calls = new StreamCalls(options.maxInFlightPerNode());
        this.openCalls = new OpenCalls(connection, calls, this::flush);
        this.writer = new StreamWriter(call, calls, openCalls, runtime.traffic());
        this.reader = new StreamReader(connection, unary, calls, openCalls, largeReads, runtime.traffic());
    }

    /** Asks the node to open the stream. */
    void open() {
        final Metadata headers = StreamMethod.headersOfClient();
        headers.put(StreamMethod.MAX_FRAME_BYTES, Integer.toString(maxReplyBytes));
        call.start(this, headers);
        call.request(2 * FRAMES_ASKED_FOR);
    }

    /** Cancels the stream unless the node has opened it. */
    void cancelUnopened(final String why) {
        if (!opened) {
            call.cancel(why, null);
        }
    }

    @Override
    public PeerKind peer() {
        return unary.peer();
    }

    // ---- sends, any thread

    @Override
    public int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        final long entryBytes = RequestFrameWriter.entryLength(request);
        if (entryBytes > maxEntryBytes || (request.kind() == ReplicaRequest.READ && largeReads.expected())) {
            return unary.send(correlationId, request, deadlineNs);
        }
        final StreamCall place = calls.take();
        // Value bytes are counted only while requests pile up; otherwise they leave at once.
        if (place == null || (behind && !openCalls.countValue(place, request))) {
            // Ended calls may still be in the queue, with their place and value.
            full();
            return ReplicaConnection.BACK_PRESSURED;
        }
        final long callId;
        try {
            callId = place.begin(request, correlationId, deadlineNs, (int) entryBytes);
        } catch (final Throwable e) {
            openCalls.give(place);
            throw e;
        }
        place.publish(callId);
        calls.enqueue(place);
        if (retiring) {
            // The connection now has another session or none, so nothing else will flush this one.
            flush();
        }
        sweep.by(deadlineNs);
        if (ended) {
            // The thread that ended the stream had looked for calls before this one was added.
            final long state = place.state();
            if (StreamCall.callId(state) == callId && StreamCall.isOpen(state)) {
                openCalls.end(place, state, OpenCalls.RETIRED);
            }
        }
        return ReplicaConnection.ACCEPTED;
    }

    @Override
    public void flush() {
        if (!drainWanted && DRAIN_WANTED.compareAndSet(this, false, true) && !runOnLoop(drain)) {
            // Otherwise no later burst would request a drain either. The next answer from the node requests one too.
            drainWanted = false;
            openCalls.hold();
        }
    }

    @Override
    public void full() {
        flush();
        unary.full();
        sweep.by(connection.nowNs() + CallTable.SECOND_LOOK_NS);
    }

    @Override
    public void cancel(final long correlationId) {
        openCalls.cancel(correlationId);
    }

    @Override
    public void abandon(final Failure failure) {
        openCalls.abandon(failure);
    }

    /** Runs a task on the loop; false if it will not run. Never throws, because the call is already registered. */
    private boolean runOnLoop(final Runnable task) {
        final EventExecutor home = loop;
        try {
            if (home != null) {
                home.execute(task);
                return true;
            }
        } catch (final Throwable e) {
            // A rejection means that the transport, and so this connection, is closed.
            if (!(e instanceof RejectedExecutionException)) {
                FaultLog.error(LOG, "a stream's task was not taken", e);
            }
        }
        return false;
    }

    // ---- frames out, on the loop

    private void drain() {
        // Before looking at the queue, so that later sends request another drain. Both accesses are volatile on both
        // sides. Otherwise a sender could see a pending drain that does not see its request, which would then be stuck
        // in the queue.
        drainWanted = false;
        final long nowNs = connection.nowNs();
        try {
            while (!isOver() && call.isReady() && writer.sendFrame(nowNs)) {
                // Until the queue is empty.
            }
        } catch (final Throwable e) {
            LOG.warn("the stream to {} broke: a frame could not be sent", connection.node(), e);
            breakStream("a frame could not be sent", e);
        }
        if (isOver()) {
            writer.discardQueue();
        }
        final boolean leaves = calls.peek() != null;
        if (behind != leaves) {
            behind = leaves;
        }
        if (retiring) {
            endWhenIdle();
        }
    }

    private boolean isOver() {
        return ended || broken || halfClosed;
    }

    @Override
    public void onReady() {
        if (opened) {
            flush();
        }
    }

    // ---- deadlines, on the loop

    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for a sweep
    private void schedule(final Runnable task, final long delayNs) {
        final EventExecutor home = loop;
        if (home != null) {
            home.schedule(task, delayNs, TimeUnit.NANOSECONDS);
        }
    }

    private long sweep(final long nowNs) {
        final long heardNs = connection.heardNs();
        long firstNs = DeadlineSweep.NONE;
        for (int i = 0; i < calls.made(); i++) {
            final StreamCall place = calls.place(i);
            final long state = place == null ? StreamCall.FREE : place.state();
            if (place == null || !StreamCall.isOpen(state)) {
                continue;
            }
            // Requests that the node has no capacity for do not get more time: waiting in a growing queue would make
            // all of them late.
            final boolean heldBack =
                    StreamCall.stage(state) == StreamCall.WAITING && openCalls.isHeld() && call.isReady();
            final long deadlineNs = heldBack ? place.firstDeadlineNs() : place.deadlineNs(heardNs);
            if (place.state() == state && deadlineNs - nowNs <= 0) {
                if (heldBack) {
                    openCalls.end(place, state, NO_CAPACITY);
                } else {
                    expire(place, state, nowNs);
                }
            } else {
                firstNs = DeadlineSweep.earlier(firstNs, deadlineNs);
            }
        }
        if (retiring) {
            drain();
        }
        return firstNs;
    }

    private void expire(final StreamCall place, final long state, final long nowNs) {
        // A request that waits because the node accepts no more is as much a sign of silence as an unanswered one.
        final boolean unanswered = StreamCall.stage(state) == StreamCall.WRITTEN || !call.isReady();
        openCalls.end(place, state, EXPIRED);
        if (unanswered) {
            connection.missed();
            final String silence = signsOfLife.missed(nowNs);
            if (silence != null) {
                connection.giveUp(this, silence);
            }
        }
    }

    // ---- answers, on the loop of the stream

    @Override
    public void onHeaders(final Metadata headers) {
        if (!opened) {
            openCalls.limit(maxOperationsOf(headers));
            loop = threads.currentLoop();
            opened = true;
            unary.partOf(this);
            opening.opened(this);
        }
    }

    private static int maxOperationsOf(final Metadata headers) {
        final String told = headers.get(StreamMethod.MAX_OPERATIONS);
        try {
            return told == null ? OpenCalls.USUAL_OPERATIONS : Math.max(1, Integer.parseInt(told));
        } catch (final NumberFormatException e) {
            LOG.debug("a node does not say how many requests it takes", e);
            return OpenCalls.USUAL_OPERATIONS;
        }
    }

    @Override
    public void onMessage(final InputStream message) {
        try {
            reader.read(message);
        } catch (final FrameFormatException | IOException e) {
            fault = "a malformed frame: " + e.getMessage();
            breakStream("malformed frame: " + e.getMessage(), e);
        }
        if (++framesReceived % FRAMES_ASKED_FOR == 0) {
            call.request(FRAMES_ASKED_FOR);
        }
        if (retiring) {
            runOnLoop(drain);
        }
    }

    @Override
    public void onClose(final Status status, final Metadata trailers) {
        ended = true;
        if (!opened) {
            opening.refused(status);
            return;
        }
        final String malformed = fault;
        final String cause = malformed != null
                ? malformed
                : status.isOk() ? "connection closed by the peer" : Causes.ofConnection(status);
        final int code = malformed != null ? ReplicaListener.CODE_PROTOCOL : ReplicaListener.CODE_DISCONNECTED;
        if (status.getCode() == Status.Code.UNIMPLEMENTED) {
            connection.doWithoutStream();
        }
        connection.giveUp(this, cause);
        abandon(Failure.maybeApplied(code, cause));
        connection.sessionEnded(this);
        runOnLoop(drain);
    }

    // ---- the end

    @Override
    public boolean retire() {
        retiring = true;
        runOnLoop(drain);
        return true;
    }

    private void breakStream(final String why, final Throwable cause) {
        broken = true;
        call.cancel(why, cause);
    }

    /** Ends the stream once the last call has ended, because the peer is shutting down. */
    private void endWhenIdle() {
        if (isOver() || !openCalls.isIdle()) {
            return;
        }
        halfClosed = true;
        call.halfClose();
    }
}
