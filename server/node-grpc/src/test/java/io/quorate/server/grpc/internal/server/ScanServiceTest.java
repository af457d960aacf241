package io.quorate.server.grpc.internal.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.quorate.node.StorageEngine;
import io.quorate.proto.v1.DescribeRequest;
import io.quorate.proto.v1.ReplicaGrpc;
import io.quorate.proto.v1.RestoreGrpc;
import io.quorate.proto.v1.ScanRequest;
import io.quorate.server.grpc.TestNode;
import io.quorate.testkit.ForwardingEngine;
import io.quorate.transport.grpc.internal.wire.WireFailure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ScanServiceTest {

    @Test
    void shouldAnswerWhateverThePageFailedOf() throws InterruptedException {
        final List<Throwable> faults =
                List.of(new IllegalStateException("no disk"), new OutOfMemoryError("no memory for the page"));
        final BlockingQueue<Throwable> next = new LinkedBlockingQueue<>(faults);
        try (TestNode node = new TestNode(options -> options, memory -> failingScans(memory, next))) {
            final ManagedChannel channel = NettyChannelBuilder.forTarget("dns:///" + node.address())
                    .usePlaintext()
                    .build();
            try {
                final ReplicaGrpc.ReplicaBlockingStub stub =
                        ReplicaGrpc.newBlockingStub(channel).withDeadlineAfter(Duration.ofSeconds(20));
                for (final Throwable fault : faults) {
                    final StatusRuntimeException failure = assertThrows(
                            StatusRuntimeException.class, () -> stub.scan(ScanRequest.getDefaultInstance()));

                    assertEquals(Status.Code.INTERNAL, failure.getStatus().getCode(), failure::toString);
                    assertEquals(
                            "maybe-applied/node-fault", failure.getTrailers().get(WireFailure.FAILURE));
                    assertTrue(failure.getMessage().contains(fault.getMessage()), failure::toString);
                }
                assertEquals(0, stub.scan(ScanRequest.getDefaultInstance()).getEntriesCount());
            } finally {
                channel.shutdownNow();
                assertTrue(channel.awaitTermination(10, TimeUnit.SECONDS));
            }
        }
    }

    @Test
    void shouldAdviseAnUpgradeWhenARestoreDoesNotCheckAtomicKeys() throws InterruptedException {
        try (TestNode node = new TestNode(options -> options, memory -> memory)) {
            final ManagedChannel channel = NettyChannelBuilder.forTarget("dns:///" + node.address())
                    .usePlaintext()
                    .build();
            try {
                final RestoreGrpc.RestoreBlockingStub stub =
                        RestoreGrpc.newBlockingStub(channel).withDeadlineAfter(Duration.ofSeconds(20));
                final StatusRuntimeException refusal = assertThrows(
                        StatusRuntimeException.class, () -> stub.describe(DescribeRequest.getDefaultInstance()));

                assertTrue(refusal.getMessage().contains("upgrade the command"), refusal::toString);
                assertNotNull(stub.describe(
                        DescribeRequest.newBuilder().setChecksAtomicKeys(true).build()));
            } finally {
                channel.shutdownNow();
                assertTrue(channel.awaitTermination(10, TimeUnit.SECONDS));
            }
        }
    }

    /** Scans fail of one fault after the other, and go to the memory when there is none left. */
    private static StorageEngine failingScans(final StorageEngine memory, final BlockingQueue<Throwable> faults) {
        return new ForwardingEngine(memory) {
            @Override
            public byte @Nullable [] scan(
                    final byte[] start,
                    final byte[] end,
                    final int limitCount,
                    final boolean wantValues,
                    final Visitor visitor) {
                final Throwable fault = faults.poll();
                if (fault instanceof Error error) {
                    throw error;
                }
                if (fault != null) {
                    throw (RuntimeException) fault;
                }
                return super.scan(start, end, limitCount, wantValues, visitor);
            }
        };
    }
}
