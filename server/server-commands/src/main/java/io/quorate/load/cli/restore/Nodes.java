package io.quorate.load.cli.restore;

import io.quorate.load.cli.program.CommandFailure;
import io.quorate.load.cli.program.ExitCode;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.RestoreCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The connections to the nodes of one cluster. */
final class Nodes implements AutoCloseable {

    private final GrpcTransport transport;
    private final Duration timeout;
    private final List<RestoreCalls> opened = new ArrayList<>();

    /** Takes ownership of the transport. */
    Nodes(final GrpcTransport transport, final Duration timeout) {
        this.transport = transport;
        this.timeout = timeout;
    }

    Duration timeout() {
        return timeout;
    }

    RestoreCalls callsTo(final NodeDescriptor node) {
        final RestoreCalls calls = new RestoreCalls(transport, node, timeout);
        opened.add(calls);
        return calls;
    }

    /** Returns the ring of the first server that answers; errors refer to the servers as {@code option}. */
    RingState ringOfAny(final List<NodeDescriptor> servers, final String option) {
        final List<String> problems = new ArrayList<>();
        for (final NodeDescriptor server : servers) {
            try (RestoreCalls calls = new RestoreCalls(transport, server, timeout)) {
                return calls.ring();
            } catch (final IOException e) {
                problems.add(server.name() + ": " + e.getMessage());
            }
        }
        throw new CommandFailure(
                ExitCode.CANNOT_CONNECT, "no node of " + option + " tells its ring: " + String.join("; ", problems));
    }

    /** Asks a member for its ring, and makes sure that no other node answers in its place. */
    static RingState ringOf(final NodeDescriptor member, final RestoreCalls calls) throws IOException {
        final RingState ring = calls.ring();
        if (!member.name().equals(ring.selfName())) {
            throw new IOException("at its address answers " + ring.selfName());
        }
        return ring;
    }

    void closeCalls() {
        opened.forEach(RestoreCalls::close);
        opened.clear();
    }

    @Override
    public void close() {
        closeCalls();
        transport.close();
    }
}
