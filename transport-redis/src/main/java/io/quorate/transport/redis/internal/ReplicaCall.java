package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisCall;
import io.quorate.redis.internal.RedisConnection;
import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RespReply;
import io.quorate.redis.internal.RespWriter;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import io.quorate.transport.RefusalSink;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.ReplyFields;
import io.quorate.transport.internal.SoftDeadline;
import io.quorate.version.Versions;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One request at a time to one server: turns it into commands, and their replies into an answer.
 *
 * <p><b>Threads.</b> As {@link RedisCall}. <b>Allocation.</b> None, except for failures and the ring.
 */
final class ReplicaCall extends RedisCall implements RefusalSink {
    private static final byte[] MGET = RespWriter.encode(3, "MGET");
    private static final byte[] GETRANGE = RespWriter.encode(4, "GETRANGE");
    private static final int COMMAND_HEADER_BYTES = "*2\r\n".length();
    private static final byte[] HEADER_RANGE = range("0", Integer.toString(Records.HEADER_BYTES - 1));
    private static final byte[] GET_ID = RespWriter.encode(2, "GET", Script.ID_KEY);
    private static final byte[] GET_MARKER = RespWriter.encode(
            1 + Script.MARKER_KEYS.size(),
            Stream.concat(Stream.of("MGET"), Script.MARKER_KEYS.stream()).toArray(String[]::new));
    private static final int MAX_RESENDS = 3;

    private final RedisReplica replica;
    private final int number;

    /** The pool's link to the next free call. */
    private volatile int nextFree;

    private @Nullable Session session;
    private @Nullable RedisConnection connection;
    private long correlationId;
    private byte kind;
    private int flags;
    private long epoch;
    private long timestamp;
    private long writerId;
    private long deadlineNs;

    /** Where the command has the store's identity. */
    private int idOffset;

    /** The script that the command calls since a full server has refused it; null before that. */
    private @Nullable ScriptText overdrawing;

    private int resends;
    private int countedBytes;

    // The first of the two replies to a READ_VERSION.
    private boolean hasHeader;
    private int headerState;
    private long headerTimestamp;
    private long headerWriterId;
    private @Nullable ServerError headerError;

    ReplicaCall(final RedisReplica replica, final int number) {
        this.replica = replica;
        this.number = number;
    }

    /** Identifies this call in its pool, from 1. */
    int number() {
        return number;
    }

    int nextFree() {
        return nextFree;
    }

    void setNextFree(final int next) {
        nextFree = next;
    }

    /** The arguments of a range, without a command's header. */
    private static byte[] range(final String first, final String last) {
        final byte[] command = RespWriter.encode(2, first, last);
        return Arrays.copyOfRange(command, COMMAND_HEADER_BYTES, command.length);
    }

    /** Counts a value until {@link #release}; false if there is no space for it. */
    boolean reserve(final int valueBytes) {
        final int bytes = HeldValues.countedBytes(number, valueBytes);
        if (bytes > 0 && !replica.values().tryTake(bytes)) {
            return false;
        }
        countedBytes = bytes;
        return true;
    }

    /** Returns the call to its pool. */
    void release(final boolean isAnswered) {
        if (countedBytes > 0) {
            // Drops a large buffer, which would otherwise stay until the pool is used this deeply again.
            newCommand();
            releaseBytes(isAnswered);
        }
        replica.calls().give(this);
    }

    void releaseBytes(final boolean isAnswered) {
        replica.values().give(countedBytes, isAnswered);
        countedBytes = 0;
    }

    /** Sends a request, or refuses it; false if the connection has ended, so that there will be no callback. */
    boolean start(
            final Session on, final long newCorrelationId, final ReplicaRequest request, final long newDeadlineNs) {
        session = on;
        correlationId = newCorrelationId;
        kind = request.kind();
        flags = request.flags();
        epoch = request.ringEpoch();
        timestamp = request.timestamp();
        writerId = request.writerId();
        deadlineNs = SoftDeadline.endIfSilentNs(request, newDeadlineNs);
        resends = 0;
        overdrawing = null;
        hasHeader = false;
        headerError = null;
        final int replies = encode(on, request);
        if (replies == 0) {
            return true;
        }
        final RedisConnection chosen = on.connection(lastCommand().length());
        connection = chosen;
        return chosen.send(this, replies, newDeadlineNs, deadlineNs);
    }

    /** Encodes a request; returns the number of replies to it, or 0 if it was refused. */
    private int encode(final Session on, final ReplicaRequest request) {
        // Read once: a store must carry the very epoch that has admitted it.
        final Bursts bursts = on.bursts();
        final long ringEpoch = bursts.id().epoch();
        switch (kind) {
            case ReplicaRequest.READ -> {
                if (on.validator().admitsRead(request, this, ringEpoch)) {
                    encodeRead(bursts, request);
                    return 1;
                }
            }
            case ReplicaRequest.READ_VERSION -> {
                if (on.validator().admitsRead(request, this, ringEpoch)) {
                    // In this order: an identity that is still the same afterwards vouches for what was read before.
                    key(newCommand().encoded(GETRANGE), request)
                            .encoded(HEADER_RANGE)
                            .encoded(GET_ID);
                    return 2;
                }
            }
            case ReplicaRequest.STORE, ReplicaRequest.REPAIR -> {
                if (on.validator().admitsStore(request, this, ringEpoch)) {
                    encodeStore(bursts, request);
                    return 1;
                }
            }
            case ReplicaRequest.PREPARE, ReplicaRequest.ACCEPT, ReplicaRequest.READ_PAIR -> {
                if (on.validator().admitsAtomic(request, this, ringEpoch)) {
                    idOffset = AtomicCommand.encode(newCommand(), request, on.keyPrefix(), bursts.id());
                    return 1;
                }
            }
            case ReplicaRequest.RING_STATE -> {
                newCommand().encoded(GET_MARKER);
                return 1;
            }
            default -> on.validator().refuseKind(request, this);
        }
        return 0;
    }

    private void encodeRead(final Bursts bursts, final ReplicaRequest request) {
        final RespWriter writer = newCommand().encoded(MGET);
        final int keyStart = writer.length();
        final int keyEnd = key(writer, request).length();
        writer.text(Script.ID_KEY);
        offerTo(bursts.reads(), keyStart, keyEnd, keyEnd, keyEnd);
    }

    private void encodeStore(final Bursts bursts, final ReplicaRequest request) {
        final boolean isPurge = (flags & ReplicaRequest.FLAG_PURGE) != 0;
        final Script script = isPurge ? Script.PURGE : Script.STORE;
        final RespWriter writer = script.usual().call(newCommand());
        final int keyStart = writer.length();
        final int keyEnd = key(writer, request).length();
        writer.text(Script.ID_KEY).begin(StoreId.BYTES);
        idOffset = writer.length();
        writer.part(bursts.id().bytes(), 0, StoreId.BYTES).end();
        if (isPurge) {
            writer.begin(2 * Long.BYTES).int64(timestamp).int64(writerId).end();
            return;
        }
        final int length = request.valueLength();
        final int recordStart = writer.length();
        writer.begin(Records.HEADER_BYTES + length);
        Records.writeHeader(writer, timestamp, writerId, (flags & ReplicaRequest.FLAG_TOMBSTONE) != 0);
        writer.part(request.bytes(), request.valueOffset(), length).end();
        final boolean wantPrevious = (flags & ReplicaRequest.FLAG_WANT_PREVIOUS) != 0;
        if (Records.HEADER_BYTES + length <= Bursts.MAX_RECORD_BYTES) {
            offerTo(bursts.stores(wantPrevious), keyStart, keyEnd, recordStart, writer.length());
        }
        writer.text(Records.lastIndex(wantPrevious));
    }

    private RespWriter key(final RespWriter writer, final ReplicaRequest request) {
        final byte[] keyPrefix = current().keyPrefix();
        return writer.begin(keyPrefix.length + request.keyLength())
                .part(keyPrefix, 0, keyPrefix.length)
                .part(request.bytes(), request.keyOffset(), request.keyLength())
                .end();
    }

    @Override
    protected void onReply(final RespReply reply) {
        final Session current = current();
        if (kind == ReplicaRequest.READ_VERSION) {
            onVersionReply(current, reply);
        } else if (reply.isError()) {
            onError(current, reply);
        } else if (kind == ReplicaRequest.RING_STATE) {
            if (isAdmitted(current, reply, 0)) {
                answerRing(current, reply);
            }
        } else if (kind == ReplicaRequest.READ) {
            if (isAdmitted(current, reply, 1)) {
                answerRead(current, reply);
            }
        } else if (reply.isArray() && reply.size() == 1) {
            // Nothing was applied, since the server has another identity than this process knew.
            if (isAdmitted(current, reply, 0)) {
                lastCommand().replace(idOffset, current.id().bytes());
                resend();
            }
        } else if (ReplicaRequest.isAtomic(kind)) {
            answerAtomic(current, reply);
        } else {
            answerStore(current, reply, reply.isArray());
        }
    }

    @Override
    protected void onBurstReply(final RespReply identity, final RespReply own) {
        final Session current = current();
        if (own.isError()) {
            onError(current, own);
        } else if (kind != ReplicaRequest.READ) {
            // The script has checked the identity.
            answerStore(current, own, Records.takePurgedMark(own.buffer(), own.offset(0), own.length(0)));
        } else if (isAdmitted(current, identity, 0)) {
            answerRead(current, own);
        }
    }

    @Override
    protected void onBurstRefused(final RespReply reply) {
        if (reply.isError("NOPERM") || (kind == ReplicaRequest.READ && !reply.isError())) {
            // Nothing was applied, and the reply says nothing about this key. Alone, each request finds its own
            // outcome.
            sendAgain();
        } else {
            onReply(reply);
        }
    }

    private void answerRing(final Session current, final RespReply reply) {
        final Marker marker;
        try {
            marker = Marker.decode(reply);
        } catch (final IllegalArgumentException e) {
            fail(ReplicaListener.REFUSED, ReplicaListener.CODE_INVALID, e.getMessage());
            return;
        }
        // Before the engine has the ring: no operation under it may count on a server that it has replaced.
        current.witness().learn(marker);
        current.checkKeyPrefix();
        final RingState ring = (flags & ReplicaRequest.FLAG_WANT_CLUSTER) == 0 ? marker.ring() : marker.ringWithFacts();
        final ByteBuffer encoded = ring == null ? ByteBuffer.allocate(0) : RingStateCodec.encode(ring);
        final ReplyFields answer = current.reply();
        answer.setHeld(ReplicaReply.VALUE, 0, 0);
        answer.wrapValue(encoded, 0, encoded.limit());
        answer(answer);
    }

    private void answerRead(final Session current, final RespReply reply) {
        final ByteBuffer buffer = reply.buffer();
        final int offset = reply.offset(0);
        final int length = reply.length(0);
        final ReplyFields answer = current.reply();
        final int state = Records.state(buffer, offset, length);
        if (state == Records.MALFORMED) {
            failMalformed();
            return;
        }
        setHeld(answer, state, state, buffer, offset);
        if (state == ReplicaReply.VALUE) {
            final int start = Records.valueOffset(buffer, offset);
            answer.wrapValue(buffer, offset + start, length - start);
        }
        answer(answer);
    }

    private void onVersionReply(final Session current, final RespReply reply) {
        if (!hasHeader) {
            hasHeader = true;
            headerError = reply.isError() ? ServerError.of(reply) : null;
            if (headerError == null) {
                headerState = Records.state(reply.buffer(), reply.offset(0), reply.length(0));
                final boolean holds = headerState == ReplicaReply.VALUE || headerState == ReplicaReply.TOMBSTONE;
                headerTimestamp = holds ? reply.buffer().getLong(reply.offset(0)) : 0;
                headerWriterId = holds ? reply.buffer().getLong(reply.offset(0) + Long.BYTES) : 0;
            }
        } else if (reply.isError()) {
            onError(current, reply);
        } else if (headerError != null) {
            fail(headerError.fate(), headerError.code(), "the server refuses to read the key");
        } else if (headerState == Records.MALFORMED) {
            failMalformed();
        } else if (isAdmitted(current, reply, 0)) {
            final ReplyFields answer = current.reply();
            answer.setHeld(headerState, headerTimestamp, headerWriterId);
            answer(answer);
        }
    }

    /** Answers a store by what the server held before, which is the last element of the reply. */
    private void answerStore(final Session current, final RespReply reply, final boolean wasPurged) {
        current.witness().stored();
        final int index = reply.size() - 1;
        final ByteBuffer buffer = reply.buffer();
        final int offset = reply.offset(index);
        final int state = Records.state(buffer, offset, reply.length(index));
        final ReplyFields answer = current.reply();
        final boolean holds = state != ReplicaReply.ABSENT;
        final long heldTimestamp = holds ? buffer.getLong(offset) : 0;
        final long heldWriterId = holds ? buffer.getLong(offset + Long.BYTES) : 0;
        if ((flags & ReplicaRequest.FLAG_PURGE) != 0) {
            answer.setHeld(ReplicaReply.STORED, heldTimestamp, heldWriterId);
            answer(answer);
            return;
        }
        final int order = holds ? Versions.compare(timestamp, writerId, heldTimestamp, heldWriterId) : 1;
        if (order > 0 && !wasPurged) {
            answer.setHeld(ReplicaReply.STORED, timestamp, writerId);
        } else {
            answer.setHeld(order == 0 ? ReplicaReply.EQUAL : ReplicaReply.KEPT_NEWER, heldTimestamp, heldWriterId);
        }
        answer.setPrevious(state, heldTimestamp, heldWriterId);
        if (state == ReplicaReply.VALUE && (flags & ReplicaRequest.FLAG_WANT_PREVIOUS) != 0) {
            final int start = Records.valueOffset(buffer, offset);
            answer.wrapValue(buffer, offset + start, reply.length(index) - start);
        }
        answer(answer);
    }

    private void answerAtomic(final Session current, final RespReply reply) {
        if (!AtomicCommand.hasVoted(reply)) {
            AtomicCommand.refuse(reply, current.id(), this);
            return;
        }
        if (kind != ReplicaRequest.READ_PAIR || AtomicCommand.hasPromised(reply)) {
            current.witness().stored();
        }
        final ReplyFields answer = current.reply();
        AtomicCommand.read(reply, kind, answer);
        if (AtomicCommand.hasPromised(reply)) {
            answer.setHeld(ReplicaReply.STORED, timestamp, writerId);
        }
        answer(answer);
    }

    private static void setHeld(
            final ReplyFields answer, final int result, final int state, final ByteBuffer buffer, final int offset) {
        final boolean holds = state != ReplicaReply.ABSENT;
        answer.setHeld(result, holds ? buffer.getLong(offset) : 0, holds ? buffer.getLong(offset + Long.BYTES) : 0);
    }

    /** Checks the identity in a reply; fails the request if the answer must not count. */
    private boolean isAdmitted(final Session current, final RespReply reply, final int index) {
        switch (current.admit(reply.buffer(), reply.offset(index), reply.length(index), epoch)) {
            case VALID -> {
                return true;
            }
            case STALE_EPOCH ->
                fail(
                        ReplicaListener.STALE_EPOCH,
                        ReplicaListener.CODE_STALE_EPOCH,
                        "the request's ring has epoch " + epoch + ", the server's has "
                                + current.id().epoch());
            case OTHER_STORE ->
                fail(
                        ReplicaListener.OVERLOADED,
                        ReplicaListener.CODE_DISCONNECTED,
                        "the server has lost its data, or is another one");
        }
        return false;
    }

    private void onError(final Session current, final RespReply error) {
        if (error.isError("NOSCRIPT")) {
            // Not executed: the server's script cache was flushed, or has evicted the script.
            if (overdrawing == null) {
                Session.loadScripts(connection(), deadlineNs);
            } else {
                SideCall.send(
                        connection(), overdrawing::load, deadlineNs - System.nanoTime(), RespReply::size, size -> {});
            }
            resend();
            return;
        }
        if (overdrawing == null && ServerError.isFull(error)) {
            overdrawing = current.witness().overdraft().redirect(lastCommand(), kind, flags);
            if (overdrawing != null) {
                sendAgain();
                return;
            }
        }
        final ServerError cause = ServerError.of(error);
        final String shown = error.shown();
        if (cause.isOfConnection()) {
            current.connection().abandon(shown);
        }
        fail(cause.fate(), cause.code(), shown);
    }

    /** Sends the same command again, of which the server has applied nothing. */
    private void resend() {
        resends++;
        if (resends > MAX_RESENDS) {
            fail(
                    ReplicaListener.OVERLOADED,
                    ReplicaListener.CODE_OVERLOADED,
                    "the server changes its ring or drops its cached scripts repeatedly");
        } else {
            sendAgain();
        }
    }

    private void sendAgain() {
        if (!connection().send(this, 1, deadlineNs)) {
            fail(ReplicaListener.NOT_SENT, ReplicaListener.CODE_DISCONNECTED, "the connection has ended");
        }
    }

    private void failMalformed() {
        fail(ReplicaListener.REFUSED, ReplicaListener.CODE_INVALID, "the key holds no record of Quorate");
    }

    @Override
    protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {
        if (!sent && failure == RedisFailure.DEADLINE && deadlineNs - System.nanoTime() > 0) {
            fail(
                    ReplicaListener.NOT_SENT,
                    ReplicaListener.CODE_OVERLOADED,
                    "the server did not read the request within the attempt timeout");
        } else {
            fail(sent ? ReplicaListener.MAYBE_APPLIED : ReplicaListener.NOT_SENT, code(failure), detail);
        }
    }

    private static int code(final RedisFailure failure) {
        return switch (failure) {
            case DEADLINE -> ReplicaListener.CODE_DEADLINE;
            case DISCONNECTED -> ReplicaListener.CODE_DISCONNECTED;
            case CLOSED -> ReplicaListener.CODE_CLOSED;
            case UNUSABLE -> ReplicaListener.CODE_PROTOCOL;
        };
    }

    private Session current() {
        final Session current = session;
        if (current == null) {
            throw new IllegalStateException("a reply without a request");
        }
        return current;
    }

    private RedisConnection connection() {
        final RedisConnection current = connection;
        if (current == null) {
            throw new IllegalStateException("a reply without a request");
        }
        return current;
    }

    private void answer(final ReplyFields answer) {
        final long ended = correlationId;
        // First, so that the listener can send again at once.
        release(true);
        replica.listener().onReply(ended, answer);
    }

    @Override
    public void fail(final int fate, final int code, final @Nullable String detail) {
        final long ended = correlationId;
        release(false);
        replica.listener().onFailure(ended, fate, code, detail);
    }
}
