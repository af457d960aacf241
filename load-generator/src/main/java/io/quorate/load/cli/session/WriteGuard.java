package io.quorate.load.cli.session;

import io.quorate.load.cli.program.CommandFailure;
import io.quorate.load.cli.program.ExitCode;
import io.quorate.load.cli.session.ForeignValues.Obstacle;
import io.quorate.load.trace.Trace;
import io.quorate.load.workload.ChangedKeys;
import io.quorate.load.workload.OperationType;
import io.quorate.load.workload.Replay;
import io.quorate.load.workload.ValueOrigin;
import io.quorate.load.workload.Workload;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a load from changing values that no load has written.
 *
 * <p><b>Threads.</b> One, before the first write. <b>Errors.</b> {@link CommandFailure} if the load must not start.
 */
public final class WriteGuard {
    private static final String REPLAY_PREFIX = "quorate-replay:";
    private static final String FIX = ": use a target without such data, or add --overwrite if it may be destroyed";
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

    /** The first indices of a range, which people would choose, and others up to its last. */
    static IntStream sample(final int from, final int to) {
        final long count = (long) to - from;
        return IntStream.concat(
                        IntStream.range(from, to).limit(FIRST_KEYS),
                        IntStream.rangeClosed(1, count > 0 ? SPREAD_KEYS : 0)
                                .map(i -> (int) (from + (count - 1) * i / SPREAD_KEYS)))
                .distinct();
    }

    /** Refuses a load, or moves a replay under a prefix and warns of that. */
    void check(final Workload workload, final boolean isPreloaded, final Consumer<String> warn)
            throws InterruptedException {
        final Replay replay = workload.replay();
        if (replay != null) {
            checkReplay(replay, warn);
        } else if ((isPreloaded && workload.mix().hasPlainKeys())
                || Stream.of(OperationType.PUT, OperationType.RMW, OperationType.DELETE)
                        .anyMatch(workload.mix()::includes)) {
            checkSample(workload, 0);
        }
    }

    /** Refuses to write generated keys from an index on, if a sample of them has a foreign value. */
    public void checkSample(final Workload workload, final int from) throws InterruptedException {
        if (target.promise() == Promise.NONE) {
            return;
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
                this::throwIfInterrupted);
        refuse(values.find(() -> keys.hasNext() ? workload.plainKey(keys.nextInt()) : null));
        if (!ValueOrigin.lookRandom(doubtful.values())) {
            refuse(new Obstacle(doubtful.keySet().iterator().next(), null));
        }
    }

    private void checkReplay(final Replay replay, final Consumer<String> warn) throws InterruptedException {
        final Obstacle found = target.promise() == Promise.NONE ? null : find(replay);
        if (found == null) {
            return;
        }
        final Trace trace = replay.trace();
        final int bytesLeft = target.capabilities().maxKeyBytes() - REPLAY_PREFIX.length();
        if (trace.keyLengths().max() > bytesLeft) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    found.text() + ", and the prefix " + REPLAY_PREFIX + " leaves " + bytesLeft
                            + " bytes for a key, but that of line "
                            + trace.keyLengths().lineOfMax() + " has "
                            + trace.keyLengths().max() + FIX);
        }
        trace.moveUnder(REPLAY_PREFIX);
        refuse(find(replay));
        warn.accept(found.text() + ", so the replay puts " + REPLAY_PREFIX + " before all its keys");
    }

    /**
     * Looks for a foreign value. Without a key prefix, only stamped values count as a load's, because a real session
     * token looks like a short generated value.
     */
    private @Nullable Obstacle find(final Replay replay) throws InterruptedException {
        final boolean isMoved = !replay.trace().keyPrefix().isEmpty();
        try (ChangedKeys keys = new ChangedKeys(replay, shard, shards)) {
            return new ForeignValues(target, timeoutNs, false, (key, value) -> isMoved, this::throwIfInterrupted)
                    .find(keys::next);
        }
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

    private void throwIfInterrupted() {
        if (isInterrupted.getAsBoolean()) {
            throw new CommandFailure(ExitCode.INTERRUPTED, LoadSession.INTERRUPTED_EARLY);
        }
    }
}
