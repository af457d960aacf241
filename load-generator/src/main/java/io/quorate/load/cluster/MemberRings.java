package io.quorate.load.cluster;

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
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Asks each member of a cluster which ring it serves. */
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

    private MemberRings() {}

    /**
     * Asks all at once.
     *
     * @param members whom to ask
     * @param transport how to reach them; the caller closes it
     * @param limit the longest wait for all together
     * @return the answers, by member name
     * @throws InterruptedException if the thread is interrupted
     */
    public static Map<String, Answer> ask(
            final Collection<NodeDescriptor> members, final Transport transport, final Duration limit)
            throws InterruptedException {
        final long deadlineNs = System.nanoTime() + limit.toNanos();
        final Map<String, Question> questions = new LinkedHashMap<>();
        for (final NodeDescriptor member : members) {
            final Question question = new Question(member.name(), deadlineNs);
            questions.put(member.name(), question);
            question.connection = transport.open(member, question);
            question.connection.connect();
        }
        final Map<String, Answer> answers = new LinkedHashMap<>();
        for (final Map.Entry<String, Question> question : questions.entrySet()) {
            answers.put(question.getKey(), question.getValue().await());
            question.getValue().close();
        }
        return answers;
    }

    /** One connection, with one request as soon as it is there. */
    private static final class Question implements ReplicaListener {

        private final CompletableFuture<Answer> answer = new CompletableFuture<>();
        private final String member;
        private final long deadlineNs;
        private volatile @Nullable ReplicaConnection connection;

        Question(final String member, final long deadlineNs) {
            this.member = member;
            this.deadlineNs = deadlineNs;
        }

        @Override
        public void onState(final NodeDescriptor node, final int state, final @Nullable String detail) {
            final ReplicaConnection current = connection;
            if (state == CONNECTED && current != null) {
                if (current.send(1, new NodeRequest().begin(ReplicaRequest.RING_STATE), deadlineNs)
                        == ReplicaConnection.ACCEPTED) {
                    current.flush();
                }
            } else {
                fail(detail);
            }
        }

        @Override
        public void onReply(final long correlationId, final ReplicaReply reply) {
            try {
                final RingState ring = RingStateCodec.decode(reply.bytes(), reply.valueOffset(), reply.valueLength());
                if (member.equals(ring.selfName())) {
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
