package io.quorate.etcd.internal;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.quorate.etcd.internal.rpc.WatchCreateRequest;
import io.quorate.etcd.internal.rpc.WatchRequest;
import io.quorate.etcd.internal.rpc.WatchResponse;
import org.jspecify.annotations.Nullable;

/**
 * A running watch of keys.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Guarantee.</b> Ends with the connection to its member, or when that has no leader; it does not start again by itself. etcd can lose
 * events of a watch, so take them as hints to read, and read now and then without a hint.
 */
public final class EtcdWatch implements AutoCloseable {

    private final EtcdWatchListener listener;
    private volatile @Nullable ClientCallStreamObserver<WatchRequest> requests;

    EtcdWatch(final EtcdWatchListener listener) {
        this.listener = listener;
    }

    /** Ends the watch. Idempotent; does not wait. */
    @Override
    public void close() {
        end("closed by this client");
    }

    private void end(final String cause) {
        final ClientCallStreamObserver<WatchRequest> current = requests;
        if (current != null) {
            current.cancel(cause, null);
        }
    }

    /** What gRPC tells of the watch. */
    final class Responses implements ClientResponseObserver<WatchRequest, WatchResponse> {

        @Override
        public void beforeStart(final ClientCallStreamObserver<WatchRequest> stream) {
            requests = stream;
        }

        void create(final WatchCreateRequest request) {
            final ClientCallStreamObserver<WatchRequest> stream = requests;
            if (stream != null) {
                stream.onNext(
                        WatchRequest.newBuilder().setCreateRequest(request).build());
            }
        }

        @Override
        public void onNext(final WatchResponse response) {
            if (response.getEventsCount() > 0) {
                listener.onEvents(response.getEventsList(), response.getHeader().getRevision());
            }
            if (response.getCanceled()) {
                end(
                        response.getCompactRevision() > 0
                                ? "the revision to start from is gone; the first that is left is "
                                        + response.getCompactRevision()
                                : "ended by the server: " + response.getCancelReason());
            }
        }

        @Override
        public void onError(final Throwable thrown) {
            listener.onEnd(Texts.of(Status.fromThrowable(thrown)));
        }

        @Override
        public void onCompleted() {
            listener.onEnd("ended by the server");
        }
    }
}
