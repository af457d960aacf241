package io.quorate.load.internal.check;

import io.quorate.load.internal.workload.ValueStamp;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The known writes to all keys, and the rule for judging reads.
 *
 * <p>A read is compared with the newest write known to be in effect when it started. It is wrong only if it returns a write that was
 * acknowledged before that newest one started: the two do not overlap, so the returned one is older in every order that agrees with real
 * time.
 *
 * <p><b>Threads.</b> Thread-safe, lock-free. <b>Units.</b> {@link Instants}. <b>Allocation.</b> None after creation, but see {@link Deletes}.
 */
final class Register {

    /** Stands for the newest write of a key that was written only before the load. */
    private static final long PRELOADED = NewestWrites.pack(1, NewestWrites.ACKNOWLEDGED);

    private final CheckSettings settings;
    private final OperationRing ring;
    private final NewestWrites newest;
    private final Deletes deletes;
    private final NewestVersions versions;
    private final LongAdder tooShort = new LongAdder();
    private final LongAdder foreign = new LongAdder();
    private final LongAdder overruns = new LongAdder();
    private final LongAdder hidden = new LongAdder();
    private final LongAdder overtaken = new LongAdder();
    private final LongAdder excused = new LongAdder();
    private final LongAdder otherLoadReads = new LongAdder();
    private volatile @Nullable EarlierWrites earlier;
    private volatile int otherRun;
    private volatile BooleanSupplier isTargetSteady = () -> false;
    private volatile @Nullable Expiries expiries;
    private volatile @Nullable RivalWrites rivals;
    private volatile long longestLifeMs;
    private volatile int preloadedRun;
    private volatile int preloadedKeys;
    private volatile long preloadedBy;

    Register(final CheckSettings settings) {
        this.settings = settings;
        this.preloadedRun = settings.run();
        this.ring = new OperationRing(settings.ringEntries());
        this.newest = new NewestWrites(settings.mode().knowsOrder() ? settings.keyCount() : 0);
        this.versions = new NewestVersions(settings.mode().knowsOrder() ? settings.keyCount() : 0);
        this.deletes = new Deletes(settings.mode().knowsOrder() ? settings.keyCount() : 0);
    }

    CheckSettings settings() {
        return settings;
    }

    OperationRing ring() {
        return ring;
    }

    NewestWrites newest() {
        return newest;
    }

    Deletes deletes() {
        return deletes;
    }

    NewestVersions versions() {
        return versions;
    }

    long hiddenWrites() {
        return hidden.sum();
    }

    long overtaken() {
        return overtaken.sum();
    }

    /** A write was acknowledged but lost to another writer's version: the key is not expected to have it. */
    void hidden() {
        hidden.increment();
    }

    /** After the write has been put in effect, see {@link #isOvertaken}. */
    void acknowledgeVersion(final Reading reading, final int key) {
        if (reading.timestamp() != 0) {
            versions.acknowledged(key, reading.timestamp(), reading.writerId());
        }
    }

    /**
     * Whether an apparent violation is due to other writers with newer versions. If a write of this run was acknowledged after the read
     * started, it may have been the newer one; the read then passes.
     */
    private boolean isOvertaken(final ViolationKind kind, final Reading reading, final int key, final long against) {
        if (!versions.isForeign(reading.timestamp(), reading.writerId())) {
            return false;
        }
        final long own = versions.own(key, isPreloaded(key));
        if (own == 0 && kind != ViolationKind.PHANTOM) {
            // A key that another run has loaded should still be there, whole and in its place, whoever wrote to it
            // since.
            return false;
        }
        return Long.compareUnsigned(reading.timestamp(), own) > 0 || newest(key) != against;
    }

    private @Nullable ViolationKind unlessOvertaken(
            final @Nullable ViolationKind kind, final Reading reading, final int key, final long against) {
        if (kind == null || !isOvertaken(kind, reading, key, against)) {
            return kind;
        }
        overtaken.increment();
        versions.found(reading.timestamp());
        return null;
    }

    int preloadedRun() {
        return preloadedRun;
    }

    int preloadedKeys() {
        return preloadedKeys;
    }

    long preloadedBy() {
        return preloadedBy;
    }

    long tooShort() {
        return tooShort.sum();
    }

    long foreign() {
        return foreign.sum();
    }

    long overruns() {
        return overruns.sum();
    }

    /** The keys below a number have their first values, all of them acknowledged; a run wrote those, and perhaps those of further keys. */
    void preloaded(final int run, final int keys, final long time) {
        preloadedRun = run;
        preloadedBy = time;
        preloadedKeys = keys;
    }

    /** Some puts will have a TTL; before the first put. A value that may be evicted is like one that expires at once. */
    void valuesExpire(final boolean mayBeEvicted) {
        if (settings.mode().knowsOrder()) {
            longestLifeMs = mayBeEvicted ? 1 : Long.MAX_VALUE;
            expiries = new Expiries(settings.keyCount());
        }
    }

    /** {@link CheckMode#ATOMIC} demands the order of real time, whatever the versions say. */
    void clientsShareKeys() {
        if (settings.mode() == CheckMode.REGULAR) {
            rivals = new RivalWrites(settings.keyCount());
        }
    }

    /** Notes a write's version. Returns whether it is behind another of this run, so that it makes no value stale. */
    boolean fallsBehind(final int key, final long timestamp) {
        final RivalWrites known = rivals;
        return known != null
                && timestamp != 0
                && (!known.takesLead(key, timestamp)
                        || (isPreloaded(key) && Long.compareUnsigned(timestamp, versions.preloaded()) <= 0));
    }

    /** Whether expiry explains that a read has found nothing. */
    boolean mayHaveExpired(final int key, final long against, final long ended) {
        final Expiries known = expiries;
        final boolean isExplained = known != null && known.explains(key, NewestWrites.began(against), ended);
        if (isExplained) {
            excuse(against);
        }
        return isExplained;
    }

    /** Counts a read that has found nothing and passes, if a loss would have looked the same. */
    void excuse(final long against) {
        if (against != NewestWrites.NONE && NewestWrites.how(against) != NewestWrites.DELETED) {
            excused.increment();
        }
    }

    long excused() {
        return excused.sum();
    }

    /** Whether neither this run wrote a value nor the one that loaded its keys. */
    boolean isOfAnotherRun(final Reading reading) {
        return reading.stamp().run() != settings.run() && reading.stamp().run() != preloadedRun;
    }

    /** The deletes of a key, to be saved. Nobody knows when they are read, so an expiry is a delete that may come at any time. */
    long savedDeletes(final int key) {
        final Expiries known = expiries;
        return known != null && known.mayExpire(key) ? Deletes.ONE_PENDING : deletes.raw(key);
    }

    void beginPut(final long number, final int key, final long ttlMs, final long time) {
        ring.begin(number, OperationRing.PENDING, time);
        final Expiries known = expiries;
        if (known != null) {
            known.begin(key, Math.min(ttlMs, longestLifeMs), time);
        }
    }

    void acknowledgePut(final long number, final int key, final long began, final long time, final boolean isBehind) {
        // The order matters: a thread that sees the write as acknowledged must also see it as in effect.
        if (!isBehind) {
            raise(key, began, NewestWrites.ACKNOWLEDGED);
        }
        ring.acknowledge(number, time);
        final Expiries known = expiries;
        if (known != null) {
            known.acknowledge(key);
        }
    }

    void beginDelete(final long number, final int key, final long time) {
        ring.begin(number, OperationRing.VALUELESS, time);
        if (settings.mode().knowsOrder()) {
            deletes.begin(key);
        }
    }

    void acknowledgeDelete(final int key, final long began, final long time, final boolean isBehind) {
        if (settings.mode().knowsOrder()) {
            deletes.acknowledge(key, time);
        }
        if (!isBehind) {
            raise(key, began, NewestWrites.DELETED);
        }
    }

    void withdrawDelete(final int key) {
        if (settings.mode().knowsOrder()) {
            deletes.withdraw(key);
        }
    }

    /** A read is about to be sent; returns what to compare it with. */
    long beginGet(final long number, final int key, final long time) {
        ring.begin(number, OperationRing.VALUELESS, time);
        return newest(key);
    }

    /** The newest write of a key that is known to be in effect now. */
    long newest(final int key) {
        if (!settings.mode().knowsOrder()) {
            return NewestWrites.NONE;
        }
        return Math.max(newest.get(key), isPreloaded(key) ? PRELOADED : NewestWrites.NONE);
    }

    /** Judges a read that has found a value; null if there is nothing wrong. */
    @Nullable
    ViolationKind judgeValue(final Reading reading, final int key, final long against) {
        final ViolationKind kind = unlessOvertaken(judgeContent(reading, key, against), reading, key, against);
        if (kind == null) {
            return null;
        }
        if (!isOfAnotherLoad(reading)) {
            suspectTarget();
            return kind;
        }
        otherRun = reading.stamp().run();
        otherLoadReads.increment();
        return null;
    }

    /** Where a target has versions, those tell for certain. */
    private boolean isOfAnotherLoad(final Reading reading) {
        final EarlierWrites known = earlier;
        return known != null
                && isTargetSteady.getAsBoolean()
                && settings.promised()
                && reading.timestamp() == 0
                && reading.isStamped()
                && isOfAnotherRun(reading)
                && !known.mayInclude(reading.stamp());
    }

    void followsAfter(final @Nullable EarlierWrites writes, final BooleanSupplier isSteady) {
        earlier = writes;
        isTargetSteady = isSteady;
    }

    /** A target that goes back to a snapshot also shows values that the sample did not have. From here on, no other load takes the blame. */
    void suspectTarget() {
        isTargetSteady = () -> false;
    }

    long otherLoadReads() {
        return otherLoadReads.sum();
    }

    int otherRun() {
        return otherRun;
    }

    private @Nullable ViolationKind judgeContent(final Reading reading, final int key, final long against) {
        reading.acknowledged(Instants.NEVER);
        if (!reading.isStamped()) {
            return judgeUnstamped(reading, key, against);
        }
        final long number = reading.stamp().writeId();
        final int run = reading.stamp().run();
        final boolean isFirst = number == -1L - key && run == preloadedRun;
        if (!isPreloaded(key) && (run != settings.run() || isFirst)) {
            return judgeForeign(reading, isFirst, against);
        }
        if (isOfAnotherRun(reading)) {
            // A replica that lags may not have the first values yet.
            return settings.promised() ? ViolationKind.PHANTOM : judgeForeign(reading, false, against);
        }
        if (reading.stamp().keyIndex() != key) {
            return ViolationKind.MISPLACED;
        }
        if (isFirst) {
            return judgeOrder(reading, preloadedBy, against);
        }
        return number < 0 || run != settings.run() ? ViolationKind.PHANTOM : judgeWrite(reading, number, key, against);
    }

    /** Judges a read that has found nothing, by the deletes alone; null if there is nothing wrong. */
    @Nullable
    ViolationKind judgeAbsence(final Reading reading, final int key, final long against) {
        if (!settings.mode().knowsOrder()) {
            return null;
        }
        final ViolationKind kind = judgeOrder(reading, deletes.latestAcknowledgement(key), against);
        if (kind != null && otherLoadReads.sum() > 0 && isTargetSteady.getAsBoolean()) {
            // That load may have deleted the key, or given it a TTL.
            otherLoadReads.increment();
            return null;
        }
        return unlessOvertaken(
                kind == null || kind == ViolationKind.INVERSION ? kind : ViolationKind.LOST, reading, key, against);
    }

    private @Nullable ViolationKind judgeUnstamped(final Reading reading, final int key, final long against) {
        if (reading.isTooShort() && settings.minValueBytes() < ValueStamp.BYTES) {
            tooShort.increment();
            return null;
        }
        final boolean canBeOld = settings.promised()
                ? against == NewestWrites.NONE && !isPreloaded(key)
                : !isPreloaded(key) || !isOwn(reading);
        if (canBeOld) {
            foreign(reading);
            return null;
        }
        return ViolationKind.CORRUPT;
    }

    /** Whether the version or the first bytes show that a value without a valid stamp is one of this load. */
    private boolean isOwn(final Reading reading) {
        return (reading.writerId() != 0 && versions.isOwnWriter(reading.writerId()))
                || reading.isDamagedValueOf(settings.run())
                || reading.isDamagedValueOf(preloadedRun);
    }

    private void foreign(final Reading reading) {
        foreign.increment();
        versions.found(reading.timestamp());
    }

    /** Values from before the load count as the oldest. */
    private @Nullable ViolationKind judgeForeign(final Reading reading, final boolean isKnown, final long against) {
        if (against == NewestWrites.NONE) {
            if (!isKnown) {
                foreign(reading);
            }
            return null;
        }
        return judgeOrder(reading, Instants.NONE, against);
    }

    private @Nullable ViolationKind judgeWrite(
            final Reading reading, final long number, final int key, final long against) {
        final long entry = ring.find(number);
        if (entry == OperationRing.NO_WRITE) {
            return ViolationKind.PHANTOM;
        }
        if (entry == OperationRing.GONE) {
            overruns.increment();
            return judgeOrder(reading, ring.latestAcknowledgement(number), against);
        }
        if (OperationRing.state(entry) == OperationRing.ACKNOWLEDGED) {
            return judgeOrder(reading, OperationRing.time(entry), against);
        }
        if (settings.mode() == CheckMode.ATOMIC) {
            raise(key, OperationRing.time(entry), NewestWrites.READ);
        }
        return null;
    }

    private @Nullable ViolationKind judgeOrder(final Reading reading, final long acknowledged, final long against) {
        reading.acknowledged(acknowledged);
        if (acknowledged >= NewestWrites.began(against)) {
            return null;
        }
        return switch (NewestWrites.how(against)) {
            case NewestWrites.DELETED -> ViolationKind.RESURRECTED;
            case NewestWrites.ACKNOWLEDGED -> ViolationKind.STALE;
            default -> ViolationKind.INVERSION;
        };
    }

    private boolean isPreloaded(final int key) {
        return key < preloadedKeys;
    }

    private void raise(final int key, final long began, final int how) {
        if (settings.mode().knowsOrder()) {
            newest.raise(key, began, how);
        }
    }
}
