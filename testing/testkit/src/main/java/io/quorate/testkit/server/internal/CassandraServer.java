package io.quorate.testkit.server.internal;

import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.contract.target.TargetServer;
import io.quorate.testkit.internal.Jvm;
import io.quorate.testkit.internal.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Starts Cassandra 5 on the loopback interface, each node in a JVM with a small heap. Its data centre is {@code datacenter1}.
 *
 * <p><b>Threads.</b> Any.
 */
public final class CassandraServer {

    /** What Cassandra uses of the JDK beyond its API. */
    private static final List<String> EXPORTED = List.of(
            "java.base/jdk.internal.misc",
            "java.management.rmi/com.sun.jmx.remote.internal.rmi",
            "java.rmi/sun.rmi.registry",
            "java.rmi/sun.rmi.server",
            "java.sql/java.sql");

    private static final List<String> OPENED = List.of(
            "java.base/java.io",
            "java.base/java.lang",
            "java.base/java.lang.module",
            "java.base/java.lang.reflect",
            "java.base/java.math",
            "java.base/java.net",
            "java.base/java.nio",
            "java.base/java.nio.charset",
            "java.base/java.nio.file.spi",
            "java.base/java.util",
            "java.base/java.util.concurrent",
            "java.base/java.util.concurrent.atomic",
            "java.base/jdk.internal.loader",
            "java.base/jdk.internal.math",
            "java.base/jdk.internal.module",
            "java.base/jdk.internal.ref",
            "java.base/jdk.internal.reflect",
            "java.base/jdk.internal.util.jar",
            "java.base/sun.nio.ch",
            "jdk.management/com.sun.management.internal");

    private static final List<String> SMALL_HEAP = List.of("-Xms256m", "-Xmx512m");
    private static final String LOG = "cassandra.log";
    private static final Pattern UP = Pattern.compile("(\\S+) is now UP");
    private static final long START_NS = TimeUnit.SECONDS.toNanos(180);

    private CassandraServer() {}

    /**
     * Starts a node and waits until it serves clients.
     *
     * @param classPath Cassandra and all that it needs, as one text
     * @param folder for its data, configuration and output
     * @param settings further lines of its {@code cassandra.yaml}
     * @return the node, to be closed by the caller
     * @throws IOException if it does not start
     * @throws InterruptedException if the thread is interrupted
     */
    public static ServerProcess start(final String classPath, final Path folder, final String... settings)
            throws IOException, InterruptedException {
        final Ports ports = Ports.find();
        return start(classPath, folder, ports, List.of(ports), SMALL_HEAP, List.of(settings));
    }

    /**
     * Starts a cluster, and waits until all nodes serve clients and have found each other. What a node misses while it is down, the others do not
     * send it later.
     *
     * @param count how many nodes
     * @param classPath Cassandra and all that it needs, as one text
     * @param folder for their data, configuration and output
     * @return the cluster, to be closed by the caller
     * @throws IOException if a node does not start
     * @throws InterruptedException if the thread is interrupted
     */
    public static ServerGroup start(final int count, final String classPath, final Path folder)
            throws IOException, InterruptedException {
        return start(count, classPath, folder, SMALL_HEAP, List.of());
    }

    /**
     * Starts such a cluster with a configuration of the caller's.
     *
     * @param count how many nodes
     * @param classPath Cassandra and all that it needs, as one text
     * @param folder for their data, configuration and output
     * @param jvmOptions in the place of the small heap
     * @param settings further lines of their {@code cassandra.yaml}
     * @return the cluster, to be closed by the caller
     * @throws IOException if a node does not start
     * @throws InterruptedException if the thread is interrupted
     * @since 0.9.0
     */
    public static ServerGroup start(
            final int count,
            final String classPath,
            final Path folder,
            final List<String> jvmOptions,
            final List<String> settings)
            throws IOException, InterruptedException {
        final List<String> lines = new ArrayList<>(List.of("auto_bootstrap: false", "hinted_handoff_enabled: false"));
        lines.addAll(settings);
        final List<Ports> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add(Ports.find());
        }
        final List<Callable<TargetServer>> starts = new ArrayList<>();
        for (final Ports own : all) {
            final Path home = Files.createDirectory(folder.resolve("cassandra-" + own.clients));
            starts.add(() -> {
                final ServerProcess node = start(classPath, home, own, all, jvmOptions, lines);
                try {
                    awaitOthers(home.resolve(LOG), count - 1);
                    return node;
                } catch (final IOException e) {
                    node.close();
                    throw e;
                }
            });
        }
        return ServerGroup.start(starts);
    }

    private static void awaitOthers(final Path log, final int count) throws IOException {
        final Poll.Condition<IOException> areUp = () -> UP.matcher(Files.readString(log))
                        .results()
                        .map(found -> found.group(1))
                        .distinct()
                        .count()
                >= count;
        if (!Poll.within(Duration.ofNanos(START_NS), areUp)) {
            throw new IOException("a node does not find the others, see " + log);
        }
    }

    /** Where a node listens. */
    private record Ports(int clients, int nodes, int encryptedNodes) {
        static Ports find() throws IOException {
            return new Ports(ServerProcess.freePort(), ServerProcess.freePort(), ServerProcess.freePort());
        }
    }

    private static ServerProcess start(
            final String classPath,
            final Path folder,
            final Ports ports,
            final List<Ports> seeds,
            final List<String> jvmOptions,
            final List<String> settings)
            throws IOException, InterruptedException {
        final Path config = Files.writeString(
                folder.resolve("cassandra.yaml"),
                configuration(folder, ports, seeds) + String.join("\n", settings) + "\n");
        final List<String> command = Jvm.command(
                "-Djdk.attach.allowAttachSelf=true",
                "-Dcassandra.config=" + config.toUri(),
                "-Dcassandra.storagedir=" + folder,
                "-Dcassandra-foreground=yes",
                "-Dcassandra.ring_delay_ms=0",
                "-Dcassandra.skip_wait_for_gossip_to_settle=0",
                "-Dcassandra.superuser_setup_delay_ms=0");
        command.addAll(jvmOptions);
        EXPORTED.forEach(part -> command.add("--add-exports=" + part + "=ALL-UNNAMED"));
        OPENED.forEach(part -> command.add("--add-opens=" + part + "=ALL-UNNAMED"));
        command.addAll(List.of("-cp", classPath, "org.apache.cassandra.service.CassandraDaemon"));
        return ServerProcess.start(ports.clients, command, folder.resolve(LOG));
    }

    private static String configuration(final Path folder, final Ports ports, final List<Ports> seeds) {
        return """
                cluster_name: test
                num_tokens: 4
                partitioner: org.apache.cassandra.dht.Murmur3Partitioner
                endpoint_snitch: SimpleSnitch
                listen_address: 127.0.0.1
                rpc_address: 127.0.0.1
                native_transport_port: %d
                storage_port: %d
                ssl_storage_port: %d
                seed_provider:
                  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
                    parameters:
                      - seeds: "%s"
                commitlog_sync: periodic
                commitlog_sync_period: 10000ms
                data_file_directories: ["%s/data"]
                commitlog_directory: %s/commitlog
                saved_caches_directory: %s/saved_caches
                hints_directory: %s/hints
                cdc_raw_directory: %s/cdc_raw
                auto_snapshot: false
                read_request_timeout: 60s
                write_request_timeout: 60s
                cas_contention_timeout: 60s
                """.formatted(
                        ports.clients,
                        ports.nodes,
                        ports.encryptedNodes,
                        seeds.stream().map(seed -> "127.0.0.1:" + seed.nodes).collect(Collectors.joining(",")),
                        folder,
                        folder,
                        folder,
                        folder,
                        folder);
    }
}
