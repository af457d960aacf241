package io.quorate.transport.grpc.internal.client.channel;

import io.grpc.ConnectivityState;
import io.grpc.ConnectivityStateInfo;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits a channel to a single connection: it dials once, and if that fails or the connection is lost, all further calls fail.
 *
 * <p>gRPC's own policies reconnect by themselves. A call could then reach a different server than the one identified at connect, and a store for
 * a Quorate node could end up in a server that stamps puts with its own clock. Here every new connection is a new channel, with a new name
 * resolution and handshake.
 *
 * <p>If the name has several addresses, a silent one must not use up the dial's time. So each gets a head start, then the next is dialled beside
 * it, and the first that is ready wins.
 */
final class OneConnectionBalancer extends LoadBalancer {
    private static final Status LOST = Status.UNAVAILABLE.withDescription("connection closed by the peer");

    private final Helper helper;
    private final Queue<EquivalentAddressGroup> untried = new ArrayDeque<>();
    /** The connections under way; in the end, only the one that has won. */
    private final List<Subchannel> open = new ArrayList<>();

    private SynchronizationContext.@Nullable ScheduledHandle nextDial;
    private @Nullable Status failure;
    private long headStartNs;
    private boolean started;

    OneConnectionBalancer(final Helper helper) {
        this.helper = helper;
    }

    @Override
    public Status acceptResolvedAddresses(final ResolvedAddresses resolved) {
        final Status unresolved = resolved.getAttributes().get(QuietResolver.FAILURE);
        if (unresolved != null) {
            handleNameResolutionError(unresolved);
        } else if (!started) {
            started = true;
            headStartNs = Objects.requireNonNull(resolved.getAttributes().get(QuietResolver.HEAD_START_NS));
            untried.addAll(resolved.getAddresses());
            helper.updateBalancingState(ConnectivityState.CONNECTING, new FixedResultPicker(PickResult.withNoResult()));
            dialNext();
        }
        return Status.OK;
    }

    @Override
    public void handleNameResolutionError(final Status error) {
        if (!started) {
            started = true;
            end(error);
        }
    }

    @Override
    public void shutdown() {
        untried.clear();
        cancelNextDial();
        open.forEach(Subchannel::shutdown);
        open.clear();
    }

    private void dialNext() {
        cancelNextDial();
        final Subchannel created = helper.createSubchannel(
                CreateSubchannelArgs.newBuilder().setAddresses(untried.remove()).build());
        open.add(created);
        created.start(state -> onState(created, state));
        created.requestConnection();
        if (!untried.isEmpty()) {
            nextDial = helper.getSynchronizationContext()
                    .schedule(this::dialNext, headStartNs, TimeUnit.NANOSECONDS, helper.getScheduledExecutorService());
        }
    }

    private void cancelNextDial() {
        if (nextDial != null) {
            nextDial.cancel();
            nextDial = null;
        }
    }

    private void onState(final Subchannel source, final ConnectivityStateInfo info) {
        if (!open.contains(source)) {
            return;
        }
        switch (info.getState()) {
            case READY -> choose(source);
            case TRANSIENT_FAILURE -> failed(source, info.getStatus());
            case IDLE -> failed(source, LOST);
            default -> {
                // The channel already reports CONNECTING, and SHUTDOWN is our own doing.
            }
        }
    }

    private void choose(final Subchannel winner) {
        open.remove(winner);
        shutdown();
        open.add(winner);
        failure = null;
        helper.updateBalancingState(ConnectivityState.READY, new FixedResultPicker(PickResult.withSubchannel(winner)));
    }

    /** The subchannel lets running calls finish before it closes. */
    private void failed(final Subchannel source, final Status cause) {
        open.remove(source);
        source.shutdown();
        // What a server has said, for example of a certificate, helps more than that another address has no server.
        final Status telling = failure == null || failure.getCause() instanceof SocketException ? cause : failure;
        failure = telling;
        if (!untried.isEmpty()) {
            dialNext();
        } else if (open.isEmpty()) {
            end(telling);
        }
    }

    private void end(final Status cause) {
        helper.updateBalancingState(
                ConnectivityState.TRANSIENT_FAILURE, new FixedResultPicker(PickResult.withDrop(cause)));
    }
}
