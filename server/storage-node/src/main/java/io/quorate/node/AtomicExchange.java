package io.quorate.node;

import io.quorate.node.internal.store.TombstoneGrace;
import io.quorate.ring.AtomicNames;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * Serves one request for an atomic key: it stores or reads one of the key's two records, and <b>then</b> reads the other.
 * That order is all that consensus needs of a replica; there is no lock across the records.
 *
 * <p><b>Threads.</b> Each step runs on the thread that has answered the one before.
 */
final class AtomicExchange implements ReplySink {

    private static final byte[] NO_VALUE = {};

    private final StorageEngine engine;
    private final TombstoneGrace grace;
    private final NodeReply answer;
    private final byte kind;
    private final long timestamp;
    private final byte[] key;
    private final NodeRequest step = new NodeRequest();
    private final NodeReply stepReply = new NodeReply();
    private boolean isSecondStep;

    private AtomicExchange(
            final StorageEngine engine,
            final TombstoneGrace grace,
            final ReplicaRequest request,
            final NodeReply answer) {
        this.engine = engine;
        this.grace = grace;
        this.answer = answer;
        this.kind = request.kind();
        this.timestamp = request.timestamp();
        this.key = new byte[request.keyLength()];
        request.bytes().get(request.keyOffset(), key);
    }

    /** Answers a request that the node has checked. */
    static void serve(
            final StorageEngine engine,
            final TombstoneGrace grace,
            final ReplicaRequest request,
            final NodeReply answer) {
        final AtomicExchange exchange = new AtomicExchange(engine, grace, request, answer);
        if (request.kind() == ReplicaRequest.READ_PAIR) {
            exchange.read(ReplicaRequest.READ, AtomicNames.stateOf(exchange.key));
        } else if (grace.isTooOldForBallot(request.timestamp())) {
            exchange.answerTooOld();
        } else if (request.kind() == ReplicaRequest.PREPARE) {
            exchange.store(request, AtomicNames.promiseOf(exchange.key), ReplicaRequest.FLAG_TOMBSTONE, NO_VALUE);
        } else {
            final byte[] state = new byte[request.valueLength()];
            if (state.length > 0) {
                request.bytes().get(request.valueOffset(), state);
            }
            exchange.store(request, AtomicNames.stateOf(exchange.key), request.flags(), state);
        }
    }

    private void store(final ReplicaRequest request, final byte[] name, final int flags, final byte[] value) {
        step.begin(ReplicaRequest.STORE)
                .flags(flags)
                .version(request.timestamp(), request.writerId())
                .keyAndValue(name, value);
        stepReply.begin(null, this, step);
        engine.store(step, stepReply);
    }

    private void read(final byte readKind, final byte[] name) {
        step.begin(readKind).key(name);
        stepReply.begin(null, this, step);
        engine.read(step, stepReply);
    }

    @Override
    public void onReply(final NodeReply reply) {
        final boolean wasSecondStep = isSecondStep;
        isSecondStep = true;
        try {
            // A prepare begins with the promise, the others end with it.
            if (wasSecondStep == (kind == ReplicaRequest.PREPARE)) {
                takeState(reply);
            } else {
                answer.setHeld(ReplicaReply.STORED, reply.timestamp(), reply.writerId());
            }
            if (wasSecondStep) {
                finish();
            } else {
                readTwin();
            }
        } catch (final Throwable e) {
            answer.fail(
                    ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_NODE_FAULT, "the storage engine failed: " + e);
        }
    }

    private void readTwin() {
        // The write must be visible to other threads before the key's other record (state or promise) is read.
        VarHandle.fullFence();
        if (kind == ReplicaRequest.PREPARE) {
            read(ReplicaRequest.READ, AtomicNames.stateOf(key));
        } else {
            read(ReplicaRequest.READ_VERSION, AtomicNames.promiseOf(key));
        }
    }

    private void takeState(final NodeReply reply) {
        if (kind == ReplicaRequest.ACCEPT) {
            // Only its version matters, so a value need not be told from a tombstone.
            answer.setPrevious(ReplicaReply.TOMBSTONE, reply.timestamp(), reply.writerId());
        } else if (reply.result() == ReplicaReply.ABSENT) {
            answer.setPrevious(ReplicaReply.ABSENT, grace.purgedUpTo(), 0);
        } else {
            answer.setPrevious(reply.result(), reply.timestamp(), reply.writerId());
            answer.setValue(reply.bytes(), reply.valueOffset(), reply.valueLength());
        }
    }

    private void finish() {
        // Check the age again: a promise that outranks this ballot may have been purged meanwhile.
        if (kind != ReplicaRequest.READ_PAIR && grace.isTooOldForBallot(timestamp)) {
            answerTooOld();
        } else {
            answer.complete();
        }
    }

    /** Rejects a ballot that is too old. The age limit stands in for all purged promises, so the reply looks like a higher promise. */
    private void answerTooOld() {
        answer.clear();
        answer.setHeld(ReplicaReply.STORED, grace.youngTimestampAbove(timestamp), -1);
        answer.setPrevious(ReplicaReply.ABSENT, 0, 0);
        answer.complete();
    }

    @Override
    public void onFailure(final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
        answer.fail(isSecondStep && kind == ReplicaRequest.ACCEPT ? ReplicaListener.MAYBE_APPLIED : fate, code, detail);
    }
}
