package io.quorate.scan.internal;

import io.quorate.call.internal.BlockingCalls;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.ReadFuture;
import io.quorate.error.ErrorDetails;
import io.quorate.error.InDoubtException;
import io.quorate.error.IncompleteDeleteException;
import io.quorate.error.OperationCancelledException;
import io.quorate.error.Outcome;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import io.quorate.version.Version;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the keys that a scan of a prefix finds, for {@code deletePrefix} and for the command. The command brings its own scan, which it paces.
 *
 * <p><b>Threads.</b> One; methods block.
 */
public final class PrefixDeletion implements AutoCloseable {
    public static final int IN_FLIGHT = 32;

    /** A delete takes space before it frees more. A full node gets that back when it purges, or rewrites its files. */
    public static final long FULL_MINUTES = 6;

    /** For so long, a job bears with a cluster that makes no progress, as during a restart or a change of members. */
    public static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);

    public static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A delete ends by its timeout, but first waits while the link carries other bulk work. */
    private static final long LONGEST_WAIT_NS = TimeUnit.HOURS.toNanos(1);

    private static final String NAME = "deletePrefix";

    private static final AtomicReference<@Nullable Access> ACCESS = new AtomicReference<>();

    /** Gives the command what no public method may expose. */
    public interface Access {
        PrefixDeletion deletionOf(Object keys, byte[] prefix, Runnable onFull);
    }

    private enum Effect {
        DELETED,
        NEWER,
        FROM_THE_FUTURE
    }

    private record Delete(Supplier<CompletableFuture<Effect>> start, CompletableFuture<Effect> first) {}

    private final Calls calls;
    private final boolean isAtomic;
    private final BiFunction<byte[], Version, CompletableFuture<Boolean>> deleter;
    private final Runnable onFull;
    private final BulkCalls bulk;
    private final BlockingCalls blocking;
    private final Queue<Delete> underWay = new ArrayDeque<>();
    private long deletedCount;
    private long keptCount;
    private long futureCount;
    private boolean hasBegun;
    private boolean hasToldOfFull;
    private volatile boolean isClosed;

    /**
     * Refuses an empty prefix.
     *
     * @param onFull runs once, when it begins to wait for nodes that are full or overloaded
     * @param deleter deletes a key that was found with a version, and tells whether a newer one has kept it
     */
    public PrefixDeletion(
            final Calls calls,
            final boolean isAtomic,
            final long timeoutNs,
            final byte[] prefix,
            final Runnable onFull,
            final BiFunction<byte[], Version, CompletableFuture<Boolean>> deleter) {
        if (prefix.length == 0) {
            throw new ValidationException(
                    "the prefix is empty, which would delete every key: give at least one character",
                    ErrorDetails.PERMANENT);
        }
        this.calls = calls;
        this.isAtomic = isAtomic;
        this.deleter = deleter;
        this.onFull = onFull;
        this.bulk = new BulkCalls(calls, timeoutNs);
        this.blocking = new BlockingCalls(calls, BlockingCalls.MARGIN_NS);
    }

    /** The client's class calls it when it is loaded. */
    public static void provide(final Access access) {
        ACCESS.compareAndSet(null, access);
    }

    /** The deletion that {@code deletePrefix} of a client, or of its atomic keys, would run. */
    public static PrefixDeletion of(final Object keys, final byte[] prefix, final Runnable onFull) {
        return Objects.requireNonNull(ACCESS.get()).deletionOf(keys, prefix, onFull);
    }

    private CompletableFuture<Effect> deleteNow(final byte[] key, final Version version) {
        final Effect kept =
                LostWrites.isFromTheFuture(version, calls.env().wallMs()) ? Effect.FROM_THE_FUTURE : Effect.NEWER;
        final CompletableFuture<Effect> effect =
                deleter.apply(key, version).thenApply(isKept -> isKept ? kept : Effect.DELETED);
        return isAtomic ? effect : LostWrites.orIfBlocked(effect, Effect.FROM_THE_FUTURE);
    }

    /** Deletes all that a scan finds, and fails unless each key is gone or meant to stay. */
    public void deleteAll(final Supplier<Stream<FoundKey>> scan) {
        blocking.check(NAME);
        try (this;
                Stream<FoundKey> keys = scan.get()) {
            keys.forEach(found -> delete(found.key(), found.version(), found.valueLength()));
            finish();
        } catch (final QuorateException e) {
            if (!hasBegun) {
                throw e;
            }
            throw incomplete(
                    "has stopped early, and can be repeated: " + e.getMessage(),
                    new ErrorDetails(Outcome.INDETERMINATE, null, rootOf(e).retryable(), e.answers(), e));
        }
        if (futureCount > 0 || hiddenCount() > 0) {
            throw incomplete(
                    "has left " + (isAtomic ? futureCount : keptCount)
                            + " whose versions come from a clock that is ahead: "
                            + (futureCount > 0
                                    ? "correct that clock, run 'quorate cluster reset-clock', and repeat the call"
                                    : "repeat the call, or use write-order=real-time"),
                    new ErrorDetails(Outcome.INDETERMINATE, null, futureCount == 0, List.of(), null));
        }
    }

    private IncompleteDeleteException incomplete(final String what, final ErrorDetails details) {
        return new IncompleteDeleteException(
                NAME + " has deleted " + deletedCount + (deletedCount == 1 ? " key" : " keys") + ", but " + what,
                deletedCount,
                details);
    }

    /** Starts the delete of a key as a scan has found it. It first waits for an earlier one if many are under way. */
    public void delete(final byte[] key, final Version version, final int valueBytes) {
        if (underWay.size() >= Math.min(IN_FLIGHT, calls.batchConcurrency())) {
            finish(underWay.remove());
        }
        // Only an atomic delete brings the old value from each replica.
        final long bytes = key.length + (isAtomic ? (long) valueBytes : 0);
        final Supplier<CompletableFuture<Effect>> start = () -> bulk.write(
                bytes,
                () -> isClosed
                        ? CompletableFuture.failedFuture(
                                new OperationCancelledException(NAME + " has ended", ErrorDetails.PERMANENT))
                        : deleteNow(key, version));
        hasBegun = true;
        underWay.add(new Delete(start, start.get()));
    }

    /** Waits for all deletes. */
    public void finish() {
        while (!underWay.isEmpty()) {
            finish(underWay.remove());
        }
    }

    private void finish(final Delete delete) {
        final Effect effect = awaitEffect(delete);
        deletedCount += effect == Effect.DELETED ? 1 : 0;
        keptCount += effect == Effect.DELETED ? 0 : 1;
        futureCount += effect == Effect.FROM_THE_FUTURE ? 1 : 0;
    }

    private Effect awaitEffect(final Delete delete) {
        final long beganNs = calls.env().nowNs();
        CompletableFuture<Effect> attempt = delete.first;
        // No pause at first: an outage fails all deletes under way, and may be over.
        for (long pauseNs = 0; ; pauseNs = PAUSE_NS) {
            try {
                return await(attempt);
            } catch (final QuorateException e) {
                if (Thread.currentThread().isInterrupted()
                        || !repeats(e, calls.env().nowNs() - beganNs)) {
                    throw e;
                }
            }
            final CompletableFuture<Boolean> pause = new CompletableFuture<>();
            calls.engine().parts().scans().after(pauseNs, () -> pause.complete(true));
            await(pause);
            attempt = delete.start.get();
        }
    }

    private <T> T await(final CompletableFuture<T> future) {
        return blocking.await(new ReadFuture<>(calls, null, future), LONGEST_WAIT_NS, NAME);
    }

    /** A second delete does no harm, so one in doubt is repeated too. */
    private boolean repeats(final QuorateException error, final long waitedNs) {
        final QuorateException cause = rootOf(error);
        if (waitedNs <= RETRY_NS) {
            return cause.retryable();
        }
        if (cause instanceof OverloadedException && !hasToldOfFull) {
            hasToldOfFull = true;
            onFull.run();
        }
        return cause instanceof OverloadedException && waitedNs < TimeUnit.MINUTES.toNanos(FULL_MINUTES);
    }

    private static QuorateException rootOf(final QuorateException error) {
        return error instanceof InDoubtException && error.getCause() instanceof QuorateException inner ? inner : error;
    }

    public long deletedCount() {
        return deletedCount;
    }

    /** Of the keys that have kept a newer version, for whatever reason. */
    public long keptCount() {
        return keptCount;
    }

    /** Of those whose version is from the future. */
    public long futureCount() {
        return futureCount;
    }

    /** Of those that should have gone. An atomic key that has changed since it was found is meant to stay. */
    public long hiddenCount() {
        return isAtomic ? 0 : keptCount;
    }

    /** A delete that still waits for its turn must not begin once the caller has been told of the end. */
    @Override
    public void close() {
        isClosed = true;
    }
}
