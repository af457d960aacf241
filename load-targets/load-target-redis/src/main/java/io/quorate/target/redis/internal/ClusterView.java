package io.quorate.target.redis.internal;

import io.quorate.redis.internal.RedisServer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A cluster as one of its nodes sees it: the answer to {@code CLUSTER NODES}. Lettuce's parser drops host names. */
final class ClusterView {
    /** A failover raises the epoch of its slots. Until then, a node that is cut off suspects more nodes than the others do. */
    static final Comparator<ClusterView> BY_TRUST = Comparator.comparingLong(ClusterView::epochs)
            .thenComparingLong(view -> view.nodes.stream().filter(Node::isUp).count());

    private static final Pattern NODE =
            Pattern.compile("(?m)^(?<id>\\S+) (?<ip>[^@, ]*):(?<port>\\d+)(@\\d+)?(,(?<name>[^, ]*))?\\S*"
                    + " (?<flags>\\S+) (?<primary>\\S+) \\S+ \\S+ (?<epoch>\\d+) \\S+(?<slots>.*)");
    private static final Pattern SLOTS = Pattern.compile(" (\\d{1,5})(?:-(\\d{1,5}))?");

    /** The values of {@code cluster-preferred-endpoint-type}. */
    enum Endpoint {
        IP,
        HOSTNAME,
        /** All nodes are behind the host that the client has dialled. */
        UNKNOWN;

        /** Only {@code CLUSTER SLOTS} shows the preference to a user without the right to {@code CONFIG}. */
        static Endpoint of(final List<?> slots, final String nodes) {
            if (slots.isEmpty()
                    || !(slots.get(0) instanceof List<?> range)
                    || range.size() < 3
                    || !(range.get(2) instanceof List<?> primary)) {
                return IP;
            }
            if (primary.get(0) == null) {
                return UNKNOWN;
            }
            return nodes.contains(" " + primary.get(0) + ":") ? IP : HOSTNAME;
        }
    }

    private record Node(String id, RedisServer server, List<String> flags, String primary, long epoch, BitSet slots) {
        boolean isUp() {
            return !flags.contains("fail") && !flags.contains("fail?");
        }
    }

    private final List<Node> nodes = new ArrayList<>();

    ClusterView(final String text, final RedisServer asked, final Endpoint endpoint) {
        for (final Matcher line = NODE.matcher(text); line.find(); ) {
            final List<String> flags = List.of(line.group("flags").split(",", -1));
            if (!flags.contains("noaddr") && !flags.contains("handshake")) {
                // A node that has met no other does not know its address.
                final RedisServer server = line.group("ip").isEmpty()
                        ? asked
                        : RedisTarget.at(host(line, asked, endpoint), Integer.parseInt(line.group("port")), asked);
                nodes.add(new Node(
                        line.group("id"),
                        server,
                        flags,
                        line.group("primary"),
                        Long.parseLong(line.group("epoch")),
                        slots(line.group("slots"))));
            }
        }
        // Servers list the nodes in different orders.
        nodes.sort(Comparator.comparing(Node::id));
    }

    private static String host(final Matcher line, final RedisServer asked, final Endpoint endpoint) {
        final String name = line.group("name");
        if (endpoint == Endpoint.HOSTNAME && name != null && !name.isEmpty()) {
            return name;
        }
        return endpoint == Endpoint.UNKNOWN ? asked.host() : line.group("ip");
    }

    private static BitSet slots(final String text) {
        final BitSet slots = new BitSet();
        for (final Matcher range = SLOTS.matcher(text); range.find(); ) {
            slots.set(
                    Integer.parseInt(range.group(1)),
                    Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)) + 1);
        }
        return slots;
    }

    private long epochs() {
        return nodes.stream()
                .mapToLong(node -> (node.epoch + 1) * node.slots.cardinality())
                .sum();
    }

    /** Whom to ask next. Only a majority marks a node as failed; those that this one suspects may be that majority. */
    List<RedisServer> notFailed() {
        return nodes.stream()
                .filter(node -> !node.flags.contains("fail"))
                .map(Node::server)
                .toList();
    }

    List<Topology.Shard> shards() {
        return nodes.stream()
                .filter(node -> node.flags.contains("master") && !node.slots.isEmpty())
                .map(node -> new Topology.Shard(node.server, replicas(node), node.slots))
                .toList();
    }

    private List<RedisServer> replicas(final Node of) {
        return nodes.stream()
                .filter(node -> node.primary.equals(of.id) && node.isUp())
                .map(Node::server)
                .toList();
    }
}
