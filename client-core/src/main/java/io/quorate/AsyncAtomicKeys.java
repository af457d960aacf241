package io.quorate;

import static io.quorate.ApiFutures.started;

import io.quorate.call.internal.Values;
import io.quorate.error.InDoubtException;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.version.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * {@link AtomicKeys} with futures.
 *
 * <p><b>Threads.</b> Immutable and thread-safe; never blocks. Futures complete on a thread that the client needs, or within
 * any thread's atomic call, so callbacks must take no locks unless the {@linkplain #with options} have an executor.
 * Changes of one key that one thread starts in a row are applied in that
 * order, unless they fail or belong to a batch.
 *
 * <p><b>Errors.</b> Futures fail with what the blocking calls throw. Cancelling one stops its operation, which may have
 * been applied. That error is not retryable, and may have no attempts to ask {@code fateOf} about.
 */
public final class AsyncAtomicKeys {

    private final AtomicCalls calls;

    AsyncAtomicKeys(final AtomicCalls calls) {
        this.calls = calls;
    }

    /**
     * Returns a view whose writes expire.
     *
     * @param ttl how long a value lives from its write, 1 ms to 100 years
     * @return the view; this one stays as it is
     * @throws IllegalArgumentException if the TTL is out of range
     */
    public AsyncAtomicKeys withTtl(final Duration ttl) {
        return new AsyncAtomicKeys(calls.withTtl(ttl));
    }

    /**
     * Returns a view whose writes set a TTL only if the key has no value. Otherwise they keep its expiry. So
     * {@code increment} counts within a window of time.
     *
     * @param ttl how long a key lives from its creation, 1 ms to 100 years
     * @return the view; this one stays as it is
     * @throws IllegalArgumentException if the TTL is out of range
     */
    public AsyncAtomicKeys withInitialTtl(final Duration ttl) {
        return new AsyncAtomicKeys(calls.withInitialTtl(ttl));
    }

    /**
     * Like {@link AtomicKeys#withKeptExpiry}.
     *
     * @return the view; this one stays as it is
     * @since 0.11.0
     */
    public AsyncAtomicKeys withKeptExpiry() {
        return new AsyncAtomicKeys(calls.withKeptExpiry());
    }

    /**
     * Like {@link AtomicKeys#withExpiry}.
     *
     * @param time when its writes expire, by the cluster's clocks
     * @return the view; this one stays as it is
     */
    public AsyncAtomicKeys withExpiry(final Instant time) {
        return new AsyncAtomicKeys(calls.withExpiry(time));
    }

    /**
     * Like {@link AtomicKeys#asCache}.
     *
     * @return the view
     * @since 0.7.0
     */
    public AsyncAtomicKeys asCache() {
        return new AsyncAtomicKeys(calls.asCache());
    }

    /**
     * Returns a view with another timeout or executor.
     *
     * @param options settings for its calls
     * @return the view; this one stays as it is
     */
    public AsyncAtomicKeys with(final CallOptions options) {
        return new AsyncAtomicKeys(calls.with(options));
    }

    /**
     * Like {@link AtomicKeys#get(String)}.
     *
     * @param key text, encoded as UTF-8
     * @return the value, if any, and its version
     */
    public CompletableFuture<AtomicValue> get(final String key) {
        return started(() -> calls.get(calls.key(key)));
    }

    /**
     * Like {@link AtomicKeys#get(String)}, for bytes.
     *
     * @param key bytes
     * @return the value, if any, and its version
     */
    public CompletableFuture<AtomicValue> get(final byte[] key) {
        return calls.get(key.clone());
    }

    /**
     * Like {@link AtomicKeys#getAll}.
     *
     * @param keys text, encoded as UTF-8; duplicates are read once
     * @return a future of one result or error per key, in the order given
     */
    public CompletableFuture<Map<String, KeyResult<AtomicValue>>> getAll(final Collection<String> keys) {
        return calls.batches().getAll(TextEntries.of(keys));
    }

    /**
     * Like {@link AtomicKeys#getAll}, for bytes.
     *
     * @param keys bytes
     * @return a future of one result or error per key, in the order given
     */
    public CompletableFuture<List<KeyResult<AtomicValue>>> getAllBytes(final List<byte[]> keys) {
        return calls.batches().getAll(ByteEntries.copyOf(keys));
    }

    /**
     * Reads one page of {@link AtomicKeys#scan(String)}. On Redis, that page has all entries.
     *
     * @param prefix text that the keys begin with; empty for all
     * @param options the part, the cursor, and whether to leave the values out
     * @return the page, with the cursor of the next
     * @throws IllegalArgumentException if the cursor belongs to another part
     * @since 0.10.0
     */
    public CompletableFuture<ScanPage<KeyEntry>> scan(final String prefix, final ScanOptions options) {
        return started(() -> scan(Values.encode("prefix", prefix), options));
    }

    /**
     * Like {@link #scan(String, ScanOptions)}, for a prefix of bytes.
     *
     * @param prefix bytes that the keys begin with
     * @param options the part, the cursor, and whether to leave the values out
     * @return the page, with the cursor of the next
     * @since 0.10.0
     */
    public CompletableFuture<ScanPage<KeyEntry>> scan(final byte[] prefix, final ScanOptions options) {
        return calls.scans().page(prefix, options, ScanCalls::entryOf);
    }

    /**
     * Like {@link AtomicKeys#put(String, String)}.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @return the new value and the previous one
     */
    public CompletableFuture<AtomicResult> put(final String key, final String value) {
        return started(() -> calls.put(calls.key(key), calls.value(value), UnaryOperator.identity()));
    }

    /**
     * Like {@link AtomicKeys#put(String, String)}, for bytes.
     *
     * @param key bytes
     * @param value the new value
     * @return the new value and the previous one
     */
    public CompletableFuture<AtomicResult> put(final byte[] key, final byte[] value) {
        return calls.put(key.clone(), value.clone(), UnaryOperator.identity());
    }

    /**
     * Like {@link AtomicKeys#put(String, String)}, for a string key and a value of bytes.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @return whether it was applied, and the values before and after
     * @since 0.7.0
     */
    public CompletableFuture<AtomicResult> putBytes(final String key, final byte[] value) {
        return started(() -> calls.put(calls.key(key), value.clone(), UnaryOperator.identity()));
    }

    /**
     * Like {@link AtomicKeys#set(String, String)}.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @return a future of the value's version
     */
    public CompletableFuture<Version> set(final String key, final String value) {
        return started(() -> calls.set(calls.key(key), calls.value(value)));
    }

    /**
     * Like {@link AtomicKeys#set(String, String)}, with a TTL in place of this view's.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @param ttl how long the value lives, 1 ms to 100 years
     * @return a future of the value's version
     */
    public CompletableFuture<Version> set(final String key, final String value, final Duration ttl) {
        return started(() -> calls.withTtl(ttl).set(calls.key(key), calls.value(value)));
    }

    /**
     * Like {@link AtomicKeys#set(String, String)}, for bytes.
     *
     * @param key bytes
     * @param value the new value
     * @return a future of the value's version
     */
    public CompletableFuture<Version> set(final byte[] key, final byte[] value) {
        return started(() -> calls.set(key.clone(), value.clone()));
    }

    /**
     * Like {@link AtomicKeys#set(String, String)}, for bytes, with a TTL in place of this view's.
     *
     * @param key bytes
     * @param value the new value
     * @param ttl how long the value lives, 1 ms to 100 years
     * @return a future of the value's version
     */
    public CompletableFuture<Version> set(final byte[] key, final byte[] value, final Duration ttl) {
        return started(() -> calls.withTtl(ttl).set(key.clone(), value.clone()));
    }

    /**
     * Like {@link AtomicKeys#set(String, String)}, for a string key and a value of bytes.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @return the version of the value
     * @since 0.7.0
     */
    public CompletableFuture<Version> setBytes(final String key, final byte[] value) {
        return started(() -> calls.set(calls.key(key), value.clone()));
    }

    /**
     * Like {@link #setBytes(String, byte[])}, with a TTL in place of this view's.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @param ttl 1 ms to 100 years
     * @return the version of the value
     * @since 0.7.0
     */
    public CompletableFuture<Version> setBytes(final String key, final byte[] value, final Duration ttl) {
        return withTtl(ttl).setBytes(key, value);
    }

    /**
     * Like {@link AtomicKeys#setAll(Map)}.
     *
     * @param entries keys and their values
     * @return one version per key, in the order given; fails with a {@link io.quorate.error.BatchFailedException} if any key fails
     * @since 0.7.0
     */
    public CompletableFuture<Map<String, KeyResult<Version>>> setAll(final Map<String, String> entries) {
        return calls.batches().setAll(TextEntries.of(entries));
    }

    /**
     * Like {@link #setAll(Map)}, with a TTL in place of this view's. It begins when each key is written.
     *
     * @param entries keys and their values
     * @param ttl 1 ms to 100 years
     * @return one version per key, in the order given; fails with a {@link io.quorate.error.BatchFailedException} if any key fails
     * @since 0.7.0
     */
    public CompletableFuture<Map<String, KeyResult<Version>>> setAll(
            final Map<String, String> entries, final Duration ttl) {
        return withTtl(ttl).setAll(entries);
    }

    /**
     * Like {@link #setAll(Map)}, for bytes.
     *
     * @param keys the keys
     * @param values one per key, in the same order
     * @return one version per key, in the order given; fails with a {@link io.quorate.error.BatchFailedException} if any key fails
     * @since 0.7.0
     */
    public CompletableFuture<List<KeyResult<Version>>> setAllBytes(final List<byte[]> keys, final List<byte[]> values) {
        return calls.batches().setAll(ByteEntries.copyOf(keys, values));
    }

    /**
     * Like {@link #setAll(Map, Duration)}, for bytes.
     *
     * @param keys the keys
     * @param values one per key, in the same order
     * @param ttl 1 ms to 100 years
     * @return one version per key, in the order given; fails with a {@link io.quorate.error.BatchFailedException} if any key fails
     * @since 0.7.0
     */
    public CompletableFuture<List<KeyResult<Version>>> setAllBytes(
            final List<byte[]> keys, final List<byte[]> values, final Duration ttl) {
        return withTtl(ttl).setAllBytes(keys, values);
    }

    /**
     * Like {@link AtomicKeys#putIfAbsent(String, String)}.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @return whether it was written, and what the key holds
     */
    public CompletableFuture<AtomicResult> putIfAbsent(final String key, final String value) {
        return started(() -> calls.put(calls.key(key), calls.value(value), Changes::ifAbsent));
    }

    /**
     * Like {@link AtomicKeys#putIfAbsent(String, String)}, for bytes.
     *
     * @param key bytes
     * @param value the new value
     * @return whether it was written, and what the key holds
     */
    public CompletableFuture<AtomicResult> putIfAbsent(final byte[] key, final byte[] value) {
        return calls.put(key.clone(), value.clone(), Changes::ifAbsent);
    }

    /**
     * Like {@link AtomicKeys#putIfAbsent(String, String)}, for a string key and a value of bytes.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @return whether it was applied, and the values before and after
     * @since 0.7.0
     */
    public CompletableFuture<AtomicResult> putBytesIfAbsent(final String key, final byte[] value) {
        return started(() -> calls.put(calls.key(key), value.clone(), Changes::ifAbsent));
    }

    /**
     * Like {@link AtomicKeys#replace(String, String, Version)}.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @param expected the version of the value that is replaced
     * @return whether it was written, and what the key holds
     */
    public CompletableFuture<AtomicResult> replace(final String key, final String value, final Version expected) {
        return started(() -> calls.put(calls.key(key), calls.value(value), put -> Changes.ifVersion(expected, put)));
    }

    /**
     * Like {@link AtomicKeys#replace(String, String, Version)}, for bytes.
     *
     * @param key bytes
     * @param value the new value
     * @param expected the version of the value that is replaced
     * @return whether it was written, and what the key holds
     */
    public CompletableFuture<AtomicResult> replace(final byte[] key, final byte[] value, final Version expected) {
        return calls.put(key.clone(), value.clone(), put -> Changes.ifVersion(expected, put));
    }

    /**
     * Like {@link AtomicKeys#replace(String, String, Version)}, for a string key and a value of bytes.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @param expected the version that the value must have
     * @return whether it was applied, and the values before and after
     * @since 0.7.0
     */
    public CompletableFuture<AtomicResult> replaceBytes(final String key, final byte[] value, final Version expected) {
        return started(() -> calls.put(calls.key(key), value.clone(), put -> Changes.ifVersion(expected, put)));
    }

    /**
     * Like {@link AtomicKeys#delete(String)}.
     *
     * @param key text, encoded as UTF-8
     * @return whether there was one, and which
     */
    public CompletableFuture<AtomicResult> delete(final String key) {
        return started(() -> calls.change(calls.key(key), null, Changes.DELETE));
    }

    /**
     * Like {@link AtomicKeys#delete(String)}, for bytes.
     *
     * @param key bytes
     * @return whether there was one, and which
     */
    public CompletableFuture<AtomicResult> delete(final byte[] key) {
        return calls.change(key.clone(), null, Changes.DELETE);
    }

    /**
     * Like {@link AtomicKeys#delete(String, Version)}.
     *
     * @param key text, encoded as UTF-8
     * @param expected the version of the value to delete
     * @return whether it was deleted, and what the key holds
     */
    public CompletableFuture<AtomicResult> delete(final String key, final Version expected) {
        return started(() -> calls.change(calls.key(key), null, Changes.ifVersion(expected, Changes.DELETE)));
    }

    /**
     * Like {@link AtomicKeys#delete(String, Version)}, for bytes.
     *
     * @param key bytes
     * @param expected the version of the value to delete
     * @return whether it was deleted, and what the key holds
     */
    public CompletableFuture<AtomicResult> delete(final byte[] key, final Version expected) {
        return calls.change(key.clone(), null, Changes.ifVersion(expected, Changes.DELETE));
    }

    /**
     * Like {@link AtomicKeys#deleteAll}.
     *
     * @param keys text, encoded as UTF-8; duplicates are deleted once
     * @return for each key in the order given, whether it had a value; fails with a {@link io.quorate.error.BatchFailedException} if any key fails
     * @since 0.7.0
     */
    public CompletableFuture<Map<String, KeyResult<Boolean>>> deleteAll(final Collection<String> keys) {
        return calls.batches().deleteAll(TextEntries.of(keys));
    }

    /**
     * Like {@link #deleteAll}, for bytes.
     *
     * @param keys the keys
     * @return for each key in the order given, whether it had a value; fails with a {@link io.quorate.error.BatchFailedException} if any key fails
     * @since 0.7.0
     */
    public CompletableFuture<List<KeyResult<Boolean>>> deleteAllBytes(final List<byte[]> keys) {
        return calls.batches().deleteAll(ByteEntries.copyOf(keys));
    }

    /**
     * Like {@link AtomicKeys#update(String, UnaryOperator)}.
     *
     * @param key text, encoded as UTF-8
     * @param function maps the present value to the new one; null stands for no value
     * @return the new value and the previous one
     */
    public CompletableFuture<AtomicResult> update(final String key, final UnaryOperator<@Nullable String> function) {
        return started(() -> calls.update(calls.key(key), calls.onText(function)));
    }

    /**
     * Like {@link AtomicKeys#update(String, UnaryOperator)}, for bytes.
     *
     * @param key bytes
     * @param function maps the present value to the new one; null stands for no value
     * @return the new value and the previous one
     */
    public CompletableFuture<AtomicResult> update(final byte[] key, final UnaryOperator<byte @Nullable []> function) {
        return calls.update(key.clone(), function);
    }

    /**
     * Like {@link AtomicKeys#updateIf(String, Predicate, UnaryOperator)}.
     *
     * @param key text, encoded as UTF-8
     * @param condition takes the present value, or null
     * @param function maps that value to the new one; null stands for no value
     * @return whether the condition held, and what the key holds and held
     * @since 0.11.0
     */
    public CompletableFuture<AtomicResult> updateIf(
            final String key,
            final Predicate<@Nullable String> condition,
            final UnaryOperator<@Nullable String> function) {
        return started(() -> calls.updateIf(key, condition, function));
    }

    /**
     * Like {@link AtomicKeys#updateIf(String, Predicate, UnaryOperator)}, for bytes.
     *
     * @param key bytes
     * @param condition takes the present value, or null
     * @param function maps that value to the new one; null stands for no value
     * @return whether the condition held, and what the key holds and held
     * @since 0.11.0
     */
    public CompletableFuture<AtomicResult> updateIf(
            final byte[] key,
            final Predicate<byte @Nullable []> condition,
            final UnaryOperator<byte @Nullable []> function) {
        return calls.updateIf(key.clone(), condition, function);
    }

    /**
     * Like {@link AtomicKeys#increment(String, long)}.
     *
     * @param key text, encoded as UTF-8
     * @param delta what to add; may be negative
     * @return the new {@linkplain AtomicValue#number() number} and the previous one
     */
    public CompletableFuture<AtomicResult> increment(final String key, final long delta) {
        return started(() -> calls.increment(calls.key(key), delta));
    }

    /**
     * Like {@link AtomicKeys#increment(String, long)}, for bytes.
     *
     * @param key bytes
     * @param delta what to add; may be negative
     * @return the new {@linkplain AtomicValue#number() number} and the previous one
     */
    public CompletableFuture<AtomicResult> increment(final byte[] key, final long delta) {
        return calls.increment(key.clone(), delta);
    }

    /**
     * Like {@link AtomicKeys#fateOf(InDoubtException)}.
     *
     * @param doubt the failure
     * @return what became of the change
     */
    public CompletableFuture<AtomicFate> fateOf(final InDoubtException doubt) {
        return calls.fateOf(doubt);
    }

    /**
     * Like {@link AtomicKeys#fateOf(String, List)}.
     *
     * @param key text, encoded as UTF-8
     * @param attempts {@link InDoubtException#attempts()} of the failure
     * @return what became of the change
     */
    public CompletableFuture<AtomicFate> fateOf(final String key, final List<Version> attempts) {
        return started(() -> calls.fateOf(calls.key(key), attempts));
    }

    /**
     * Like {@link AtomicKeys#fateOf(String, List)}, for bytes.
     *
     * @param key bytes
     * @param attempts {@link InDoubtException#attempts()} of the failure
     * @return what became of the change
     */
    public CompletableFuture<AtomicFate> fateOf(final byte[] key, final List<Version> attempts) {
        return calls.fateOf(key, attempts);
    }

    /**
     * Like {@link AtomicKeys#release}.
     *
     * @param key the key
     * @param owner the value, which no other holder may ever use
     * @return completes when the key no longer has that value
     */
    public CompletableFuture<@Nullable Void> release(final String key, final String owner) {
        return started(() -> calls.release(key, owner));
    }

    /**
     * Like {@link AtomicKeys#withLease}. The lease is released when the stage that the work returns has ended, or when the work throws.
     * The future ends after that release.
     *
     * <p>If you cancel this future or a stage behind it, or let it time out, the wait ends. Work that has begun runs on, and keeps the lease to its
     * end. So put a timeout on this future, not on the stage that the work returns.
     *
     * @param <T> the result of the work
     * @param name the name of the lease
     * @param ttl 100 ms to 24 hours: how soon others get the lease if this process dies
     * @param wait 0 to 24 hours
     * @param work runs at most once. It must not block, unless the {@linkplain #with options} have an executor for it. If that refuses it, the
     *     future fails
     * @return the result of the work, or its failure, or a {@link io.quorate.error.LeaseNotAcquiredException}, or a
     *     {@link io.quorate.error.LeaseLostException}
     * @since 0.7.0
     */
    public <T extends @Nullable Object> CompletableFuture<T> withLease(
            final String name,
            final Duration ttl,
            final Duration wait,
            final Function<Lease, ? extends CompletionStage<T>> work) {
        Objects.requireNonNull(work, "work");
        return new LeaseRequest(calls, name, ttl, wait, Duration.ZERO).run(work);
    }

    /**
     * Like {@link AtomicKeys#acquire(String, Duration, Duration)}. The wait takes no thread. If you cancel or complete this future
     * or a stage behind it, as {@code orTimeout} does, the wait ends, and a lease that it has won meanwhile is released. If {@code cancel}
     * returns false, the future's lease is yours to close.
     *
     * <p>Prefer {@link #withLease}. Here a chain of stages can lose the lease, which is then renewed until the client closes. The client
     * suspends the renewals only if every stage directly behind this future was skipped, and had no other input. They resume when a method of the
     * lease is called. Until then, it ends by its TTL, or once it is unreachable.
     * In other cases the client warns once the lease is unreachable.
     *
     * @param name the atomic key that stands for the lease; write it in no other way
     * @param ttl how long the lease outlasts its last renewal, 100 ms to 24 hours
     * @param wait how long to wait while another holds it, 0 to 24 hours
     * @return the lease; empty if others have held it, or were ahead in its queue, all the time
     * @throws IllegalArgumentException if a time is out of range
     */
    public CompletableFuture<Optional<Lease>> acquire(final String name, final Duration ttl, final Duration wait) {
        return acquire(name, ttl, wait, Duration.ZERO);
    }

    /**
     * Like {@link #acquire(String, Duration, Duration)}, with a minimum hold.
     *
     * @param name the atomic key that stands for the lease; write it in no other way
     * @param ttl how long the lease outlasts its last renewal, 100 ms to 24 hours
     * @param wait how long to wait while another holds it, 0 to 24 hours
     * @param atLeast the name stays taken so long, even if the holder closes the lease or dies; 0 to 24 hours
     * @return the lease; empty if others have held it, or were ahead in its queue, all the time
     */
    public CompletableFuture<Optional<Lease>> acquire(
            final String name, final Duration ttl, final Duration wait, final Duration atLeast) {
        return new LeaseRequest(calls, name, ttl, wait, atLeast).start();
    }

    /**
     * Like {@link AtomicKeys#withLeaseText}.
     *
     * @param text one line of up to 256 bytes as UTF-8
     * @return the view; this one stays as it is
     */
    public AsyncAtomicKeys withLeaseText(final String text) {
        return new AsyncAtomicKeys(calls.withLeaseText(text));
    }

    /**
     * Like {@link AtomicKeys#holderOf}.
     *
     * @param name the lease
     * @return what the holder has published; empty if the name is free
     */
    public CompletableFuture<Optional<LeaseInfo>> holderOf(final String name) {
        return started(() -> calls.holderOf(name));
    }

    /**
     * Like {@link AtomicKeys#map}.
     *
     * @param <V> the type of its values
     * @param name the prefix of its keys; not empty, and without a slash
     * @param codec encodes and decodes the values
     * @return the map
     * @since 0.7.0
     */
    public <V> AsyncAtomicMap<V> map(final String name, final Codec<V> codec) {
        return new AsyncAtomicKeyMap<>(calls, new MapFormat<>(name, codec));
    }

    /**
     * Returns a rate limiter with the options of this view. It counts in atomic keys such as {@code name/60000ms/key}.
     *
     * @param name the prefix of its keys; not empty, and without a slash
     * @param limit the permits per key and window; 1 or more
     * @param window 1 ms to 100 years
     * @return the limiter
     * @throws IllegalArgumentException if an argument is out of range
     * @since 0.7.0
     */
    public AsyncRateLimiter rateLimiter(final String name, final long limit, final Duration window) {
        return new AsyncRateLimiter(LimiterCalls.of(calls, name, limit, window));
    }
}
