package io.quorate.comparison.internal.atomic;

import com.google.protobuf.ByteString;
import io.quorate.etcd.internal.EtcdClient;
import io.quorate.etcd.internal.EtcdFailure;
import io.quorate.etcd.internal.EtcdReply;
import io.quorate.etcd.internal.rpc.Compare;
import io.quorate.etcd.internal.rpc.KVGrpc;
import io.quorate.etcd.internal.rpc.KeyValue;
import io.quorate.etcd.internal.rpc.PutRequest;
import io.quorate.etcd.internal.rpc.RangeRequest;
import io.quorate.etcd.internal.rpc.RequestOp;
import io.quorate.etcd.internal.rpc.TxnRequest;
import io.quorate.etcd.internal.rpc.TxnResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Callers of one etcd client. Each attempt is one transaction. One whose condition fails reads the key, so that the next
 * attempt needs no get.
 */
final class EtcdCallers {

    private static final ByteString VALUE = ByteString.copyFrom(FreshKeys.value());

    private final EtcdClient client;
    private final long timeoutNs;

    EtcdCallers(final EtcdClient client, final Duration timeout) {
        this.client = client;
        this.timeoutNs = timeout.toNanos();
    }

    /** Claims a new key each time. */
    Caller ofNewKeys(final FreshKeys keys) {
        return end -> new Register(keys.next()).replace(VALUE, 0, end);
    }

    /** Replaces the revision that it saw last. */
    Caller ofOwnKey(final byte[] key) {
        final Register register = new Register(key);
        return end -> register.replace(VALUE, 0, end);
    }

    /** A caller for any number of threads. Those that wait share the next transaction, as in Quorate's client. */
    Caller ofSharedCounter(final byte[] key) {
        return new SharedCounter(new Register(key));
    }

    /** Uses the key's version as the number. That needs no condition, but can only ever add 1. */
    Caller ofVersionCounter(final byte[] key) {
        final ByteString name = ByteString.copyFrom(key);
        final TxnRequest request = TxnRequest.newBuilder()
                .addSuccess(put(name, ByteString.EMPTY))
                .addSuccess(get(name))
                .build();
        return end -> send(
                request,
                end,
                response -> end.onApplied(
                        response.getResponses(1).getResponseRange().getKvs(0).getVersion()));
    }

    private static RequestOp put(final ByteString key, final ByteString value) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value))
                .build();
    }

    private static RequestOp get(final ByteString key) {
        return RequestOp.newBuilder()
                .setRequestRange(RangeRequest.newBuilder().setKey(key))
                .build();
    }

    private void send(final TxnRequest request, final Caller.End end, final Consumer<TxnResponse> onResponse) {
        client.send(KVGrpc.getTxnMethod(), request, timeoutNs, new EtcdReply<>() {
            @Override
            public void onReply(final TxnResponse response) {
                onResponse.accept(response);
            }

            @Override
            public void onFailure(final EtcdFailure failure, final String message) {
                end.onError(failure == EtcdFailure.TIMEOUT || failure == EtcdFailure.IN_DOUBT, message);
            }
        });
    }

    /** A key as it was seen last. One write at a time. */
    private final class Register {

        private final ByteString key;
        private long revision;
        private ByteString value = ByteString.EMPTY;

        Register(final byte[] key) {
            this.key = ByteString.copyFrom(key);
        }

        void add(final int count, final Caller.End end) {
            final long number = (value.isEmpty() ? 0 : Long.parseLong(value.toStringUtf8())) + count;
            replace(ByteString.copyFromUtf8(Long.toString(number)), number, end);
        }

        void replace(final ByteString next, final long number, final Caller.End end) {
            final TxnRequest request = TxnRequest.newBuilder()
                    .addCompare(Compare.newBuilder()
                            .setKey(key)
                            .setTarget(Compare.CompareTarget.MOD)
                            .setModRevision(revision))
                    .addSuccess(put(key, next))
                    .addFailure(get(key))
                    .build();
            send(request, end, response -> {
                if (response.getSucceeded()) {
                    revision = response.getHeader().getRevision();
                    value = next;
                    end.onApplied(number);
                } else {
                    final KeyValue found =
                            response.getResponses(0).getResponseRange().getKvs(0);
                    revision = found.getModRevision();
                    value = found.getValue();
                    end.onConditionFailed();
                }
            });
        }
    }

    private static final class SharedCounter implements Caller, Caller.End {

        private final Register register;
        private List<Caller.End> waiting = new ArrayList<>();
        private List<Caller.End> sent = List.of();

        SharedCounter(final Register register) {
            this.register = register;
        }

        @Override
        public synchronized void attempt(final Caller.End end) {
            waiting.add(end);
            if (sent.isEmpty()) {
                sendWaiting();
            }
        }

        private void sendWaiting() {
            sent = waiting;
            waiting = new ArrayList<>();
            if (!sent.isEmpty()) {
                register.add(sent.size(), this);
            }
        }

        /** Tells all first, so that their next attempts are in the next transaction. */
        private synchronized void endAll(final Consumer<Caller.End> tell) {
            sent.forEach(tell);
            sendWaiting();
        }

        @Override
        public void onApplied(final long number) {
            endAll(end -> end.onApplied(number));
        }

        @Override
        public void onConditionFailed() {
            endAll(Caller.End::onConditionFailed);
        }

        @Override
        public void onError(final boolean isInDoubt, final String message) {
            endAll(end -> end.onError(isInDoubt, message));
        }
    }
}
