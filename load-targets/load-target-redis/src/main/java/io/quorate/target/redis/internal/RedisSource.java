package io.quorate.target.redis.internal;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.cluster.SlotHash;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.resource.ClientResources;
import io.quorate.redis.internal.RedisServer;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import io.quorate.target.internal.KeySource;
import io.quorate.target.internal.SourceException;
import io.quorate.target.internal.SourceKey;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the keys of the primaries that a {@link Topology} names, one server after the other. It needs no script, and no right to write. */
final class RedisSource implements KeySource {
    private static final int PAGE_KEYS = 256;
    private static final long ROUND_BYTES = 4 << 20;
    private static final int MOST_READS = 16;
    private static final String FIRST_CURSOR = "0";
    private static final Pattern DATABASE = Pattern.compile("(?m)^db(\\d{1,9}):");

    private final Topology topology;
    private final ClientResources resources = LettuceSetup.resources(1);
    private final RedisClient client = RedisClient.create(resources);
    private final int database;
    private final List<SourceServer> servers = new ArrayList<>();
    private List<Topology.Shard> shards = List.of();
    private int scannedCount;
    private String cursor = FIRST_CURSOR;

    private RedisSource(final TargetConfig config, final Topology topology, final RedisServer like) {
        this.topology = topology;
        this.database = like.database();
        client.setOptions(LettuceSetup.forQuestions(like.tls(), config.connectTimeout()));
    }

    /** Takes the topology over. */
    static KeySource open(final TargetConfig config, final Topology topology)
            throws TargetException, InterruptedException {
        try {
            return new RedisSource(config, topology, topology.connect().get(0).primary());
        } catch (final TargetException | InterruptedException | RuntimeException e) {
            topology.close();
            throw e;
        }
    }

    /** Refuses the options that only a load has. */
    static void checkOptions(final TargetConfig config) {
        Stream.of(
                        RedisTargetProvider.CONNECTIONS,
                        RedisTargetProvider.REPLICA_READS,
                        RedisTargetProvider.ASSUME_LINEARIZABLE,
                        RedisTargetProvider.CLIENT)
                .filter(option -> config.options().containsKey(option.name()))
                .forEach(option -> {
                    throw new IllegalArgumentException(option.name() + " is only for loads: leave it out");
                });
    }

    @Override
    public int database() {
        return database;
    }

    @Override
    public void begin() throws InterruptedException {
        disconnect();
        shards = readShards();
        shards.forEach(shard -> servers.add(new SourceServer(client, shard.primary())));
        requireSettledSlots();
        scannedCount = 0;
        cursor = FIRST_CURSOR;
    }

    private List<Topology.Shard> readShards() {
        try {
            return topology.read(Set.of());
        } catch (final RedisException e) {
            throw new SourceException("nobody tells which servers have the keys: " + LettuceCall.text(e), true, e);
        }
    }

    private void requireSettledSlots() throws InterruptedException {
        if (!topology.isCluster()) {
            return;
        }
        if (shards.stream().mapToInt(shard -> shard.slots().cardinality()).sum() < SlotHash.SLOT_COUNT) {
            throw new SourceException("some hash slots have no primary: see redis-cli --cluster check", true, null);
        }
        for (final SourceServer server : servers) {
            final String nodes = server.ask(CommandType.CLUSTER, "NODES").text();
            if (nodes.contains("->-") || nodes.contains("-<-")) {
                throw new SourceException("hash slots are being moved: wait for the end of that", true, null);
            }
        }
    }

    @Override
    public void requireSameServers() throws InterruptedException {
        requireSettledSlots();
        if (!ownersIn(readShards()).equals(ownersIn(shards))) {
            throw new SourceException("a primary or its hash slots have changed", true, null);
        }
    }

    private static Map<String, BitSet> ownersIn(final List<Topology.Shard> shards) {
        return shards.stream()
                .collect(Collectors.toMap(shard -> shard.primary().address(), Topology.Shard::slots, (a, b) -> a));
    }

    @Override
    public List<Integer> otherDatabases() throws InterruptedException {
        try {
            return DATABASE.matcher(
                            servers.get(0).ask(CommandType.INFO, "keyspace").text())
                    .results()
                    .map(found -> Integer.valueOf(found.group(1)))
                    .filter(number -> number != database)
                    .toList();
        } catch (final SourceException e) {
            if (e.mayPass()) {
                throw e;
            }
            // A user may lack the right to INFO.
            return List.of();
        }
    }

    @Override
    public @Nullable List<byte[]> nextNames() throws InterruptedException {
        if (scannedCount == servers.size()) {
            return null;
        }
        final int index = scannedCount;
        final FlatReply page = servers.get(index).ask(CommandType.SCAN, cursor, "COUNT", PAGE_KEYS);
        cursor = page.text();
        scannedCount += cursor.equals(FIRST_CURSOR) ? 1 : 0;
        // A key that was left in a foreign slot is out of every application's reach.
        return page.strings().stream()
                .skip(1)
                .filter(name -> shardOf(name) == index)
                .toList();
    }

    private int shardOf(final byte[] name) {
        if (!topology.isCluster()) {
            return 0;
        }
        final int slot = SlotHash.getSlot(name);
        int index = 0;
        while (!shards.get(index).slots().get(slot)) {
            index++;
        }
        return index;
    }

    @Override
    public void read(final List<byte[]> names, final int maxBytes, final Consumer<SourceKey> sink)
            throws InterruptedException {
        List<byte[]> left = names;
        for (int i = 0; !left.isEmpty(); i++) {
            if (i == MOST_READS) {
                throw new SourceException(
                        "a key is deleted or changes its type during each read: pause its writers", true, null);
            }
            left = tryToRead(left, maxBytes, sink);
        }
    }

    /** Returns the keys that have changed meanwhile. */
    private List<byte[]> tryToRead(final List<byte[]> names, final int maxBytes, final Consumer<SourceKey> sink)
            throws InterruptedException {
        final List<KeyReading> keys = names.stream()
                .map(name -> new KeyReading(name, servers.get(shardOf(name)), maxBytes))
                .toList();
        await();
        keys.forEach(KeyReading::askForLength);
        await();
        keys.forEach(KeyReading::askForUsage);
        await();
        final List<byte[]> changed = new ArrayList<>();
        for (int from = 0; from < keys.size(); ) {
            final List<KeyReading> round = roundFrom(keys.subList(from, keys.size()));
            from += round.size();
            round.forEach(KeyReading::askForTtl);
            round.forEach(KeyReading::askForValue);
            await();
            for (final KeyReading key : round) {
                if (key.isGone()) {
                    continue;
                }
                if (key.hasChanged()) {
                    changed.add(key.name());
                } else {
                    sink.accept(key.take());
                }
            }
        }
        return changed;
    }

    private static List<KeyReading> roundFrom(final List<KeyReading> keys) {
        int count = 0;
        for (long bytes = 0; count < keys.size() && bytes < ROUND_BYTES; count++) {
            bytes += keys.get(count).expectedBytes();
        }
        return keys.subList(0, count);
    }

    @Override
    public List<Boolean> exist(final List<byte[]> names) throws InterruptedException {
        final List<FlatReply> replies = names.stream()
                .map(name -> servers.get(shardOf(name)).send(CommandType.EXISTS, 0, name))
                .toList();
        await();
        return replies.stream().map(reply -> reply.number() > 0).toList();
    }

    private void await() throws InterruptedException {
        for (final SourceServer server : servers) {
            server.await();
        }
    }

    private void disconnect() {
        servers.forEach(SourceServer::close);
        servers.clear();
    }

    @Override
    public void close() {
        disconnect();
        topology.close();
        LettuceSetup.shutDown(client, resources);
    }
}
