package io.quorate.comparison.internal.peers;

import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.contract.target.TargetServer;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.ServerGroup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.commands.ProtocolCommand;

/** A cluster of Kvrocks, which keeps its keys in RocksDB: three primaries with a replica each. Each server syncs every write. */
public final class KvrocksShards implements AutoCloseable {
    private static final String PROGRAM = "kvrocks";
    private static final String HOST = "127.0.0.1";
    private static final int SLOTS = 16_384;
    private static final ProtocolCommand CLUSTERX = () -> "CLUSTERX".getBytes(StandardCharsets.US_ASCII);

    private final ServerGroup group;

    private KvrocksShards(final ServerGroup group) {
        this.group = group;
    }

    /**
     * Starts it, and waits until it serves.
     *
     * @param cacheMib of each server, whose write buffers have a quarter of that
     */
    public static KvrocksShards start(final Path folder, final int cacheMib) throws IOException, InterruptedException {
        final List<Integer> ports = Ports.take(2 * RedisShards.PRIMARIES);
        final List<Callable<TargetServer>> starts = new ArrayList<>();
        for (final int port : ports) {
            final Path data = folder.resolve(PROGRAM + "-" + port);
            final List<String> command = new ArrayList<>(List.of(PROGRAM));
            Map.of(
                            "bind",
                            HOST,
                            "port",
                            port,
                            "dir",
                            data,
                            "cluster-enabled",
                            "yes",
                            "workers",
                            4,
                            "rocksdb.write_options.sync",
                            "yes",
                            "rocksdb.block_cache_size",
                            cacheMib,
                            "rocksdb.write_buffer_size",
                            cacheMib / 4)
                    .forEach((name, value) -> command.addAll(List.of("--" + name, value.toString())));
            starts.add(() -> ServerProcess.start(port, command, Path.of(data + ".log")));
        }
        final ServerGroup group = ServerGroup.start(starts);
        try {
            for (int server = 0; server < ports.size(); server++) {
                try (Jedis jedis = new Jedis(HOST, ports.get(server))) {
                    jedis.sendCommand(CLUSTERX, "SETNODEID", idOf(server));
                    jedis.sendCommand(CLUSTERX, "SETNODES", topologyOf(ports), "1");
                }
            }
            return new KvrocksShards(group);
        } catch (final RuntimeException e) {
            group.close();
            throw e;
        }
    }

    private static String topologyOf(final List<Integer> ports) {
        final int primaries = RedisShards.PRIMARIES;
        final StringJoiner lines = new StringJoiner("\n");
        for (int server = 0; server < ports.size(); server++) {
            final String role = server < primaries
                    ? "master - " + server * SLOTS / primaries + "-" + ((server + 1) * SLOTS / primaries - 1)
                    : "slave " + idOf(server - primaries);
            lines.add(idOf(server) + " " + HOST + " " + ports.get(server) + " " + role);
        }
        return lines.toString();
    }

    private static String idOf(final int server) {
        return String.format(Locale.ROOT, "%040d", server);
    }

    /** {@return the address of a server} */
    public String seed() {
        return group.member(0).addresses().get(0);
    }

    @Override
    public void close() {
        group.close();
    }
}
