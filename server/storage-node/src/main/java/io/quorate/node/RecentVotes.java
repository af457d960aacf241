package io.quorate.node;

import io.quorate.version.Version;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.agrona.collections.Hashing;

/**
 * The accepts that this replica has lately granted on keys with a queue.
 *
 * <p>A busy queue promises the next ballot right after each accept. So a get would always find an open round, and its write-back would always
 * lose. But a vote stays true: a state is chosen once a majority has held it with no promise above it, whenever that was. The replica therefore
 * repeats its vote to a further accept of that state, and to a read that still finds it. For an accept, that is like a late first answer. A read
 * stays fresh, since any later chosen state shows on one replica of its majority. A vote is repeated only under the same ring epoch and roster, so it passes no fence.
 * Nor is it repeated below a round that was abandoned: that write could appear after a get has denied it.
 *
 * <p><b>Threads.</b> Thread-safe. To forget a vote is safe, so they may displace each other.
 */
final class RecentVotes {
    private static final int CAPACITY = 16_384;

    /** {@code queue} is the number of the key's queue, which no other ever has. */
    record Vote(long queue, Version state, long ringEpoch, int roster) {}

    private final AtomicReferenceArray<Vote> votes = new AtomicReferenceArray<>(CAPACITY);

    void add(final Vote vote) {
        votes.set(indexOf(vote), vote);
    }

    boolean contains(final Vote vote) {
        return vote.equals(votes.get(indexOf(vote)));
    }

    private static int indexOf(final Vote vote) {
        return Hashing.hash(vote.state().timestamp() ^ vote.state().writerId(), CAPACITY - 1);
    }
}
