package io.quorate.transport.grpc;

import io.quorate.QuorateClient;
import io.quorate.bench.ClosedLoop;
import io.quorate.bench.tcp.MinimalTcpLoop;
import io.quorate.bench.tcp.NodeTcpLoop;
import io.quorate.quorum.ReadFanOut;
import io.quorate.transport.IdleStrategy;
import io.quorate.transport.Transport;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The compared sides: different clients for the same quorum operations and nodes. */
enum Side {
    /** The library over its direct transport. */
    QUORATE_DIRECT("quorate-direct"),
    /** The same by blocking calls, with a thread for each operation in flight. */
    QUORATE_DIRECT_BLOCKING("quorate-direct-blocking"),
    /** The direct transport, encrypted. */
    QUORATE_DIRECT_TLS("quorate-direct-tls"),
    /** The same; client and nodes poll briefly before they sleep. */
    QUORATE_DIRECT_POLLING("quorate-direct-polling"),
    /** The same; only the client polls. */
    QUORATE_DIRECT_CLIENT_POLLING("quorate-direct-client-polling"),
    /** The same; the client never sleeps, but the nodes do. */
    QUORATE_DIRECT_CLIENT_SPINNING("quorate-direct-client-spinning"),
    /** The same; gets ask only as many replicas as their quorum needs. */
    QUORATE_DIRECT_QUORUM_READS("quorate-direct-quorum-reads"),
    /** The same, to nodes that sync every write to disk before they answer. */
    QUORATE_DIRECT_DURABLE("quorate-direct-durable"),
    /** The same, to thirty nodes. */
    QUORATE_DIRECT_30_NODES("quorate-direct-30-nodes"),
    /** The same, to twelve nodes. */
    QUORATE_DIRECT_12_NODES("quorate-direct-12-nodes"),
    /** The library over its stream. */
    QUORATE_STREAM("quorate-stream"),
    /** The library over its stream, encrypted. */
    QUORATE_TLS("quorate-tls"),
    /** The library, forced to unary calls. */
    QUORATE_UNARY("quorate-unary"),
    /** Hand-tuned calls on generated stubs. */
    TUNED_UNARY("tuned-unary"),
    /** The same without deadlines. */
    TUNED_UNARY_NO_DEADLINE("tuned-unary-no-deadline"),
    /** Generated stubs on channels with default options. */
    DEFAULT_UNARY("default-unary"),
    /** Our storage nodes over plain TCP. */
    NODE_TCP("node-tcp"),
    /** The least exchange of such messages that there can be, between threads that sleep until something comes. */
    MINIMAL_TCP("minimal-tcp"),
    /** The same between threads that never sleep: close to what the machine allows. */
    MINIMAL_TCP_POLLING("minimal-tcp-polling"),
    /** The library over Redis servers. */
    QUORATE_REDIS("quorate-redis"),
    /** Hand-written commands to the same Redis servers. */
    LETTUCE_FAN_OUT("lettuce-fan-out"),
    /** The library over its stream, to nodes that sync every write to disk before they answer. */
    QUORATE_DURABLE("quorate-durable"),
    /** Hand-written commands to Redis servers that do the same. */
    LETTUCE_DURABLE("lettuce-durable");

    private final String text;

    Side(final String text) {
        this.text = text;
    }

    static Side parse(final String text) {
        for (final Side side : values()) {
            if (side.text.equals(text)) {
                return side;
            }
        }
        throw new IllegalArgumentException("there is no side " + text + ", but "
                + Arrays.stream(values()).map(Side::toString).collect(Collectors.joining(", ")));
    }

    /** Whether it is the library's client of storage nodes, with callbacks. */
    boolean isLibrary() {
        return text.startsWith("quorate-") && !isRedis() && this != QUORATE_DIRECT_BLOCKING;
    }

    /** Whether it uses a processor while it has nothing to do, and so has to be closed while others are measured. */
    boolean spins() {
        return this == QUORATE_DIRECT_CLIENT_SPINNING;
    }

    /** Whether it is a hand-written client on generated stubs, which supports only three nodes. */
    boolean isStub() {
        return this == TUNED_UNARY || this == TUNED_UNARY_NO_DEADLINE || this == DEFAULT_UNARY;
    }

    /** Whether it supports only one value size. */
    boolean isMinimal() {
        return this == MINIMAL_TCP || this == MINIMAL_TCP_POLLING;
    }

    /** Whether its servers are Redis servers, not nodes. */
    boolean isRedis() {
        return this == QUORATE_REDIS || this == LETTUCE_FAN_OUT || this == LETTUCE_DURABLE;
    }

    /** Whether its servers sync every write to disk. */
    boolean isDurable() {
        return nodes() == NodeKind.DURABLE || this == LETTUCE_DURABLE;
    }

    /** Which nodes it needs. */
    NodeKind nodes() {
        return switch (this) {
            case QUORATE_DURABLE, QUORATE_DIRECT_DURABLE -> NodeKind.DURABLE;
            case QUORATE_TLS, QUORATE_DIRECT_TLS -> NodeKind.ENCRYPTED;
            case QUORATE_DIRECT_POLLING -> NodeKind.POLLING;
            case QUORATE_DIRECT_30_NODES -> NodeKind.THIRTY;
            case QUORATE_DIRECT_12_NODES -> NodeKind.TWELVE;
            default -> NodeKind.MEMORY;
        };
    }

    /** Connects the library's client. */
    QuorateClient connect(final Cluster nodes, final Load load) {
        return load.connect(
                nodes.addresses(),
                transport(nodes),
                this == QUORATE_DIRECT_QUORUM_READS ? ReadFanOut.QUORUM : ReadFanOut.ALL);
    }

    /** How the library reaches the nodes of this side. */
    Transport transport(final Cluster nodes) {
        return switch (this) {
            case QUORATE_STREAM, QUORATE_TLS, QUORATE_DURABLE -> nodes.grpc(GrpcWire.STREAM);
            case QUORATE_UNARY -> nodes.grpc(GrpcWire.UNARY);
            case QUORATE_DIRECT_POLLING, QUORATE_DIRECT_CLIENT_POLLING -> nodes.direct(IdleStrategy.POLL);
            case QUORATE_DIRECT_CLIENT_SPINNING -> nodes.direct(IdleStrategy.SPIN);
            default -> nodes.direct(IdleStrategy.SLEEP);
        };
    }

    /** Connects; the loop stands still. */
    ClosedLoop open(final Cluster nodes, final Load load, final boolean puts, final int laneCount) throws IOException {
        if (this == QUORATE_DIRECT_BLOCKING) {
            return new BlockingLoop(connect(nodes, load), load.keys(), load.value(), puts, laneCount);
        }
        if (isLibrary()) {
            return new QuorateLoop(connect(nodes, load), load.keys(), load.value(), puts, laneCount);
        }
        return switch (this) {
            case TUNED_UNARY, TUNED_UNARY_NO_DEADLINE -> {
                final List<String> addresses = nodes.addresses();
                final boolean deadlines = this == TUNED_UNARY;
                yield puts
                        ? new UnaryPutLoop(addresses, load.keys(), load.value(), deadlines, laneCount)
                        : new UnaryGetLoop(addresses, load.keys(), load.value().length, deadlines, laneCount);
            }
            case DEFAULT_UNARY -> new DefaultUnaryLoop(nodes.addresses(), load.keys(), load.value(), puts, laneCount);
            case NODE_TCP -> new NodeTcpLoop(nodes.tcpAddresses(), load.keys(), load.value(), puts, laneCount);
            case MINIMAL_TCP, MINIMAL_TCP_POLLING ->
                new MinimalTcpLoop(nodes.mapAddresses(), puts, this == MINIMAL_TCP_POLLING, laneCount);
            default -> throw new IllegalArgumentException(this + " needs Redis servers");
        };
    }

    /** Connects to Redis servers; the loop stands still. */
    ClosedLoop open(final RedisProcesses servers, final Load load, final boolean puts, final int laneCount) {
        return this != QUORATE_REDIS
                ? new LettuceLoop(servers.addresses(), load.keys(), load.value(), puts, laneCount)
                : new QuorateLoop(
                        load.connect(servers.addresses(), RedisProcesses.transport()),
                        load.keys(),
                        load.value(),
                        puts,
                        laneCount);
    }

    @Override
    public String toString() {
        return text;
    }
}
