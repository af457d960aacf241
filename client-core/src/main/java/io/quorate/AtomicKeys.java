package io.quorate;

import io.quorate.call.internal.BlockingCalls;
import io.quorate.call.internal.CallFuture;
import io.quorate.call.internal.Values;
import io.quorate.error.InDoubtException;
import io.quorate.error.QuorateException;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.scan.internal.PrefixDeletion;
import io.quorate.version.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The atomic keys of a cluster: conditional writes, counters, expiry and leases, without a leader. They are a key space
 * of their own, so {@code client.get("k")} and {@code client.atomic().get("k")} read different keys.
 *
 * <pre>{@code
 * AtomicKeys keys = client.atomic();
 * boolean isMine = keys.putIfAbsent("name/ada", "user-17").applied();
 * keys.withTtl(Duration.ofMinutes(30)).put("session/4711", "user-17");
 * boolean mayCall = keys.rateLimiter("calls", 100, Duration.ofMinutes(1)).tryAcquire("ada").allowed();
 * }</pre>
 *
 * <p><b>Guarantee.</b> Every operation is linearizable, whatever the client's quorums and consistency level are. It
 * needs a majority of the key's replicas. A change applies at most once. Only {@link #set(String, String)} is weaker. A failed condition is a result, not an
 * exception.
 *
 * <p><b>Errors.</b> An operation that fails with the outcome {@link io.quorate.error.Outcome#NOT_APPLIED} has changed
 * nothing. An {@link InDoubtException} says that it may have; {@link #fateOf(InDoubtException)} finds out. Do not
 * repeat such a call before you have asked. The other exceptions are those of {@link QuorateClient}.
 *
 * <p><b>Threads.</b> Immutable and thread-safe. Calls block like those of {@link QuorateClient}. Callers that change the
 * same key at the same time share their round trips.
 *
 * <p><b>Units.</b> Keys and values follow the client's {@linkplain QuorateClientBuilder#policy policy}.
 *
 * <p><b>Ownership.</b> The client copies keys and values. Results belong to the caller.
 */
public final class AtomicKeys {

    private final AtomicCalls settings;
    private final AtomicCalls calls;
    private final BlockingCalls blocking;

    AtomicKeys(final AtomicCalls settings) {
        this.settings = settings;
        this.calls = settings.blocking();
        this.blocking = new BlockingCalls(settings.calls(), BlockingCalls.MARGIN_NS);
    }

    /** {@return these keys with a future-based API, with the same TTL and options} */
    public AsyncAtomicKeys async() {
        return new AsyncAtomicKeys(settings);
    }

    /**
     * Returns a view whose writes expire.
     *
     * @param ttl how long a value lives from its write, 1 ms to 100 years
     * @return the view; this one stays as it is
     * @throws IllegalArgumentException if the TTL is out of range
     */
    public AtomicKeys withTtl(final Duration ttl) {
        return new AtomicKeys(settings.withTtl(ttl));
    }

    /**
     * Returns a view whose writes set a TTL only if the key has no value. Otherwise they keep its expiry. So
     * {@code increment} counts within a window of time.
     *
     * @param ttl how long a key lives from its creation, 1 ms to 100 years
     * @return the view; this one stays as it is
     * @throws IllegalArgumentException if the TTL is out of range
     */
    public AtomicKeys withInitialTtl(final Duration ttl) {
        return new AtomicKeys(settings.withInitialTtl(ttl));
    }

    /**
     * Returns a view whose writes keep the expiry that the key has, as {@code KEEPTTL} does on Redis. A value for an absent key never expires;
     * {@link #withInitialTtl} gives it a TTL instead.
     *
     * @return the view; this one stays as it is
     * @since 0.11.0
     */
    public AtomicKeys withKeptExpiry() {
        return new AtomicKeys(settings.withKeptExpiry());
    }

    /**
     * Returns a view whose writes expire at a fixed time, in place of a TTL. A write after that time gets a TTL of 1 ms.
     *
     * @param time by the cluster's clocks, as {@link AtomicValue#expiresAt()} is; in the years 1970 to 2999
     * @return the view; this one stays as it is
     * @throws IllegalArgumentException if the time is out of range
     */
    public AtomicKeys withExpiry(final Instant time) {
        return new AtomicKeys(settings.withExpiry(time));
    }

    /**
     * Returns a view for values that the application can do without. Its {@code set}, {@code put}, {@code putIfAbsent} and
     * {@code replace} are refused once a replica has used 60% of its space, so that other data finds room. They then fail with an
     * {@link io.quorate.error.OverloadedException}, or with an {@link InDoubtException} that has one as its cause. A refusal does not remove the older
     * value. Redis replicas make no such difference.
     *
     * @return the view; this one stays as it is
     */
    public AtomicKeys asCache() {
        return new AtomicKeys(settings.asCache());
    }

    /**
     * Returns a view with another timeout.
     *
     * @param options settings for its calls
     * @return the view; this one stays as it is
     */
    public AtomicKeys with(final CallOptions options) {
        return new AtomicKeys(settings.with(options));
    }

    /**
     * Reads a key. Without a write under way, that takes one round trip.
     *
     * @param key text, encoded as UTF-8
     * @return the value, if any, and its version
     */
    public AtomicValue get(final String key) {
        return await("get", () -> calls.get(calls.key(key)));
    }

    /**
     * Like {@link #get(String)}, for bytes.
     *
     * @param key bytes
     * @return the value, if any, and its version
     */
    public AtomicValue get(final byte[] key) {
        return await("get", () -> calls.get(key.clone()));
    }

    /**
     * Reads many keys, with one round trip for as many as the client's batch concurrency. It is no snapshot: each key is read
     * at its own instant. The timeout covers the whole call, unless it is {@linkplain CallOptions#withTimeoutPerKey per key}. Keys whose
     * replicas hang hold up no others. A failed key does not make it throw.
     *
     * @param keys text, encoded as UTF-8; duplicates are read once
     * @return one result or error per key, in the order given
     */
    public Map<String, KeyResult<AtomicValue>> getAll(final Collection<String> keys) {
        return await("getAll", () -> calls.batches().getAll(TextEntries.of(keys)));
    }

    /**
     * Like {@link #getAll}, for bytes.
     *
     * @param keys bytes
     * @return one result or error per key, in the order given
     */
    public List<KeyResult<AtomicValue>> getAllBytes(final List<byte[]> keys) {
        return await("getAllBytes", () -> calls.batches().getAll(ByteEntries.copyOf(keys)));
    }

    /**
     * Walks over the atomic keys, as {@link QuorateClient#scan(String)} does over the plain ones. It leaves out leases and expired keys.
     *
     * @param prefix text that the keys begin with; empty for all. The nodes read all keys, whatever it is
     * @return a lazy stream, in no order. It blocks for each page, and throws what a get throws. Close it
     * @since 0.10.0
     */
    public Stream<KeyEntry> scan(final String prefix) {
        return scan(prefix, ScanOptions.DEFAULT);
    }

    /**
     * Like {@link #scan(String)}, with options.
     *
     * @param prefix text that the keys begin with
     * @param options the part, the cursor, and whether to leave the values out
     * @return the entries
     * @since 0.10.0
     */
    public Stream<KeyEntry> scan(final String prefix, final ScanOptions options) {
        return scan(Values.encode("prefix", prefix), options);
    }

    /**
     * Like {@link #scan(String, ScanOptions)}, for a prefix of bytes.
     *
     * @param prefix bytes that the keys begin with
     * @param options the part, the cursor, and whether to leave the values out
     * @return the entries
     * @since 0.10.0
     */
    public Stream<KeyEntry> scan(final byte[] prefix, final ScanOptions options) {
        return scans().stream(prefix, options, ScanCalls::entryOf);
    }

    /**
     * Reads one page of {@link #scan(String)}. On Redis, that page has all entries.
     *
     * @param prefix text that the keys begin with; empty for all
     * @param options the part, the cursor, and whether to leave the values out
     * @return the page, with the cursor of the next
     * @throws IllegalArgumentException if the cursor belongs to another scan
     * @since 0.11.0
     */
    public ScanPage<KeyEntry> scanPage(final String prefix, final ScanOptions options) {
        return scanPage(Values.encode("prefix", prefix), options);
    }

    /**
     * Like {@link #scanPage(String, ScanOptions)}, for a prefix of bytes.
     *
     * @param prefix bytes that the keys begin with
     * @param options the part, the cursor, and whether to leave the values out
     * @return the page, with the cursor of the next
     * @since 0.11.0
     */
    public ScanPage<KeyEntry> scanPage(final byte[] prefix, final ScanOptions options) {
        return scans().awaitPage(prefix, options, ScanCalls::entryOf);
    }

    /**
     * Deletes atomic keys, as {@link QuorateClient#deletePrefix(String)} does plain ones. Leases stay, and so does a key that changes after the scan
     * has found it.
     *
     * @param prefix text that the keys begin with; it is no pattern
     * @return how many keys it has deleted, and how many have changed meanwhile
     * @throws io.quorate.error.ValidationException if the prefix is empty
     * @throws io.quorate.error.IncompleteDeleteException if it fails after its first delete has begun, or a wrong clock has kept a key
     * @since 0.11.0
     */
    public PrefixDeleteResult deletePrefix(final String prefix) {
        return deletePrefix(Values.encode("prefix", prefix));
    }

    /**
     * Like {@link #deletePrefix(String)}, for a prefix of bytes.
     *
     * @param prefix bytes that the keys begin with
     * @return how many keys it has deleted, and how many have changed meanwhile
     * @since 0.11.0
     */
    public PrefixDeleteResult deletePrefix(final byte[] prefix) {
        return scans().deleteAll(prefix, deletion(prefix, () -> {}));
    }

    /** A key goes by its version, since it may have become a lease. No executor, whose thread may be the waiting one. */
    PrefixDeletion deletion(final byte[] prefix, final Runnable onFull) {
        final AsyncAtomicKeys keys = with(calls.options()).async();
        return new PrefixDeletion(
                calls.calls(), true, calls.timeoutNs(), prefix, onFull, (key, version) -> keys.delete(key, version)
                        .thenApply(result -> result.value().found()));
    }

    ScanCalls scans() {
        return calls.scans();
    }

    /**
     * Writes a value, whatever the key holds.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @return the new value and the previous one
     */
    public AtomicResult put(final String key, final String value) {
        return await("put", () -> calls.put(calls.key(key), calls.value(value), UnaryOperator.identity()));
    }

    /**
     * Like {@link #put(String, String)}, for bytes.
     *
     * @param key bytes
     * @param value the new value
     * @return the new value and the previous one
     */
    public AtomicResult put(final byte[] key, final byte[] value) {
        return await("put", () -> calls.put(key.clone(), value.clone(), UnaryOperator.identity()));
    }

    /**
     * Like {@link #put(String, String)}, for a string key and a value of bytes.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @return whether it was applied, and the values before and after
     * @since 0.7.0
     */
    public AtomicResult putBytes(final String key, final byte[] value) {
        return await("putBytes", () -> calls.put(calls.key(key), value.clone(), UnaryOperator.identity()));
    }

    /**
     * Writes a value without learning the previous one, which usually takes one round trip instead of two.
     *
     * <p>It is weaker than {@link #put(String, String)} if others change the key at the same time. It may then apply several times
     * before it returns, though never afterwards, and their changes may end in doubt. A set that is itself in doubt may apply
     * even after later writes and deletes. To end that, repeat it on the same client until it succeeds. That needs a clock
     * that was not set back in between.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @return the value's version
     */
    public Version set(final String key, final String value) {
        blocking.check("set");
        return blocking.await(calls.set(calls.key(key), calls.value(value)), calls.timeoutNs(), "set");
    }

    /**
     * Like {@link #set(String, String)}, with a TTL in place of this view's.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @param ttl how long the value lives, 1 ms to 100 years
     * @return the value's version
     */
    public Version set(final String key, final String value, final Duration ttl) {
        blocking.check("set");
        return blocking.await(calls.withTtl(ttl).set(calls.key(key), calls.value(value)), calls.timeoutNs(), "set");
    }

    /**
     * Like {@link #set(String, String)}, for bytes.
     *
     * @param key bytes
     * @param value the new value
     * @return the value's version
     */
    public Version set(final byte[] key, final byte[] value) {
        blocking.check("set");
        return blocking.await(calls.set(key.clone(), value.clone()), calls.timeoutNs(), "set");
    }

    /**
     * Like {@link #set(String, String)}, for bytes, with a TTL in place of this view's.
     *
     * @param key bytes
     * @param value the new value
     * @param ttl how long the value lives, 1 ms to 100 years
     * @return the value's version
     */
    public Version set(final byte[] key, final byte[] value, final Duration ttl) {
        blocking.check("set");
        return blocking.await(calls.withTtl(ttl).set(key.clone(), value.clone()), calls.timeoutNs(), "set");
    }

    /**
     * Like {@link #set(String, String)}, for a string key and a value of bytes.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @return the version of the value
     * @since 0.7.0
     */
    public Version setBytes(final String key, final byte[] value) {
        return await("setBytes", () -> calls.set(calls.key(key), value.clone()));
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
    public Version setBytes(final String key, final byte[] value, final Duration ttl) {
        return withTtl(ttl).setBytes(key, value);
    }

    /**
     * Writes many keys by {@link #set(String, String)}, a bounded number at a time. It is no transaction: each key succeeds or fails on its
     * own, in any order. Each key gets the whole request timeout, unless this view has
     * {@linkplain CallOptions#withTimeout one for the call}.
     *
     * @param entries keys and their values
     * @return one version per key, in the order given
     * @throws io.quorate.error.BatchFailedException if any key fails; it has every key's result
     * @since 0.7.0
     */
    public Map<String, KeyResult<Version>> setAll(final Map<String, String> entries) {
        return await("setAll", () -> calls.batches().setAll(TextEntries.of(entries)));
    }

    /**
     * Like {@link #setAll(Map)}, with a TTL in place of this view's. It begins when each key is written.
     *
     * @param entries keys and their values
     * @param ttl 1 ms to 100 years
     * @return one version per key, in the order given
     * @throws io.quorate.error.BatchFailedException if any key fails; it has every key's result
     * @since 0.7.0
     */
    public Map<String, KeyResult<Version>> setAll(final Map<String, String> entries, final Duration ttl) {
        return withTtl(ttl).setAll(entries);
    }

    /**
     * Like {@link #setAll(Map)}, for bytes.
     *
     * @param keys the keys
     * @param values one per key, in the same order
     * @return one version per key, in the order given
     * @throws io.quorate.error.BatchFailedException if any key fails; it has every key's result
     * @since 0.7.0
     */
    public List<KeyResult<Version>> setAllBytes(final List<byte[]> keys, final List<byte[]> values) {
        return await("setAllBytes", () -> calls.batches().setAll(ByteEntries.copyOf(keys, values)));
    }

    /**
     * Like {@link #setAll(Map, Duration)}, for bytes.
     *
     * @param keys the keys
     * @param values one per key, in the same order
     * @param ttl 1 ms to 100 years
     * @return one version per key, in the order given
     * @throws io.quorate.error.BatchFailedException if any key fails; it has every key's result
     * @since 0.7.0
     */
    public List<KeyResult<Version>> setAllBytes(
            final List<byte[]> keys, final List<byte[]> values, final Duration ttl) {
        return withTtl(ttl).setAllBytes(keys, values);
    }

    /**
     * Writes a value if the key has none.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @return whether it was written, and what the key holds
     */
    public AtomicResult putIfAbsent(final String key, final String value) {
        return await("putIfAbsent", () -> calls.put(calls.key(key), calls.value(value), Changes::ifAbsent));
    }

    /**
     * Like {@link #putIfAbsent(String, String)}, for bytes.
     *
     * @param key bytes
     * @param value the new value
     * @return whether it was written, and what the key holds
     */
    public AtomicResult putIfAbsent(final byte[] key, final byte[] value) {
        return await("putIfAbsent", () -> calls.put(key.clone(), value.clone(), Changes::ifAbsent));
    }

    /**
     * Like {@link #putIfAbsent(String, String)}, for a string key and a value of bytes.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @return whether it was applied, and the values before and after
     * @since 0.7.0
     */
    public AtomicResult putBytesIfAbsent(final String key, final byte[] value) {
        return await("putBytesIfAbsent", () -> calls.put(calls.key(key), value.clone(), Changes::ifAbsent));
    }

    /**
     * Writes a value if the present one has a certain version: a compare-and-set.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @param expected the version of the value that is replaced
     * @return whether it was written, and what the key holds
     */
    public AtomicResult replace(final String key, final String value, final Version expected) {
        return await(
                "replace",
                () -> calls.put(calls.key(key), calls.value(value), put -> Changes.ifVersion(expected, put)));
    }

    /**
     * Like {@link #replace(String, String, Version)}, for bytes.
     *
     * @param key bytes
     * @param value the new value
     * @param expected the version of the value that is replaced
     * @return whether it was written, and what the key holds
     */
    public AtomicResult replace(final byte[] key, final byte[] value, final Version expected) {
        return await("replace", () -> calls.put(key.clone(), value.clone(), put -> Changes.ifVersion(expected, put)));
    }

    /**
     * Like {@link #replace(String, String, Version)}, for a string key and a value of bytes.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @param expected the version that the value must have
     * @return whether it was applied, and the values before and after
     * @since 0.7.0
     */
    public AtomicResult replaceBytes(final String key, final byte[] value, final Version expected) {
        return await(
                "replaceBytes",
                () -> calls.put(calls.key(key), value.clone(), put -> Changes.ifVersion(expected, put)));
    }

    /**
     * Deletes the value of a key.
     *
     * @param key text, encoded as UTF-8
     * @return whether there was one, and which
     */
    public AtomicResult delete(final String key) {
        return await("delete", () -> calls.change(calls.key(key), null, Changes.DELETE));
    }

    /**
     * Like {@link #delete(String)}, for bytes.
     *
     * @param key bytes
     * @return whether there was one, and which
     */
    public AtomicResult delete(final byte[] key) {
        return await("delete", () -> calls.change(key.clone(), null, Changes.DELETE));
    }

    /**
     * Deletes the value of a key if it has a certain version.
     *
     * @param key text, encoded as UTF-8
     * @param expected the version of the value to delete
     * @return whether it was deleted, and what the key holds
     */
    public AtomicResult delete(final String key, final Version expected) {
        return await("delete", () -> calls.change(calls.key(key), null, Changes.ifVersion(expected, Changes.DELETE)));
    }

    /**
     * Like {@link #delete(String, Version)}, for bytes.
     *
     * @param key bytes
     * @param expected the version of the value to delete
     * @return whether it was deleted, and what the key holds
     */
    public AtomicResult delete(final byte[] key, final Version expected) {
        return await("delete", () -> calls.change(key.clone(), null, Changes.ifVersion(expected, Changes.DELETE)));
    }

    /**
     * Deletes many keys, in the way that {@link #setAll(Map)} writes them. It keeps no previous values.
     *
     * @param keys text, encoded as UTF-8; duplicates are deleted once
     * @return for each key in the order given, whether it had a value
     * @throws io.quorate.error.BatchFailedException if any key fails; it has every key's result
     * @since 0.7.0
     */
    public Map<String, KeyResult<Boolean>> deleteAll(final Collection<String> keys) {
        return await("deleteAll", () -> calls.batches().deleteAll(TextEntries.of(keys)));
    }

    /**
     * Like {@link #deleteAll}, for bytes.
     *
     * @param keys the keys
     * @return for each key in the order given, whether it had a value
     * @throws io.quorate.error.BatchFailedException if any key fails; it has every key's result
     * @since 0.7.0
     */
    public List<KeyResult<Boolean>> deleteAllBytes(final List<byte[]> keys) {
        return await("deleteAllBytes", () -> calls.batches().deleteAll(ByteEntries.copyOf(keys)));
    }

    /**
     * Frees a lock that {@link #putIfAbsent} has taken: deletes the key if it has this value. Unlike a delete, it does not
     * tell whether it had. In return it takes one round trip if this client has written the value with a TTL in the last
     * 10 s. It is safe to repeat after any error.
     *
     * @param key the key
     * @param owner the value, which no other holder may ever use
     */
    public void release(final String key, final String owner) {
        await("release", () -> calls.release(key, owner));
    }

    /**
     * Replaces a value by a function of it. Without a {@linkplain #withTtl TTL}, the key keeps its expiry.
     *
     * <p>The function may run several times, on the caller's thread or on one that the client needs. It
     * must be quick, take no locks, and have no side effects.
     * If it throws, nothing is changed, and the operation fails with that exception.
     *
     * @param key text, encoded as UTF-8
     * @param function maps the present value to the new one; null stands for no value
     * @return the new value and the previous one
     */
    public AtomicResult update(final String key, final UnaryOperator<@Nullable String> function) {
        return await("update", () -> calls.update(calls.key(key), calls.onText(function)));
    }

    /**
     * Like {@link #update(String, UnaryOperator)}, for bytes.
     *
     * @param key bytes
     * @param function maps the present value to the new one; null stands for no value
     * @return the new value and the previous one
     */
    public AtomicResult update(final byte[] key, final UnaryOperator<byte @Nullable []> function) {
        return await("update", () -> calls.update(key.clone(), function));
    }

    /**
     * Like {@link #update(String, UnaryOperator)}, but leaves the key alone unless a condition holds: it then keeps its value, its version and its expiry.
     * The condition runs as the function does, and on the same value.
     *
     * @param key text, encoded as UTF-8
     * @param condition takes the present value, or null
     * @param function maps that value to the new one; null stands for no value
     * @return whether the condition held, and what the key holds and held
     * @since 0.11.0
     */
    public AtomicResult updateIf(
            final String key,
            final Predicate<@Nullable String> condition,
            final UnaryOperator<@Nullable String> function) {
        return await("updateIf", () -> calls.updateIf(key, condition, function));
    }

    /**
     * Like {@link #updateIf(String, Predicate, UnaryOperator)}, for bytes.
     *
     * @param key bytes
     * @param condition takes the present value, or null
     * @param function maps that value to the new one; null stands for no value
     * @return whether the condition held, and what the key holds and held
     * @since 0.11.0
     */
    public AtomicResult updateIf(
            final byte[] key,
            final Predicate<byte @Nullable []> condition,
            final UnaryOperator<byte @Nullable []> function) {
        return await("updateIf", () -> calls.updateIf(key.clone(), condition, function));
    }

    /**
     * Adds to a counter, which is stored as a decimal number. An absent key counts as 0. Without a
     * {@linkplain #withTtl TTL}, the key keeps its expiry.
     *
     * @param key text, encoded as UTF-8
     * @param delta what to add; may be negative
     * @return the new {@linkplain AtomicValue#number() number} and the previous one
     */
    public AtomicResult increment(final String key, final long delta) {
        return await("increment", () -> calls.increment(calls.key(key), delta));
    }

    /**
     * Like {@link #increment(String, long)}, for bytes.
     *
     * @param key bytes
     * @param delta what to add; may be negative
     * @return the new {@linkplain AtomicValue#number() number} and the previous one
     */
    public AtomicResult increment(final byte[] key, final long delta) {
        return await("increment", () -> calls.increment(key.clone(), delta));
    }

    /**
     * Settles a change that was in doubt, also that of a {@linkplain #map map}. Ask within a minute.
     *
     * @param doubt the failure
     * @return what became of the change
     */
    public AtomicFate fateOf(final InDoubtException doubt) {
        return await("fateOf", () -> calls.fateOf(doubt));
    }

    /**
     * Like {@link #fateOf(InDoubtException)}, for a change of any process.
     *
     * @param key text, encoded as UTF-8. It must be the whole key: that of a map is the map's name, a {@code /}, and its key
     * @param attempts {@link InDoubtException#attempts()} of the failure
     * @return what became of the change
     */
    public AtomicFate fateOf(final String key, final List<Version> attempts) {
        return await("fateOf", () -> calls.fateOf(calls.key(key), attempts));
    }

    /**
     * Like {@link #fateOf(String, List)}, for bytes.
     *
     * @param key bytes
     * @param attempts {@link InDoubtException#attempts()} of the failure
     * @return what became of the change
     */
    public AtomicFate fateOf(final byte[] key, final List<Version> attempts) {
        return await("fateOf", () -> calls.fateOf(key, attempts));
    }

    /**
     * Runs work under a lease, on this thread. The lease is renewed meanwhile, and released when the work has returned or thrown. Read what a
     * {@link Lease} cannot promise: if it is lost, the work is not stopped.
     *
     * <p>For work that returns a future, use {@link AsyncAtomicKeys#withLease}, which waits for that.
     *
     * @param <T> the result of the work
     * @param <E> the checked exception of the work
     * @param name the name of the lease
     * @param ttl 100 ms to 24 hours: how soon others get the lease if this process dies
     * @param wait 0 to 24 hours
     * @param work runs at most once
     * @return what the work has returned
     * @throws E if the work throws it
     * @throws io.quorate.error.LeaseNotAcquiredException if others have held the lease for the whole wait; the work has not run
     * @throws io.quorate.error.LeaseLostException if the work has returned, but the lease may have been lost before that. Not if
     *     {@link Lease#isHeld()} has told the work so, or if only the release fails
     * @since 0.7.0
     */
    public <T extends @Nullable Object, E extends Exception> T withLease(
            final String name, final Duration ttl, final Duration wait, final LeaseWork<T, E> work) throws E {
        Objects.requireNonNull(work, "work");
        return new LeaseRequest(settings, name, ttl, wait, Duration.ZERO).runHere(blocking, work);
    }

    /**
     * Acquires a lease, and renews it in the background until it is closed or lost. Read what a {@link Lease} cannot
     * promise. Waiters get it in the order in which they have queued.
     *
     * @param name the atomic key that stands for the lease; write it in no other way
     * @param ttl how long the lease outlasts its last renewal, 100 ms to 24 hours
     * @param wait how long to wait while another holds it, 0 to 24 hours
     * @return the lease; empty if others have held it, or were ahead in its queue, all the time
     * @throws QuorateException if the cluster has failed the last try, or the thread is interrupted
     * @throws IllegalArgumentException if a time is out of range
     */
    public Optional<Lease> acquire(final String name, final Duration ttl, final Duration wait) {
        return acquire(name, ttl, wait, Duration.ZERO);
    }

    /**
     * Like {@link #acquire(String, Duration, Duration)}, with a minimum hold. So a short job that several machines start
     * at about the same time runs once.
     *
     * @param name the atomic key that stands for the lease; write it in no other way
     * @param ttl how long the lease outlasts its last renewal, 100 ms to 24 hours
     * @param wait how long to wait while another holds it, 0 to 24 hours
     * @param atLeast the name stays taken so long by the cluster's clocks, even if the holder closes the lease or dies; 0
     *     to 24 hours. {@link Lease#close()} does not wait for that
     * @return the lease; empty if others have held it, or were ahead in its queue, all the time
     */
    public Optional<Lease> acquire(final String name, final Duration ttl, final Duration wait, final Duration atLeast) {
        return new LeaseRequest(settings, name, ttl, wait, atLeast).await(blocking);
    }

    /**
     * Returns a view whose leases publish a text and their token, for {@link #holderOf}.
     *
     * @param text one line of up to 256 bytes as UTF-8, such as the holder's address
     * @return the view; this one stays as it is
     * @throws IllegalArgumentException if the text is too long, or has a control character
     */
    public AtomicKeys withLeaseText(final String text) {
        return new AtomicKeys(settings.withLeaseText(text));
    }

    /**
     * Tells who holds a lease, by one get. A holder that has died shows until its TTL ends, and any holder until its minimum hold does.
     *
     * @param name the lease
     * @return what the holder has {@linkplain #withLeaseText published}; empty if the name is free
     */
    public Optional<LeaseInfo> holderOf(final String name) {
        return await("holderOf", () -> calls.holderOf(name));
    }

    /**
     * Returns typed values under a key prefix, with the TTL and options of this view.
     *
     * @param <V> the values
     * @param name the prefix of the keys, without a {@code /}
     * @param codec turns values into bytes
     * @return a view; there is nothing to close
     */
    public <V> AtomicMap<V> map(final String name, final Codec<V> codec) {
        return new AtomicKeyMap<>(this, new MapFormat<>(name, codec));
    }

    /**
     * Follows a key: tells its present value, and then each later one that it finds. It returns at once.
     *
     * @param key text, encoded as UTF-8
     * @param listener may block
     * @return close it when it is no longer needed
     * @throws io.quorate.error.OverloadedException if the client has 2,500 watches
     * @since 0.7.0
     */
    public Watch watch(final String key, final WatchListener<? super AtomicValue> listener) {
        return watch(calls.key(key), listener);
    }

    /**
     * Like {@link #watch(String, WatchListener)}, for bytes.
     *
     * @param key the key
     * @param listener may block
     * @return close it when it is no longer needed
     * @since 0.7.0
     */
    public Watch watch(final byte[] key, final WatchListener<? super AtomicValue> listener) {
        return WatchDelivery.start(
                calls.calls(), key.clone(), calls.timeoutNs(), WatchDelivery.Subject.ATOMIC, listener);
    }

    /**
     * Follows who holds a lease, as {@link #holderOf} tells it. A renewal is no change.
     *
     * @param name the lease's name
     * @param listener may block
     * @return close it when it is no longer needed
     * @since 0.7.0
     */
    public Watch watchHolder(final String name, final WatchListener<? super Optional<LeaseInfo>> listener) {
        return WatchDelivery.start(
                calls.calls(), calls.key(name), calls.timeoutNs(), WatchDelivery.Subject.HOLDER, listener);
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
    public RateLimiter rateLimiter(final String name, final long limit, final Duration window) {
        return new RateLimiter(LimiterCalls.of(settings, name, limit, window));
    }

    /** For what only a map does. */
    <T> T call(final String what, final Function<AtomicCalls, CallFuture<T>> start) {
        return await(what, () -> start.apply(calls));
    }

    private <T> T await(final String what, final Supplier<CallFuture<T>> start) {
        blocking.check(what);
        return blocking.await(start.get(), calls.timeoutNs(), what);
    }
}
