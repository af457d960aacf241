package io.quorate.node.internal.store;

import io.quorate.node.NodeConfig;
import io.quorate.time.Env;
import io.quorate.transport.RefusalSink;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.version.internal.HybridLogicalClock;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The wall clocks of the other members. With them a node notices that its own is ahead, and then takes no version that all others would refuse.
 * Otherwise a client on its machine could plant one, and the repair would spread it.
 *
 * <p>Each reading runs on by the monotonic clock, so a jump of the own wall clock shows at once. All clocks may have jumped, though, as after a
 * suspension. So a refusal asks the members again, and lets the client retry.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None for a version that is admitted.
 */
public final class PeerClocks {

    /** Of two members, either may be wrong. Among more, a write that only this one takes fails anyway. */
    private static final int MIN_PEERS = 2;

    private static final long ASK_GAP_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A reading runs on by this machine's clock, so an old one would give that a second vote. Nodes ask each other several times as often. */
    private static final long OLDEST_READING_NS = TimeUnit.SECONDS.toNanos(30);

    private final Env env;
    private final long maxAheadMs;
    private final long startNs;

    /** By member: its wall clock minus this node's monotonic one, at most. */
    private final Map<String, Long> leadsMs = new TreeMap<>();

    /** By member. */
    private final Map<String, Reading> readings = new TreeMap<>();

    private record Reading(long wallMs, long heardNs) {}

    private int peerCount;
    private long highestLeadMs;
    private long nextAskNs;
    private volatile Runnable askMembers = () -> {};

    /** Versions up to this time need no look at the clocks. */
    private volatile long admittedMs = Long.MAX_VALUE;

    PeerClocks(final long maxAheadMs, final Env env) {
        this.env = env;
        this.maxAheadMs = maxAheadMs;
        this.startNs = env.nowNs();
        this.nextAskNs = startNs;
    }

    /** The action must not block. */
    public void onDoubt(final Runnable action) {
        askMembers = action;
    }

    /** Takes the clock in an answer; 0 if its release tells none. */
    public synchronized void heard(final String member, final long wallMs, final long askedNs) {
        leadsMs.put(member, wallMs - TimeUnit.NANOSECONDS.toMillis(askedNs - startNs));
        readings.put(member, new Reading(wallMs, env.nowNs()));
        update();
    }

    /** Takes the other members. */
    public synchronized void setPeers(final Collection<String> members) {
        peerCount = members.size();
        leadsMs.keySet().retainAll(members);
        readings.keySet().retainAll(members);
        update();
    }

    private void update() {
        final boolean isLimited = peerCount >= MIN_PEERS && !leadsMs.isEmpty() && maxAheadMs != NodeConfig.ANY_AHEAD;
        highestLeadMs = isLimited ? Collections.max(leadsMs.values()) : 0;
        admittedMs = isLimited ? 0 : Long.MAX_VALUE;
    }

    /** For a client's write that the own clock allows. Returns false if it has refused the request. */
    public boolean admits(final ReplicaRequest request, final RefusalSink reply) {
        final long versionMs = HybridLogicalClock.wallMsOf(request.timestamp());
        if (versionMs <= admittedMs || versionMs <= latestMs()) {
            return true;
        }
        if (isAskDue()) {
            askMembers.run();
        }
        // Clients of every release repeat this refusal until their deadline.
        reply.fail(
                ReplicaListener.OVERLOADED,
                ReplicaListener.CODE_NO_VOTE,
                "the version is dated " + Instant.ofEpochMilli(versionMs)
                        + ", like this node's clock, which is more than " + maxAheadMs
                        + " ms ahead of all other members: correct the wrong clock");
        return false;
    }

    private synchronized long latestMs() {
        if (admittedMs != Long.MAX_VALUE) {
            admittedMs = monotonicMs() + highestLeadMs + Math.min(maxAheadMs, HybridLogicalClock.MAX_WALL_MS);
        }
        return admittedMs;
    }

    private synchronized boolean isAskDue() {
        final boolean isDue = env.nowNs() - nextAskNs >= 0;
        nextAskNs = isDue ? env.nowNs() + ASK_GAP_NS : nextAskNs;
        return isDue;
    }

    /** A time that another member's clock has surely reached; 0 if it has not answered lately. */
    public synchronized long earliestMs(final String member) {
        final Reading last = readings.get(member);
        return last == null || env.nowNs() - last.heardNs > OLDEST_READING_NS
                ? 0
                : last.wallMs + TimeUnit.NANOSECONDS.toMillis(env.nowNs() - last.heardNs);
    }

    /** How far the own clock is ahead of the median of all members; negative if it is behind. */
    public synchronized long offsetMs() {
        final long ownLeadMs = env.wallMs() - monotonicMs();
        final List<Long> leads = Stream.concat(leadsMs.values().stream(), Stream.of(ownLeadMs))
                .sorted()
                .toList();
        return ownLeadMs - leads.get(leads.size() / 2);
    }

    private long monotonicMs() {
        return TimeUnit.NANOSECONDS.toMillis(env.nowNs() - startNs);
    }
}
