package io.quorate.server.grpc.internal.calls;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.internal.net.PeerText;
import io.quorate.proto.v1.SampleRequest;
import io.quorate.proto.v1.SampleResponse;
import io.quorate.proto.v1.TrafficGrpc;
import io.quorate.server.grpc.internal.server.TrafficMessages;
import io.quorate.serving.internal.traffic.TrafficSample;
import io.quorate.transport.grpc.internal.client.channel.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks one node who keeps it busy.
 *
 * <p><b>Threads.</b> Thread-safe; never blocks. <b>Ownership.</b> The connection stays with those who have made it.
 */
public final class TrafficCalls {
    /** Enough for the calls of a sample, and for the longest names of very many clients. */
    private static final int MAX_ANSWER_BYTES = 32 << 20;

    private final OperatorChannel channel;

    TrafficCalls(final OperatorChannel channel) {
        this.channel = channel;
    }

    /** Samples all keys, or one. The future ends within {@code time} and {@code grace}, or fails with an {@link IOException} that says why. */
    public CompletableFuture<TrafficSample> sample(
            final Duration time, final byte @Nullable [] onlyKey, final Duration grace) {
        final SampleRequest.Builder request = SampleRequest.newBuilder().setDurationNs(time.toNanos());
        if (onlyKey != null) {
            request.setKey(ByteString.copyFrom(onlyKey));
        }
        final CompletableFuture<SampleResponse> answer = new CompletableFuture<>();
        TrafficGrpc.newStub(channel.get())
                .withDeadlineAfter(time.plus(grace).toNanos(), TimeUnit.NANOSECONDS)
                .withMaxInboundMessageSize(MAX_ANSWER_BYTES)
                .sample(request.build(), new StreamObserver<>() {
                    @Override
                    public void onNext(final SampleResponse response) {
                        answer.complete(response);
                    }

                    @Override
                    public void onError(final Throwable error) {
                        answer.completeExceptionally(new IOException(causeOf(Status.fromThrowable(error)), error));
                    }

                    @Override
                    public void onCompleted() {
                        answer.completeExceptionally(new IOException("its answer is empty"));
                    }
                });
        return answer.thenApply(TrafficMessages::in);
    }

    private static String causeOf(final Status status) {
        return switch (status.getCode()) {
            case UNIMPLEMENTED -> "it " + ReleaseNumber.upgradeAdvice(ReleaseNumber.UNKNOWN);
            case DEADLINE_EXCEEDED -> "no answer in time";
            case PERMISSION_DENIED ->
                PeerText.clean(status.getDescription()) + ": only the role admin sees keys and clients";
            case RESOURCE_EXHAUSTED -> PeerText.clean(status.getDescription());
            default -> Causes.ofHandshake(status);
        };
    }
}
