package io.quorate.system.cluster;

import io.quorate.cli.Cli;
import io.quorate.cli.PortForward;
import io.quorate.cli.Program;
import io.quorate.node.StorageNode;
import io.quorate.node.SyncOptions;
import io.quorate.node.internal.Nodes;
import io.quorate.node.internal.RecordImport;
import io.quorate.redis.internal.TestRedis;
import io.quorate.ring.RingConfig;
import io.quorate.server.NodeServer;
import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of three members and a spare, whose advertised names mean other servers in this JVM. */
interface DistantCluster extends AutoCloseable {
    int SPARE = 3;

    String name(int number);

    /** Where this JVM reaches the server. */
    String address(int number);

    String scheme();

    void kill(int number) throws Exception;

    /** Starts another cluster at the advertised names, and returns a view of all that it stores. */
    Supplier<String> startNamesake() throws Exception;

    @Override
    void close() throws IOException;

    default String names() {
        return IntStream.range(0, SPARE).mapToObj(this::name).collect(Collectors.joining(","));
    }

    /** For these processes, localhost is 127.0.0.2. */
    final class OfNodes implements DistantCluster {
        private final List<Integer> ports = Ports.take(SPARE + 1);
        private final List<Program> nodes = new ArrayList<>();
        private final List<NodeServer> namesakes = new ArrayList<>();

        OfNodes(final Path temp) throws Exception {
            final Path hosts = Files.write(
                    temp.resolve("hosts"),
                    spellingsOf("localhost").map(host -> "127.0.0.2 " + host).toList());
            final String ring = "--ring=file:" + temp.resolve("ring.json");
            Cli.run("cluster", "init", ring, "--members=" + names(), "--vnodes=8")
                    .expect(0, "3 members");
            for (int number = 0; number <= SPARE; number++) {
                nodes.add(Program.start(
                        temp,
                        Map.of("JDK_JAVA_OPTIONS", "-Djdk.net.hosts.file=" + hosts),
                        "node",
                        ring,
                        "--vnodes=8",
                        "--warmup=0s",
                        "--data=data-" + number,
                        "--listen=" + address(number),
                        "--advertise=" + name(number)));
            }
        }

        @Override
        public String name(final int number) {
            return "localhost:" + ports.get(number);
        }

        @Override
        public String address(final int number) {
            return "127.0.0.2:" + ports.get(number);
        }

        @Override
        public String scheme() {
            return "quorate://";
        }

        @Override
        public void kill(final int number) {
            nodes.get(number).close();
        }

        @Override
        public Supplier<String> startNamesake() throws Exception {
            for (int number = 0; number < SPARE; number++) {
                namesakes.add(NodeServer.builder()
                        .listen("127.0.0.1:" + ports.get(number))
                        .advertise(name(number))
                        .peers(List.of(names().split(",", -1)))
                        .placement(RingConfig.DEFAULT.withVnodesPerWeight(8))
                        .warmup(Duration.ZERO)
                        .syncOptions(SyncOptions.DEFAULT.withUpkeep(SyncOptions.NEVER, SyncOptions.NEVER))
                        .start());
            }
            for (final NodeServer server : namesakes) {
                server.awaitReady(Duration.ofMinutes(1));
            }
            return () -> namesakes.stream()
                    .map(server -> contentOf(server.node()))
                    .toList()
                    .toString();
        }

        /** Nodes vary the case of a name to get past Java's cache, and Java's hosts file minds the case. */
        private static Stream<String> spellingsOf(final String host) {
            return host.isEmpty()
                    ? Stream.of("")
                    : spellingsOf(host.substring(1))
                            .flatMap(rest ->
                                    Stream.of(host.charAt(0) + rest, Character.toUpperCase(host.charAt(0)) + rest));
        }

        private static String contentOf(final StorageNode node) {
            final List<String> records = new ArrayList<>();
            node.scan(
                    new byte[0],
                    new byte[0],
                    Integer.MAX_VALUE,
                    false,
                    (key, entry) -> records.add(Arrays.toString(key) + entry.timestamp()));
            return records + " " + Nodes.partsOf(node).repair(null).endedCount() + " "
                    + new RecordImport(node).origin().clockReset();
        }

        @Override
        public void close() {
            nodes.forEach(Program::close);
            namesakes.forEach(NodeServer::close);
        }
    }

    /** Their names are forwarded ports, which lead to them only while the cluster is created. */
    final class OfRedis implements DistantCluster {
        private final List<TestRedis> servers = new ArrayList<>();
        private final List<TestRedis> namesakes = new ArrayList<>();
        private final List<PortForward> names = new ArrayList<>();

        OfRedis() throws IOException {
            for (int number = 0; number <= SPARE; number++) {
                servers.add(TestRedis.start("--appendonly", "yes", "--appendfsync", "always"));
                names.add(new PortForward(address(number)));
            }
            init();
            for (final PortForward name : names) {
                name.leadTo("127.0.0.1:" + Ports.take());
            }
        }

        private void init() {
            Cli.run("redis", "init", "--target=" + names()).expect(0, "a member");
        }

        TestRedis server(final int number) {
            return servers.get(number);
        }

        @Override
        public String name(final int number) {
            return names.get(number).address();
        }

        @Override
        public String address(final int number) {
            return server(number).address();
        }

        @Override
        public String scheme() {
            return "quorate+redis://";
        }

        @Override
        public void kill(final int number) {
            server(number).kill();
        }

        @Override
        public Supplier<String> startNamesake() throws IOException {
            for (final PortForward name : names) {
                final TestRedis server = TestRedis.start("--appendonly", "yes", "--appendfsync", "always");
                namesakes.add(server);
                name.leadTo(server.address());
            }
            init();
            return () -> namesakes.stream()
                    .flatMap(server -> server.run("INFO", "persistence").lines())
                    .filter(line -> line.startsWith("rdb_changes_since_last_save"))
                    .reduce(String::concat)
                    .orElseThrow();
        }

        @Override
        public void close() throws IOException {
            Stream.concat(servers.stream(), namesakes.stream()).forEach(TestRedis::close);
            for (final PortForward name : names) {
                name.close();
            }
        }
    }
}
