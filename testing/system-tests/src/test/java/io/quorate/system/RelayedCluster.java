package io.quorate.system;

import static org.junit.jupiter.api.Assertions.assertAll;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.ring.internal.HostPort;
import io.quorate.testkit.internal.Firewall;
import io.quorate.testkit.internal.Ports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Three node processes in a network whose links can be cut, each by itself and in either direction.
 *
 * <p>The nodes are named {@code localhost:PORT}. Each {@link Machine} resolves that name to a loopback address of its
 * own, where its relays to the nodes listen. That needs Linux, which has all of 127.0.0.0/8, but no root.
 *
 * <p>A cut link is silent, and delivers its bytes when it heals, as TCP does. Unlike in a real network, a dial gets
 * through TCP's handshake, and hangs in that of the protocol.
 */
public final class RelayedCluster implements AutoCloseable {

    /** An end of a link. Any number of clients can run on the machine of a client. */
    public enum Machine {
        /** Has every client that connects by {@link RelayedCluster#url()} alone, in any process. */
        CLIENT_A("127.0.0.1"),
        CLIENT_B("127.0.2.2"),
        CLIENT_C("127.0.2.3"),
        NODE_0("127.0.2.10"),
        NODE_1("127.0.2.11"),
        NODE_2("127.0.2.12");

        private final String relayHost;

        Machine(final String relayHost) {
            this.relayHost = relayHost;
        }
    }

    private record Route(Machine dialler, Machine node) {}

    private static final String HOST = "localhost";
    private static final List<Machine> NODES = List.of(Machine.NODE_0, Machine.NODE_1, Machine.NODE_2);
    private static final Duration DEFAULT_DIAL_TIMEOUT = Duration.ofSeconds(5);

    private final List<Integer> ports = Ports.take(NODES.size());
    private final List<String> names =
            ports.stream().map(port -> HOST + ':' + port).toList();
    private final Map<Route, Firewall> relays = new HashMap<>();
    private final NodeProcesses nodes;

    private RelayedCluster(final NodeProcesses nodes) {
        this.nodes = nodes;
    }

    /** Starts the nodes with {@code --peers} and these options, and waits until they vote. */
    public static RelayedCluster start(final Path folder, final String... options)
            throws IOException, InterruptedException {
        final RelayedCluster cluster = new RelayedCluster(NodeProcesses.withoutOptions(
                folder, Map.of("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=hosts-" + NodeProcesses.NUMBER)));
        boolean ok = false;
        try {
            for (int number = 0; number < NODES.size(); number++) {
                Files.writeString(folder.resolve("hosts-" + number), hostsFile(NODES.get(number)));
                cluster.openRelaysTo(number);
                cluster.launch(number, options);
            }
            cluster.nodes.awaitVotes();
            ok = true;
            return cluster;
        } finally {
            if (!ok) {
                cluster.close();
            }
        }
    }

    /**
     * Has the name in every mix of cases. Nodes vary that to get past the JDK's cache, and for a spelling that the file
     * lacks, the JDK answers 127.0.0.1.
     */
    private static String hostsFile(final Machine node) {
        final StringBuilder line = new StringBuilder(node.relayHost);
        for (int capitals = 0; capitals < (1 << HOST.length()); capitals++) {
            line.append(' ');
            for (int i = 0; i < HOST.length(); i++) {
                line.append((capitals & (1 << i)) == 0 ? HOST.charAt(i) : Character.toUpperCase(HOST.charAt(i)));
            }
        }
        return line.append('\n').toString();
    }

    private void openRelaysTo(final int number) throws IOException {
        final int nodePort = HostPort.parse(nodes.address(number)).port();
        for (final Machine dialler : Machine.values()) {
            final InetSocketAddress listen = new InetSocketAddress(dialler.relayHost, ports.get(number));
            relays.put(new Route(dialler, NODES.get(number)), new Firewall(listen, nodePort));
        }
    }

    private void launch(final int number, final String... options) throws IOException {
        final List<String> all = new ArrayList<>(List.of(options));
        all.add("--advertise=" + names.get(number));
        all.add("--peers=" + String.join(",", names));
        nodes.launch(number, all.toArray(String[]::new));
    }

    /** The URL of all nodes, without parameters. */
    public String url() {
        return NodeProcesses.url(String.join(",", names));
    }

    /** Settings of a client on this machine, with the defaults of the URL. */
    public QuorateClientBuilder client(final Machine machine) {
        return client(machine, NodeTransport.chosen());
    }

    /** The same by this transport. */
    public QuorateClientBuilder client(final Machine machine, final NodeTransport transport) {
        final QuorateClientBuilder builder = QuorateClient.builder(transport.url(String.join(",", names)));
        // The clients of one JVM share its resolver.
        return machine == Machine.CLIENT_A
                ? builder
                : builder.transport(
                        new ReroutedTransport(transport.create(DEFAULT_DIAL_TIMEOUT, null, null), machine.relayHost));
    }

    /** Stops all that one machine sends to another, whichever has dialled. */
    public void cutOneWay(final Machine from, final Machine to) {
        if (NODES.contains(to)) {
            relays.get(new Route(from, to)).holdRequests();
        }
        if (NODES.contains(from)) {
            relays.get(new Route(to, from)).holdReplies();
        }
    }

    /** Cuts a link in both directions. */
    public void cut(final Machine one, final Machine other) {
        cutOneWay(one, other);
        cutOneWay(other, one);
    }

    /** Cuts every link between these machines and the rest. */
    public void isolate(final Machine... machines) {
        final List<Machine> inside = List.of(machines);
        for (final Machine other : Machine.values()) {
            if (!inside.contains(other)) {
                inside.forEach(machine -> cut(machine, other));
            }
        }
    }

    /** Undoes {@link #cutOneWay}. */
    public void healOneWay(final Machine from, final Machine to) {
        if (NODES.contains(to)) {
            relays.get(new Route(from, to)).resumeRequests();
        }
        if (NODES.contains(from)) {
            relays.get(new Route(to, from)).resumeReplies();
        }
    }

    /** Restores one link in both directions. */
    public void heal(final Machine one, final Machine other) {
        for (final Route route : List.of(new Route(one, other), new Route(other, one))) {
            if (relays.containsKey(route)) {
                relays.get(route).resume();
            }
        }
    }

    /** Restores all links. */
    public void heal() {
        relays.values().forEach(Firewall::resume);
    }

    /** Ends a node as a crash of its machine would. */
    public void kill(final Machine node) throws InterruptedException {
        nodes.kill(NODES.indexOf(node));
    }

    @Override
    public void close() {
        assertAll(nodes::close, () -> assertAll(relays.values().stream().map(relay -> relay::close)));
    }
}
