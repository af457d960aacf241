package io.quorate;

import io.quorate.call.internal.CallFuture;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.LendingFuture;
import io.quorate.call.internal.ManagedFuture;
import io.quorate.engine.internal.atomic.AtomicCall;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.atomic.LeaseValue;
import io.quorate.engine.internal.operation.WaitedTime;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.error.ErrorDetails;
import io.quorate.error.InDoubtException;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import io.quorate.error.internal.KeyAttempts;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Lineage;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.internal.fields.PageTerms;
import io.quorate.transport.internal.fields.SpaceShare;
import io.quorate.validation.internal.KeyText;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Starts every operation on an atomic key, for the blocking and the future-based API.
 *
 * <p><b>Threads.</b> Thread-safe; only {@link #blocking()} calls block, while they wait for capacity. <b>Ownership.</b> Gets and changes keep
 * the arrays that they are given.
 *
 * @param calls the client's calls
 * @param options timeout and executor
 * @param ttl the TTL of writes
 * @param whenFull what they do without capacity
 * @param leaseText what their leases publish, or null
 * @param purpose decides how soon a replica refuses their values
 */
record AtomicCalls(
        Calls calls,
        CallOptions options,
        Ttl ttl,
        WhenFull whenFull,
        @Nullable String leaseText,
        Purpose purpose) {

    /** What their values are. */
    enum Purpose {
        DATA,
        CACHE
    }
    /** What an operation does if the client has no capacity for it. */
    enum WhenFull {
        FAIL,
        WAIT
    }

    static final Duration SHORTEST_TTL = Duration.ofMillis(1);
    static final Duration LONGEST_TTL = Duration.ofDays(36_500);
    private static final long YEAR_3000_S = 32_503_680_000L;
    /** What decoding puts in the place of malformed bytes. */
    private static final int REPLACEMENT = 0xFFFD;

    AtomicCalls withTtl(final Duration time) {
        return new AtomicCalls(calls, options, Ttl.of(checkedMs(time)), whenFull, leaseText, purpose);
    }

    AtomicCalls withInitialTtl(final Duration time) {
        return new AtomicCalls(calls, options, new Ttl(checkedMs(time), true), whenFull, leaseText, purpose);
    }

    AtomicCalls withKeptExpiry() {
        return new AtomicCalls(calls, options, Ttl.KEPT, whenFull, leaseText, purpose);
    }

    AtomicCalls withExpiry(final Instant time) {
        if (time.isBefore(Instant.EPOCH) || time.getEpochSecond() >= YEAR_3000_S) {
            throw new IllegalArgumentException("expiry=" + time
                    + " must be in the years 1970 to 2999: leave it out for a value that never expires");
        }
        final long atMs = roundedUpMs(Duration.between(Instant.EPOCH, time));
        return new AtomicCalls(
                calls, options, new Ttl(SHORTEST_TTL.toMillis(), false, atMs), whenFull, leaseText, purpose);
    }

    private static long checkedMs(final Duration ttl) {
        if (ttl.compareTo(SHORTEST_TTL) < 0 || ttl.compareTo(LONGEST_TTL) > 0) {
            throw new IllegalArgumentException(
                    "ttl=" + ttl + " must be 1 ms to 100 years: leave it out for a value that never expires");
        }
        return roundedUpMs(ttl);
    }

    static long roundedUpMs(final Duration time) {
        return time.plusNanos(SHORTEST_TTL.toNanos() - 1).toMillis();
    }

    AtomicCalls with(final CallOptions newOptions) {
        return new AtomicCalls(calls, Objects.requireNonNull(newOptions, "options"), ttl, whenFull, leaseText, purpose);
    }

    AtomicCalls withLeaseText(final String text) {
        return new AtomicCalls(
                calls, options, ttl, whenFull, LeaseValue.checkedText(Objects.requireNonNull(text, "text")), purpose);
    }

    AtomicCalls asCache() {
        return new AtomicCalls(calls, options, ttl, whenFull, leaseText, Purpose.CACHE);
    }

    /** A thread that waits needs no executor. */
    AtomicCalls blocking() {
        return new AtomicCalls(calls, options.withoutExecutor(), ttl, WhenFull.WAIT, leaseText, purpose);
    }

    long timeoutNs() {
        return options.timeoutNsOr(calls.requestTimeoutNs());
    }

    AtomicBatches batches() {
        return new AtomicBatches(this);
    }

    ScanCalls scans() {
        return new ScanCalls(calls, PageTerms.ATOMIC, options);
    }

    AtomicEngine engine() {
        return calls.engine().parts().atomic();
    }

    byte[] key(final String key) {
        return calls.encode("key", key);
    }

    byte[] value(final String value) {
        return calls.encode("value", value);
    }

    CallFuture<AtomicValue> get(final byte[] key) {
        return begin(key, null, Changes.GET, verdict -> valueOf(verdict.after()));
    }

    CallFuture<Optional<LeaseInfo>> holderOf(final String name) {
        return begin(key(name), null, Changes.GET, verdict -> Optional.ofNullable(verdict.after())
                .map(held -> infoOf(held.value())));
    }

    static LeaseInfo infoOf(final byte[] held) {
        final LeaseValue.Published published = LeaseValue.publishedIn(held);
        return published == null
                ? new LeaseInfo("", OptionalLong.empty())
                : new LeaseInfo(published.text(), OptionalLong.of(published.token()));
    }

    CallFuture<@Nullable Void> release(final String key, final String owner) {
        final byte[] value = value(owner);
        return this.<@Nullable Void>begin(key(key), value, Changes.release(value), verdict -> null);
    }

    CallFuture<AtomicResult> put(final byte[] key, final byte[] value, final UnaryOperator<Change> condition) {
        return change(key, value, condition.apply(Changes.put(value, ttl)));
    }

    CallFuture<Version> set(final byte[] key, final byte[] value) {
        return begin(key, value, Changes.set(value, ttl), verdict -> Objects.requireNonNull(verdict.after())
                .version());
    }

    CallFuture<AtomicResult> update(final byte[] key, final UnaryOperator<byte @Nullable []> function) {
        Objects.requireNonNull(function, "function");
        return change(key, null, engine().guarded(updateBy(function)));
    }

    CallFuture<AtomicResult> updateIf(
            final byte[] key,
            final Predicate<byte @Nullable []> condition,
            final UnaryOperator<byte @Nullable []> function) {
        Objects.requireNonNull(condition, "condition");
        Objects.requireNonNull(function, "function");
        final Plan plan = present ->
                condition.test(present == null ? null : present.value().clone()) ? function : null;
        return change(key, null, engine().guarded(following(plan)));
    }

    CallFuture<AtomicResult> updateIf(
            final String key,
            final Predicate<@Nullable String> condition,
            final UnaryOperator<@Nullable String> function) {
        Objects.requireNonNull(condition, "condition");
        return updateIf(key(key), bytes -> condition.test(textOf(bytes)), onText(function));
    }

    /** Decides by the present value what an update does. */
    interface Plan {
        /** Null leaves the key alone. */
        @Nullable
        UnaryOperator<byte @Nullable []> functionFor(@Nullable Entry present);
    }

    CallFuture<AtomicResult> updateTyped(final byte[] key, final Plan plan) {
        return changeTyped(key, null, following(plan), UnaryOperator.identity());
    }

    /** A replace whose value is made of the stored one. As a put does, and unlike an update, it gives the key the TTL of this view. */
    CallFuture<AtomicResult> replaceTyped(
            final byte[] key, final byte[] value, final Version expected, final Plan plan) {
        final Change change = present -> {
            final Change.Edit edit = Objects.requireNonNull(following(plan).editOf(present));
            return Changes.put(Objects.requireNonNull(edit.value()), ttl).editOf(present);
        };
        return changeTyped(key, value, change, edit -> Changes.ifVersion(expected, edit));
    }

    /** A caller that blocks lends its thread to the codec. */
    private CallFuture<AtomicResult> changeTyped(
            final byte[] key,
            final byte @Nullable [] value,
            final Change change,
            final UnaryOperator<Change> condition) {
        if (whenFull != WhenFull.WAIT) {
            return change(key, value, engine().guarded(change, condition, null));
        }
        final LendingFuture<AtomicResult> future = new LendingFuture<>(calls, timeoutNs());
        return begin(key, value, engine().guarded(change, condition, future), future, AtomicCalls::resultOf);
    }

    private Changes.Updating following(final Plan plan) {
        return present -> {
            final UnaryOperator<byte @Nullable []> function = plan.functionFor(present);
            return function == null ? null : updateBy(function).editOf(present);
        };
    }

    private static @Nullable String textOf(final byte @Nullable [] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    private Change updateBy(final UnaryOperator<byte @Nullable []> function) {
        return Changes.update(function, ttl, engine()::invalid);
    }

    UnaryOperator<byte @Nullable []> onText(final UnaryOperator<@Nullable String> function) {
        Objects.requireNonNull(function, "function");
        return bytes -> {
            final String before = textOf(bytes);
            final String text = function.apply(before);
            if (before != null
                    && text != null
                    && text.indexOf(REPLACEMENT) >= 0
                    && !Arrays.equals(bytes, value(before))) {
                throw new ValidationException(
                        "the key's value is not UTF-8, so an update as text would damage it: update it as bytes",
                        ErrorDetails.PERMANENT);
            }
            return text == null ? null : value(text);
        };
    }

    CallFuture<AtomicResult> increment(final byte[] key, final long delta) {
        return change(key, null, Changes.increment(delta, ttl));
    }

    CallFuture<AtomicResult> change(final byte[] key, final byte @Nullable [] value, final Change change) {
        return begin(key, value, change, AtomicCalls::resultOf);
    }

    private static AtomicResult resultOf(final Verdict verdict) {
        return new AtomicResult(verdict.isApplied(), valueOf(verdict.after()), valueOf(verdict.before()));
    }

    CallFuture<AtomicFate> fateOf(final InDoubtException doubt) {
        if (doubt.attempts() instanceof KeyAttempts attempts) {
            return fateOf(attempts.key(), attempts);
        }
        throw new IllegalArgumentException(
                "the exception knows no key, since no client of this process has thrown it: pass the key and the attempts");
    }

    CallFuture<AtomicFate> fateOf(final byte[] key, final List<Version> attempts) {
        if (attempts instanceof KeyAttempts known && !Arrays.equals(known.key(), Objects.requireNonNull(key, "key"))) {
            throw new IllegalArgumentException("the attempts were on key \"" + KeyText.of(known.key()) + "\", not on \""
                    + KeyText.of(key) + "\": pass the InDoubtException itself");
        }
        final List<Version> asked = List.copyOf(attempts);
        if (asked.isEmpty()) {
            throw new IllegalArgumentException("attempts is empty: pass the attempts() of the InDoubtException");
        }
        return begin(key.clone(), null, Changes.SETTLE, verdict -> fateOf(asked, verdict.lineage()));
    }

    private static AtomicFate fateOf(final List<Version> attempts, final Lineage lineage) {
        if (lineage.listsAny(attempts)) {
            return AtomicFate.APPLIED;
        }
        return lineage.mayHaveDroppedAny(attempts) ? AtomicFate.UNKNOWN : AtomicFate.NOT_APPLIED;
    }

    <T> CallFuture<T> begin(
            final byte[] key, final byte @Nullable [] value, final Change change, final Function<Verdict, T> reader) {
        return begin(key, value, change, new ManagedFuture<>(calls, options.executor()), reader);
    }

    private <T> CallFuture<T> begin(
            final byte[] key,
            final byte @Nullable [] value,
            final Change change,
            final ManagedFuture<T> future,
            final Function<Verdict, T> reader) {
        final boolean isForCache = purpose == Purpose.CACHE && value != null && change.kind() != Change.Kind.RELEASING;
        final Caller<T> caller =
                isForCache ? new ShareCaller<>(SpaceShare.CACHE, future, reader) : new Caller<>(future, reader);
        return begin(key, value, change, caller);
    }

    /** For a rate limiter, whose future may turn an error into a result. */
    <T> CallFuture<T> beginForLimiter(
            final byte[] key, final Change change, final ManagedFuture<T> future, final Function<Verdict, T> reader) {
        return begin(key, null, change, new ShareCaller<>(SpaceShare.LIMITER, future, reader));
    }

    private <T> CallFuture<T> begin(
            final byte[] key, final byte @Nullable [] value, final Change change, final Caller<T> caller) {
        final AtomicCall first = engine().change(key, value, change, timeoutNs(), caller);
        if (caller.admissionState() == WaitingCaller.AdmissionState.DEFERRED) {
            final Caller<T> deferred = new DeferredCaller<>(caller);
            caller.call = calls.gate().retry(deferred, first.bytes(), timeoutNs(), leftNs -> engine().change(
                            key, value, change, leftNs, deferred));
        } else {
            caller.call = first;
        }
        caller.future.onAbort(caller);
        return caller.future;
    }

    /** Ends a future with its operation. To run it cancels the operation. */
    private class Caller<T> extends WaitingCaller implements AtomicCall.Handler, Runnable {
        private final ManagedFuture<T> future;
        private final Function<Verdict, T> reader;
        private @Nullable AtomicCall call;

        Caller(final ManagedFuture<T> future, final Function<Verdict, T> reader) {
            this.future = future;
            this.reader = reader;
        }

        @Override
        public void run() {
            engine().cancel(Objects.requireNonNull(call));
        }

        @Override
        public @Nullable WaitingCaller caller() {
            return whenFull == WhenFull.WAIT ? this : null;
        }

        @Override
        public void onVerdict(final Verdict verdict) {
            final Throwable fault = verdict.fault();
            if (fault != null) {
                future.reject(fault);
                return;
            }
            try {
                future.resolve(reader.apply(verdict));
            } catch (final OutOfMemoryError | ValidationException e) {
                future.reject(e);
            }
        }

        @Override
        public void onError(final QuorateException error) {
            future.reject(error);
        }
    }

    /** A subclass, so that other calls do not pay for its field. */
    private final class ShareCaller<T> extends Caller<T> {
        private final SpaceShare share;

        ShareCaller(final SpaceShare share, final ManagedFuture<T> future, final Function<Verdict, T> reader) {
            super(future, reader);
            this.share = share;
        }

        @Override
        public SpaceShare share() {
            return share;
        }
    }

    /** Takes the place of a caller that has to wait for capacity, so that its error counts that wait too. */
    private final class DeferredCaller<T> extends Caller<T> {
        private final @Nullable SpaceShare share;
        private final long calledNs = calls.env().nowNs();

        DeferredCaller(final Caller<T> first) {
            super(first.future, first.reader);
            this.share = first.share();
        }

        @Override
        public @Nullable SpaceShare share() {
            return share;
        }

        @Override
        public void onError(final QuorateException error) {
            super.onError(WaitedTime.restate(error, calls.env().nowNs() - calledNs));
        }
    }

    static AtomicValue valueOf(final @Nullable Entry entry) {
        if (entry == null) {
            return AtomicValue.ABSENT;
        }
        final Instant expiry =
                entry.expiresAtMs() == AtomicStates.NEVER ? null : Instant.ofEpochMilli(entry.expiresAtMs());
        return new AtomicValue(entry.value().clone(), entry.version(), expiry);
    }
}
