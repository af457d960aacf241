package io.quorate.transport.grpc.internal.client;

import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.proto.kvstore.RingStateRequest;
import io.quorate.proto.kvstore.RingStateResponse;
import io.quorate.ring.NodeDescriptor;
import io.quorate.transport.internal.SilenceWatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link SilenceWatch} for one channel. It asks for the ring instead of pinging: servers close connections that
 * ping often, and a proxy would answer for a paused node.
 *
 * <p><b>Threads.</b> Only in the events of its connection.
 */
final class DropCheck {
    private final ClientRuntime runtime;
    private final NodeDescriptor node;
    private final ManagedChannel watched;
    private final Executor events;
    private final SilenceWatch silence;
    private @Nullable ManagedChannel other;

    DropCheck(
            final ClientRuntime runtime,
            final NodeDescriptor node,
            final ManagedChannel watched,
            final Executor events) {
        this.runtime = runtime;
        this.node = node;
        this.watched = watched;
        this.events = events;
        this.silence = new SilenceWatch(runtime.alarm());
    }

    /** Takes the next step; the parameters are those of {@link SilenceWatch#look}. */
    boolean isDropped(final long heardNs, final boolean isOwed) {
        final SilenceWatch.Step step = silence.look(runtime.nowNs(), heardNs, isOwed);
        if (step == SilenceWatch.Step.PING) {
            ask(watched, keepAliveNs(), isAnswered -> {});
        } else if (silence.isComparing() && other == null) {
            compare();
        }
        return step == SilenceWatch.Step.GIVE_UP;
    }

    private void compare() {
        final ManagedChannel opened = runtime.channels().open(node, false, () -> {});
        other = opened;
        // A node that wakes up holds each abandoned TLS handshake against this address, so that one waits.
        final long extraNs = runtime.options().tls() == null ? 0 : keepAliveNs();
        ask(opened, runtime.channels().dialTimeout().ns() + extraNs, isAnswered -> {
            endComparison();
            silence.onCompared(isAnswered);
        });
    }

    void endComparison() {
        if (other != null) {
            other.shutdownNow();
            other = null;
        }
    }

    private long keepAliveNs() {
        return runtime.options().keepAliveTimeNs() + runtime.options().keepAliveTimeoutNs();
    }

    private void ask(final ManagedChannel channel, final long timeoutNs, final Consumer<Boolean> then) {
        KVStoreGrpc.newStub(channel)
                .withDeadlineAfter(timeoutNs, TimeUnit.NANOSECONDS)
                .getRingState(RingStateRequest.getDefaultInstance(), new StreamObserver<>() {
                    @Override
                    public void onNext(final RingStateResponse value) {}

                    @Override
                    public void onError(final Throwable thrown) {
                        events.execute(() -> then.accept(false));
                    }

                    @Override
                    public void onCompleted() {
                        events.execute(() -> then.accept(true));
                    }
                });
    }
}
