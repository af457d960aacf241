package io.quorate.load.internal.cli.doctor;

import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.Connector;
import io.quorate.cli.support.internal.option.NodeStatuses;
import io.quorate.cli.support.internal.option.OptionNames;
import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Logging;
import io.quorate.engine.NodeStatus;
import io.quorate.error.QuorateException;
import io.quorate.metrics.LatencySnapshot;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.internal.HostPort;
import io.quorate.transport.grpc.GrpcTransportOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Measures reply times with small reads, one at a time. Stops when its thread is interrupted. */
final class NodeProbe {

    private static final int WARM_GETS = 200;
    private static final int GETS = 1_000;
    private static final long LONGEST_NS = TimeUnit.SECONDS.toNanos(10);
    private static final String KEY = "quorate-doctor-";

    private final CommandSpec spec;
    private final ClientOptions options;

    NodeProbe(final CommandSpec spec, final ClientOptions options) {
        this.spec = spec;
        this.options = options;
    }

    NodeLatencies measure(final String target) throws InterruptedException {
        final List<NodeDescriptor> servers = ServerList.parse(spec, "--target", target);
        final Map<String, String> unreachable = new LinkedHashMap<>();
        for (final NodeDescriptor server : servers) {
            final String problem = dial(server.address());
            if (problem != null) {
                unreachable.put(server.address(), problem);
            }
        }
        if (unreachable.size() == servers.size()) {
            return new NodeLatencies(Map.of(), unreachable, Map.of());
        }
        Logging.leaveNodesToTheCommand();
        try (QuorateClient client = Connector.connect(
                builder -> builder.target(target),
                options.client(),
                options.reach()
                        .transport(
                                GrpcTransportOptions.DEFAULT.maxInFlightPerNode(),
                                options.reach().dialTimeout()),
                spec)) {
            NodeStatuses.await(client, options.reach().dialTimeout());
            return ask(client, servers, unreachable);
        } catch (final QuorateException e) {
            if (ExitCode.of(e) != ExitCode.CANNOT_CONNECT) {
                throw e;
            }
            for (final NodeDescriptor server : servers) {
                unreachable.putIfAbsent(server.address(), OptionNames.in(String.valueOf(e.getMessage())));
            }
            return new NodeLatencies(Map.of(), unreachable, Map.of());
        }
    }

    private NodeLatencies ask(
            final QuorateClient client, final List<NodeDescriptor> servers, final Map<String, String> unreachable) {
        final Map<String, String> down = new LinkedHashMap<>();
        for (final NodeStatus node : NodeStatuses.sorted(client.nodes())) {
            if ((!node.connected() || node.lastProblem() != null) && !unreachable.containsKey(node.address())) {
                final boolean isNamed = !node.connected()
                        && servers.stream().anyMatch(server -> server.address().equals(node.address()));
                (isNamed ? unreachable : down).put(isNamed ? node.address() : node.name(), NodeStatuses.text(node));
            }
        }
        final Map<String, LatencySnapshot> before = new LinkedHashMap<>();
        final String problem = gets(client, WARM_GETS);
        for (final NodeStatus node : client.nodes()) {
            before.put(node.name(), node.replyLatency());
        }
        if (problem == null) {
            gets(client, GETS);
        }
        final Map<String, LatencySnapshot> replies = new LinkedHashMap<>();
        for (final NodeStatus node : NodeStatuses.sorted(client.nodes())) {
            final LatencySnapshot earlier = before.get(node.name());
            final LatencySnapshot since =
                    earlier == null ? node.replyLatency() : node.replyLatency().since(earlier);
            if (since.count() > 0) {
                replies.put(node.name(), since);
            }
        }
        return new NodeLatencies(replies, unreachable, down);
    }

    /** Returns the error, or null. */
    private @Nullable String gets(final QuorateClient client, final int count) {
        final long startNs = System.nanoTime();
        for (int i = 1; i <= count && System.nanoTime() - startNs < LONGEST_NS; i++) {
            try {
                client.get((KEY + i).getBytes(StandardCharsets.UTF_8));
            } catch (final QuorateException e) {
                // Not fatal: the replies so far were timed, and nodes that are down are reported separately.
                return String.valueOf(e.getMessage());
            }
        }
        return null;
    }

    /** Returns why a connection fails, or null. */
    private @Nullable String dial(final String address) {
        final HostPort server = HostPort.parse(address);
        // Unlike a plain socket, a channel's can be interrupted.
        try (SocketChannel channel = SocketChannel.open()) {
            channel.socket().connect(new InetSocketAddress(server.host(), server.port()), (int)
                    Math.min(Integer.MAX_VALUE, options.reach().dialTimeout().toMillis()));
            return null;
        } catch (final UnknownHostException e) {
            return "there is no host " + server.host();
        } catch (final IOException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
