package io.quorate.load.internal.cli.session;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.load.internal.check.EarlierWrites;
import io.quorate.load.internal.cli.session.ForeignValues.Obstacle;
import io.quorate.load.internal.workload.ChangedKeys;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.ValueOrigin;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a load from changing values that no load has written.
 *
 * <p><b>Threads.</b> One, before the first write. <b>Errors.</b> {@link CommandFailure} if the load must not start.
 */
public final class WriteGuard {
    private static final String FIX =
            ": use another --key-prefix or a target without such data, or add --overwrite if it may be destroyed";
    private static final int FIRST_KEYS = 100;
    private static final int SPREAD_KEYS = 1_000;

    private final Target target;
    private final long timeoutNs;
    private final BooleanSupplier isInterrupted;
    private final int shard;
    private final int shards;

    /** Guards the keys of one of so many generators, numbered from 0. A read may take {@code timeoutNs}. */
    public WriteGuard(
            final Target target,
            final long timeoutNs,
            final BooleanSupplier isInterrupted,
            final int shard,
            final int shards) {
        this.target = target;
        this.timeoutNs = timeoutNs;
        this.isInterrupted = isInterrupted;
        this.shard = shard;
        this.shards = shards;
    }

    /** Chooses the key indices to check: the first few of the range, which a person would most likely have used, and others spread evenly up to the last. */
    static IntStream sample(final int from, final int to) {
        final long count = (long) to - from;
        return IntStream.concat(
                        IntStream.range(from, to).limit(FIRST_KEYS),
                        IntStream.rangeClosed(1, count > 0 ? SPREAD_KEYS : 0)
                                .map(i -> (int) (from + (count - 1) * i / SPREAD_KEYS)))
                .distinct();
    }

    /** Refuses a load, or returns what other runs had written to its keys; null if it has not looked. */
    @Nullable
    EarlierWrites check(final Workload workload, final boolean isPreloaded) throws InterruptedException {
        final Replay replay = workload.replay();
        if (replay != null) {
            return target.promise() == Promise.NONE ? null : checkReplay(replay);
        }
        final boolean writes =
                (isPreloaded && workload.mix().hasPlainKeys()) || workload.mix().changesValues();
        return writes ? checkSample(workload, 0) : look(workload);
    }

    /** Refuses nothing. Returns what other runs had written to generated keys; null if it cannot tell. */
    public @Nullable EarlierWrites look(final Workload workload) throws InterruptedException {
        if (target.promise() == Promise.NONE
                || workload.replay() != null
                || !workload.mix().hasPlainKeys()) {
            return null;
        }
        final PrimitiveIterator.OfInt keys = sample(0, workload.keyCount())
                .filter(key -> Workload.owner(key, shards) == shard)
                .iterator();
        final ForeignValues values =
                new ForeignValues(target, timeoutNs, true, (key, value) -> true, () -> throwIf(isInterrupted));
        return values.find(() -> keys.hasNext() ? workload.plainKey(keys.nextInt()) : null) == null
                ? values.earlier()
                : null;
    }

    /** Refuses to write generated keys from an index on, if a sample of them has a foreign value. */
    public @Nullable EarlierWrites checkSample(final Workload workload, final int from) throws InterruptedException {
        if (target.promise() == Promise.NONE) {
            return null;
        }
        final int count = workload.keyCount();
        // Nobody knows how far a search will insert, so the steps grow.
        final IntStream inserted = workload.mix().hasInserts()
                ? IntStream.iterate(count, key -> key > 0, key -> key + 1 + (key - count) / 16)
                : IntStream.empty();
        final PrimitiveIterator.OfInt keys = IntStream.concat(sample(from, count), inserted)
                .filter(key -> Workload.owner(key, shards) == shard)
                .iterator();
        final Map<String, String> doubtful = new LinkedHashMap<>();
        final ForeignValues values = new ForeignValues(
                target,
                timeoutNs,
                true,
                (key, value) -> {
                    if (value.length() < workload.valueSizes().min()
                            || value.length() > workload.valueSizes().max()) {
                        doubtful.put(key, value);
                    }
                    return true;
                },
                () -> throwIf(isInterrupted));
        refuse(values.find(() -> keys.hasNext() ? workload.plainKey(keys.nextInt()) : null));
        if (!ValueOrigin.lookRandom(doubtful.values())) {
            refuse(new Obstacle(doubtful.keySet().iterator().next(), null));
        }
        return values.earlier();
    }

    /** Its keys have a prefix that only replays use, so a short value counts as a load's. */
    private EarlierWrites checkReplay(final Replay replay) throws InterruptedException {
        final ForeignValues values =
                new ForeignValues(target, timeoutNs, false, (key, value) -> true, () -> throwIf(isInterrupted));
        try (ChangedKeys keys = new ChangedKeys(replay, shard, shards)) {
            refuse(values.find(keys::next));
        }
        return values.earlier();
    }

    private static void refuse(final @Nullable Obstacle found) {
        if (found == null) {
            return;
        }
        throw found.error() == null
                ? new CommandFailure(ExitCode.USAGE, "nothing was written, because " + found.text() + FIX)
                : new CommandFailure(
                        ExitCode.CANNOT_CONNECT,
                        "the keys could not be written: " + found.text()
                                + (found.isRefused()
                                        ? ", and may hold your data" + FIX
                                        : ": check the servers and --timeout"));
    }

    static void throwIf(final BooleanSupplier isInterrupted) {
        if (isInterrupted.getAsBoolean()) {
            throw new CommandFailure(ExitCode.INTERRUPTED, LoadSession.INTERRUPTED_EARLY);
        }
    }
}
