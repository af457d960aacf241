package io.quorate.target.etcd.internal;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.etcd.internal.EtcdFailure;
import io.quorate.etcd.internal.EtcdReply;
import io.quorate.etcd.internal.rpc.Compare;
import io.quorate.etcd.internal.rpc.KVGrpc;
import io.quorate.etcd.internal.rpc.PutRequest;
import io.quorate.etcd.internal.rpc.RangeResponse;
import io.quorate.etcd.internal.rpc.RequestOp;
import io.quorate.etcd.internal.rpc.TxnRequest;
import io.quorate.etcd.internal.rpc.TxnResponse;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One atomic update: a read, and then a transaction that puts the new value if the key still has the revision that was read. One
 * that loses reads the key for the next try.
 */
final class EtcdUpdate {
    private final EtcdTarget target;
    private final ByteString name;
    private final UnaryOperator<byte @Nullable []> change;
    private final Target.Completion completion;
    private final long deadlineNs;

    EtcdUpdate(
            final EtcdTarget target,
            final ByteString name,
            final UnaryOperator<byte @Nullable []> change,
            final Target.Completion completion) {
        this.target = target;
        this.name = name;
        this.change = change;
        this.completion = completion;
        this.deadlineNs = System.nanoTime() + target.timeoutNs();
    }

    /** A key without a value has the revision 0. */
    static TxnRequest.Builder putAtRevision(final ByteString name, final long revision, final ByteString value) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(name)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(revision))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(name).setValue(value)));
    }

    void begin() {
        target.client()
                .send(KVGrpc.getRangeMethod(), EtcdCall.linearizable(name), target.timeoutNs(), then(this::onRead));
    }

    private void onRead(final RangeResponse read) {
        final byte[] present =
                read.getKvsCount() == 0 ? null : read.getKvs(0).getValue().toByteArray();
        final byte[] next = change.apply(present);
        final long leftNs = deadlineNs - System.nanoTime();
        if (next == null || Arrays.equals(next, present)) {
            succeed(present);
        } else if (leftNs <= 0) {
            completion.onDone(Outcome.TIMEOUT, "the update has not won by its deadline");
        } else {
            final long revision = present == null ? 0 : read.getKvs(0).getModRevision();
            final TxnRequest request = putAtRevision(name, revision, UnsafeByteOperations.unsafeWrap(next))
                    .addFailure(RequestOp.newBuilder().setRequestRange(EtcdCall.linearizable(name)))
                    .build();
            target.client().send(KVGrpc.getTxnMethod(), request, leftNs, then(tried -> onTried(tried, present)));
        }
    }

    private void onTried(final TxnResponse tried, final byte @Nullable [] expected) {
        if (tried.getSucceeded()) {
            succeed(expected);
        } else {
            onRead(tried.getResponses(0).getResponseRange());
        }
    }

    private void succeed(final byte @Nullable [] replaced) {
        if (replaced != null) {
            completion.onValue(ByteBuffer.wrap(replaced), 0, replaced.length);
        }
        completion.onDone(replaced == null ? Outcome.ABSENT : Outcome.OK, null);
    }

    private <R> EtcdReply<R> then(final Consumer<R> nextStep) {
        return new EtcdReply<>() {
            @Override
            public void onReply(final R response) {
                nextStep.accept(response);
            }

            @Override
            public void onFailure(final EtcdFailure failure, final String message) {
                completion.onDone(EtcdCall.outcome(failure), message);
            }
        };
    }
}
