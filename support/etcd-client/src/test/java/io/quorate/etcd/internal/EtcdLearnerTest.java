package io.quorate.etcd.internal;

import static io.quorate.etcd.internal.EtcdCalls.LIMIT;
import static io.quorate.etcd.internal.EtcdCalls.OK;
import static io.quorate.etcd.internal.EtcdCalls.connect;
import static io.quorate.etcd.internal.EtcdCalls.get;
import static io.quorate.etcd.internal.EtcdCalls.put;
import static io.quorate.etcd.internal.EtcdCalls.send;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.quorate.etcd.internal.rpc.AuthGrpc;
import io.quorate.etcd.internal.rpc.ClusterGrpc;
import io.quorate.etcd.internal.rpc.KVGrpc;
import io.quorate.testkit.server.internal.EtcdServers;
import io.quorate.testkit.server.internal.ServerGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A stand-in refuses as a learner does, because the status code depends on the release. */
@Tag("slow")
class EtcdLearnerTest {
    private final AtomicBoolean isLearner = new AtomicBoolean(true);

    @TempDir
    private Path folder;

    private Server learner;

    @AfterEach
    void stop() {
        if (learner != null) {
            learner.shutdownNow();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"UNAVAILABLE", "FAILED_PRECONDITION"})
    void shouldUseTheVotingMemberWhenTheFirstIsALearner(final Status.Code code) throws Exception {
        assumeTrue(EtcdServers.isInstalled(), EtcdServers.MISSING);
        try (ServerGroup voter = EtcdServers.start(1, folder, "http")) {
            EtcdServers.requirePassword(voter.addresses().get(0), "root");
            final EtcdOptions both = new EtcdOptions(
                    List.of(startLearner(code), voter.addresses().get(0)), "root", "root", null, null);
            try (EtcdClient client = connect(both)) {
                put(client, "written");
                assertEquals("written", get(client));
                for (int i = 0; i < 10; i++) {
                    assertEquals(OK, send(client, LIMIT));
                }
            }
        }
    }

    @Test
    void shouldRepeatAWriteElsewhereWhenAMemberHasBecomeALearner() throws Exception {
        assumeTrue(EtcdServers.isInstalled(), EtcdServers.MISSING);
        isLearner.set(false);
        try (ServerGroup voter = EtcdServers.start(1, folder, "http");
                EtcdClient client = connect(new EtcdOptions(
                        List.of(
                                startLearner(Status.Code.UNAVAILABLE),
                                voter.addresses().get(0)),
                        null,
                        null,
                        null,
                        null))) {
            isLearner.set(true);

            put(client, "written");

            assertEquals("written", get(client));
        }
    }

    @Test
    void shouldSayThatNothingWasAppliedWhenOnlyALearnerIsConnected() throws Exception {
        try (EtcdClient client =
                connect(new EtcdOptions(List.of(startLearner(Status.Code.UNAVAILABLE)), null, null, null, null))) {
            final EtcdException error = assertThrows(EtcdException.class, () -> put(client, "x"));

            assertEquals(EtcdFailure.NOT_SENT, error.failure());
            assertTrue(error.getMessage().contains("only a learner is connected"), error.getMessage());
        }
    }

    private String startLearner(final Status.Code code) throws IOException {
        learner = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new KVGrpc.KVImplBase() {})
                .addService(new AuthGrpc.AuthImplBase() {})
                .addService(new ClusterGrpc.ClusterImplBase() {})
                .intercept(new ServerInterceptor() {
                    @Override
                    public <Q, R> ServerCall.Listener<Q> interceptCall(
                            final ServerCall<Q, R> call, final Metadata headers, final ServerCallHandler<Q, R> next) {
                        if (!isLearner.get()) {
                            return next.startCall(call, headers);
                        }
                        call.close(
                                code.toStatus().withDescription("etcdserver: rpc not supported for learner"),
                                new Metadata());
                        return new ServerCall.Listener<>() {};
                    }
                })
                .build()
                .start();
        return "127.0.0.1:" + learner.getPort();
    }
}
