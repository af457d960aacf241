package io.quorate.target.redis.internal;

import io.lettuce.core.cluster.SlotHash;
import io.lettuce.core.codec.CRC16;
import io.quorate.redis.internal.RedisServer;
import io.quorate.target.TargetEvents;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Knows the servers of each hash slot, and follows the topology on a thread of its own.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> None for a lookup.
 */
final class Routes {
    /** The shortest pause between two reads of the topology. The run may see an outage end this much later than it did. */
    private static final long PAUSE_MS = 100;

    /** Where the keys of a slot are written, and where they are read. */
    record Route(Member primary, List<Member> readers) {}

    private final Topology topology;
    private final boolean replicaReads;
    private final Function<RedisServer, Member> newMember;
    private final TargetEvents events;
    private final Map<String, Member> members = new ConcurrentHashMap<>();
    private final Thread follower = new Thread(this::follow, "redis-topology");
    private volatile @Nullable Route[] bySlot = new Route[SlotHash.SLOT_COUNT];
    private volatile boolean isRefreshRequested;
    private volatile boolean isClosed;
    private volatile List<Topology.Shard> shards = List.of();

    Routes(
            final Topology topology,
            final boolean replicaReads,
            final Function<RedisServer, Member> newMember,
            final TargetEvents events) {
        this.topology = topology;
        this.replicaReads = replicaReads;
        this.newMember = newMember;
        this.events = events;
    }

    void start(final List<Topology.Shard> first) {
        adopt(first);
        follower.setDaemon(true);
        follower.start();
    }

    /** As {@link SlotHash}, which wraps each key in a buffer. */
    static int slot(final byte[] key) {
        final int open = indexOf(key, '{', 0);
        final int close = indexOf(key, '}', open + 1);
        final boolean hasTag = close < key.length && close > open + 1;
        return (hasTag ? CRC16.crc16(key, open + 1, close - open - 1) : CRC16.crc16(key)) % SlotHash.SLOT_COUNT;
    }

    private static int indexOf(final byte[] key, final char wanted, final int from) {
        int i = from;
        while (i < key.length && key[i] != wanted) {
            i++;
        }
        return i;
    }

    /** Returns null if no server has the key's slot. */
    @Nullable
    Route of(final byte[] key) {
        return bySlot[slot(key)];
    }

    List<Topology.Shard> shards() {
        return shards;
    }

    /** Begins to connect if the server is new. */
    Member member(final RedisServer server) {
        final Member member = members.computeIfAbsent(server.address(), unused -> newMember.apply(server));
        if (isClosed) {
            member.close();
        }
        return member;
    }

    /** Asks the follower thread to read the topology again soon. */
    void requestRefresh() {
        if (!isRefreshRequested) {
            isRefreshRequested = true;
            LockSupport.unpark(follower);
        }
    }

    private void follow() {
        boolean isFailing = false;
        while (!isClosed) {
            final long dueNs = System.nanoTime() + topology.period().toNanos();
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            } catch (final InterruptedException e) {
                return;
            }
            while (!isRefreshRequested && !isClosed && dueNs - System.nanoTime() > 0) {
                LockSupport.parkNanos(dueNs - System.nanoTime());
            }
            if (isClosed) {
                return;
            }
            isRefreshRequested = false;
            try {
                adopt(topology.read(silent()));
                isFailing = false;
            } catch (final RuntimeException e) {
                if (!isFailing && !isClosed) {
                    events.event("client-warning", null, "the topology cannot be read: " + LettuceCall.text(e));
                }
                isFailing = true;
            }
        }
    }

    private Set<String> silent() {
        return members.values().stream()
                .filter(Member::isSilent)
                .map(Member::address)
                .collect(Collectors.toSet());
    }

    private void adopt(final List<Topology.Shard> found) {
        if (found.equals(shards)) {
            return;
        }
        final Set<RedisServer> primaries = new HashSet<>();
        shards.forEach(shard -> primaries.add(shard.primary()));
        final @Nullable Route[] table = new Route[SlotHash.SLOT_COUNT];
        for (final Topology.Shard shard : found) {
            final Member primary = member(shard.primary());
            final Route route = new Route(
                    primary,
                    replicaReads && !shard.replicas().isEmpty()
                            ? shard.replicas().stream().map(this::member).toList()
                            : List.of(primary));
            shard.slots().stream().forEach(slot -> table[slot] = route);
        }
        shards = found;
        bySlot = table;
        for (final Topology.Shard shard : found) {
            if (!primaries.isEmpty() && !primaries.contains(shard.primary())) {
                events.event("new-primary", shard.primary().address(), null);
            }
        }
    }

    void close() {
        isClosed = true;
        LockSupport.unpark(follower);
        members.values().forEach(Member::close);
        try {
            // Lettuce logs an error if it is closed while it dials.
            follower.join(Topology.QUERY_TIMEOUT.toMillis());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        topology.close();
    }
}
