package io.quorate.comparison.internal.jobs;

import com.google.protobuf.ByteString;
import io.quorate.etcd.internal.EtcdClient;
import io.quorate.etcd.internal.EtcdException;
import io.quorate.etcd.internal.EtcdOptions;
import io.quorate.etcd.internal.rpc.Compare;
import io.quorate.etcd.internal.rpc.KVGrpc;
import io.quorate.etcd.internal.rpc.KeyValue;
import io.quorate.etcd.internal.rpc.PutRequest;
import io.quorate.etcd.internal.rpc.RangeRequest;
import io.quorate.etcd.internal.rpc.RequestOp;
import io.quorate.etcd.internal.rpc.TxnRequest;
import io.quorate.etcd.internal.rpc.TxnResponse;
import java.time.Duration;
import java.util.List;

/** One {@code Txn} reads both accounts, and a second writes them if their revisions are the same. */
final class EtcdBank implements Bank {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final EtcdClient client;

    EtcdBank(final String server) throws EtcdException, InterruptedException {
        client = new EtcdClient(new EtcdOptions(List.of(server), null, null, null, null), (member, isConnected) -> {});
        client.connect(TIMEOUT);
    }

    @Override
    public void open(final String account) throws EtcdException, InterruptedException {
        ask(TxnRequest.newBuilder().addSuccess(put(ByteString.copyFromUtf8(account), 0)));
    }

    @Override
    public boolean tryTransfer(final String from, final String to) throws EtcdException, InterruptedException {
        final TxnResponse both =
                ask(TxnRequest.newBuilder().addSuccess(get(from)).addSuccess(get(to)));
        final TxnRequest.Builder commit = TxnRequest.newBuilder();
        for (int i = 0; i < 2; i++) {
            final KeyValue found = both.getResponses(i).getResponseRange().getKvs(0);
            commit.addCompare(Compare.newBuilder()
                            .setKey(found.getKey())
                            .setTarget(Compare.CompareTarget.MOD)
                            .setModRevision(found.getModRevision()))
                    .addSuccess(
                            put(found.getKey(), Bank.balanceOf(found.getValue().toByteArray()) + (i == 0 ? -1 : 1)));
        }
        return ask(commit).getSucceeded();
    }

    /** The commit checks what it has read, so the read need not ask the other members. */
    private static RequestOp get(final String account) {
        return RequestOp.newBuilder()
                .setRequestRange(RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(account))
                        .setSerializable(true))
                .build();
    }

    private static RequestOp put(final ByteString account, final long balance) {
        return RequestOp.newBuilder()
                .setRequestPut(
                        PutRequest.newBuilder().setKey(account).setValue(ByteString.copyFrom(Bank.bytesOf(balance))))
                .build();
    }

    private TxnResponse ask(final TxnRequest.Builder request) throws EtcdException, InterruptedException {
        return client.ask(KVGrpc.getTxnMethod(), request.build(), TIMEOUT);
    }

    @Override
    public void close() {
        client.close();
    }
}
