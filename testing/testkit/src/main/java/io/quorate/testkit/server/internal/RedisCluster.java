package io.quorate.testkit.server.internal;

import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A Redis Cluster on the loopback interface, of {@link RedisServers} 7 or newer. The primaries have equal ranges of hash slots, in their order.
 *
 * <p><b>Threads.</b> One. <b>Errors.</b> {@link IOException} if a server does not start, or a wait takes more than a minute.
 */
public final class RedisCluster implements AutoCloseable {

    /** The number of hash slots. */
    public static final int SLOTS = 16_384;

    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    private final List<ServerProcess> nodes = new ArrayList<>();
    private final List<Integer> busPorts = new ArrayList<>();
    private final int primaries;

    private RedisCluster(final int primaries) {
        this.primaries = primaries;
    }

    /**
     * Starts a cluster, and waits until it serves and its replicas are in step.
     *
     * @param folder for its data and output
     * @param primaries the number of primaries
     * @param replicas how many of them, from the first on, get a replica
     * @param options further arguments of each server
     * @return the cluster, to be closed by the caller
     * @throws IOException if it does not start
     * @throws InterruptedException if the thread is interrupted
     */
    public static RedisCluster start(
            final Path folder, final int primaries, final int replicas, final String... options)
            throws IOException, InterruptedException {
        final RedisCluster cluster = new RedisCluster(primaries);
        boolean ok = false;
        try {
            for (int i = 0; i < primaries + replicas; i++) {
                cluster.add(Files.createDirectories(folder.resolve("node-" + i)), options);
            }
            cluster.form();
            ok = true;
            return cluster;
        } finally {
            if (!ok) {
                cluster.close();
            }
        }
    }

    private void add(final Path folder, final String... options) throws IOException, InterruptedException {
        final int busPort = ServerProcess.freePort();
        final List<String> all = new ArrayList<>(List.of(
                "--cluster-enabled",
                "yes",
                "--cluster-port",
                Integer.toString(busPort),
                "--repl-diskless-sync-delay",
                "0"));
        all.addAll(List.of(options));
        nodes.add(RedisServers.start(folder, all.toArray(String[]::new)));
        busPorts.add(busPort);
    }

    private void form() throws IOException, InterruptedException {
        for (int i = 0; i < nodes.size(); i++) {
            RedisServers.call(node(i), "CLUSTER SET-CONFIG-EPOCH " + (i + 1));
            if (i < primaries) {
                RedisServers.call(
                        node(i),
                        "CLUSTER ADDSLOTSRANGE " + i * SLOTS / primaries + " " + ((i + 1) * SLOTS / primaries - 1));
            }
            for (int other = 0; other < i; other++) {
                RedisServers.call(
                        node(i), "CLUSTER MEET " + address(other).replace(':', ' ') + " " + busPorts.get(other));
            }
        }
        for (int i = primaries; i < nodes.size(); i++) {
            final String primary = id(i - primaries);
            await(node(i), "CLUSTER NODES", view -> view.contains(primary));
            RedisServers.call(node(i), "CLUSTER REPLICATE " + primary);
        }
        for (int i = 0; i < nodes.size(); i++) {
            await(node(i), "CLUSTER INFO", info -> info.contains("cluster_state:ok"));
            await(
                    node(i),
                    "CLUSTER NODES",
                    view -> view.lines().filter(line -> line.contains("slave")).count() == nodes.size() - primaries);
            await(node(i), "INFO replication", info -> !info.contains("master_link_status:down"));
        }
    }

    /**
     * Repeats a command until its reply is as expected.
     *
     * @param server any Redis server
     * @param command as for {@link RedisServers#call}
     * @param isExpected judges the reply
     * @throws IOException if that does not happen within a minute
     * @throws InterruptedException if the thread is interrupted
     */
    public static void await(final ServerProcess server, final String command, final Predicate<String> isExpected)
            throws IOException, InterruptedException {
        if (!Poll.within(Duration.ofNanos(TIMEOUT_NS), () -> isExpected.test(RedisServers.call(server, command)))) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw new IOException(
                    server.addresses() + " still answers " + command + " with " + RedisServers.call(server, command));
        }
    }

    /**
     * One of the servers.
     *
     * @param number from 0: the primaries as they began, then their replicas
     * @return the server
     */
    public ServerProcess node(final int number) {
        return nodes.get(number);
    }

    /**
     * Where a server listens.
     *
     * @param number as for {@link #node}
     * @return {@code host:port}
     */
    public String address(final int number) {
        return node(number).addresses().get(0);
    }

    /**
     * How the cluster names a server.
     *
     * @param number as for {@link #node}
     * @return its node ID
     * @throws IOException if it does not answer
     */
    public String id(final int number) throws IOException {
        return RedisServers.call(node(number), "CLUSTER MYID");
    }

    @Override
    public void close() {
        nodes.forEach(ServerProcess::close);
    }
}
