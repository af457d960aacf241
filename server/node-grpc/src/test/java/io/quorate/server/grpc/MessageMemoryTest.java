package io.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.quorate.transport.grpc.legacy.GetRequest;
import io.quorate.transport.grpc.legacy.GetResponse;
import io.quorate.transport.grpc.legacy.KVStoreGrpc;
import io.quorate.transport.grpc.legacy.PutRequest;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MessageMemoryTest {
    private static final String LARGE = "v".repeat(1_000_000);
    private static final GetRequest GET = GetRequest.newBuilder().setKey("k").build();

    /** One client gets half, which is two large values. */
    private final TestNode node = new TestNode(options -> options.maxMessageBytesInFlight(4 << 20));

    private final ManagedChannel channel = NettyChannelBuilder.forTarget("dns:///" + node.address())
            .usePlaintext()
            .flowControlWindow(1 << 16)
            .build();
    private final KVStoreGrpc.KVStoreBlockingStub stub =
            KVStoreGrpc.newBlockingStub(channel).withDeadlineAfter(Duration.ofSeconds(60));

    @AfterEach
    void close() throws InterruptedException {
        channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
        node.close();
    }

    @Test
    void shouldNotReadTheStoreWhenTheLastAnswerStillHasNoRoom() {
        stub.put(PutRequest.newBuilder()
                .setKey("k")
                .setValue(LARGE)
                .setClientId(1)
                .setRequestId(1)
                .build());
        final ClientCall<?, ?> unread = getWithoutReading();
        getWithoutReading();
        assertRefused();
        final Object lastRead = node.engine().lastRequest();

        assertRefused();
        assertSame(lastRead, node.engine().lastRequest());

        stub.put(PutRequest.newBuilder()
                .setKey("small")
                .setValue("v")
                .setClientId(1)
                .setRequestId(2)
                .build());
        unread.cancel("to make room", null);
        assertEquals(LARGE, stub.get(GET).getValue());
    }

    private ClientCall<?, ?> getWithoutReading() {
        final ClientCall<GetRequest, GetResponse> call =
                channel.newCall(KVStoreGrpc.getGetMethod(), CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>() {}, new Metadata());
        call.sendMessage(GET);
        call.halfClose();
        return call;
    }

    private void assertRefused() {
        assertEquals(
                Status.Code.RESOURCE_EXHAUSTED,
                assertThrows(StatusRuntimeException.class, () -> stub.get(GET))
                        .getStatus()
                        .getCode());
    }
}
