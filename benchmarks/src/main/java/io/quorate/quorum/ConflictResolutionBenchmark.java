package io.quorate.quorum;

import io.quorate.bench.internal.FixedReply;
import io.quorate.bench.internal.RandomOrder;
import io.quorate.bench.internal.ShortOperation;
import io.quorate.quorum.internal.Decision;
import io.quorate.quorum.internal.Effects;
import io.quorate.quorum.internal.GetMachine;
import io.quorate.quorum.internal.Held;
import io.quorate.quorum.internal.OperationLimits;
import io.quorate.quorum.internal.OperationState;
import io.quorate.transport.ReplicaReply;
import io.quorate.version.Versions;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * What it costs a get to resolve conflicts between its replicas.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar quorum.ConflictResolutionBenchmark -foe true -prof gc</pre>
 *
 * <p>Measured: the client's state machine of a get, from its begin to its retirement, with values of 100 bytes and 256 sets of replies in random order.
 * Every request is answered in the order in which it was sent, write-backs too. In {@code wholeGet} all replicas agree; the methods {@code getWith...} differ
 * from it only in their replies. Not measured: how replies come in, which is {@code InProcessQuorumBenchmark}, and the read repair after a get.
 *
 * <p>{@code newest} is only the comparison of versions, in a loop of this class. {@code baselineLoop} and {@code baselineSort} give the same answer by the usual
 * few lines.
 */
@State(Scope.Thread)
public class ConflictResolutionBenchmark extends ShortOperation {

    private static final int SETS = 1 << 8;
    private static final int VALUE_BYTES = 100;
    private static final long NEWEST_MS = 1_700_000_000_000L;
    private static final int COUNTER_BITS = 16;
    private static final long ONE_MS = 1L << COUNTER_BITS;
    private static final int MAX_AGE_MS = 1 << 20;
    private static final int WRITERS = 8;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    /** How many replicas answered. */
    @Param({"3", "5", "7"})
    public int replies;

    private final ReplicaReply stored = new FixedReply(ReplicaReply.STORED, 0, 0, ByteBuffer.allocate(0));
    private final Held candidate = new Held();
    private final OperationState operation = new OperationState();
    private final Outcome outcome = new Outcome();
    private ReplicaReply[][] conflicting;
    private ReplicaReply[][] agreeing;
    private ReplicaReply[][] oneStale;
    private ReplicaReply[][] oneTied;
    private ReplicaReply[][] oneTiedWithoutWriters;
    private ReplicaReply[][] oneNewer;
    private int next;

    /** Makes the replies. */
    @Setup
    public void makeReplies() {
        final SplittableRandom random = new SplittableRandom(1);
        conflicting = new ReplicaReply[SETS][replies];
        agreeing = new ReplicaReply[SETS][replies];
        for (int set = 0; set < SETS; set++) {
            final int surelyNewest = random.nextInt(replies);
            final long newest = (NEWEST_MS + random.nextInt(MAX_AGE_MS)) << COUNTER_BITS;
            final long writer = random.nextInt(WRITERS);
            for (int i = 0; i < replies; i++) {
                final boolean isNewest = i == surelyNewest || random.nextBoolean();
                final long age = isNewest ? 0 : (1L + random.nextInt(MAX_AGE_MS)) << COUNTER_BITS;
                conflicting[set][i] =
                        new FixedReply(ReplicaReply.VALUE, newest - age, writer, ByteBuffer.allocate(VALUE_BYTES));
                agreeing[set][i] = new FixedReply(ReplicaReply.VALUE, newest, writer, ByteBuffer.allocate(VALUE_BYTES));
            }
        }
        oneStale = withOneOther(random, replies, usual -> valueOf(usual.timestamp() - ONE_MS, usual.writerId()));
        oneTied = withOneOther(random, replies, usual -> valueOf(usual.timestamp(), usual.writerId() + 1));
        oneTiedWithoutWriters = withOneOther(random, replies, usual -> valueOf(usual.timestamp(), usual.writerId()));
        oneNewer =
                withOneOther(random, replies / 2 + 1, usual -> valueOf(usual.timestamp() + ONE_MS, usual.writerId()));
    }

    /** Copies the sets that agree, and replaces one of the first replies of each. */
    private ReplicaReply[][] withOneOther(
            final SplittableRandom random, final int among, final UnaryOperator<ReplicaReply> other) {
        final ReplicaReply[][] sets = new ReplicaReply[SETS][];
        for (int set = 0; set < SETS; set++) {
            sets[set] = agreeing[set].clone();
            sets[set][random.nextInt(among)] = other.apply(agreeing[set][0]);
        }
        return sets;
    }

    /** Its value differs from that of the other replies in its last byte. */
    private static ReplicaReply valueOf(final long timestamp, final long writerId) {
        return new FixedReply(
                ReplicaReply.VALUE,
                timestamp,
                writerId,
                ByteBuffer.allocate(VALUE_BYTES).put(VALUE_BYTES - 1, (byte) 1));
    }

    /** Only the comparison of versions, as bare numbers. */
    @Benchmark
    public int newest() {
        return newest(conflicting[RandomOrder.at(next++) & (SETS - 1)]);
    }

    /** A get whose replicas agree. */
    @Benchmark
    public long wholeGet() {
        return get(agreeing, true);
    }

    /** A get of which any one replica is stale. If that is among the first to answer, it gets a write-back, but the other replies decide. */
    @Benchmark
    public long getWithStaleReplica() {
        return get(oneStale, true);
    }

    /** A get of which any one replica has another write with the same timestamp, so that the writer id decides. */
    @Benchmark
    public long getWithTie() {
        return get(oneTied, true);
    }

    /** The same on servers that keep no writer ids, so that values are compared. */
    @Benchmark
    public long getWithTieWithoutWriterIds() {
        return get(oneTiedWithoutWriters, false);
    }

    /** A get that finds a version which only one replica has, and must write it back before it returns. */
    @Benchmark
    public long getWithWriteBack() {
        return get(oneNewer, true);
    }

    private long get(final ReplicaReply[][] sets, final boolean knowsWriterIds) {
        final ReplicaReply[] set = sets[RandomOrder.at(next++) & (SETS - 1)];
        final int majority = set.length / 2 + 1;
        outcome.clear();
        operation.reset(set.length, majority, majority, false, next);
        operation.limits(TIMEOUT_NS, TIMEOUT_NS, 1, 1, 1, 1);
        for (int i = 0; i < set.length; i++) {
            operation.replica(i, i, knowsWriterIds, false, false);
        }
        operation.nowNs(0);
        GetMachine.INSTANCE.begin(operation, outcome);
        // The first sends are the reads, and all others are write-backs.
        for (int send = 0; send < outcome.sends; send++) {
            outcome.answeredSend = send;
            final int replica = outcome.replicas[send];
            final ReplicaReply reply = send < set.length ? set[replica] : stored;
            GetMachine.INSTANCE.onReply(operation, replica, outcome.attempts[send], reply, outcome);
        }
        if (outcome.decision != Decision.OK || !operation.isRetired()) {
            throw new IllegalStateException("decision=" + outcome.decision + ", retired=" + operation.isRetired());
        }
        return operation.candidate().timestamp();
    }

    /** The usual way: a list of records, sorted. */
    @Benchmark
    public int baselineSort() {
        return SortedReplies.newest(conflicting[RandomOrder.at(next++) & (SETS - 1)]);
    }

    /** A loop over the bare versions, for replies that all have one. */
    @Benchmark
    public int baselineLoop() {
        return newestVersion(conflicting[RandomOrder.at(next++) & (SETS - 1)]);
    }

    static int newestVersion(final ReplicaReply[] set) {
        int newest = 0;
        for (int i = 1; i < set.length; i++) {
            if (Versions.compare(set[i].timestamp(), set[i].writerId(), set[newest].timestamp(), set[newest].writerId())
                    > 0) {
                newest = i;
            }
        }
        return newest;
    }

    int newest(final ReplicaReply[] set) {
        candidate.clear();
        int newest = 0;
        for (int i = 0; i < set.length; i++) {
            final ReplicaReply reply = set[i];
            if (candidate.compareTo(reply.result(), reply.timestamp(), reply.writerId(), false) < 0) {
                candidate.set(reply.result(), reply.timestamp(), reply.writerId());
                newest = i;
            }
        }
        return newest;
    }

    /** How many write-backs the last get has sent. */
    int writeBacks() {
        return outcome.sends - replies;
    }

    /** Whether the answer to a write-back has decided the last get. */
    boolean wasDecidedByWriteBack() {
        return outcome.decidingSend >= replies;
    }

    ReplicaReply[] conflicting(final int set) {
        return conflicting[set & (SETS - 1)];
    }

    /** Keeps what the machine wants done, and does nothing. */
    private static final class Outcome implements Effects {

        private final int[] replicas = new int[2 * OperationLimits.MAX_REPLICAS];
        private final int[] attempts = new int[replicas.length];
        private int sends;
        private int answeredSend;
        private int decidingSend;
        private int decision;

        void clear() {
            sends = 0;
            decision = Decision.NONE;
        }

        @Override
        public void send(final int replica, final int attempt, final byte kind, final long deadlineNs) {
            replicas[sends] = replica;
            attempts[sends++] = attempt;
        }

        @Override
        public void wakeAt(final long atNs) {
            // Time stands still here.
        }

        @Override
        public boolean stamp(final long aboveTimestamp, final long nodeWallMs) {
            throw new IllegalStateException("a get asks for no version");
        }

        @Override
        public void decide(final int newDecision) {
            decision = newDecision;
            decidingSend = answeredSend;
        }

        @Override
        public void retire() {
            // The state says so itself.
        }
    }
}
