package io.quorate;

import static io.quorate.ApiFutures.started;

import io.quorate.call.internal.Values;
import io.quorate.version.Version;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The future-based API of a {@link QuorateClient}.
 *
 * <pre>{@code
 * CompletableFuture<String> name = client.async().get("user/1").thenApply(GetResult::text);
 * }</pre>
 *
 * <p><b>Threads.</b> Thread-safe; never blocks, and may be called on the client's own threads. A future completes on the thread that decides its
 * operation: a transport thread, the timer thread, or the caller's if the answer comes at once. Dependent stages run there too and must not
 * block, unless {@link CallOptions#withExecutor} names an executor.
 *
 * <p><b>Allocation.</b> A future and a result per call.
 *
 * <p><b>Errors.</b> Futures fail with a {@link io.quorate.error.QuorateException}; misuse, such as a null argument, throws at once.
 *
 * <p><b>Guarantee.</b> Every future completes, at the latest shortly after its deadline. {@code cancel} stops the operation: it sends nothing
 * more, and the future fails with a {@link java.util.concurrent.CancellationException}. The {@link io.quorate.error.OperationCancelledException}
 * among its causes says whether a write may have been applied. Cancelling a derived future, for example from {@code thenApply}, does not stop
 * the operation.
 *
 * <p><b>Ownership.</b> The client copies keys and values before a call returns.
 */
public final class AsyncQuorateClient {

    private final FutureCalls futures;

    AsyncQuorateClient(final FutureCalls futures) {
        this.futures = futures;
    }

    /**
     * Like {@link QuorateClient#map}.
     *
     * @param <V> the type of its values
     * @param name the prefix of its keys; not empty, and without a slash
     * @param codec encodes and decodes the values
     * @return the map
     * @since 0.7.0
     */
    public <V> AsyncQuorateMap<V> map(final String name, final Codec<V> codec) {
        return new AsyncPlainKeyMap<>(this, new MapFormat<>(name, codec));
    }

    /**
     * Reads a key.
     *
     * @param key text, encoded as UTF-8
     * @return a future of the value, if any, and its version
     */
    public CompletableFuture<GetResult> get(final String key) {
        return get(key, CallOptions.DEFAULT);
    }

    /**
     * Reads a key.
     *
     * @param key text, encoded as UTF-8
     * @param options settings for this call
     * @return a future of the value, if any, and its version
     */
    public CompletableFuture<GetResult> get(final String key, final CallOptions options) {
        return started(() -> get(futures.calls().encode("key", key), options));
    }

    /**
     * Reads a key.
     *
     * @param key bytes
     * @return a future of the value, if any, and its version
     */
    public CompletableFuture<GetResult> get(final byte[] key) {
        return get(key, CallOptions.DEFAULT);
    }

    /**
     * Reads a key.
     *
     * @param key bytes
     * @param options settings for this call
     * @return a future of the value, if any, and its version
     */
    public CompletableFuture<GetResult> get(final byte[] key, final CallOptions options) {
        return futures.get(key, options);
    }

    /**
     * Writes a value.
     *
     * @param key text, encoded as UTF-8
     * @param value text, encoded as UTF-8
     * @return a future of the new version and the previous state
     */
    public CompletableFuture<PutResult> put(final String key, final String value) {
        return put(key, value, CallOptions.DEFAULT);
    }

    /**
     * Writes a value.
     *
     * @param key text, encoded as UTF-8
     * @param value text, encoded as UTF-8
     * @param options settings for this call
     * @return a future of the new version and the previous state
     */
    public CompletableFuture<PutResult> put(final String key, final String value, final CallOptions options) {
        return started(
                () -> put(futures.calls().encode("key", key), futures.calls().encode("value", value), options));
    }

    /**
     * Writes a value.
     *
     * @param key bytes
     * @param value bytes
     * @return a future of the new version and the previous state
     */
    public CompletableFuture<PutResult> put(final byte[] key, final byte[] value) {
        return put(key, value, CallOptions.DEFAULT);
    }

    /**
     * Writes a value.
     *
     * @param key bytes
     * @param value bytes
     * @param options settings for this call
     * @return a future of the new version and the previous state
     */
    public CompletableFuture<PutResult> put(final byte[] key, final byte[] value, final CallOptions options) {
        return futures.put(key, value, options);
    }

    /**
     * Writes bytes under a string key.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @return the version, and what it has replaced
     * @since 0.7.0
     */
    public CompletableFuture<PutResult> putBytes(final String key, final byte[] value) {
        return putBytes(key, value, CallOptions.DEFAULT);
    }

    /**
     * Writes bytes under a string key.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @param options timeout, executor, and whether to return the previous value
     * @return the version, and what it has replaced
     * @since 0.7.0
     */
    public CompletableFuture<PutResult> putBytes(final String key, final byte[] value, final CallOptions options) {
        return started(() -> put(futures.calls().encode("key", key), value, options));
    }

    /**
     * Deletes a key by writing a tombstone.
     *
     * @param key text, encoded as UTF-8
     * @return a future of the tombstone's version and the previous state
     */
    public CompletableFuture<DeleteResult> delete(final String key) {
        return delete(key, CallOptions.DEFAULT);
    }

    /**
     * Deletes a key by writing a tombstone.
     *
     * @param key text, encoded as UTF-8
     * @param options settings for this call
     * @return a future of the tombstone's version and the previous state
     */
    public CompletableFuture<DeleteResult> delete(final String key, final CallOptions options) {
        return started(() -> delete(futures.calls().encode("key", key), options));
    }

    /**
     * Deletes a key by writing a tombstone.
     *
     * @param key bytes
     * @return a future of the tombstone's version and the previous state
     */
    public CompletableFuture<DeleteResult> delete(final byte[] key) {
        return delete(key, CallOptions.DEFAULT);
    }

    /**
     * Deletes a key by writing a tombstone.
     *
     * @param key bytes
     * @param options settings for this call
     * @return a future of the tombstone's version and the previous state
     */
    public CompletableFuture<DeleteResult> delete(final byte[] key, final CallOptions options) {
        return futures.delete(key, options);
    }

    /**
     * Resolves an in-doubt put or delete: one that failed as {@link io.quorate.error.Outcome#INDETERMINATE}, in this client or any other. Reads
     * the key and confirms what it finds, whatever the consistency level.
     *
     * @param key text, encoded as UTF-8
     * @param version {@link io.quorate.error.QuorateException#version()} of the failure
     * @param options settings for this call
     * @return a future of the write's fate
     * @throws IllegalArgumentException if no client can have created this version
     */
    public CompletableFuture<Fate> fateOf(final String key, final Version version, final CallOptions options) {
        return started(() -> fateOf(futures.calls().encode("key", key), version, options));
    }

    /**
     * Retries an in-doubt put, one that failed as {@link io.quorate.error.Outcome#INDETERMINATE}, under its original version, so that it takes
     * effect at most once. Any process that kept the key, value and version can do this.
     *
     * @param key text, encoded as UTF-8
     * @param value the original value; a different one would give one version two values
     * @param version {@link io.quorate.error.QuorateException#version()} of the failure
     * @param options settings for this call; the result never has a previous value
     * @return a future of the version and whether it was superseded
     * @throws IllegalArgumentException if no client can have created this version
     */
    public CompletableFuture<PutResult> resume(
            final String key, final String value, final Version version, final CallOptions options) {
        return started(() ->
                resume(futures.calls().encode("key", key), futures.calls().encode("value", value), version, options));
    }

    /**
     * Resolves an in-doubt put or delete: one that failed as {@link io.quorate.error.Outcome#INDETERMINATE}, in this client or any other. Reads
     * the key and confirms what it finds, whatever the consistency level.
     *
     * @param key bytes
     * @param version {@link io.quorate.error.QuorateException#version()} of the failure
     * @param options settings for this call
     * @return a future of the write's fate
     * @throws IllegalArgumentException if no client can have created this version
     */
    public CompletableFuture<Fate> fateOf(final byte[] key, final Version version, final CallOptions options) {
        return futures.fateOf(key, version, options);
    }

    /**
     * Retries an in-doubt put, one that failed as {@link io.quorate.error.Outcome#INDETERMINATE}, under its original version, so that it takes
     * effect at most once. Any process that kept the key, value and version can do this.
     *
     * @param key bytes
     * @param value the original value; a different one would give one version two values
     * @param version {@link io.quorate.error.QuorateException#version()} of the failure
     * @param options settings for this call; the result never has a previous value
     * @return a future of the version and whether it was superseded
     * @throws IllegalArgumentException if no client can have created this version
     */
    public CompletableFuture<PutResult> resume(
            final byte[] key, final byte[] value, final Version version, final CallOptions options) {
        return futures.resume(key, value, version, options);
    }

    /**
     * Retries an in-doubt delete, as {@link #resume} does for a put.
     *
     * @param key bytes
     * @param version {@link io.quorate.error.QuorateException#version()} of the failure
     * @param options settings for this call; the result never has a previous value
     * @return a future of the version and whether it was superseded
     * @throws IllegalArgumentException if no client can have created this version
     */
    public CompletableFuture<DeleteResult> resumeDelete(
            final byte[] key, final Version version, final CallOptions options) {
        return futures.resumeDelete(key, version, options);
    }

    /**
     * Like {@link QuorateClient#newVersion(String)}.
     *
     * @param key text, encoded as UTF-8
     * @return a version for one write
     * @since 0.7.0
     */
    public CompletableFuture<Version> newVersion(final String key) {
        return started(() -> newVersion(futures.calls().encode("key", key)));
    }

    /**
     * Like {@link QuorateClient#newVersion(String)}, for bytes.
     *
     * @param key bytes
     * @return a version for one write
     * @since 0.7.0
     */
    public CompletableFuture<Version> newVersion(final byte[] key) {
        return futures.newVersion(key.clone());
    }

    /**
     * Makes every replica of a key discard a version that a wrong clock dated far into the future, where it would beat
     * every later write. The value from before that version is lost too, unless a replica still has it.
     *
     * <p>Needs all replicas, not just a quorum: one that kept the version would bring it back. If the purge fails, some replicas may already
     * have discarded it; repeat until it succeeds. After that, no get returns the version.
     *
     * @param key bytes
     * @param version the version to purge, from {@link GetResult#version()}
     * @param options settings for this call
     * @return a future of the purged version
     * @throws IllegalArgumentException if no client can have created this version
     */
    public CompletableFuture<Version> purge(final byte[] key, final Version version, final CallOptions options) {
        return futures.purge(key, version, options);
    }

    /**
     * Reads one page of {@link QuorateClient#scan(String)}. On Redis, that page has all entries.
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
        return scans().page(prefix, options, ScanCalls::entryOf);
    }

    ScanCalls scans() {
        return ScanCalls.ofPlainKeys(futures.calls());
    }

    /**
     * Reads many keys, a bounded number at a time.
     *
     * @param keys text, encoded as UTF-8; duplicates are read once
     * @param options settings for this call; a timeout covers the whole batch, and without one each key has the request timeout
     * @return a future of one result or error per key, in the order given; failed keys do not fail the future
     */
    public CompletableFuture<Map<String, KeyResult<GetResult>>> getAll(
            final Collection<String> keys, final CallOptions options) {
        return futures.getAllText(keys, options);
    }

    /**
     * Like {@link #getAll(Collection, CallOptions)}, with the default options.
     *
     * @param keys the keys
     * @return one result or error per key, in the order given
     * @since 0.7.0
     */
    public CompletableFuture<Map<String, KeyResult<GetResult>>> getAll(final Collection<String> keys) {
        return getAll(keys, CallOptions.DEFAULT);
    }

    /**
     * Reads many keys, a bounded number at a time.
     *
     * @param keys bytes
     * @param options settings for this call; a timeout covers the whole batch, and without one each key has the request timeout
     * @return a future of one result or error per key, in the order given; failed keys do not fail the future
     */
    public CompletableFuture<List<KeyResult<GetResult>>> getAllBytes(
            final List<byte[]> keys, final CallOptions options) {
        return futures.getAll(keys, options);
    }

    /**
     * Writes many keys, a bounded number at a time. Not atomic: each write succeeds or fails on its own, in any order.
     *
     * @param entries keys and values, encoded as UTF-8
     * @param options settings for this call; a timeout covers the whole batch, and without one each key has the request timeout
     * @return a future of one result per key, in the map's order; fails with a {@link io.quorate.error.BatchFailedException} if any key fails
     */
    public CompletableFuture<Map<String, KeyResult<PutResult>>> putAll(
            final Map<String, String> entries, final CallOptions options) {
        return futures.putAllText(entries, options);
    }

    /**
     * Like {@link #putAll(Map, CallOptions)}, with the default options.
     *
     * @param entries keys and their values
     * @return one result per key, in the order given; fails with a {@link io.quorate.error.BatchFailedException} if any key fails
     * @since 0.7.0
     */
    public CompletableFuture<Map<String, KeyResult<PutResult>>> putAll(final Map<String, String> entries) {
        return putAll(entries, CallOptions.DEFAULT);
    }

    /**
     * Writes many keys, a bounded number at a time. Not atomic: each write succeeds or fails on its own, in any order.
     *
     * @param keys bytes; if a key appears twice, either value may win
     * @param values one per key, in the same order
     * @param options settings for this call; a timeout covers the whole batch, and without one each key has the request timeout
     * @return a future of one result per key, in the order given; fails with a {@link io.quorate.error.BatchFailedException} if any key fails
     */
    public CompletableFuture<List<KeyResult<PutResult>>> putAllBytes(
            final List<byte[]> keys, final List<byte[]> values, final CallOptions options) {
        return futures.putAll(keys, values, options);
    }

    /**
     * Deletes many keys, a bounded number at a time. Not atomic: each delete succeeds or fails on its own, in any order.
     *
     * @param keys text, encoded as UTF-8; duplicates are deleted once
     * @param options settings for this call; a timeout covers the whole batch, and without one each key has the request timeout
     * @return a future of one result per key, in the order given; fails with a {@link io.quorate.error.BatchFailedException} if any key fails
     */
    public CompletableFuture<Map<String, KeyResult<DeleteResult>>> deleteAll(
            final Collection<String> keys, final CallOptions options) {
        return futures.deleteAllText(keys, options);
    }

    /**
     * Like {@link #deleteAll(Collection, CallOptions)}, with the default options.
     *
     * @param keys the keys
     * @return one result per key, in the order given; fails with a {@link io.quorate.error.BatchFailedException} if any key fails
     * @since 0.7.0
     */
    public CompletableFuture<Map<String, KeyResult<DeleteResult>>> deleteAll(final Collection<String> keys) {
        return deleteAll(keys, CallOptions.DEFAULT);
    }

    /**
     * Deletes many keys, a bounded number at a time. Not atomic: each delete succeeds or fails on its own, in any order.
     *
     * @param keys bytes
     * @param options settings for this call; a timeout covers the whole batch, and without one each key has the request timeout
     * @return a future of one result per key, in the order given; fails with a {@link io.quorate.error.BatchFailedException} if any key fails
     */
    public CompletableFuture<List<KeyResult<DeleteResult>>> deleteAllBytes(
            final List<byte[]> keys, final CallOptions options) {
        return futures.deleteAll(keys, options);
    }

    FutureCalls futures() {
        return futures;
    }
}
