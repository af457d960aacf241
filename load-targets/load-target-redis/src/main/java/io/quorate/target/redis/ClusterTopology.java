package io.quorate.target.redis;

import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.models.partitions.Partitions;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode.NodeFlag;
import io.lettuce.core.resource.ClientResources;
import io.quorate.redis.RedisServer;
import io.quorate.redis.RedisThreads;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetEvents;
import io.quorate.target.TargetException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The shards of a Redis Cluster. Lettuce asks the nodes, and decides between their views. */
final class ClusterTopology implements Topology {
    private static final Duration PERIOD = Duration.ofSeconds(10);

    /** It warns of a dead node at every read, which the run's events say once. Held here, or its level would be forgotten. */
    private static final Logger LETTUCE_LOG = Logger.getLogger("io.lettuce.core.cluster.topology");

    private final TargetConfig config;
    private final List<RedisServer> seeds;
    private final ClientResources resources = LettuceSetup.resources(1);
    private final RedisClusterClient client;
    private List<RedisServer> known;
    private volatile List<RedisURI> asked;

    ClusterTopology(final TargetConfig config, final List<RedisServer> seeds) {
        LETTUCE_LOG.setLevel(Level.SEVERE);
        this.config = config;
        this.seeds = seeds;
        this.known = seeds;
        this.asked = uris(seeds, config.connectTimeout());
        this.client = new RedisClusterClient(resources, asked) {
            @Override
            protected Iterable<RedisURI> getTopologyRefreshSource() {
                return asked;
            }
        };
        waitAtMost(config.connectTimeout());
    }

    private void waitAtMost(final Duration patience) {
        client.setOptions(ClusterClientOptions.builder()
                .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                        .dynamicRefreshSources(false)
                        .build())
                .socketOptions(SocketOptions.builder().connectTimeout(patience).build())
                .sslOptions(LettuceSetup.sslOptions(seeds.get(0).tls()))
                .build());
    }

    private static List<RedisURI> uris(final List<RedisServer> servers, final Duration patience) {
        return servers.stream()
                .map(server -> LettuceSetup.uri(server, patience))
                .toList();
    }

    @Override
    public List<Shard> connect() throws TargetException, InterruptedException {
        final RedisServer seed = usableSeed();
        final List<Shard> shards;
        try {
            shards = ask(List.of(seed), config.connectTimeout());
        } catch (final RedisException e) {
            throw new TargetException(
                    seed.address() + " does not name the nodes of its cluster (" + LettuceCall.text(e)
                            + "): the user needs +cluster|nodes and +info",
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
        waitAtMost(PATIENCE);
        return shards;
    }

    /** The other client knows what is wrong with a server, and how to say it. */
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
            return ask(answering.isEmpty() ? known : answering, PATIENCE);
        } catch (final RedisException e) {
            // The names of the URL may lead to nodes at new addresses.
            known = Stream.concat(known.stream(), seeds.stream()).distinct().toList();
            return ask(known, PATIENCE);
        }
    }

    private List<Shard> ask(final List<RedisServer> servers, final Duration patience) {
        asked = uris(servers, patience);
        final Partitions nodes = client.getPartitions();
        client.refreshPartitions();
        final List<RedisServer> up = up(nodes, null);
        known = up.isEmpty() ? seeds : up;
        final List<Shard> shards = new ArrayList<>();
        for (final RedisClusterNode node : nodes) {
            if (node.is(NodeFlag.UPSTREAM) && !node.hasNoSlots() && node.getUri() != null) {
                final BitSet slots = new BitSet();
                node.forEachSlot(slots::set);
                shards.add(new Shard(server(node), up(nodes, node), slots));
            }
        }
        return shards;
    }

    /** The nodes that have not failed: all, or the replicas of one. */
    private List<RedisServer> up(final Partitions nodes, final @Nullable RedisClusterNode primary) {
        return nodes.stream()
                .filter(node -> primary == null || primary.getNodeId().equals(node.getSlaveOf()))
                .filter(node -> Stream.of(NodeFlag.FAIL, NodeFlag.EVENTUAL_FAIL, NodeFlag.NOADDR, NodeFlag.HANDSHAKE)
                        .noneMatch(node::is))
                .filter(node -> node.getUri() != null)
                .map(this::server)
                .toList();
    }

    private RedisServer server(final RedisClusterNode node) {
        return RedisTarget.at(node.getUri().getHost(), node.getUri().getPort(), seeds.get(0));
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
