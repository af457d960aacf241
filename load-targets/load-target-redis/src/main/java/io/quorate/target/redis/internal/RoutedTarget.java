package io.quorate.target.redis.internal;

import io.lettuce.core.cluster.SlotHash;
import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RedisServer;
import io.quorate.redis.internal.RedisThreads;
import io.quorate.target.Capabilities;
import io.quorate.target.Eviction;
import io.quorate.target.NodeListener;
import io.quorate.target.NodeReporter;
import io.quorate.target.Promise;
import io.quorate.target.ServerSpace;
import io.quorate.target.ServerState;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Primaries and replicas that change: a Redis Cluster, or the servers of Sentinels.
 *
 * <p>Lettuce finds the {@link Topology}. Commands go over the target's own connections, which cost the generator less, and tell which server
 * has answered.
 */
final class RoutedTarget implements Target, NodeReporter {
    private final TargetConfig config;
    private final int connections;
    private final boolean replicaReads;
    private final boolean isVouchedFor;
    private final Topology topology;
    private final RedisThreads threads;
    private final Routes routes;
    private final AtomicInteger calls = new AtomicInteger();
    private final Map<String, String> facts = new LinkedHashMap<>();
    private final Set<Eviction> evictions = EnumSet.of(Eviction.NONE);
    private Promise promise;
    private volatile NodeListener listener = NodeListener.NONE;

    /** Starts no thread unless the options are valid. */
    RoutedTarget(final TargetConfig config, final Supplier<Topology> newTopology) {
        this.config = config;
        this.connections = config.number(RedisTargetProvider.CONNECTIONS, 1, RedisTargetProvider.MAX_CONNECTIONS);
        this.replicaReads = config.flag(RedisTargetProvider.REPLICA_READS);
        this.isVouchedFor = config.flag(RedisTargetProvider.ASSUME_LINEARIZABLE);
        this.promise = replicaReads ? Promise.EVENTUAL : Promise.LINEARIZABLE;
        this.topology = newTopology.get();
        this.threads = new RedisThreads("redis-target", 1);
        this.routes = new Routes(topology, replicaReads, this::newMember, config.events());
    }

    private Member newMember(final RedisServer server) {
        final RedisLink.Role role =
                replicaReads && topology.isCluster() ? RedisLink.Role.READABLE_MEMBER : RedisLink.Role.MEMBER;
        return new Member(server, connections, config.events(), events -> new RedisLink(
                        threads, server, role, RedisTarget.limits(config), events)
                .open());
    }

    @Override
    public void connect() throws TargetException, InterruptedException {
        final List<Topology.Shard> shards = topology.connect();
        final List<RedisServer> replicas =
                shards.stream().flatMap(shard -> shard.replicas().stream()).toList();
        if (replicaReads && replicas.isEmpty()) {
            throw new TargetException(
                    config + " has no replicas that are up: add one, or leave out replica-reads", null);
        }
        for (final Topology.Shard shard : shards) {
            SpaceQuestion.requireRoomFor(connections, shard.primary(), config);
        }
        routes.start(shards);
        for (final Topology.Shard shard : shards) {
            final RedisInfo info = routes.member(shard.primary()).awaitFirst();
            learn(shard.primary(), info);
        }
        if (replicaReads) {
            for (final RedisServer replica : replicas) {
                routes.member(replica).awaitFirst();
            }
        }
        facts.put("primaries", Integer.toString(shards.size()));
        facts.put("replicas", Integer.toString(replicas.size()));
    }

    private void learn(final RedisServer primary, final RedisInfo info) {
        if (facts.isEmpty()) {
            facts.putAll(RedisTarget.facts(info, replicaReads, connections));
        }
        evictions.add(RedisTarget.eviction(info, isVouchedFor));
        final String evictionWarning = RedisTarget.evictionWarning(info, isVouchedFor);
        if (evictionWarning != null) {
            promise = Promise.EVENTUAL;
            config.events().event("client-warning", primary.address(), evictionWarning);
        }
    }

    @Override
    public Capabilities capabilities() {
        return RedisTarget.CAPABILITIES;
    }

    /** {@inheritDoc} As of a single server, so that a write which a failover loses is a violation. */
    @Override
    public Promise promise() {
        return promise;
    }

    @Override
    public Eviction eviction() {
        return Collections.max(evictions);
    }

    @Override
    public List<ServerSpace> space() {
        return ServerState.spaceOf(states());
    }

    @Override
    public List<ServerState> states() {
        return routes.shards().stream()
                .filter(shard -> routes.member(shard.primary()).link(0).tellsItsState())
                .flatMap(shard -> SpaceQuestion.ask(
                        routes.member(shard.primary()).watchLink(),
                        routes.member(shard.primary()).link(0),
                        shard.primary().address(),
                        (double) shard.slots().cardinality() / SlotHash.SLOT_COUNT)
                        .stream())
                .toList();
    }

    @Override
    public Map<String, String> facts() {
        return new LinkedHashMap<>(facts);
    }

    @Override
    public boolean hasCounters() {
        return true;
    }

    @Override
    public boolean hasDocuments() {
        return true;
    }

    @Override
    public boolean hasLocks() {
        return true;
    }

    @Override
    public boolean hasRateLimits() {
        return true;
    }

    @Override
    public boolean hasTtls() {
        return true;
    }

    @Override
    public boolean hasMultiGets() {
        return true;
    }

    @Override
    public void reportTo(final NodeListener newListener) {
        listener = newListener;
    }

    @Override
    public Call newCall(final Completion completion) {
        final int number = calls.getAndIncrement();
        final long timeoutNs = config.timeout().toNanos();
        return topology.isCluster()
                ? new ClusterCall(routes, listener, number, timeoutNs, completion)
                : new RoutedCall(routes, listener, number, timeoutNs, completion);
    }

    @Override
    public void close() {
        routes.close();
        threads.close();
    }
}
