package io.quorate.transactions.internal;

import io.quorate.AtomicFate;
import io.quorate.call.internal.Calls;
import io.quorate.engine.internal.atomic.AtomicCall;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.error.InDoubtException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.error.internal.ErrorKeys;
import io.quorate.error.internal.KeyAttempts;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.ring.internal.CellNames;
import io.quorate.version.Version;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The cells of a cluster: linearizable reads and changes of single keys, and the client's clock.
 *
 * <p><b>Threads.</b> Thread-safe. Futures complete on the client's threads.
 */
public final class Cells {
    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** An estimate follows a quicker step at once. For a slower one it at most doubles and adds this, since a client's first steps are slow. */
    private static final long RISE_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final Calls calls;
    private final AtomicEngine engine;
    private final Limits limits;
    private final AtomicLong roundTripNs = new AtomicLong();
    private final AtomicLong changeNs = new AtomicLong();

    public Cells(final Calls calls) {
        this.calls = calls;
        this.engine = calls.engine().parts().atomic();
        this.limits = new Limits(engine.policy());
    }

    public Calls calls() {
        return calls;
    }

    public Limits limits() {
        return limits;
    }

    /** The time of one call on an atomic key, from now on. */
    public Deadline newDeadline() {
        return new Deadline(calls.env(), calls.requestTimeoutNs());
    }

    UUID newId() {
        return new UUID(calls.env().random(), calls.env().random());
    }

    long roundTripNs() {
        return roundTripNs.get();
    }

    long changeNs() {
        return changeNs.get();
    }

    /** Waits for a random time, so that rivals do not move in step. */
    CompletableFuture<Boolean> pause(final long longestNs) {
        return sleep(Math.floorMod(calls.env().random(), longestNs + 1));
    }

    CompletableFuture<Boolean> sleep(final long ns) {
        final CompletableFuture<Boolean> end = new CompletableFuture<>();
        calls.engine().parts().scans().after(ns, () -> end.complete(true));
        return end;
    }

    CompletableFuture<Cell> read(final Key key, final Deadline deadline) {
        return timed(key, Changes.GET, deadline, roundTripNs);
    }

    /** Applies a step that does no harm if it applies twice, and returns the cell after it. Its errors say that the transaction is not applied. */
    CompletableFuture<Cell> change(final Key key, final UnaryOperator<Cell> step, final Deadline deadline) {
        return timed(key, changeOf(key, step), deadline, changeNs);
    }

    private CompletableFuture<Cell> timed(
            final Key key, final Change change, final Deadline deadline, final AtomicLong estimateNs) {
        final long beganNs = calls.env().nowNs();
        return repeat(key, change, deadline).thenApply(verdict -> {
            final long tookNs = calls.env().nowNs() - beganNs;
            estimateNs.updateAndGet(ns -> Math.min(tookNs, 2 * ns + RISE_NS));
            return cellOf(key, verdict.after());
        });
    }

    /**
     * Applies a step at most once, and tells whether it has changed the cell. It may outlast the deadline, since a step that is cut short ends in
     * doubt. It fails with an {@link InDoubtException} if even its fate does not tell.
     */
    CompletableFuture<Boolean> changeOnce(final Key key, final UnaryOperator<Cell> step, final Deadline deadline) {
        if (deadline.leftNs() <= 0) {
            return CompletableFuture.failedFuture(deadline.errorAt(key, null));
        }
        final long timeoutNs = Math.min(calls.requestTimeoutNs(), deadline.timeoutNs());
        return call(key, changeOf(key, step), timeoutNs)
                .thenApply(Verdict::isApplied)
                .exceptionallyCompose(failure -> {
                    final Throwable error = Futures.causeOf(failure);
                    if (error instanceof InDoubtException doubt) {
                        return decide(doubt, deadline.withAtLeast(timeoutNs));
                    }
                    return error instanceof QuorateException known && known.retryable() && Futures.isNotApplied(known)
                            ? CompletableFuture.completedFuture(false)
                            : CompletableFuture.failedFuture(error);
                });
    }

    /** The cell cannot tell: another client may have settled the commit, and have dropped it from the list. */
    private CompletableFuture<Boolean> decide(final InDoubtException doubt, final Deadline deadline) {
        return fateOf(doubt, deadline).handle((fate, failure) -> {
            if (failure != null || fate == AtomicFate.UNKNOWN) {
                throw doubt;
            }
            return fate == AtomicFate.APPLIED;
        });
    }

    /** Also ends the chances of the change. */
    public CompletableFuture<AtomicFate> fateOf(final InDoubtException doubt, final Deadline deadline) {
        if (!(doubt.attempts() instanceof KeyAttempts attempts && CellNames.isCell(attempts.key()))) {
            throw new IllegalArgumentException(
                    "no transaction of this process has thrown the exception: pass the one that run has thrown");
        }
        return fateOf(new Key(CellNames.keyOf(attempts.key())), attempts, deadline);
    }

    /** The same for a change of any process. */
    public CompletableFuture<AtomicFate> fateOf(final Key key, final List<Version> attempts, final Deadline deadline) {
        if (attempts.isEmpty()
                || (attempts instanceof KeyAttempts known
                        && !Arrays.equals(known.key(), CellNames.cellOf(key.bytes())))) {
            throw new IllegalArgumentException("these are no attempts on transactional " + key
                    + ": pass the key() and the attempts() of the exception that run has thrown");
        }
        return repeat(key, Changes.SETTLE, deadline).thenApply(verdict -> {
            if (verdict.lineage().listsAny(attempts)) {
                return AtomicFate.APPLIED;
            }
            return verdict.lineage().mayHaveDroppedAny(attempts) ? AtomicFate.UNKNOWN : AtomicFate.NOT_APPLIED;
        });
    }

    private CompletableFuture<Verdict> repeat(final Key key, final Change change, final Deadline deadline) {
        return repeat(key, change, deadline, FIRST_PAUSE_NS, null);
    }

    private CompletableFuture<Verdict> repeat(
            final Key key,
            final Change change,
            final Deadline deadline,
            final long pauseNs,
            final @Nullable QuorateException last) {
        final long leftNs = deadline.leftNs();
        if (leftNs <= 0) {
            return CompletableFuture.failedFuture(ErrorKeys.attach(deadline.errorAt(key, last), key.bytes()));
        }
        return call(key, change, Math.min(calls.requestTimeoutNs(), leftNs))
                .exceptionallyCompose(failure -> Futures.causeOf(failure) instanceof QuorateException error
                                && (error.retryable() || error.outcome() != Outcome.NOT_APPLIED)
                        ? pause(pauseNs)
                                .thenCompose(over ->
                                        repeat(key, change, deadline, Math.min(2 * pauseNs, LONGEST_PAUSE_NS), error))
                        : CompletableFuture.failedFuture(failure));
    }

    /** Of this kind, it begins with its prepare, and waits for its turn among the key's writers. */
    private static Change changeOf(final Key key, final UnaryOperator<Cell> step) {
        return Changes.as(Change.Kind.CREATING, present -> {
            final Cell before = cellOf(key, present);
            final Cell after = step.apply(before);
            return isSame(before, after)
                    ? null
                    : new Change.Edit(after.isEmpty() ? null : CellFormat.encode(after), Change.Edit.FOR_EVER);
        });
    }

    @SuppressWarnings("ReferenceEquality") // a step returns the same object if it changes nothing
    private static boolean isSame(final Cell before, final Cell after) {
        return before == after;
    }

    private static Cell cellOf(final Key key, final @Nullable Entry entry) {
        return entry == null ? Cell.NONE : CellFormat.decode(key, entry.value());
    }

    private CompletableFuture<Verdict> call(final Key key, final Change change, final long timeoutNs) {
        final CompletableFuture<Verdict> result = new CompletableFuture<>();
        engine.beginUnchecked(CellNames.cellOf(key.bytes()), change, timeoutNs, new AtomicCall.Handler() {
            @Override
            public void onVerdict(final Verdict verdict) {
                if (verdict.fault() == null) {
                    result.complete(verdict);
                } else {
                    result.completeExceptionally(verdict.fault());
                }
            }

            @Override
            public void onError(final QuorateException error) {
                result.completeExceptionally(ErrorKeys.attach(error, key.bytes().clone()));
            }
        });
        return result;
    }
}
