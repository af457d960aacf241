package io.quorate.server.grpc.internal.server;

import io.quorate.node.NodeReply;
import io.quorate.node.ReplySink;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.StoreRecord;
import io.quorate.serving.internal.access.NodeHandler;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves clients that know ring epochs but no roster numbers, for as long as that is safe, and tells them to upgrade when it is not.
 *
 * <p>A roster number keeps a client from counting the answer of a store that has been replaced. While every member has its first store, there is no
 * such answer, so the node fills in its own number. The node compares that number again before it answers, so a fence in between still counts.
 *
 * <p>Such clients also place keys without zones and without former members, so they would ask the wrong replicas.
 */
public final class RosterlessClients implements NodeHandler {

    private static final ThreadLocal<Numbered> NUMBERED = ThreadLocal.withInitial(Numbered::new);

    private final NodeHandler node;
    private final Supplier<RingState> ring;
    private volatile @Nullable Verdict latest;

    private record Verdict(RingState state, @Nullable String refusal) {}

    public RosterlessClients(final NodeHandler node, final Supplier<RingState> ring) {
        this.node = node;
        this.ring = ring;
    }

    @Override
    public void handle(final ReplicaRequest request, final NodeReply reply, final ReplySink sink) {
        // Without an epoch, it is a request for the ring or comes from a client of the plain contract.
        final RingState state = request.roster() == 0 && request.ringEpoch() != 0 ? ring.get() : null;
        final Roster roster = state == null ? null : state.roster();
        if (state == null || roster == null) {
            node.handle(request, reply, sink);
            return;
        }
        final String refusal = refusalIn(state, roster);
        if (refusal == null && request.ringEpoch() == state.epoch()) {
            NUMBERED.get().handle(node, request, roster.number(), reply, sink);
        } else if (refusal == null) {
            // This node knows nothing of the stores of another ring. Without a number, it refuses the request.
            node.handle(request, reply, sink);
        } else {
            reply.setNode(0, 0, state.epoch());
            // With this code, a newer client that merely has not heard the number yet asks for it and continues.
            sink.onFailure(reply, ReplicaListener.STALE_EPOCH, ReplicaListener.CODE_STALE_ROSTER, refusal);
        }
    }

    @SuppressWarnings("ReferenceEquality") // a node keeps one object until its state changes
    private @Nullable String refusalIn(final RingState state, final Roster roster) {
        Verdict verdict = latest;
        if (verdict == null || verdict.state() != state) {
            final String obstacle = obstacleIn(state, roster);
            verdict = new Verdict(
                    state, obstacle == null ? null : "upgrade the client: it cannot work safely " + obstacle);
            latest = verdict;
        }
        return verdict.refusal();
    }

    private static @Nullable String obstacleIn(final RingState state, final Roster roster) {
        if (!state.former().isEmpty()) {
            return "while the members change";
        }
        if (state.nodes().stream().anyMatch(member -> !member.zone().isEmpty())) {
            return "with zones";
        }
        for (final StoreRecord store : roster.stores()) {
            if (store.generation() > StoreRecord.FIRST_GENERATION
                    && state.nodes().stream().anyMatch(member -> member.name().equals(store.member()))) {
                return "since " + store.member() + " has a store that joined later";
            }
        }
        return null;
    }

    /** Shows a request with another roster number, and copies nothing. */
    private static final class Numbered implements ReplicaRequest {
        private @Nullable ReplicaRequest request;
        private int number;

        void handle(
                final NodeHandler node,
                final ReplicaRequest next,
                final int nextNumber,
                final NodeReply reply,
                final ReplySink sink) {
            // A sink may hand in another request before the node has returned.
            final ReplicaRequest outer = request;
            final int outerNumber = number;
            request = next;
            number = nextNumber;
            try {
                node.handle(this, reply, sink);
            } finally {
                request = outer;
                number = outerNumber;
            }
        }

        private ReplicaRequest shown() {
            return Objects.requireNonNull(request, "a request is valid only while it is handled");
        }

        @Override
        public int roster() {
            return number;
        }

        @Override
        public byte kind() {
            return shown().kind();
        }

        @Override
        public int flags() {
            return shown().flags();
        }

        @Override
        public long ringEpoch() {
            return shown().ringEpoch();
        }

        @Override
        public long timestamp() {
            return shown().timestamp();
        }

        @Override
        public long writerId() {
            return shown().writerId();
        }

        @Override
        public long requestId() {
            return shown().requestId();
        }

        @Override
        public ByteBuffer bytes() {
            return shown().bytes();
        }

        @Override
        public int keyOffset() {
            return shown().keyOffset();
        }

        @Override
        public int keyLength() {
            return shown().keyLength();
        }

        @Override
        public int valueOffset() {
            return shown().valueOffset();
        }

        @Override
        public int valueLength() {
            return shown().valueLength();
        }

        @Override
        public long silenceNs() {
            return shown().silenceNs();
        }

        @Override
        public long finalDeadlineNs() {
            return shown().finalDeadlineNs();
        }
    }
}
