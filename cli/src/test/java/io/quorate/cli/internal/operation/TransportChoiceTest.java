package io.quorate.cli.internal.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.quorate.cli.Cli;
import io.quorate.cli.TestNodes;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.proto.kvstore.GetRequest;
import io.quorate.proto.kvstore.GetResponse;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.proto.kvstore.RingStateRequest;
import io.quorate.proto.kvstore.RingStateResponse;
import io.quorate.ring.RingConfig;
import io.quorate.ring.internal.HostPort;
import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which transport a command for one key takes. UpgradeIT has real older nodes, also with TLS. */
@Tag("slow")
class TransportChoiceTest {

    private static final String HOST = "127.0.0.1";

    @ParameterizedTest
    @CsvSource({
        "put k v, true, 0, direct",
        "atomic put k v, true, 0, direct",
        "put k v --transport=grpc, true, 0, grpc",
        "put k v --legacy=stamping, true, 0, grpc",
        "put k v --vnodes=7, true, 3, direct",
        "atomic put k v, false, 0, direct grpc",
        "put k v --transport=direct, false, 3, direct"
    })
    void shouldTakeDirectWhenTheNodeHasItAndNoOptionSaysOtherwise(
            final String line, final boolean hasDirect, final int exitCode, final String tried) throws IOException {
        try (TestNodes node = TestNodes.start(List.of(RingConfig.DEFAULT.withReplicationFactor(1)));
                Relay relay = new Relay(HostPort.parse(node.target()).port(), hasDirect)) {
            final Cli.Result result = run(line, relay.server.getLocalPort());

            assertEquals(exitCode, result.exitCode(), result::toString);
            assertEquals(tried, String.join(" ", relay.protocols));
        }
    }

    @Test
    void shouldTakeGrpcWhenTheServerHasOnlyTheKvstoreContract() throws IOException {
        final Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new EmptyStore())
                .build()
                .start();
        try {
            final Cli.Result result = run("get k", server.getPort());

            assertTrue(result.err().contains("key k is absent"), result::toString);
        } finally {
            server.shutdownNow();
        }
    }

    @Test
    void shouldNameTheTimeoutWhenTheServerIsSilent() throws IOException {
        try (ServerSocket silent = new ServerSocket(Ports.take(), 0, InetAddress.getLoopbackAddress())) {
            final Cli.Result result =
                    Cli.run("get", "k", "--dial-timeout=300ms", "--target=" + HOST + ":" + silent.getLocalPort());

            assertEquals(ExitCode.CANNOT_CONNECT, result.exitCode(), result::toString);
            assertTrue(result.err().contains("300 ms"), result::toString);
        }
    }

    private static Cli.Result run(final String line, final int port) {
        return Cli.run((line + " --replication-factor=1 --read-quorum=1 --write-quorum=1 --dial-timeout=60s"
                        + " --timeout=30s --attempt-timeout=30s --target=" + HOST + ":" + port)
                .split(" ", -1));
    }

    private static final class EmptyStore extends KVStoreGrpc.KVStoreImplBase {
        @Override
        public void getRingState(final RingStateRequest request, final StreamObserver<RingStateResponse> answer) {
            answer.onNext(RingStateResponse.getDefaultInstance());
            answer.onCompleted();
        }

        @Override
        public void get(final GetRequest request, final StreamObserver<GetResponse> answer) {
            answer.onNext(GetResponse.getDefaultInstance());
            answer.onCompleted();
        }
    }

    /** Forwards connections to a node, and tells their protocol by the first byte of the preface. */
    private static final class Relay implements AutoCloseable {
        private final ServerSocket server = new ServerSocket(Ports.take(), 0, InetAddress.getLoopbackAddress());
        private final Set<String> protocols = new CopyOnWriteArraySet<>();

        Relay(final int port, final boolean hasDirect) throws IOException {
            inBackground(() -> {
                while (!server.isClosed()) {
                    final Socket client = server.accept();
                    inBackground(() -> forward(client, port, hasDirect));
                }
            });
        }

        private void forward(final Socket client, final int port, final boolean hasDirect) throws IOException {
            try (client;
                    Socket node = new Socket(server.getInetAddress(), port)) {
                final int first = client.getInputStream().read();
                if (first < 0) {
                    return;
                }
                protocols.add(first == 'Q' ? "direct" : "grpc");
                if (hasDirect || first != 'Q') {
                    inBackground(() -> node.getInputStream().transferTo(client.getOutputStream()));
                    node.getOutputStream().write(first);
                    client.getInputStream().transferTo(node.getOutputStream());
                }
            }
        }

        private interface Io {
            void run() throws IOException;
        }

        private static void inBackground(final Io work) {
            new Thread(
                            () -> {
                                try {
                                    work.run();
                                } catch (final IOException e) {
                                    // Closing a socket is what ends these threads.
                                }
                            },
                            "relay")
                    .start();
        }

        @Override
        public void close() throws IOException {
            server.close();
        }
    }
}
