package io.quorate.load.cli.cluster;

import io.quorate.node.NodeRequest;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import io.quorate.transport.ReplicaConnection;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.Transport;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Asks each member of a cluster which ring it serves. Keeps the connections, because each new one delays a node's
 * clients.
 *
 * <p><b>Threads.</b> One at a time.
 */
public final class MemberRings {

    /**
     * The answer of a member.
     *
     * @param ring the ring that it serves, or null if it did not answer
     * @param problem why it did not, for people
     * @param otherName the name of the node that answered in its place, or null
     */
    public record Answer(
            @Nullable RingState ring,
            @Nullable String problem,
            @Nullable String otherName) {
        Answer(final @Nullable RingState ring, final @Nullable String problem) {
            this(ring, problem, null);
        }
    }

    private final Transport transport;
    private final Map<NodeDescriptor, Line> lines = new HashMap<>();

    /**
     * Opens no connection yet.
     *
     * @param transport how to reach the members; the caller closes it, and with it the connections
     */
    public MemberRings(final Transport transport) {
        this.transport = transport;
    }

    /**
     * Asks all members in parallel.
     *
     * @param limit the timeout for all members together; it applies twice if a reused connection fails
     * @return the answers, by member name
     * @throws InterruptedException if the thread is interrupted
     */
    public Map<String, Answer> ask(final Collection<NodeDescriptor> members, final Duration limit)
            throws InterruptedException {
        final long deadlineNs = System.nanoTime() + limit.toNanos();
        final List<NodeDescriptor> known =
                members.stream().filter(lines::containsKey).toList();
        final Map<String, Answer> answers = askOnce(members, deadlineNs);
        // A connection that has ended since the last question says nothing about its member.
        final List<NodeDescriptor> lost =
                known.stream().filter(member -> !lines.containsKey(member)).toList();
        answers.putAll(askOnce(lost, System.nanoTime() + limit.toNanos()));
        return answers;
    }

    private Map<String, Answer> askOnce(final Collection<NodeDescriptor> members, final long deadlineNs)
            throws InterruptedException {
        final Map<NodeDescriptor, Line> asked = new LinkedHashMap<>();
        members.forEach(member -> asked.put(member, lines.computeIfAbsent(member, Line::new)));
        asked.values().forEach(line -> line.ask(transport, deadlineNs));
        final Map<String, Answer> answers = new LinkedHashMap<>();
        for (final Line line : asked.values()) {
            final Answer answer = line.await();
            answers.put(line.member.name(), answer);
            if (answer.ring() == null) {
                lines.remove(line.member);
                line.close();
            }
        }
        return answers;
    }

    /**
     * The connection to a member. It is closed when a request fails, so that a late reply is never taken for the reply
     * to the next request.
     */
    private static final class Line implements ReplicaListener {
        private final NodeDescriptor member;
        private final AtomicBoolean isDialling = new AtomicBoolean(true);
        private volatile CompletableFuture<Answer> answer = new CompletableFuture<>();
        private volatile long deadlineNs;
        private volatile @Nullable ReplicaConnection connection;

        Line(final NodeDescriptor member) {
            this.member = member;
        }

        void ask(final Transport transport, final long endNs) {
            answer = new CompletableFuture<>();
            deadlineNs = endNs;
            if (connection == null) {
                final ReplicaConnection opened = transport.open(member, this);
                connection = opened;
                opened.connect();
            } else {
                send();
            }
        }

        private void send() {
            final ReplicaConnection current = connection;
            if (current != null
                    && current.send(1, new NodeRequest().begin(ReplicaRequest.RING_STATE), deadlineNs)
                            == ReplicaConnection.ACCEPTED) {
                current.flush();
            } else {
                fail(null);
            }
        }

        @Override
        public void onState(final NodeDescriptor node, final int state, final @Nullable String detail) {
            if (state != CONNECTED) {
                fail(detail);
            } else if (isDialling.getAndSet(false)) {
                send();
            }
        }

        @Override
        public void onReply(final long correlationId, final ReplicaReply reply) {
            try {
                final RingState ring = RingStateCodec.decode(reply.bytes(), reply.valueOffset(), reply.valueLength());
                if (member.name().equals(ring.selfName())) {
                    answer.complete(new Answer(ring, null));
                } else {
                    answer.complete(new Answer(null, "at its address answers " + ring.selfName(), ring.selfName()));
                }
            } catch (final IllegalArgumentException | IndexOutOfBoundsException e) {
                fail(e.getMessage());
            }
        }

        @Override
        public void onFailure(final long correlationId, final int fate, final int code, final @Nullable String detail) {
            fail(detail);
        }

        private void fail(final @Nullable String detail) {
            answer.complete(new Answer(null, detail == null ? "no answer" : detail));
        }

        Answer await() throws InterruptedException {
            try {
                return answer.get(Math.max(0, deadlineNs - System.nanoTime()), TimeUnit.NANOSECONDS);
            } catch (final TimeoutException e) {
                return new Answer(null, "no answer in time");
            } catch (final ExecutionException e) {
                return new Answer(null, String.valueOf(e.getMessage()));
            }
        }

        void close() {
            final ReplicaConnection current = connection;
            if (current != null) {
                current.close();
            }
        }
    }
}
