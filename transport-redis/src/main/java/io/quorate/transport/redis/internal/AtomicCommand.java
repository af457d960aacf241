package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RespReply;
import io.quorate.redis.internal.RespWriter;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.PrepareCondition;
import io.quorate.transport.RefusalSink;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.ReplyFields;
import java.nio.ByteBuffer;

/**
 * The call of {@link Script#ATOMIC} for a prepare, an accept or a read of an atomic key, and its reply.
 *
 * <p><b>Allocation.</b> None, except for refusals.
 */
final class AtomicCommand {
    static final int KEYS = 5;
    private static final int ARGUMENTS = 3;
    private static final byte[] STATE_SUFFIX = AtomicNames.stateOf(new byte[0]);
    private static final byte[] PROMISE_SUFFIX = AtomicNames.promiseOf(new byte[0]);

    // The elements of a reply.
    private static final int VOTE = 1;
    private static final int STATE = 2;
    private static final int PROMISE = 3;
    private static final int TIME = 4;
    private static final int FLOOR = 5;
    /** Only if a conditional prepare has promised. */
    private static final int HAS_PROMISED = 6;

    // These stand in the place of the number of the key to store.
    private static final int IF_ABSENT = 1;
    private static final int IF_PRESENT = 2;

    private AtomicCommand() {}

    /** Encodes a request. Returns where the command has the store's identity. */
    static int encode(
            final RespWriter writer, final ReplicaRequest request, final byte[] keyPrefix, final StoreId store) {
        Script.ATOMIC.usual().call(writer, KEYS, ARGUMENTS).text(Script.ID_KEY).text(Script.ATOMIC_KEY);
        name(writer, request, keyPrefix, STATE_SUFFIX);
        name(writer, request, keyPrefix, PROMISE_SUFFIX);
        writer.text(Script.LEDGER_KEY);
        final int idOffset = writer.begin(StoreId.BYTES).length();
        writer.part(store.bytes(), 0, StoreId.BYTES).end();
        final PrepareCondition condition = PrepareCondition.of(request);
        if (condition != null) {
            writer.number(condition == PrepareCondition.IF_ABSENT ? IF_ABSENT : IF_PRESENT)
                    .begin(Records.HEADER_BYTES);
            Records.writeHeader(writer, request.timestamp(), PrepareCondition.removeFrom(request.writerId()), true);
            writer.end();
            return idOffset;
        }
        if (request.kind() == ReplicaRequest.READ_PAIR) {
            writer.number(0).text("");
            return idOffset;
        }
        final boolean isPromise = request.kind() == ReplicaRequest.PREPARE;
        final boolean isTombstone = isPromise || (request.flags() & ReplicaRequest.FLAG_TOMBSTONE) != 0;
        // Lua counts from 1.
        writer.number(1 + (isPromise ? PROMISE : STATE)).begin(Records.HEADER_BYTES + request.valueLength());
        Records.writeHeader(writer, request.timestamp(), request.writerId(), isTombstone);
        writer.part(request.bytes(), request.valueOffset(), request.valueLength())
                .end();
        return idOffset;
    }

    private static void name(
            final RespWriter writer, final ReplicaRequest request, final byte[] keyPrefix, final byte[] suffix) {
        writer.begin(keyPrefix.length + request.keyLength() + suffix.length)
                .part(keyPrefix, 0, keyPrefix.length)
                .part(request.bytes(), request.keyOffset(), request.keyLength())
                .part(suffix, 0, suffix.length)
                .end();
    }

    /** Whether the store has taken part. If not, it has stored nothing. */
    static boolean hasVoted(final RespReply reply) {
        return reply.size() > TIME;
    }

    /** Whether the store has served a conditional prepare as a prepare. */
    static boolean hasPromised(final RespReply reply) {
        return reply.size() > HAS_PROMISED;
    }

    /** Says why a store has not taken part. */
    static void refuse(final RespReply reply, final StoreId store, final RefusalSink sink) {
        switch (AtomicVote.read(reply.buffer(), reply.offset(VOTE), reply.length(VOTE), store)) {
            case MOVING ->
                sink.fail(
                        ReplicaListener.OVERLOADED,
                        ReplicaListener.CODE_OVERLOADED,
                        "atomic keys are moving to other members: if nobody is writing that ring, write it again, by repeating quorate redis add or remove");
            case LOST ->
                sink.fail(
                        ReplicaListener.REFUSED,
                        ReplicaListener.CODE_UNSUPPORTED,
                        "the server has lost its vote on atomic keys: run " + AtomicVote.REBUILD);
            default ->
                sink.fail(
                        ReplicaListener.REFUSED,
                        ReplicaListener.CODE_UNSUPPORTED,
                        "atomic keys are off: run quorate redis configure --atomic or, if other servers have them, "
                                + AtomicVote.REBUILD);
        }
    }

    /** Fills the answer to a request in which the store has taken part. */
    static void read(final RespReply reply, final byte kind, final ReplyFields answer) {
        final ByteBuffer buffer = reply.buffer();
        // Use the time in the reply, not the session's estimate, which may be behind and would then shorten a TTL.
        answer.setNodeWallMs(reply.number(TIME));
        final int promise = reply.offset(PROMISE);
        if (Records.state(buffer, promise, reply.length(PROMISE)) == ReplicaReply.ABSENT) {
            answer.setHeld(ReplicaReply.STORED, 0, 0);
        } else {
            answer.setHeld(ReplicaReply.STORED, buffer.getLong(promise), buffer.getLong(promise + Long.BYTES));
        }
        final int offset = reply.offset(STATE);
        final int state = Records.state(buffer, offset, reply.length(STATE));
        if (state == ReplicaReply.ABSENT) {
            answer.setPrevious(ReplicaReply.ABSENT, buffer.getLong(reply.offset(FLOOR)), 0);
            return;
        }
        // The reply to an accept carries no value, so its state is reported as a tombstone.
        final int told = kind == ReplicaRequest.ACCEPT ? ReplicaReply.TOMBSTONE : state;
        answer.setPrevious(told, buffer.getLong(offset), buffer.getLong(offset + Long.BYTES));
        if (told == ReplicaReply.VALUE) {
            final int start = Records.valueOffset(buffer, offset);
            answer.wrapValue(buffer, offset + start, reply.length(STATE) - start);
        }
    }
}
