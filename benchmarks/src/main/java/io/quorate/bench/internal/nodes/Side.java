package io.quorate.bench.internal.nodes;

import io.quorate.QuorateClient;
import io.quorate.bench.internal.ClosedLoop;
import io.quorate.bench.internal.tcp.MinimalTcpLoop;
import io.quorate.bench.internal.tcp.NodeTcpLoop;
import io.quorate.transport.Transport;
import io.quorate.transport.grpc.GrpcWire;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The compared sides: different clients for the same quorum operations and nodes. */
public enum Side {
    /** The library over its direct transport. */
    QUORATE_DIRECT("quorate-direct"),
    /** The same by blocking calls, with a thread for each operation in flight. */
    QUORATE_DIRECT_BLOCKING("quorate-direct-blocking"),
    /** The direct transport, encrypted. */
    QUORATE_DIRECT_TLS("quorate-direct-tls"),
    /** The direct transport, to nodes that sync every write to disk before they answer. */
    QUORATE_DIRECT_DURABLE("quorate-direct-durable"),
    /** The direct transport, to twelve nodes. */
    QUORATE_DIRECT_12_NODES("quorate-direct-12-nodes"),
    /** The library over its stream. */
    QUORATE_STREAM("quorate-stream"),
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
    MINIMAL_TCP_POLLING("minimal-tcp-polling");

    private final String text;

    Side(final String text) {
        this.text = text;
    }

    public static Side parse(final String text) {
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
        return text.startsWith("quorate-") && this != QUORATE_DIRECT_BLOCKING;
    }

    /** Whether it is a hand-written client on generated stubs, which supports only three nodes. */
    public boolean isStub() {
        return this == TUNED_UNARY || this == TUNED_UNARY_NO_DEADLINE || this == DEFAULT_UNARY;
    }

    /** Whether it supports only one value size. */
    public boolean isMinimal() {
        return this == MINIMAL_TCP || this == MINIMAL_TCP_POLLING;
    }

    /** Which nodes it needs. */
    NodeKind nodes() {
        return switch (this) {
            case QUORATE_DIRECT_DURABLE -> NodeKind.DURABLE;
            case QUORATE_DIRECT_TLS -> NodeKind.ENCRYPTED;
            case QUORATE_DIRECT_12_NODES -> NodeKind.TWELVE;
            default -> NodeKind.MEMORY;
        };
    }

    /** Connects the library's client. */
    QuorateClient connect(final Cluster nodes, final Load load) {
        return load.connect(nodes.addresses(), transport(nodes));
    }

    /** How the library reaches the nodes of this side. */
    Transport transport(final Cluster nodes) {
        return switch (this) {
            case QUORATE_STREAM -> nodes.grpc(GrpcWire.STREAM);
            case QUORATE_UNARY -> nodes.grpc(GrpcWire.UNARY);
            default -> nodes.direct();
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
            default -> throw new IllegalArgumentException(this + " has no loop");
        };
    }

    @Override
    public String toString() {
        return text;
    }
}
