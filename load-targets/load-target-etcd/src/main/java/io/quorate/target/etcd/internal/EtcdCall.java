package io.quorate.target.etcd.internal;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.etcd.internal.EtcdFailure;
import io.quorate.etcd.internal.EtcdReply;
import io.quorate.etcd.internal.rpc.Compare;
import io.quorate.etcd.internal.rpc.DeleteRangeRequest;
import io.quorate.etcd.internal.rpc.DeleteRangeResponse;
import io.quorate.etcd.internal.rpc.KVGrpc;
import io.quorate.etcd.internal.rpc.PutRequest;
import io.quorate.etcd.internal.rpc.PutResponse;
import io.quorate.etcd.internal.rpc.RangeRequest;
import io.quorate.etcd.internal.rpc.RangeResponse;
import io.quorate.etcd.internal.rpc.RequestOp;
import io.quorate.etcd.internal.rpc.TxnRequest;
import io.quorate.etcd.internal.rpc.TxnResponse;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One operation at a time. Wraps arrays instead of copying them: the client is done with them when its {@code send} returns. */
final class EtcdCall implements Target.Call {

    private final EtcdTarget target;
    private final Target.Completion completion;
    private final EtcdReply<RangeResponse> whenRead = new Reply<>() {
        @Override
        public void onReply(final RangeResponse response) {
            if (response.getKvsCount() == 0) {
                completion.onDone(Outcome.ABSENT, null);
                return;
            }
            final ByteString value = response.getKvs(0).getValue();
            completion.onValue(value.asReadOnlyByteBuffer(), 0, value.size());
            completion.onDone(Outcome.OK, null);
        }
    };
    private final EtcdReply<TxnResponse> whenAllRead = new Reply<>() {
        @Override
        public void onReply(final TxnResponse response) {
            for (int i = 0; i < response.getResponsesCount(); i++) {
                final RangeResponse read = response.getResponses(i).getResponseRange();
                if (read.getKvsCount() > 0) {
                    final ByteString value = read.getKvs(0).getValue();
                    completion.onValueAt(i, value.asReadOnlyByteBuffer(), 0, value.size());
                }
            }
            completion.onDone(Outcome.OK, null);
        }
    };
    private final EtcdReply<PutResponse> whenWritten = new Reply<>();
    private final EtcdReply<DeleteRangeResponse> whenDeleted = new Reply<>();
    private final EtcdReply<RangeResponse> whenCounterRead = new Reply<>() {
        @Override
        public void onReply(final RangeResponse response) {
            if (response.getKvsCount() > 0 && !response.getKvs(0).getValue().isEmpty()) {
                // An increment would overwrite this value.
                completion.onDone(Outcome.REFUSED, "the key holds something else than a counter: use another prefix");
            } else {
                endWithCounter(response, false);
            }
        }
    };
    private final EtcdReply<TxnResponse> whenCounted = new Reply<>() {
        @Override
        public void onReply(final TxnResponse response) {
            endWithCounter(
                    response.getResponses(response.getResponsesCount() - 1).getResponseRange(),
                    response.getSucceeded());
        }
    };
    private final EtcdReply<TxnResponse> whenTriedToCreate = new Reply<>() {
        @Override
        public void onReply(final TxnResponse response) {
            completion.onPutIfAbsent(response.getSucceeded());
            completion.onDone(Outcome.OK, null);
        }
    };

    /** The prefix and the latest key. */
    private byte[] prefixed;

    EtcdCall(final EtcdTarget target, final Target.Completion completion) {
        this.target = target;
        this.completion = completion;
        this.prefixed = target.prefix().clone();
    }

    @Override
    public void get(final byte[] key) {
        target.client().send(KVGrpc.getRangeMethod(), target.range(prefixed(key)), target.timeoutNs(), whenRead);
    }

    @Override
    public void put(final byte[] key, final byte[] value, final int valueLength) {
        final PutRequest request = PutRequest.newBuilder()
                .setKey(prefixed(key))
                .setValue(UnsafeByteOperations.unsafeWrap(value, 0, valueLength))
                .build();
        target.client().send(KVGrpc.getPutMethod(), request, target.timeoutNs(), whenWritten);
    }

    /** A transaction of reads. By default, etcd refuses one with more than 128. */
    @Override
    public void multiGet(final byte[][] keys, final int count) {
        final TxnRequest.Builder request = TxnRequest.newBuilder();
        for (int i = 0; i < count; i++) {
            request.addSuccess(RequestOp.newBuilder().setRequestRange(target.range(prefixedCopy(keys[i]))));
        }
        target.client().send(KVGrpc.getTxnMethod(), request.build(), target.timeoutNs(), whenAllRead);
    }

    @Override
    public void delete(final byte[] key) {
        final DeleteRangeRequest request =
                DeleteRangeRequest.newBuilder().setKey(prefixed(key)).build();
        target.client().send(KVGrpc.getDeleteRangeMethod(), request, target.timeoutNs(), whenDeleted);
    }

    @Override
    public void getCounter(final byte[] key) {
        target.client().send(KVGrpc.getRangeMethod(), linearizable(prefixed(key)), target.timeoutNs(), whenCounterRead);
    }

    @Override
    public void compareAndSet(final byte[] key, final long expected) {
        final ByteString name = prefixed(key);
        final TxnRequest request = counting(name)
                .addCompare(Compare.newBuilder()
                        .setKey(name)
                        .setTarget(Compare.CompareTarget.VERSION)
                        .setVersion(expected))
                .addFailure(RequestOp.newBuilder().setRequestRange(linearizable(name)))
                .build();
        target.client().send(KVGrpc.getTxnMethod(), request, target.timeoutNs(), whenCounted);
    }

    @Override
    public void increment(final byte[] key) {
        target.client().send(KVGrpc.getTxnMethod(), counting(prefixed(key)).build(), target.timeoutNs(), whenCounted);
    }

    @Override
    public void update(final byte[] key, final UnaryOperator<byte @Nullable []> change) {
        new EtcdUpdate(target, prefixedCopy(key), change, completion).begin();
    }

    @Override
    public void putIfAbsent(final byte[] key, final byte[] value, final int valueLength) {
        final TxnRequest request = EtcdUpdate.putAtRevision(
                        prefixed(key), 0, UnsafeByteOperations.unsafeWrap(value, 0, valueLength))
                .build();
        target.client().send(KVGrpc.getTxnMethod(), request, target.timeoutNs(), whenTriedToCreate);
    }

    /** The counter is the key's version, which each put raises by 1. So an increment never has to try again. */
    private static TxnRequest.Builder counting(final ByteString name) {
        return TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(name)))
                .addSuccess(RequestOp.newBuilder().setRequestRange(linearizable(name)));
    }

    static RangeRequest linearizable(final ByteString name) {
        return RangeRequest.newBuilder().setKey(name).build();
    }

    private void endWithCounter(final RangeResponse read, final boolean isChanged) {
        completion.onCounter(read.getKvsCount() == 0 ? 0 : read.getKvs(0).getVersion(), isChanged);
        completion.onDone(Outcome.OK, null);
    }

    private ByteString prefixedCopy(final byte[] key) {
        return ByteString.copyFrom(target.prefix()).concat(ByteString.copyFrom(key));
    }

    private ByteString prefixed(final byte[] key) {
        final int prefixLength = target.prefix().length;
        if (prefixed.length < prefixLength + key.length) {
            prefixed = new byte[prefixLength + key.length];
            System.arraycopy(target.prefix(), 0, prefixed, 0, prefixLength);
        }
        System.arraycopy(key, 0, prefixed, prefixLength, key.length);
        return UnsafeByteOperations.unsafeWrap(prefixed, 0, prefixLength + key.length);
    }

    static Outcome outcome(final EtcdFailure failure) {
        return switch (failure) {
            case NOT_SENT -> Outcome.NOT_SENT;
            case REFUSED -> Outcome.REFUSED;
            case OVERLOADED -> Outcome.OVERLOADED;
            case TIMEOUT -> Outcome.TIMEOUT;
            case IN_DOUBT -> Outcome.IN_DOUBT;
            case CLOSED -> Outcome.ABORTED;
        };
    }

    /** Ends the operation. */
    private class Reply<R> implements EtcdReply<R> {

        @Override
        public void onReply(final R response) {
            completion.onDone(Outcome.OK, null);
        }

        @Override
        public void onFailure(final EtcdFailure failure, final String message) {
            completion.onDone(outcome(failure), message);
        }
    }
}
