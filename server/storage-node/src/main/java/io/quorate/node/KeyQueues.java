package io.quorate.node;

import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.TurnFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link KeyQueue} of a key. Only a queued prepare makes one, so a key without rivals costs one look into an array.
 *
 * <p><b>Threads.</b> Thread-safe. Buckets are replaced under this object's lock, and read without it.
 */
final class KeyQueues {
    private static final int BUCKETS = 2_048;
    private static final int QUEUES_PER_BUCKET = 8;

    private final HeldRequests held;
    private final boolean sharesSyncs;
    private final AtomicReferenceArray<@Nullable List<KeyQueue>> buckets = new AtomicReferenceArray<>(BUCKETS);
    private @Nullable RecentVotes votes;
    private long madeCount;

    KeyQueues(final HeldRequests held, final boolean sharesSyncs) {
        this.held = held;
        this.sharesSyncs = sharesSyncs;
    }

    /** Answers a request for an atomic key that the node has checked, now or in its turn. */
    void serve(final ReplicaRequest request, final AtomicExchange exchange, final NodeReply answer) {
        KeyQueue queue = find(exchange);
        if (queue == null && request.kind() == ReplicaRequest.QUEUED_PREPARE) {
            queue = make(exchange);
        }
        if (request.kind() == ReplicaRequest.WITHDRAW) {

            if (queue != null) {
                queue.withdraw(TurnRequest.ballotOf(request), (request.writerId() & TurnFields.ONLY_IF_WAITING) != 0);
            }
            answer.completeWithPromise(request.timestamp(), request.writerId());
        } else if (queue != null) {
            queue.serve(new TurnRequest(queue, request, exchange, answer, held));
        } else if (request.kind() == ReplicaRequest.QUEUED_PREPARE) {
            answer.completeWithPromise(0, TurnFields.answer(TurnFields.CLOSED, 0));
        } else {
            exchange.start();
        }
    }

    private @Nullable KeyQueue find(final AtomicExchange exchange) {
        final List<KeyQueue> bucket = buckets.get(indexOf(exchange));
        for (int i = 0; bucket != null && i < bucket.size(); i++) {
            if (bucket.get(i).isFor(exchange.key())) {
                return bucket.get(i);
            }
        }
        return null;
    }

    private synchronized @Nullable KeyQueue make(final AtomicExchange exchange) {
        final int index = indexOf(exchange);
        final List<KeyQueue> bucket = copyOf(index);
        final KeyQueue found = find(exchange);
        if (found != null || !held.isOn() || bucket.size() == QUEUES_PER_BUCKET) {
            return found;
        }
        votes = Objects.requireNonNullElseGet(votes, RecentVotes::new);
        final KeyQueue made =
                new KeyQueue(++madeCount, exchange.key(), held, votes, sharesSyncs, idle -> remove(index, idle));
        bucket.add(made);
        buckets.set(index, bucket);
        return made;
    }

    private synchronized void remove(final int index, final KeyQueue idle) {
        final List<KeyQueue> bucket = copyOf(index);
        bucket.remove(idle);
        buckets.set(index, bucket.isEmpty() ? null : bucket);
    }

    /** Answers all that wait. Call it once nothing may be held. */
    void release() {
        for (int index = 0; index < BUCKETS; index++) {
            copyOf(index).forEach(KeyQueue::end);
        }
    }

    private synchronized List<KeyQueue> copyOf(final int index) {
        final List<KeyQueue> bucket = buckets.get(index);
        return bucket == null ? new ArrayList<>() : new ArrayList<>(bucket);
    }

    private static int indexOf(final AtomicExchange exchange) {
        return (int) exchange.keyHash() & (BUCKETS - 1);
    }
}
