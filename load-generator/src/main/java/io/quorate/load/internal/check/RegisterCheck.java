package io.quorate.load.internal.check;

import io.quorate.load.internal.engine.OperationCheck;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.PlannedOperation;
import io.quorate.target.Outcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Checks each read of a load against the writes of that load, in constant time. Every key is a register.
 *
 * <p>The check remembers, for each key, when the newest write in effect started. A write is in effect once it was acknowledged or, with
 * {@link CheckMode#ATOMIC}, returned by a read. It also remembers when the latest operations were acknowledged. A read notes the newest
 * write before it is sent. Its result is wrong if, and only if, that value had been acknowledged before the newest write started. Failed
 * and unfinished writes may take effect at any time, so they never make a read wrong. A read that finds nothing is judged by the most
 * favourable delete. Values from before the load that neither {@link #preloaded} nor {@link #loaded} covers count as the oldest: they pass
 * until the load's first write to that key is acknowledged.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Units.</b> Nanoseconds of one monotonic clock.
 *
 * <p><b>Allocation.</b> None per operation, except for violations. Each thread that completes operations allocates once, and so does the
 * first delete.
 *
 * <p><b>Guarantee.</b> No false alarms: a correct cluster never causes a violation, whatever overlaps, fails, is retried or arrives late.
 * If others write to the same keys, or wrote with a clock that is ahead, this needs a target that reports versions. Newer versions by other
 * writers, and writes that lost to them, are then counted but are not violations. The check can miss violations: it does not distinguish
 * deletes, a read that finds nothing proves nothing for later reads, and old writes that left the ring have only an upper bound for their
 * end. After 39 hours it detects no order violations.
 *
 * <p>After Lamport: On interprocess communication, Distributed Computing 1 (1986), for regular and atomic registers.
 */
public final class RegisterCheck implements OperationCheck {

    /** File name in a run folder for {@link #save}. */
    public static final String FILE = "register.bin";

    /** What {@link #valuesExpire} needs of the heap for each key. */
    public static final int EXPIRY_BYTES_PER_KEY = Expiries.BYTES_PER_KEY;

    private final Instants instants;
    private final Register register;
    private final Findings findings;
    private final ThreadLocal<Reading> readings = ThreadLocal.withInitial(Reading::new);
    private final LongAdder unfollowed = new LongAdder();
    private volatile long longestLifeNs = Long.MAX_VALUE;

    /**
     * Creates a check of a load that has not begun; of {@link CheckMode#OFF} use {@link OperationCheck#NONE} instead.
     *
     * @param sink told of the first thousand violations
     * @param nowNs time now: nothing happens earlier
     */
    public RegisterCheck(final CheckSettings settings, final ViolationSink sink, final long nowNs) {
        if (settings.mode() == CheckMode.OFF) {
            throw new IllegalArgumentException("mode=off checks nothing: use OperationCheck.NONE");
        }
        this.instants = new Instants(nowNs);
        this.register = new Register(settings);
        this.findings = new Findings(register, sink);
    }

    /**
     * The first keys have been given their first values by this run, with write id −1−key, and all of that was acknowledged. Before the load.
     *
     * @param keys how many, from the first on
     */
    public void preloaded(final int keys, final long nowNs) {
        loaded(register.settings().run(), keys, nowNs);
    }

    /**
     * Like {@link #preloaded(int, long)}, for a target with versions, which distinguish other writers from faults of the cluster.
     *
     * @param keys how many, from the first on
     * @param lowestTimestamp the lowest timestamp of their versions
     */
    public void preloaded(final int keys, final long lowestTimestamp, final long writerId, final long nowNs) {
        register.versions().preloaded(lowestTimestamp, writerId);
        preloaded(keys, nowNs);
    }

    /**
     * Like {@link #preloaded(int, long)}, but another run wrote the first values, and nobody has changed them since.
     *
     * @param run number of that run; its first values are recognised on further keys too, where they may have been overwritten or removed since
     * @param keys how many keys are known to have them, from the first on
     */
    public void loaded(final int run, final int keys, final long nowNs) {
        if (keys < 0 || keys > register.settings().keyCount()) {
            throw new IllegalArgumentException("keys=" + keys + " must be 0 to keyCount="
                    + register.settings().keyCount());
        }
        register.preloaded(run, keys, instants.of(nowNs));
    }

    /**
     * Some puts will have a TTL. A read may then find nothing once a value can have expired. Before the load.
     *
     * @param mayBeEvicted whether the target may also delete such values before their time
     */
    public void valuesExpire(final boolean mayBeEvicted) {
        register.valuesExpire(mayBeEvicted);
    }

    /** Several clients write, so that versions may disagree with real time: see {@link RivalWrites}. Before the load. */
    public void clientsShareKeys() {
        register.clientsShareKeys();
    }

    /**
     * Sets the time from which violations are dated; the default is the creation of this check.
     *
     * @param nowNs when the load begins
     */
    public void loadBegins(final long nowNs) {
        findings.loadBegan(instants.of(nowNs));
    }

    @Override
    public long begin(final PlannedOperation operation, final long nowNs) {
        final long number = operation.index();
        final long time = instants.of(nowNs);
        if (number < 0 || !follows(operation)) {
            unfollowed.add(operation.keyIndex() >= register.settings().keyCount() ? 1 : 0);
            return 0;
        }
        switch (operation.action()) {
            case GET -> {
                return register.beginGet(number, operation.keyIndex(), time);
            }
            case PUT -> register.beginPut(number, operation.keyIndex(), operation.ttlMs(), time);
            case DELETE -> register.beginDelete(number, operation.keyIndex(), time);
            case RMW, MGET, CAS, INCREMENT, LOCK, LIMIT, UPDATE, CREATE ->
                throw new IllegalStateException("a step is a get, a put or a delete");
        }
        return time;
    }

    @Override
    public void onValue(
            final PlannedOperation operation,
            final long token,
            final ByteBuffer source,
            final int offset,
            final int length) {
        // Only keep the value: onEnd follows on this thread, and has the end time that is needed to judge it.
        if (follows(operation)) {
            readings.get().take(operation, source, offset, length);
        }
    }

    @Override
    public void onVersion(
            final PlannedOperation operation, final long timestamp, final long writerId, final boolean isHidden) {
        // Only keep the version: onEnd follows on this thread.
        final Reading reading = readings.get();
        reading.version(timestamp, writerId, isHidden);
        final boolean isWrite = operation.action() == OperationType.PUT || operation.action() == OperationType.DELETE;
        if (isWrite && !isHidden && follows(operation) && register.fallsBehind(operation.keyIndex(), timestamp)) {
            reading.markBehind();
        }
    }

    @Override
    public void onEnd(final PlannedOperation operation, final long token, final Outcome outcome, final long nowNs) {
        if (!outcome.isSuccess()) {
            register.suspectTarget();
            if (outcome == Outcome.NOT_SENT
                    && operation.action() == OperationType.DELETE
                    && operation.index() >= 0
                    && follows(operation)) {
                register.withdrawDelete(operation.keyIndex());
            }
            return;
        }
        if (operation.index() < 0) {
            return;
        }
        final Reading reading = readings.get();
        if (!follows(operation)) {
            reading.version(0, 0, false);
            return;
        }
        if (operation.action() == OperationType.GET) {
            endGet(operation, token, outcome == Outcome.ABSENT, nowNs);
        } else if (reading.isHidden()) {
            register.hidden();
        } else if (operation.action() == OperationType.PUT) {
            register.acknowledgePut(
                    operation.index(), operation.keyIndex(), token, instants.of(nowNs), reading.isBehind());
            register.acknowledgeVersion(reading, operation.keyIndex());
        } else {
            register.acknowledgeDelete(operation.keyIndex(), token, instants.of(nowNs), reading.isBehind());
            register.acknowledgeVersion(reading, operation.keyIndex());
        }
        reading.version(0, 0, false);
    }

    /** {@return how many requests were on keys beyond its settings} */
    public long unfollowed() {
        return unfollowed.sum();
    }

    /** A search may insert more keys than there is memory for. */
    private boolean follows(final PlannedOperation operation) {
        return operation.isChecked()
                && operation.keyIndex() < register.settings().keyCount();
    }

    /** Every put of the load has this TTL, so none of their values may be read long after it. Before the load. */
    public void allPutsExpireAfter(final long ttlMs) {
        if (register.settings().promised() && register.settings().mode().knowsOrder()) {
            longestLifeNs = Lifetimes.longestNs(ttlMs);
        }
    }

    /** From the acknowledgement to the read's start, so that neither a repeated set nor a pause of the generator can mislead. */
    private boolean isUnexpired(final Reading reading, final PlannedOperation get) {
        if (longestLifeNs == Long.MAX_VALUE
                || !reading.isStamped()
                || reading.stamp().run() != register.settings().run()
                || reading.stamp().writeId() < 0) {
            return false;
        }
        final long began = register.ring().began(get.index());
        return began != Instants.NEVER && began - reading.acknowledged() > longestLifeNs;
    }

    private void endGet(
            final PlannedOperation operation, final long against, final boolean isAbsent, final long nowNs) {
        final Reading reading = readings.get();
        if (!reading.isOf(operation) && !isAbsent) {
            // A target without values of its own.
            return;
        }
        final int key = operation.keyIndex();
        final ViolationKind kind;
        if (!isAbsent) {
            final ViolationKind found = register.judgeValue(reading, key, against);
            kind = found == null && isUnexpired(reading, operation) ? ViolationKind.UNEXPIRED : found;
        } else if (register.mayHaveExpired(key, against, instants.of(nowNs))) {
            kind = null;
        } else {
            kind = register.judgeAbsence(reading, key, against);
        }
        findings.judged(
                kind,
                reading,
                isAbsent,
                operation.index(),
                key,
                operation.key(),
                against,
                register.ring().began(operation.index()),
                instants.of(nowNs));
    }

    /** {@return the counts so far} */
    public CheckSummary summary() {
        return findings.summary();
    }

    /** {@return the first violations found, at most a thousand, with their evidence} */
    public List<Violation> violations() {
        return findings.violations();
    }

    /** {@return the acknowledged writes that reads have found undone; none unless the cluster promises the newest} */
    public LostWrites lostWrites() {
        return findings.lostWrites();
    }

    /**
     * Judges reads after the load, without a file. They count as reads of this check.
     *
     * @param lastKey as for {@link #save}
     * @param clock that of the load, which tells whether a value can have expired
     */
    public ReadBack readBack(final byte[] lastKey, final NanoClock clock) {
        return new ReadBack(register, findings, lastKey, () -> instants.of(clock.nanoTime()));
    }

    /**
     * Saves the data to check every key's value later, see {@link ReadBack}. Call it after the load.
     *
     * @param file overwritten, whole or not at all
     * @param lastKey the key of the highest index, by which a reader sees that it knows how keys are made
     * @throws IOException if it cannot be written
     */
    public void save(final Path file, final byte[] lastKey) throws IOException {
        RegisterFile.write(file, register, findings.loadBegan(), lastKey);
    }

    /** Lets it tell another load's writes from a loss, while the target shows no sign of a failover. Otherwise, each value of another run is a violation. */
    public void followsAfter(final @Nullable EarlierWrites writes, final BooleanSupplier isSteady) {
        register.followsAfter(writes, isSteady);
    }
}
