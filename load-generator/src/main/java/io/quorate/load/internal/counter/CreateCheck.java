package io.quorate.load.internal.counter;

import io.quorate.load.internal.check.Gap;
import io.quorate.load.internal.counter.CounterViolation.Kind;
import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Outcome;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Gives each create its key, and finds a key that has not exactly one winner.
 *
 * <p>Without a rival, every create wins. So two of twenty repeat a key, as retried requests do: one that of the create just before it,
 * with which it may race, and one an old key, which the target may have lost since. No key has more than two tries, and none is deleted.
 * So the rules need no times.
 */
public final class CreateCheck implements DocumentCheck {

    /** Its name in {@code run.json}. */
    public static final String NAME = "creates";

    /** Its member for the number of keys that creates have used. */
    public static final String KEYS = "keys";

    /** A closed loop creates without a limit, so only the latest keys are followed, with a byte each. */
    private static final int FOLLOWED_KEYS = 1 << 24;

    private static final int GROUP_TRIES = 20;
    private static final int GROUP_KEYS = GROUP_TRIES - 2;

    // What is known of a key. The bit of the second try is the next higher one.
    private static final int SENT = 1;
    private static final int WON = 1 << 2;
    private static final int LOST = 1 << 4;
    private static final int BOTH = 0b11;

    private final Workload workload;
    private final CounterFindings findings;

    /** By the key's number, modulo the length. That is the index of the key, also in its stamp. */
    private final byte[] states;

    private long tries;
    private long keys;
    private long won;
    private long refused;
    private long unsent;

    /** Creates the check of a run that has created nothing yet. */
    public CreateCheck(final Workload workload, final Consumer<CounterViolation> sink) {
        this(workload, sink, FOLLOWED_KEYS);
    }

    CreateCheck(final Workload workload, final Consumer<CounterViolation> sink, final int followedKeys) {
        this.workload = workload;
        this.states = new byte[followedKeys];
        this.findings = new CounterFindings(this::keyOf, sink, System.nanoTime());
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CounterFindings findings() {
        return findings;
    }

    @Override
    public OperationCheck beside(final OperationCheck others) {
        return new MixedCheck(EnumSet.of(OperationType.CREATE), this, others);
    }

    /** Returns twice the number of the key, plus 1 for its second try. */
    @Override
    public long begin(final PlannedOperation operation, final long nowNs) {
        final long token = nextTry();
        workload.nameCreated(token / 2, operation);
        workload.documents().stamp(operation, indexOf(token / 2), revisionOf((int) (token % 2)));
        return token;
    }

    private synchronized long nextTry() {
        final long group = tries / GROUP_TRIES;
        final long place = tries++ % GROUP_TRIES;
        if (place < GROUP_KEYS) {
            states[indexOf(keys)] = SENT;
            return 2 * keys++;
        }
        // Each group has two old keys, which two later groups take. Neither is its last, which has had its rival.
        final long key = place == GROUP_KEYS ? keys - 1 : group / 2 * GROUP_KEYS + group % 2;
        if (isFollowed(key)) {
            states[indexOf(key)] |= (byte) (SENT << 1);
        }
        return 2 * key + 1;
    }

    /** In a created document, the revision tells which try has written it. */
    private static long revisionOf(final int tryNumber) {
        return tryNumber + 1L;
    }

    private int indexOf(final long key) {
        return (int) (key % states.length);
    }

    private boolean isFollowed(final long key) {
        return keys - key <= states.length;
    }

    private int triesThat(final int bit, final int index) {
        return states[index] / bit & BOTH;
    }

    @Override
    public synchronized void onCreate(
            final PlannedOperation operation, final long token, final boolean isWinner, final long nowNs) {
        won += isWinner ? 1 : 0;
        refused += isWinner ? 0 : 1;
        if (!isFollowed(token / 2)) {
            return;
        }
        final int index = indexOf(token / 2);
        states[index] |= (byte) ((isWinner ? WON : LOST) << (int) (token % 2));
        if (triesThat(WON, index) == BOTH) {
            findings.markUndone(index);
            findings.add(Kind.TWO_WINNERS, index, 0, "another create of it has won too", nowNs);
        } else if (triesThat(LOST, index) == triesThat(SENT, index)) {
            findings.add(Kind.NO_WINNER, index, 0, "the key was new, and no other create can have won it", nowNs);
        }
    }

    @Override
    public void onEnd(final PlannedOperation operation, final long token, final Outcome outcome, final long nowNs) {
        if (outcome == Outcome.NOT_SENT || outcome == Outcome.REFUSED) {
            synchronized (this) {
                unsent++;
            }
        }
    }

    @Override
    public synchronized int keyCount() {
        return (int) Math.min(keys, states.length);
    }

    @Override
    public synchronized byte[] keyOf(final int index) {
        final long latest = keys - 1 - Math.floorMod(keys - 1 - index, states.length);
        return workload.createdKey(workload.runNumber(), latest);
    }

    /** A key with two winners has been reported. */
    @Override
    public synchronized boolean isWritten(final int index) {
        return Integer.bitCount(triesThat(WON, index)) == 1;
    }

    @Override
    public void onReadBack(final int index, final ByteBuffer source, final int offset, final int length) {
        final long found = workload.documents().revisionOf(index, source, offset, length);
        synchronized (this) {
            if (found != revisionOf(Integer.numberOfTrailingZeros(triesThat(WON, index)))) {
                findings.markUndone(index);
                findings.add(
                        Kind.LOST,
                        index,
                        0,
                        length == 0 ? "it had no value, although a create had won" : "its value was not the winner's",
                        System.nanoTime());
            }
        }
    }

    @Override
    public synchronized Map<String, Long> finish() {
        final Map<String, Long> counts = new LinkedHashMap<>();
        counts.put(KEYS, keys);
        counts.put("won", won);
        counts.put("refused", refused);
        counts.put("inDoubt", tries - won - refused - unsent);
        return counts;
    }

    @Override
    public synchronized List<Gap> gaps() {
        if (tries < GROUP_TRIES - 1) {
            return List.of(new Gap("second winners of creates", "too few creates for one to repeat a key"));
        }
        return keys <= states.length
                ? List.of()
                : List.of(new Gap("old created keys", "the check follows only the latest", keys - states.length));
    }
}
