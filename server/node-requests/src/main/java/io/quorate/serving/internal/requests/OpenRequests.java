package io.quorate.serving.internal.requests;

import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.quorate.node.NodeFrame;
import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.node.internal.ReplyBatch;
import io.quorate.node.internal.StepRunner;
import io.quorate.serving.internal.access.NodeHandler;
import io.quorate.serving.internal.limits.ClientLimits;
import io.quorate.serving.internal.limits.ClientLoad;
import io.quorate.serving.internal.limits.LoadReservation;
import io.quorate.serving.internal.limits.MessageBudget;
import io.quorate.serving.internal.traffic.ClientConnection;
import io.quorate.serving.internal.traffic.SeenRequest;
import io.quorate.thread.internal.FaultLog;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.FrameFormatException;
import io.quorate.transport.internal.frame.RequestFrameReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The requests of one stream or direct connection: passes those of each frame to the node, and their answers to the
 * protocol. Answers from a storage engine's own thread are handed to the event loop, and so are the further steps of atomic requests.
 *
 * <p><b>Bounds.</b> Requests beyond the limits of the connection or of its client are refused as overloaded. No request
 * is handled while the client does not read its answers (backpressure), or while the connection waits for its next time slice.
 *
 * <p><b>Threads.</b> One event loop. <b>Allocation.</b> None in steady state.
 */
public final class OpenRequests {

    /** What a protocol does with answers. Called on the event loop. */
    public interface Protocol {

        /** Takes an answer, which is valid during the call. Its client waits until the deadline at most. */
        void reply(long callId, NodeReply reply, long deadlineNs);

        void failure(long callId, int fate, int code, @Nullable String detail);

        /** An answer could not be taken. The client must not wait for it. */
        void onFault(Throwable cause);

        /** Whether the client has so much to read that no further request should be handled. */
        boolean isTooFarAhead();

        /** Sends the answers that it has taken, and continues with requests. */
        void drain();
    }

    private static final Logger LOG = LoggerFactory.getLogger(OpenRequests.class);
    /** Number of entries between two clock reads, which check a frame's timeouts. */
    private static final int ENTRIES_PER_CLOCK_READ = 64;

    private static final int NS_PER_US = 1_000;
    /** What an entry costs of the connection's share, beside its key and value. */
    private static final int ENTRY_COST_BYTES = 64;

    /** So many requests that the node may hold are outside the limits of connection and client. The node has a budget for them. */
    private static final int MAX_HELD = 512;

    private static final int NONE = -1;

    private final NodeHandler node;
    private final Protocol protocol;
    private final Share share;
    private final ClientConnection traffic;
    private final EventExecutor loop;
    private final NodeFrame nodeFrame;
    private final Lookahead lookahead;
    private final LoadReservation load;
    private final int maxOpen;
    private final RequestFrameReader reader = new RequestFrameReader();
    private final List<Answer> answers = new ArrayList<>();
    private final ConcurrentLinkedQueue<Answer> answeredElsewhere = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<Runnable> steps = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean willDrainElsewhere = new AtomicBoolean();
    private final Runnable drain = this::drain;
    private final Runnable onSlice = this::onSlice;
    private final Runnable wakeLoop = this::wakeLoop;

    private long receivedNs = System.nanoTime();
    private int firstFree = NONE;
    private int openCount;
    private int heldCount;
    private boolean isInFrame;
    private boolean isHandling;
    private boolean isSampled;
    private boolean isDrainPlanned;
    private boolean awaitsSlice;
    private boolean isOver;

    public OpenRequests(
            final NodeHandler node,
            final NodeFrame nodeFrame,
            final Protocol protocol,
            final Share share,
            final ClientConnection traffic,
            final ClientLoad.Part client,
            final ClientLimits limits,
            final int maxOpen) {
        this.node = node;
        this.protocol = protocol;
        this.share = share;
        this.traffic = traffic;
        this.loop = share.loop().executor();
        this.nodeFrame = nodeFrame;
        this.lookahead = new Lookahead(nodeFrame);
        this.load = new LoadReservation(client, limits);
        this.maxOpen = maxOpen;
    }

    /**
     * Begins a frame, which must stay unchanged while {@link #isInFrame()}. This and {@link #handleOn()} throw a
     * {@link FrameFormatException} if it is malformed.
     */
    public void begin(final ByteBuffer frame, final int offset, final int length, final long arrivedNs) {
        reader.wrap(frame, offset, length);
        lookahead.begin(frame, offset, length);
        traffic.onBytes(length);
        receivedNs = arrivedNs;
        isInFrame = true;
    }

    /** Like {@link #begin}, for a frame with one large entry. */
    public void beginLarge(final ByteBuffer frame, final int length, final long arrivedNs) {
        reader.wrapLarge(frame, 0, length);
        lookahead.stop();
        traffic.onBytes(length);
        receivedNs = arrivedNs;
        isInFrame = true;
    }

    /** Whether requests may be handled now. If the connection has to wait for its next time slice, a drain follows then. */
    public boolean mayContinue() {
        if (!share.isUsedUp()) {
            return !protocol.isTooFarAhead();
        }
        if (!awaitsSlice) {
            share.defer(onSlice);
            awaitsSlice = true;
        }
        return false;
    }

    /** Handles the rest of the frame, as long as it may. The caller sees to it that the answers are sent. */
    public void handleOn() {
        if (isHandling) {
            // A write has called back. The loop below continues by itself, and an engine's frames must not nest.
            return;
        }
        nodeFrame.begin();
        isHandling = true;
        isSampled = traffic.isSampled();
        int count = 0;
        try {
            long waitedUs = 0;
            while (isInFrame && mayContinue()) {
                if (reader.next()) {
                    if (count++ % ENTRIES_PER_CLOCK_READ == 0) {
                        waitedUs = (System.nanoTime() - receivedNs) / NS_PER_US;
                    }
                    lookahead.advance();
                    handle(waitedUs);
                } else {
                    isInFrame = false;
                }
            }
        } finally {
            isHandling = false;
            traffic.onRequests(count);
            load.release();
            nodeFrame.end();
        }
    }

    private void handle(final long waitedUs) {
        final long callId = reader.callId();
        if (reader.isCancel()) {
            share.spendOnFrame(ENTRY_COST_BYTES);
            cancel(callId);
            return;
        }
        final int bytes = reader.keyLength() + reader.valueLength();
        final long timeoutUs = reader.timeoutUs();
        share.spendOnFrame(ENTRY_COST_BYTES + bytes);
        final boolean isHeld = ReplicaRequest.mayBeHeld(reader.kind()) && heldCount < MAX_HELD;
        if (timeoutUs <= waitedUs) {
            refuse(callId, ReplicaListener.CODE_DEADLINE, "the deadline had passed before the node came to it");
        } else if (!isHeld && openCount - heldCount >= maxOpen) {
            refuse(callId, ReplicaListener.CODE_OVERLOADED, maxOpen + " requests of this connection are under way");
        } else {
            // Before the client's load grows, since there may be no memory for it.
            final Answer answer = nextFree();
            if (!isHeld && !load.take(bytes)) {
                refuse(callId, ReplicaListener.CODE_OVERLOADED, ClientLoad.REFUSAL);
                return;
            }
            firstFree = answer.nextFree;
            openCount++;
            heldCount += isHeld ? 1 : 0;
            answer.isHeld = isHeld;
            answer.noteForSample();
            node.handle(reader, answer.open(callId, reader.kind(), bytes, receivedNs + timeoutUs * NS_PER_US), answer);
        }
    }

    private void refuse(final long callId, final int code, final String why) {
        traffic.onFailure(ReplicaListener.OVERLOADED);
        if (isSampled) {
            traffic.offer(new SeenRequest().copyOf(reader), null);
        }
        protocol.failure(callId, ReplicaListener.OVERLOADED, code, why);
    }

    private Answer nextFree() {
        if (firstFree == NONE) {
            answers.add(new Answer(answers.size()));
            firstFree = answers.size() - 1;
        }
        return answers.get(firstFree);
    }

    private void cancel(final long callId) {
        if (openCount == 0) {
            return;
        }
        for (final Answer answer : answers) {
            if (answer.isOpen && answer.callId == callId) {
                answer.isCancelled = true;
                return;
            }
        }
    }

    /** Makes the loop drain after its current task, so that answers which are ready by then leave together. */
    public void planDrain() {
        if (!isDrainPlanned) {
            loop.execute(drain);
            isDrainPlanned = true;
        }
    }

    /** On any thread. An engine that syncs many stores at once answers them all at once: one task does for all. */
    private void wakeSoon() {
        if (!willDrainElsewhere.get() && !willDrainElsewhere.getAndSet(true)) {
            ReplyBatch.wake(wakeLoop);
        }
    }

    /** On any thread. */
    private void wakeLoop() {
        try {
            loop.execute(drain);
        } catch (final RejectedExecutionException e) {
            LOG.debug("an answer came after the server had been stopped", e);
            doWithoutLoop();
        } catch (final OutOfMemoryError e) {
            // The next answer tries again.
            doWithoutLoop();
        }
    }

    /** Steps cannot wait for a later wake-up as answers do, since purges and change feeds wait for them. */
    private void doWithoutLoop() {
        do {
            runSteps();
            willDrainElsewhere.set(false);
        } while (!steps.isEmpty() && !willDrainElsewhere.getAndSet(true));
    }

    private void runSteps() {
        for (Runnable step = steps.poll(); step != null; step = steps.poll()) {
            try {
                step.run();
            } catch (final Throwable e) {
                FaultLog.error(LOG, "a step of an atomic request has failed", e);
            }
        }
    }

    private void onSlice() {
        awaitsSlice = false;
        protocol.drain();
    }

    private void drain() {
        isDrainPlanned = false;
        // Clear the flag before polling, so that an answer that arrives now schedules another drain.
        willDrainElsewhere.set(false);
        if (!steps.isEmpty()) {
            runStepsAsFrame();
        }
        for (Answer answer = answeredElsewhere.poll(); answer != null; answer = answeredElsewhere.poll()) {
            take(answer);
        }
        load.release();
        protocol.drain();
    }

    private void runStepsAsFrame() {
        nodeFrame.begin();
        isHandling = true;
        try {
            runSteps();
        } finally {
            isHandling = false;
            nodeFrame.end();
        }
    }

    /** Gives an answer to the protocol, and frees it for reuse. */
    private void take(final Answer answer) {
        final NodeReply reply = answer.reply();
        try {
            count(answer, reply);
            if (isOver || answer.isCancelled) {
                return;
            }
            if (answer.hasFailed) {
                protocol.failure(answer.callId, answer.fate, answer.code, answer.detail);
            } else {
                share.spendOnFrame(reply.valueLength());
                protocol.reply(answer.callId, reply, answer.deadlineNs);
            }
        } catch (final Throwable e) {
            protocol.onFault(e);
        } finally {
            answer.close();
            answer.nextFree = firstFree;
            firstFree = answer.index;
            openCount--;
            if (answer.isHeld) {
                heldCount--;
            } else {
                load.give(answer.requestBytes);
            }
        }
    }

    private void count(final Answer answer, final NodeReply reply) {
        if (answer.hasFailed) {
            traffic.onFailure(answer.fate);
        } else {
            traffic.onBytes(reply.valueLength());
        }
        if (answer.seen != null) {
            traffic.offer(answer.seen, answer.hasFailed ? null : reply);
        }
    }

    /** Drops the rest of the frame, and all answers from now on. */
    public void end() {
        isOver = true;
        isInFrame = false;
    }

    public boolean isInFrame() {
        return isInFrame;
    }

    /** Whether every request that has arrived is answered. */
    public boolean isIdle() {
        return openCount == 0 && !isInFrame;
    }

    /** When the last frame arrived. */
    public long receivedNs() {
        return receivedNs;
    }

    /** One request in flight, and its answer. */
    private final class Answer implements ReplySink, StepRunner {

        private final int index;
        private final NodeReply own = new NodeReply();
        private boolean hasBorrowed;
        private boolean isHeld;
        private int nextFree = NONE;
        private long callId;
        private byte kind;
        private int requestBytes;
        private int handedOverBytes;
        private long deadlineNs;
        private boolean isOpen;
        private boolean isCancelled;
        private boolean hasFailed;
        private int fate;
        private int code;
        private @Nullable String detail;

        /** Null unless the loop was sampling when the request came. */
        private @Nullable SeenRequest seen;

        Answer(final int index) {
            this.index = index;
        }

        NodeReply open(final long newCallId, final byte newKind, final int bytes, final long newDeadlineNs) {
            callId = newCallId;
            kind = newKind;
            requestBytes = bytes;
            deadlineNs = newDeadlineNs;
            isOpen = true;
            isCancelled = false;
            hasBorrowed = (newKind == ReplicaRequest.READ || nodeFrame.answersAtOnce())
                    && !ReplicaRequest.mayBeHeld(newKind)
                    && share.loop().borrowReply();
            return nodeFrame.include(reply());
        }

        void noteForSample() {
            if (isSampled) {
                seen = (seen == null ? new SeenRequest() : seen).copyOf(reader);
            } else if (seen != null) {
                seen = null;
            }
        }

        NodeReply reply() {
            return hasBorrowed ? share.loop().largeReply() : own;
        }

        void close() {
            isOpen = false;
            if (handedOverBytes != 0) {
                share.loop().handover().give(handedOverBytes);
                handedOverBytes = 0;
            }
            if (hasFailed) {
                hasFailed = false;
                detail = null;
            }
            if (hasBorrowed) {
                share.loop().returnReply();
            } else {
                own.trim(FrameFormat.MAX_ENTRY_BYTES);
            }
        }

        @Override
        public void onReply(final NodeReply answered) {
            final int bytes = answered.valueLength();
            if (bytes < Handover.COUNTED_FROM_BYTES || loop.inEventLoop()) {
                hand();
            } else if (share.loop().handover().tryTake(bytes)) {
                handedOverBytes = bytes;
                hand();
            } else {
                answered.trim(0);
                final boolean isRead = kind == ReplicaRequest.READ || kind == ReplicaRequest.READ_PAIR;
                onFailure(
                        answered,
                        isRead ? ReplicaListener.OVERLOADED : ReplicaListener.MAYBE_APPLIED,
                        ReplicaListener.CODE_OVERLOADED,
                        MessageBudget.NO_MEMORY_FOR_ANSWER);
            }
        }

        @Override
        public void onFailure(
                final NodeReply answered, final int newFate, final int newCode, final @Nullable String newDetail) {
            hasFailed = true;
            fate = newFate;
            code = newCode;
            detail = newDetail;
            hand();
        }

        @Override
        public boolean tryHandOver(final Runnable step) {
            if (loop.inEventLoop()) {
                return false;
            }
            try {
                steps.add(step);
            } catch (final OutOfMemoryError e) {
                return false;
            }
            wakeSoon();
            return true;
        }

        private void hand() {
            if (loop.inEventLoop()) {
                take(this);
                if (!isHandling) {
                    load.release();
                    planDrain();
                }
                return;
            }
            answeredElsewhere.add(this);
            wakeSoon();
        }
    }
}
