package io.quorate.server.grpc.internal.calls;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.quorate.internal.files.ReleaseNumber;
import io.quorate.node.internal.PeerNetwork;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.proto.v1.ReplicaGrpc;
import io.quorate.proto.v1.ScanResponse;
import io.quorate.ring.NodeDescriptor;
import io.quorate.server.grpc.internal.server.StoreMessages;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import io.quorate.transport.grpc.internal.client.channel.Causes;
import io.quorate.transport.grpc.internal.client.channel.Channels;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The other members of a node's ring, over gRPC: for a {@link io.quorate.node.internal.StoreSync}.
 *
 * <p><b>Threads.</b> One thread of its own makes all callbacks. {@link #close} waits for it.
 */
public final class GrpcPeers implements PeerNetwork, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcPeers.class);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    /** A page may be a single value of any size. Whether the other node is still there, the connection finds out sooner. */
    private static final long PAGE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private static final long STOP_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private final GrpcTransport transport;
    private final ScheduledExecutorService thread;
    private final Map<String, NodeDescriptor> members = new TreeMap<>();
    /** Connections by member, used on the thread alone. */
    private final Map<String, ManagedChannel> channels = new TreeMap<>();
    /** The members that are too old, so that each is logged once. Used on the thread alone. */
    private final Set<String> refused = new TreeSet<>();

    /**
     * Creates the network; it connects when it is used.
     *
     * @param members the members of the ring
     * @param tls the node's own files, which it shows to the others too; null for plaintext
     */
    public GrpcPeers(final List<NodeDescriptor> members, final @Nullable GrpcTls tls) {
        members.forEach(member -> this.members.put(member.name(), member));
        final GrpcTransportOptions.Builder options =
                // Each node has its own limit for values.
                GrpcTransportOptions.builder().eventLoopThreads(1).maxInboundMessageBytes(Integer.MAX_VALUE);
        this.transport = GrpcTransport.create(
                tls == null ? options.build() : options.tls(tls).build());
        final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, task -> {
            final Thread made = new Thread(task, "quorate-sync");
            made.setDaemon(true);
            return made;
        });
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        this.thread = executor;
    }

    @Override
    public void members(final List<NodeDescriptor> present) {
        after(0, () -> {
            final Map<String, NodeDescriptor> before = Map.copyOf(members);
            members.clear();
            present.forEach(member -> members.put(member.name(), member));
            before.forEach((name, node) -> {
                final ManagedChannel channel = node.equals(members.get(name)) ? null : channels.remove(name);
                if (channel != null) {
                    channel.shutdown();
                }
            });
        });
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for it
    public void after(final long delayNs, final Runnable action) {
        try {
            thread.schedule(() -> guarded(action), delayNs, TimeUnit.NANOSECONDS);
        } catch (final RejectedExecutionException e) {
            LOG.debug("a task was dropped, because the node is stopping", e);
        }
    }

    private static void guarded(final Runnable action) {
        try {
            action.run();
        } catch (final Throwable e) {
            LOG.error("the sync of the store failed; restart the node if the sync does not continue", e);
        }
    }

    @Override
    public void call(final String member, final PeerCall call, final Callback callback) {
        after(0, () -> start(member, call, callback, channels.containsKey(member)));
    }

    /** A connection from earlier may have ended unseen, by its age or a restart. The call then gets a new one: all calls are idempotent. */
    private void start(final String member, final PeerCall call, final Callback callback, final boolean mayBeStale) {
        final ManagedChannel channel = channelTo(member, callback);
        if (channel == null) {
            return;
        }
        final boolean readsKeys = call.limitCount() > 0
                || call.digests() != null
                || call.ranges() != null
                || !call.keys().isEmpty()
                || call.purgeStep() != null;
        ReplicaGrpc.newStub(channel)
                .withDeadlineAfter(readsKeys ? PAGE_TIMEOUT_NS : TIMEOUT_NS, TimeUnit.NANOSECONDS)
                .scan(StoreMessages.of(call), new Answer(member, channel, callback, call, mayBeStale));
    }

    /** Returns null after it has told why there is none. */
    private @Nullable ManagedChannel channelTo(final String member, final Callback callback) {
        final NodeDescriptor node = members.get(member);
        if (node == null) {
            callback.onFailure("is not in the ring");
            return null;
        }
        try {
            return channels.computeIfAbsent(
                    member, name -> Channels.of(transport).open(node, true, () -> {}));
        } catch (final RuntimeException | LinkageError e) {
            callback.onFailure("cannot be dialled: " + Causes.ofThrown(e));
            return null;
        }
    }

    /** Drops a connection, so that the next call makes a new one. */
    private void drop(final String member, final ManagedChannel channel) {
        if (channels.remove(member, channel)) {
            channel.shutdownNow();
        }
    }

    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(STOP_TIMEOUT_NS, TimeUnit.NANOSECONDS)) {
                LOG.warn("the sync of the store has not ended in time");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        transport.close();
    }

    private final class Answer implements StreamObserver<ScanResponse> {
        private final String member;
        private final ManagedChannel channel;
        private final Callback callback;
        private final PeerCall call;
        private final boolean mayBeStale;
        private @Nullable ScanResponse response;

        Answer(
                final String member,
                final ManagedChannel channel,
                final Callback callback,
                final PeerCall call,
                final boolean mayBeStale) {
            this.member = member;
            this.channel = channel;
            this.callback = callback;
            this.call = call;
            this.mayBeStale = mayBeStale;
        }

        @Override
        public void onNext(final ScanResponse value) {
            response = value;
        }

        @Override
        public void onError(final Throwable thrown) {
            final Status status = Status.fromThrowable(thrown);
            after(0, () -> {
                drop(member, channel);
                if (mayBeStale && status.getCode() == Status.Code.UNAVAILABLE) {
                    start(member, call, callback, false);
                } else {
                    callback.onFailure(Causes.ofHandshake(status));
                }
            });
        }

        @Override
        public void onCompleted() {
            final ScanResponse taken = response == null ? ScanResponse.getDefaultInstance() : response;
            after(0, () -> {
                final int release = taken.getPeer().getRelease();
                if (ReleaseNumber.isTooOld(release)) {
                    refuse(ReleaseNumber.upgradeAdvice(release));
                } else {
                    refused.remove(member);
                    deliver(taken);
                }
            });
        }

        private void refuse(final String advice) {
            if (refused.add(member)) {
                LOG.warn("{} {}", member, advice);
            }
            callback.onFailure(advice);
        }

        private void deliver(final ScanResponse taken) {
            final PeerAnswer answer;
            try {
                answer = StoreMessages.of(call, taken);
            } catch (final IllegalArgumentException | OutOfMemoryError e) {
                drop(member, channel);
                callback.onFailure(String.valueOf(e.getMessage()));
                return;
            }
            callback.onAnswer(answer);
        }
    }
}
