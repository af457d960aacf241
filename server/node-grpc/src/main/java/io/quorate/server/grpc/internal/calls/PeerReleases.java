package io.quorate.server.grpc.internal.calls;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.proto.kvstore.KVStoreGrpc;
import io.quorate.proto.kvstore.RingStateRequest;
import io.quorate.proto.kvstore.RingStateResponse;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses members that are too old. Those of 0.9.0 do not tell their release in calls between nodes, so they are asked for it.
 *
 * <p>A verdict holds for one connection, since that leads to one process. A store would not do: it keeps its record until it votes
 * again, even if another program has opened it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PeerReleases {
    private static final Logger LOG = LoggerFactory.getLogger(PeerReleases.class);

    /**
     * Who has called or answered.
     *
     * @param connection equal for all messages that come over one connection
     * @param isCaller whether the peer has opened that connection
     */
    record Peer(String member, Object connection, boolean isCaller) {}

    private record Slot(String member, boolean isCaller) {}

    private final long timeoutNs;
    private final Map<Slot, Peer> accepted = new ConcurrentHashMap<>();

    /** The refused release of each member, so that it is logged once. */
    private final Map<String, Integer> refused = new ConcurrentHashMap<>();

    PeerReleases(final long timeoutNs) {
        this.timeoutNs = timeoutNs;
    }

    boolean isAccepted(final Peer peer) {
        return peer.equals(accepted.get(slotOf(peer)));
    }

    private static Slot slotOf(final Peer peer) {
        return new Slot(peer.member(), peer.isCaller());
    }

    /** One of the consumers follows, on a thread of gRPC. The verdict is null, or the advice for a peer that is refused. */
    void ask(
            final Peer peer,
            final Channel channel,
            final Consumer<@Nullable String> onVerdict,
            final Consumer<Status> onFailure) {
        KVStoreGrpc.newStub(channel)
                .withDeadlineAfter(timeoutNs, TimeUnit.NANOSECONDS)
                .getRingState(RingStateRequest.getDefaultInstance(), new StreamObserver<>() {
                    private int release = ReleaseNumber.UNKNOWN;

                    @Override
                    public void onNext(final RingStateResponse told) {
                        release = told.getRelease();
                    }

                    @Override
                    public void onError(final Throwable thrown) {
                        onFailure.accept(Status.fromThrowable(thrown));
                    }

                    @Override
                    public void onCompleted() {
                        onVerdict.accept(judge(peer, release));
                    }
                });
    }

    private @Nullable String judge(final Peer peer, final int release) {
        final String member = peer.member();
        if (release >= ReleaseNumber.OLDEST_PEER) {
            refused.remove(member);
            accepted.put(slotOf(peer), peer);
            return null;
        }
        final String advice = ReleaseNumber.upgradeAdvice(release);
        final Integer before = refused.put(member, release);
        if (before == null || before != release) {
            LOG.warn("{} {}", member, advice);
        }
        return advice;
    }
}
