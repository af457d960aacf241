package io.quorate.transport.direct.internal.calls;

import io.quorate.internal.net.PeerText;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.FrameListener;
import io.quorate.transport.internal.SoftDeadline;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.ReplyFrameReader;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import io.quorate.transport.internal.packet.PacketReader;
import io.quorate.transport.internal.packet.Packets;
import java.nio.ByteBuffer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one connection, from their send to their one callback, and the bytes that it has to write.
 *
 * <p><b>Threads.</b> The owner of the event loop. Only the loop's own thread ends calls.
 *
 * <p><b>Allocation.</b> None in steady state.
 *
 * <p><b>Guarantee.</b> A call fails as not sent only if its last byte was never given to a writer. Such a call leaves
 * its queue in the same step, so that byte never follows.
 */
public final class Calls {

    /**
     * What a connection may have.
     *
     * @param maxOpen calls, sent or waiting
     * @param maxQueuedBytes bytes of waiting calls
     * @param maxAtNode calls that the node takes at a time
     * @param maxFrameBytes size of a large frame
     * @param loops how many such connections the node may have
     */
    public record Limits(int maxOpen, int maxQueuedBytes, int maxAtNode, int maxFrameBytes, int loops) {}

    /** A result of {@link #send}: the request is accepted, but cannot be sent. The next {@link #expire} ends it. */
    public static final int REFUSED = 1;

    private static final int MAX_KEY_BYTES = 0xFFFF;
    /** The last operation's third answer may be on its way when a lone caller sends the next. */
    private static final int MAX_OPEN_WHEN_QUIET = 2;

    private static final Failure UNANSWERED =
            new Failure(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_DEADLINE, "no answer by the deadline");
    private static final Failure UNSENT = new Failure(
            ReplicaListener.NOT_SENT, ReplicaListener.CODE_DEADLINE, "the deadline passed before the request was sent");
    private static final Failure NO_CAPACITY = new Failure(
            ReplicaListener.NOT_SENT,
            ReplicaListener.CODE_OVERLOADED,
            "the node had no capacity for the request within the attempt timeout");

    private final Limits limits;
    private final ReplicaListener listener;
    private final CallTable table = new CallTable();
    private final SmallRequests small = new SmallRequests(table);
    private final LargeRequests large;
    private final QueuedBytes queued;
    private final Outgoing out = new Outgoing();
    private final EndedCalls ended = new EndedCalls();
    private final Sweep sweep = new Sweep();

    private boolean isAccepting = true;
    /** Whether the bytes of {@link #out} are being written, or wait for space in the socket. */
    private boolean isWriting;

    private int atNode;
    private boolean isLargeDue;
    private boolean owesPing;
    private boolean owesPong;
    private int owedCredit;
    private boolean owesRole;
    private boolean isOptional;

    /** The listener must not throw. */
    public Calls(final Limits limits, final QueuedBytes queued, final ReplicaListener listener) {
        this.large = new LargeRequests(table, limits.loops());
        this.queued = queued;
        this.limits = limits;
        this.listener = listener;
    }

    // ---- sends

    /** Queues a request. Returns a result of {@link ReplicaConnection#send}, or {@link #REFUSED}. */
    public int send(final long correlationId, final ReplicaRequest request, final long deadlineNs) {
        final long entryBytes = RequestFrameWriter.entryLength(request);
        if (!isAccepting) {
            return ReplicaConnection.NOT_CONNECTED;
        }
        if (table.openCount() >= limits.maxOpen()) {
            return ReplicaConnection.BACK_PRESSURED;
        }
        if (entryBytes > FrameFormat.MAX_ENTRY_BYTES) {
            return sendLarge(correlationId, request, deadlineNs, entryBytes);
        }
        // Large requests do not count, so that they cannot keep small ones out.
        if (isOverLimit(small.bytes(), entryBytes)
                || !queued.admitsSmall(small.bytes(), entryBytes)
                || !small.add(correlationId, request, deadlineNs, (int) entryBytes)) {
            return ReplicaConnection.BACK_PRESSURED;
        }
        countQueues();
        return ReplicaConnection.ACCEPTED;
    }

    private void countQueues() {
        queued.update(small.bytes(), large.queue().bytes());
    }

    private int sendLarge(
            final long correlationId, final ReplicaRequest request, final long deadlineNs, final long entryBytes) {
        final Failure refusal = refusalOf(request, entryBytes);
        if (refusal != null) {
            table.attach(table.open(table.nextId(), CallTable.REFUSED, correlationId, request, deadlineNs), refusal);
            return REFUSED;
        }
        if (!hasCapacity(entryBytes, 0, 0, 0)) {
            return ReplicaConnection.BACK_PRESSURED;
        }
        large.add(correlationId, request, deadlineNs, (int) entryBytes);
        countQueues();
        return ReplicaConnection.ACCEPTED;
    }

    /**
     * Whether a request would be accepted after others that are on their way here. For any thread, so its counts may be
     * a moment old.
     */
    boolean hasCapacity(
            final long entryBytes, final int otherCount, final long otherSmallBytes, final long otherLargeBytes) {
        final boolean isSmall = entryBytes <= FrameFormat.MAX_ENTRY_BYTES;
        final long largeBytes = isSmall ? 0 : large.queue().bytes() + otherLargeBytes;
        // One large request always fits, since a stuck loop may hold all of the node's share.
        final boolean fitsShare = isSmall
                ? queued.admitsSmall(
                        small.bytes(), otherSmallBytes - QueuedBytes.wholeChunks(otherSmallBytes) + entryBytes)
                : largeBytes == 0 || queued.admits(entryBytes);
        return fitsShare
                && table.openCount() + otherCount < limits.maxOpen()
                && !isOverLimit(small.bytes() + otherSmallBytes + largeBytes, entryBytes);
    }

    QueuedBytes queued() {
        return queued;
    }

    /** A single request is always within the limit, or it could never be sent. */
    private boolean isOverLimit(final long queuedBytes, final long moreBytes) {
        return queuedBytes + moreBytes > limits.maxQueuedBytes() && queuedBytes > 0;
    }

    private @Nullable Failure refusalOf(final ReplicaRequest request, final long entryBytes) {
        if (entryBytes == Long.MAX_VALUE) {
            return new Failure(
                    ReplicaListener.REFUSED,
                    ReplicaListener.CODE_UNSUPPORTED,
                    "no frame can carry a request of kind " + request.kind() + " with flags " + request.flags());
        }
        if (request.keyLength() > MAX_KEY_BYTES) {
            return tooLarge("the key has " + request.keyLength() + " bytes, a frame takes " + MAX_KEY_BYTES);
        }
        final long frameBytes = FrameFormat.REQUEST_FRAME_HEADER_BYTES + entryBytes;
        return frameBytes <= limits.maxFrameBytes()
                ? null
                : tooLarge("request too large: " + frameBytes + " bytes, where the node's largest value and"
                        + " maxMessageBytes allow " + limits.maxFrameBytes()
                        + "; raise --max-value-bytes on the nodes, and max-value-bytes in the URL");
    }

    private static Failure tooLarge(final String detail) {
        return new Failure(ReplicaListener.REFUSED, ReplicaListener.CODE_TOO_LARGE, detail);
    }

    /** Whether so little is under way that a write would gain nothing by waiting for more. */
    public boolean isQuiet() {
        return table.openCount() - small.count() < MAX_OPEN_WHEN_QUIET;
    }

    /** How many small requests wait. */
    public int queuedCount() {
        return small.count();
    }

    // ---- writes

    /**
     * Returns bytes to write, which the caller owns until {@link #endWrite}. Returns null if there are none, or if
     * another write is under way.
     */
    public @Nullable ByteBuffer beginWrite(final long nowNs) {
        if (isWriting || !hasOutput()) {
            return null;
        }
        // First: after an exception the connection is given up, and nothing half-written may leave until then.
        isWriting = true;
        out.clear();
        writeOwed();
        // Small requests go first, but a backlog of them must not take all the capacity for ever.
        if (isLargeDue) {
            writeLarge(nowNs);
            writeSmall(nowNs);
            isLargeDue = false;
        } else {
            writeSmall(nowNs);
            isLargeDue = large.canWrite() && !small.isEmpty();
            writeLarge(nowNs);
        }
        countQueues();
        final ByteBuffer bytes = out.flip();
        // Nothing can leave behind an overdue request. The sweep that ends it is due, and writes the rest.
        isWriting = bytes.hasRemaining();
        return isWriting ? bytes : null;
    }

    private void writeSmall(final long nowNs) {
        while (!small.isEmpty() && !out.isFull()) {
            final int count = small.writeFrame(out, limits.maxAtNode() - atNode, nowNs);
            if (count == 0) {
                return;
            }
            atNode += count;
        }
    }

    private void writeLarge(final long nowNs) {
        if (large.canWrite()) {
            atNode += large.writePieces(out, limits.maxAtNode() - atNode, nowNs);
        }
    }

    private void writeOwed() {
        if (owesRole) {
            out.begin(Packets.OPTIONAL, Packets.FLAG_BYTES).putInt(isOptional ? 1 : 0);
            owesRole = false;
        }
        if (owesPing) {
            out.begin(Packets.PING, 0);
        }
        if (owesPong) {
            out.begin(Packets.PONG, 0);
        }
        if (owedCredit > 0) {
            out.begin(Packets.CREDIT, Packets.CREDIT_BYTES).putInt(owedCredit);
        }
        owesPing = false;
        owesPong = false;
        owedCredit = 0;
        large.writeDrop(out);
    }

    /** The bytes of a write that has had to wait for space in the socket. */
    public ByteBuffer resumeWrite() {
        return out.rest();
    }

    /** Everything is written. Returns whether there is more by now. */
    public boolean endWrite() {
        isWriting = false;
        return hasOutput();
    }

    public boolean hasOutput() {
        return (atNode < limits.maxAtNode() && (!small.isEmpty() || large.canWrite()))
                || owesRole
                || owesPing
                || owesPong
                || owedCredit > 0
                || large.mustDrop();
    }

    // ---- on the event loop

    public void oweRole(final boolean isNowOptional) {
        owesRole = true;
        isOptional = isNowOptional;
    }

    public void owePing() {
        owesPing = true;
    }

    public void owePong() {
        owesPong = true;
    }

    public void oweCredit(final int bytes) {
        owedCredit += bytes;
    }

    public void onCredit(final PacketReader packet) {
        large.onCredit(packet);
    }

    /** Ends the call that the reader's entry answers. Does nothing if that has ended already. */
    public void onAnswer(final ReplyFrameReader answer, final FrameListener.@Nullable Replies replies) {
        final int call = table.findSent(answer.callId());
        if (call == CallTable.NONE) {
            return;
        }
        final long correlationId = table.correlationId(call);
        final byte kind = table.kind(call);
        atNode--;
        table.free(call);
        if (fits(kind, answer)) {
            if (replies == null || !replies.take(correlationId, answer)) {
                listener.onReply(correlationId, answer);
            }
        } else if (answer.isFailure()) {
            final int code =
                    answer.code() > ReplicaListener.CODE_NO_VOTE ? ReplicaListener.CODE_UNKNOWN : answer.code();
            listener.onFailure(correlationId, answer.fate(), code, detailOf(answer));
        } else {
            listener.onFailure(
                    correlationId,
                    ReplicaListener.MAYBE_APPLIED,
                    ReplicaListener.CODE_PROTOCOL,
                    "the node's answer does not fit the request");
        }
    }

    /** Whether it is a reply of the right kind, from a store that names itself. */
    private static boolean fits(final byte kind, final ReplyFrameReader answer) {
        final boolean isStore = kind > ReplicaRequest.READ_VERSION && ReplicaRequest.hasStoreReply(kind);
        final int result = answer.result();
        return result <= ReplicaReply.EQUAL
                && isStore == (result >= ReplicaReply.STORED)
                && (answer.incarnationHigh() != 0 || answer.incarnationLow() != 0);
    }

    /** Never throws, because the callback is due. */
    private static String detailOf(final ReplyFrameReader failure) {
        try {
            return PeerText.clean(failure.detail());
        } catch (final OutOfMemoryError e) {
            return "the node's failure could not be read";
        }
    }

    /**
     * Ends overdue calls, given that the node was last heard at {@code heardNs}. Returns the earliest deadline that
     * remains, or {@code latestNs} if that is earlier.
     */
    public long expire(final long nowNs, final long heardNs, final long latestNs) {
        sweep.nowNs = nowNs;
        sweep.heardNs = heardNs;
        sweep.firstNs = latestNs;
        sweep.isNodeFull = atNode >= limits.maxAtNode();
        endIf(sweep);
        ended.tell(listener);
        return sweep.firstNs;
    }

    /** Ends every call, and accepts no more. */
    public void abandon(final int code, final String why) {
        final Failure unsent = new Failure(ReplicaListener.NOT_SENT, code, why);
        final Failure inDoubt = new Failure(ReplicaListener.MAYBE_APPLIED, code, why);
        isAccepting = false;
        endIf(call -> end(call, table.stage(call) == CallTable.SENT ? inDoubt : unsent));
        ended.tell(listener);
    }

    private void endIf(final IntPredicate ends) {
        ended.makeSpace(table.openCount());
        small.removeIf(ends);
        large.removeIf(ends);
        countQueues();
        for (int call = 0; call < table.capacity(); call++) {
            if (table.stage(call) == CallTable.REFUSED) {
                end(call, table.refusal(call));
                table.attach(call, null);
            } else if (table.stage(call) == CallTable.SENT && ends.test(call)) {
                atNode--;
            }
        }
    }

    private boolean end(final int call, final Failure failure) {
        ended.add(table.correlationId(call), failure);

        table.free(call);
        return true;
    }

    /** Accepts no more sends. Those accepted before continue. */
    public void stopAccepting() {
        isAccepting = false;
    }

    public boolean isEmpty() {
        return table.openCount() == 0;
    }

    /** Gives up memory that was not needed since the last call. */
    public void trim() {
        small.trim();
        large.trim();
    }

    /** Ends a call if it is overdue, and otherwise notes its deadline. Reused, so that a sweep allocates nothing. */
    private final class Sweep implements IntPredicate {
        private long nowNs;
        private long heardNs;
        private long firstNs;
        private boolean isNodeFull;

        @Override
        public boolean test(final int call) {
            // Requests that the node has no capacity for get no more time: in a growing queue, all of them would be
            // late.
            final boolean isHeldBack = isNodeFull && table.stage(call) == CallTable.QUEUED;
            final long endNs = isHeldBack
                    ? table.deadlineNs(call)
                    : SoftDeadline.endNs(
                            table.deadlineNs(call), table.silenceNs(call), table.finalDeadlineNs(call), heardNs);
            if (endNs - nowNs <= 0 || table.finalDeadlineNs(call) - nowNs <= 0) {
                return end(call, table.stage(call) == CallTable.SENT ? UNANSWERED : isHeldBack ? NO_CAPACITY : UNSENT);
            }
            if (endNs - firstNs < 0) {
                firstNs = endNs;
            }
            return false;
        }
    }
}
