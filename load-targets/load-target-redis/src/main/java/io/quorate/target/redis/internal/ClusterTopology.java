package io.quorate.target.redis.internal;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.resource.ClientResources;
import io.quorate.redis.internal.RedisServer;
import io.quorate.redis.internal.RedisThreads;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetEvents;
import io.quorate.target.TargetException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** The shards of a Redis Cluster. It asks all nodes, and follows the newest view. */
final class ClusterTopology implements Topology {
    private static final Duration PERIOD = Duration.ofSeconds(10);

    /** It warns of a dead node at every read, which the run's events say once. Held here, or its level would be lost. */
    private static final Logger LETTUCE_LOG = Logger.getLogger(RedisClient.class.getName());

    private final TargetConfig config;
    private final List<RedisServer> seeds;
    private final ClientResources resources = LettuceSetup.resources(1);
    private final RedisClient client = RedisClient.create(resources);
    private List<RedisServer> known;
    private ClusterView.Endpoint endpoint = ClusterView.Endpoint.IP;

    ClusterTopology(final TargetConfig config, final List<RedisServer> seeds) {
        LETTUCE_LOG.setLevel(Level.SEVERE);
        this.config = config;
        this.seeds = seeds;
        this.known = seeds;
        waitAtMost(config.connectTimeout());
    }

    private void waitAtMost(final Duration timeout) {
        client.setOptions(LettuceSetup.forQuestions(seeds.get(0).tls(), timeout));
    }

    @Override
    public List<Shard> connect() throws TargetException, InterruptedException {
        final RedisServer seed = usableSeed();
        final List<Shard> shards;
        try {
            final String nodes = LettuceSetup.ask(
                            client, seed, config.connectTimeout(), RedisAsyncCommands::clusterNodes)
                    .get();
            // If the user may not run CLUSTER SLOTS, nodes are addressed by IP.
            final List<Object> slots = LettuceSetup.ask(
                            client, seed, config.connectTimeout(), RedisAsyncCommands::clusterSlots)
                    .exceptionally(thrown -> List.of())
                    .get();
            endpoint = ClusterView.Endpoint.of(slots, nodes);
            shards = follow(new ClusterView(nodes, seed, endpoint));
        } catch (final ExecutionException e) {
            throw new TargetException(
                    seed.address() + " does not name the nodes of its cluster (" + LettuceCall.text(e)
                            + "): the user needs +cluster|nodes",
                    e);
        }
        final int served =
                shards.stream().mapToInt(shard -> shard.slots().cardinality()).sum();
        if (served == 0) {
            throw new TargetException(
                    "no node of the cluster of " + seed.address()
                            + " has hash slots: assign them, for example with redis-cli --cluster create",
                    null);
        }
        waitAtMost(QUERY_TIMEOUT);
        return shards;
    }

    /** Probes the seeds with our own client, whose errors are clearer than Lettuce's. */
    private RedisServer usableSeed() throws TargetException, InterruptedException {
        try (RedisThreads threads = new RedisThreads("redis-seeds", 1)) {
            final List<RedisLink> links = seeds.stream()
                    .map(seed -> new RedisLink(
                                    threads, seed, RedisLink.Role.MEMBER, RedisTarget.limits(config), TargetEvents.NONE)
                            .open())
                    .toList();
            try {
                return firstUsable(links);
            } finally {
                links.forEach(RedisLink::close);
            }
        }
    }

    private RedisServer firstUsable(final List<RedisLink> links) throws TargetException, InterruptedException {
        final List<String> problems = new ArrayList<>();
        for (int i = 0; i < links.size(); i++) {
            try {
                if (!links.get(i).awaitFirst().is("cluster_enabled", "0")) {
                    return seeds.get(i);
                }
                problems.add(seeds.get(i).address() + " does not run in cluster mode: use redis://");
            } catch (final TargetException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        throw new TargetException(String.join("; ", problems), null);
    }

    @Override
    public List<Shard> read(final Set<String> silent) {
        final List<RedisServer> answering = known.stream()
                .filter(server -> !silent.contains(server.address()))
                .toList();
        try {
            return ask(answering.isEmpty() ? known : answering);
        } catch (final RedisException e) {
            // The names of the URL may lead to nodes at new addresses.
            known = Stream.concat(known.stream(), seeds.stream()).distinct().toList();
            return ask(known);
        }
    }

    private List<Shard> ask(final List<RedisServer> servers) {
        final List<CompletableFuture<ClusterView>> answers = servers.stream()
                .map(server -> LettuceSetup.ask(client, server, QUERY_TIMEOUT, RedisAsyncCommands::clusterNodes)
                        .thenApply(nodes -> new ClusterView(nodes, server, endpoint)))
                .toList();
        final List<ClusterView> views = new ArrayList<>();
        final List<String> problems = new ArrayList<>();
        for (int i = 0; i < servers.size(); i++) {
            try {
                views.add(answers.get(i).join());
            } catch (final CompletionException e) {
                problems.add(servers.get(i).address() + ": " + LettuceCall.text(e));
            }
        }
        return follow(views.stream()
                .max(ClusterView.BY_TRUST)
                .orElseThrow(() -> new RedisException(String.join("; ", problems))));
    }

    private List<Shard> follow(final ClusterView view) {
        known = view.notFailed().isEmpty() ? seeds : view.notFailed();
        return view.shards();
    }

    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public boolean isCluster() {
        return true;
    }

    @Override
    public void close() {
        LettuceSetup.shutDown(client, resources);
    }
}
