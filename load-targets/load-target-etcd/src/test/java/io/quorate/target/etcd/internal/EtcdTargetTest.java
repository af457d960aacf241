package io.quorate.target.etcd.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.quorate.etcd.internal.rpc.KVGrpc;
import io.quorate.etcd.internal.rpc.RangeRequest;
import io.quorate.etcd.internal.rpc.RangeResponse;
import io.quorate.target.Outcome;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetProvider;
import io.quorate.testkit.contract.internal.TargetCaller;
import io.quorate.testkit.contract.target.TargetContract;
import io.quorate.testkit.contract.target.TargetServer;
import io.quorate.testkit.server.internal.EtcdServers;
import io.quorate.testkit.server.internal.TargetConfigs;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EtcdTargetTest extends TargetContract {

    private static final String USER = "root";

    @TempDir
    private static Path folder;

    private List<String> addresses = List.of();

    @Override
    protected TargetServer startServer() throws Exception {
        assumeTrue(EtcdServers.isInstalled(), EtcdServers.MISSING);
        final TargetServer server = EtcdServers.start(1, folder, "http");
        addresses = server.addresses();
        EtcdServers.requirePassword(addresses.get(0), USER);
        return server;
    }

    @Override
    protected TargetProvider provider() {
        return new EtcdTargetProvider();
    }

    @Override
    protected String user() {
        return USER;
    }

    @Override
    protected String password() {
        return USER;
    }

    @Test
    void shouldTakeTheLongestKeyTogetherWithTheLargestValue() throws Exception {
        try (Target target = create(Map.of())) {
            target.connect();
            final byte[] key = new byte[target.capabilities().maxKeyBytes()];
            final byte[] value = new byte[target.capabilities().maxValueBytes()];

            new TargetCaller(target, TargetConfigs.TIMEOUT).put(key, value).assertOutcome(Outcome.OK);
        }
    }

    @Test
    void shouldPromiseLessWhenAnyMemberMayAnswer() throws Exception {
        try (Target target = create(Map.of("serializable", "true"))) {
            target.connect();
            assertEquals(Promise.EVENTUAL, target.promise());
            assertEquals("serializable", target.facts().get("reads"));
            assertEquals("1", target.facts().get("members"));
            assertTrue(target.facts().get("version").startsWith("3."), target.facts()::toString);
        }
        try (Target target = create(Map.of())) {
            assertEquals(Promise.LINEARIZABLE, target.promise());
        }
        assertThrows(IllegalArgumentException.class, () -> create(Map.of("serializable", "yes")));
    }

    @Test
    void shouldRunWhenTheServerDoesNotTellItsStatus() throws Exception {
        final InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        final Server keysOnly = NettyServerBuilder.forAddress(anyPort)
                .addService(new KVGrpc.KVImplBase() {
                    @Override
                    public void range(final RangeRequest request, final StreamObserver<RangeResponse> responses) {
                        responses.onNext(RangeResponse.getDefaultInstance());
                        responses.onCompleted();
                    }
                })
                .build()
                .start();
        final List<String> servers = List.of("127.0.0.1:" + keysOnly.getPort());
        try (Target target = provider().create(TargetConfigs.of("etcd", servers, Map.of(), null, null))) {
            target.connect();

            assertTrue(target.facts().get("version").startsWith("unknown"), target.facts()::toString);
            assertTrue(target.facts().get("members").startsWith("unknown"), target.facts()::toString);
        } finally {
            keysOnly.shutdownNow();
        }
    }

    @Test
    void shouldRefuseACounterWhenItsKeyHasAValue() throws Exception {
        try (Target target = create(Map.of())) {
            target.connect();
            final byte[] key = {'m', 'y'};
            new TargetCaller(target, TargetConfigs.TIMEOUT).put(key, key).assertOutcome(Outcome.OK);
            final CompletableFuture<Outcome> end = new CompletableFuture<>();
            target.newCall(new Target.Completion() {
                        @Override
                        public void onValue(final ByteBuffer source, final int offset, final int length) {}

                        @Override
                        public void onDone(final Outcome outcome, final String message) {
                            end.complete(outcome);
                        }
                    })
                    .getCounter(key);
            assertEquals(Outcome.REFUSED, end.get(1, TimeUnit.MINUTES));
        }
    }

    private Target create(final Map<String, String> options) {
        return provider().create(TargetConfigs.of("etcd", addresses, options, USER, null));
    }
}
