package io.quorate.etcd.internal;

import io.quorate.etcd.internal.rpc.MemberListResponse;
import io.quorate.internal.net.Hosts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The connections to all members, and the choice among them. Thread-safe. */
final class Members {
    private static final long CLOSE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final List<EtcdMember> all;
    private final AtomicInteger cursor = new AtomicInteger();
    private final AtomicInteger losses = new AtomicInteger();
    private volatile int lastToAnswer;
    private volatile boolean closed;

    Members(final EtcdOptions options, final Hosts hosts, final EtcdListener listener) {
        final EtcdCredentials credentials = new EtcdCredentials(options.tls());
        final List<Endpoint> endpoints =
                options.servers().stream().map(Endpoint::parse).toList();
        final AtomicInteger lost = losses;
        final EtcdListener counting = (server, connected) -> {
            if (!connected) {
                lost.incrementAndGet();
            }
            listener.onConnection(server, connected);
        };
        this.all = endpoints.stream()
                .map(endpoint -> new EtcdMember(endpoint, hosts, credentials, counting))
                .toList();
    }

    /** Dials all members. Waits for half of the time at most once one that votes is connected. */
    void connect(final long limitNs) throws EtcdException, InterruptedException {
        final long deadlineNs = System.nanoTime() + limitNs;
        final Map<EtcdMember, Answer<MemberListResponse>> dials = new LinkedHashMap<>();
        for (final EtcdMember member : all) {
            final Answer<MemberListResponse> dial = new Answer<>();
            dials.put(member, dial);
            // An earlier attempt may have failed, after which gRPC pauses.
            member.recover();
            member.dial(limitNs, dial);
        }
        await(dials.values(), deadlineNs, deadlineNs - limitNs / 2);
        final List<String> causes = new ArrayList<>();
        for (final Map.Entry<EtcdMember, Answer<MemberListResponse>> dial : dials.entrySet()) {
            final String problem = dial.getValue().problem();
            if (problem != null && !dial.getKey().isReady()) {
                causes.add(dial.getKey().address() + ": " + problem);
            }
        }
        if (causes.size() == all.size()) {
            throw new EtcdException(
                    EtcdFailure.NOT_SENT, "no etcd member can be reached: " + String.join("; ", causes));
        }
    }

    private void await(final Collection<Answer<MemberListResponse>> dials, final long deadlineNs, final long enoughNs)
            throws InterruptedException {
        while (!dials.stream().allMatch(Answer::hasEnded)) {
            final long now = System.nanoTime();
            if (now - deadlineNs >= 0
                    || (now - enoughNs >= 0
                            && all.stream().anyMatch(member -> member.isReady() && !member.isLearner()))) {
                return;
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    /** Each connected member in turn; null if there is none. */
    @Nullable
    EtcdMember roundRobin(final boolean needsLeader) {
        return first(cursor.getAndIncrement(), needsLeader, Set.of());
    }

    /** The member that is most likely to answer; null if none is connected. */
    @Nullable
    EtcdMember best() {
        return bestExcept(Set.of());
    }

    @Nullable
    EtcdMember bestExcept(final Set<EtcdMember> tried) {
        return first(lastToAnswer, true, tried);
    }

    /** A write cannot be repeated elsewhere, so it should go where the read before it has succeeded. */
    void answered(final EtcdMember member) {
        lastToAnswer = all.indexOf(member);
    }

    private @Nullable EtcdMember first(final int from, final boolean needsLeader, final Set<EtcdMember> tried) {
        EtcdMember avoided = null;
        for (int i = 0; i < all.size(); i++) {
            final EtcdMember member = all.get(Math.floorMod(from + i, all.size()));
            if (tried.contains(member)) {
                continue;
            }
            final boolean isReady = member.isReady();
            if (isReady && !member.isLearner() && !(needsLeader && member.isAvoided())) {
                return member;
            }
            member.recover();
            // A member without a leader may soon have one, so it comes before a learner.
            if (isReady && (avoided == null || (avoided.isLearner() && !member.isLearner()))) {
                avoided = member;
            }
        }
        return avoided;
    }

    Failed noneConnected() {
        return new Failed(closed ? EtcdFailure.CLOSED : EtcdFailure.NOT_SENT, "no etcd member is connected");
    }

    /** How many connections have been lost. */
    int losses() {
        return losses.get();
    }

    void close() {
        closed = true;
        all.forEach(member -> member.channel().shutdownNow());
        final long deadlineNs = System.nanoTime() + CLOSE_NS;
        try {
            for (final EtcdMember member : all) {
                member.channel().awaitTermination(Math.max(0, deadlineNs - System.nanoTime()), TimeUnit.NANOSECONDS);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
