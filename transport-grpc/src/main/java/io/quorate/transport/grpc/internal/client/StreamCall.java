package io.quorate.transport.grpc.internal.client;

import com.google.protobuf.ByteString;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.grpc.internal.client.message.Requests;
import io.quorate.transport.internal.SoftDeadline;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.RequestFrameReader;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;

/**
 * A reusable place for one request on a stream: its bytes, its deadline and its progress.
 *
 * <p>The state is one word: the call's id and its stage. The thread that moves it out of {@link #WAITING} or {@link #WRITTEN} ends the call and
 * owes its callback. A place still in the queue is released by the thread that dequeues it, because its bytes may be in use; any other place by
 * the thread that ended the call.
 */
final class StreamCall {
    /** The place is free. */
    static final int FREE = 0;

    /** In the queue, not yet in a frame. */
    static final int WAITING = 1;

    /** In a frame that was passed to gRPC. */
    static final int WRITTEN = 2;

    /** Ended, but still in the queue. */
    static final int ENDED_IN_QUEUE = 3;

    /** Ended, and in the queue again, with a cancellation for the node. */
    static final int CANCEL_IN_QUEUE = 4;

    private static final int STAGE_BITS = 3;
    private static final long STAGE_MASK = (1 << STAGE_BITS) - 1;
    private static final int INDEX_BITS = 16;
    private static final long INDEX_MASK = (1 << INDEX_BITS) - 1;
    private static final int MAX_KEPT_BYTES = 4 << 10;

    /** The first places, used at normal load, may keep larger buffers. */
    private static final int USUAL_PLACES = 32;

    private static final int ENTRY = FrameFormat.REQUEST_FRAME_HEADER_BYTES;
    private static final int INITIAL_BYTES = 256;

    /** Replaces a released buffer. Shared, because releasing must not allocate: a callback may be due. */
    private static final ByteBuffer NONE = ByteBuffer.allocate(0);

    private static final VarHandle STATE = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "state", VarHandle.class, StreamCall.class, long.class);

    private final int index;
    private long uses;
    private long correlationId;
    private long deadlineNs;
    private long silenceNs;
    private long finalDeadlineNs;
    private byte kind;
    private ByteBuffer frame = NONE;
    private int entryBytes;
    private int countedBytes;

    @SuppressWarnings("unused") // written through STATE
    private volatile long state;

    StreamCall(final int index) {
        this.index = index;
    }

    /** The index of a call id's place; out of range if a peer made up the id. */
    static int indexOf(final long callId) {
        return (int) (callId & INDEX_MASK);
    }

    /** Stores a request and returns the call's id. The caller owns the place until {@link #publish}. */
    long begin(
            final ReplicaRequest request, final long newCorrelationId, final long newDeadlineNs, final int newBytes) {
        uses++;
        correlationId = newCorrelationId;
        deadlineNs = newDeadlineNs;
        silenceNs = request.silenceNs();
        finalDeadlineNs = request.finalDeadlineNs();
        kind = request.kind();
        if (frame.capacity() < ENTRY + newBytes) {
            final int grown = Math.max(INITIAL_BYTES, Math.min(2 * frame.capacity(), MAX_KEPT_BYTES));
            frame = ByteBuffer.allocate(Math.max(ENTRY + newBytes, grown));
        }
        final long callId = uses << INDEX_BITS | index;
        entryBytes = RequestFrameWriter.entry(request, callId, frame, ENTRY);
        return callId;
    }

    /** Makes the call visible to threads that may end it. They see it, at the latest, once it is in the queue. */
    void publish(final long callId) {
        STATE.setRelease(this, callId << STAGE_BITS | WAITING);
    }

    int index() {
        return index;
    }

    long correlationId() {
        return correlationId;
    }

    /** The deadline if the node is silent. Validity as for {@link #deadlineNs}. */
    long firstDeadlineNs() {
        return deadlineNs;
    }

    /** The deadline, given that the node was last heard at {@code heardNs}. Valid only if the state has not changed since it was read. */
    long deadlineNs(final long heardNs) {
        return SoftDeadline.endNs(deadlineNs, silenceNs, finalDeadlineNs, heardNs);
    }

    /** The hard deadline. Validity as for {@link #deadlineNs}. */
    long finalDeadlineNs() {
        return silenceNs == 0 ? deadlineNs : finalDeadlineNs;
    }

    byte kind() {
        return kind;
    }

    boolean isStore() {
        return ReplicaRequest.hasStoreReply(kind);
    }

    /** The state word, for {@link #stage} and {@link #callId}. */
    long state() {
        return state;
    }

    static int stage(final long state) {
        return (int) (state & STAGE_MASK);
    }

    static long callId(final long state) {
        return state >>> STAGE_BITS;
    }

    /** Whether the call has not ended yet. */
    static boolean isOpen(final long state) {
        return stage(state) == WAITING || stage(state) == WRITTEN;
    }

    /** The encoded entry. Valid while the place is in the queue or owned by the caller. */
    ByteBuffer bytes() {
        return frame;
    }

    /** Value bytes counted as in flight. The thread that releases the place subtracts them. */
    int countedBytes() {
        return countedBytes;
    }

    void countedBytes(final int bytes) {
        countedBytes = bytes;
    }

    int entryOffset() {
        return ENTRY;
    }

    int entryBytes() {
        return entryBytes;
    }

    /** Moves the call to another stage; false if another thread was faster. */
    boolean move(final long from, final int toStage) {
        return STATE.compareAndSet(this, from, callId(from) << STAGE_BITS | toStage);
    }

    /** Clears a place that is out of the queue and has no owner. */
    void clear() {
        if (frame.capacity() > (index < USUAL_PLACES ? FrameFormat.MAX_ENTRY_BYTES + ENTRY : MAX_KEPT_BYTES)) {
            frame = NONE;
        }
        // The next owner gets the place from the pool, which orders this write before its reads.
        STATE.setRelease(this, (long) FREE);
    }

    /** Replaces the request with a cancellation. */
    void noteCancel(final long callId) {
        entryBytes = RequestFrameWriter.cancel(callId, frame, ENTRY);
    }

    /** The request's value. Only for the thread that ended the call, before it releases the place. */
    ByteString value() {
        return Requests.valueOf(request());
    }

    /** The request, to send it in another way. Only for the thread that ended the call, before it releases the place. */
    ReplicaRequest request() {
        RequestFrameWriter.header(frame, 0, 1);
        final RequestFrameReader reader = new RequestFrameReader().wrap(frame, 0, ENTRY + entryBytes);
        reader.next();
        return reader;
    }

    /** Sends the request as a unary call with its original deadlines. Only for the thread that ended the call, as for {@link #request}. */
    void sendBy(final UnarySession unary) {
        unary.send(correlationId, request(), new SendDeadline(deadlineNs, silenceNs, finalDeadlineNs));
    }
}
