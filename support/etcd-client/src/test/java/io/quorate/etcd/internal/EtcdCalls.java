package io.quorate.etcd.internal;

import com.google.protobuf.ByteString;
import io.quorate.etcd.internal.rpc.KVGrpc;
import io.quorate.etcd.internal.rpc.PutRequest;
import io.quorate.etcd.internal.rpc.PutResponse;
import io.quorate.etcd.internal.rpc.RangeRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** What the tests do with a client, all with one key. */
final class EtcdCalls {
    static final Duration LIMIT = Duration.ofSeconds(20);
    static final ByteString KEY = ByteString.copyFromUtf8("ring");
    static final String OK = "ok";

    private EtcdCalls() {}

    static EtcdClient connect(final EtcdOptions options) throws EtcdException, InterruptedException {
        final EtcdClient client = new EtcdClient(options, EtcdListener.NONE);
        try {
            client.connect(LIMIT);
            return client;
        } catch (final EtcdException e) {
            client.close();
            throw e;
        }
    }

    static long put(final EtcdClient client, final String value) throws EtcdException, InterruptedException {
        return client.ask(KVGrpc.getPutMethod(), putOf(value), LIMIT)
                .getHeader()
                .getRevision();
    }

    static String get(final EtcdClient client) throws EtcdException, InterruptedException {
        return client.ask(
                        KVGrpc.getRangeMethod(),
                        RangeRequest.newBuilder().setKey(KEY).build(),
                        LIMIT)
                .getKvs(0)
                .getValue()
                .toStringUtf8();
    }

    /** Puts as a load does; returns {@link #OK} or the failure. */
    static String send(final EtcdClient client, final Duration limit) throws Exception {
        final CompletableFuture<String> end = new CompletableFuture<>();
        client.send(KVGrpc.getPutMethod(), putOf("sent"), limit.toNanos(), new EtcdReply<>() {
            @Override
            public void onReply(final PutResponse response) {
                end.complete(OK);
            }

            @Override
            public void onFailure(final EtcdFailure failure, final String message) {
                end.complete(failure + ": " + message);
            }
        });
        return end.get(2 * LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private static PutRequest putOf(final String value) {
        return PutRequest.newBuilder()
                .setKey(KEY)
                .setValue(ByteString.copyFromUtf8(value))
                .build();
    }
}
