package io.quorate.server.grpc.internal.server;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.quorate.proto.v1.SampleRequest;
import io.quorate.proto.v1.SampleResponse;
import io.quorate.proto.v1.TrafficGrpc;
import io.quorate.serving.internal.traffic.TrafficSample;
import io.quorate.serving.internal.traffic.TrafficSampler;
import java.util.concurrent.CompletableFuture;

/** The gRPC service {@code quorate.v1.Traffic}. */
public final class TrafficService extends TrafficGrpc.TrafficImplBase {
    private final TrafficSampler sampler;

    public TrafficService(final TrafficSampler sampler) {
        this.sampler = sampler;
    }

    @Override
    public void sample(final SampleRequest request, final StreamObserver<SampleResponse> observer) {
        final CompletableFuture<TrafficSample> sample = sampler.sample(
                request.getDurationNs(),
                request.hasKey() ? request.getKey().toByteArray() : null,
                TrafficService::runAside);
        if (sample == null) {
            observer.onError(Status.RESOURCE_EXHAUSTED
                    .withDescription(TrafficSampler.MAX_SAMPLES + " others are watching it: end one of their commands")
                    .asRuntimeException());
            return;
        }
        // With a handler, gRPC drops the answer to a caller who has left, instead of throwing.
        ((ServerCallStreamObserver<SampleResponse>) observer).setOnCancelHandler(() -> {});
        final var unused = sample.thenApply(TrafficMessages::of).whenComplete((answer, fault) -> {
            if (fault == null) {
                observer.onNext(answer);
                observer.onCompleted();
            } else {
                observer.onError(Status.INTERNAL
                        .withDescription("the sample failed: " + fault)
                        .asRuntimeException());
            }
        });
    }

    /** To write an answer takes milliseconds, for which no event loop should stop. There are only a few each second. */
    private static void runAside(final Runnable task) {
        final Thread thread = new Thread(task, "quorate-traffic");
        thread.setDaemon(true);
        thread.start();
    }
}
