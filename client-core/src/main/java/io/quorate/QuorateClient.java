package io.quorate;

import io.quorate.call.internal.BlockingCalls;
import io.quorate.call.internal.CallFuture;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.ClientAccess;
import io.quorate.call.internal.Operands;
import io.quorate.call.internal.ResultReader;
import io.quorate.call.internal.Values;
import io.quorate.engine.Explanation;
import io.quorate.engine.NodeStatus;
import io.quorate.engine.Replication;
import io.quorate.engine.RingHealth;
import io.quorate.error.ClockSkewException;
import io.quorate.metrics.MetricsView;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.WriteOrder;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.scan.internal.LostWrites;
import io.quorate.scan.internal.PrefixDeletion;
import io.quorate.url.internal.ClientUrl;
import io.quorate.validation.internal.OptionChecks;
import io.quorate.version.Version;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A client for a replicated key-value cluster. It places each key on a consistent-hash ring, sends requests straight to the key's N replicas,
 * and decides by read and write quorum. Every operation blocks here, and has a form with a future in {@link #async()}.
 * A single get, put or delete also has one with a callback, in {@link #callbacks()}.
 *
 * <pre>{@code
 * try (QuorateClient client = QuorateClient.connect("quorate://10.0.0.4:7001,10.0.0.5:7001")) {
 *     client.put("user/1", "Ada");
 *     GetResult user = client.get("user/1");
 *     System.out.println(user.found() ? user.text() : "absent");
 *     client.delete("user/1");
 * }
 * }</pre>
 *
 * <p>These are <i>plain keys</i>: the write with the latest timestamp wins. For conditions, counters, expiry and locks, use {@link #atomic()}.
 *
 * <p><b>Threads.</b> Thread-safe; share one client across the application. Only the blocking calls and {@link #close()} block. They hold no lock
 * while they wait, so virtual threads are not pinned. On a thread that the client itself needs they throw {@link IllegalStateException}. An
 * interrupt ends a blocking call with {@link io.quorate.error.OperationCancelledException} and leaves the thread interrupted.
 *
 * <p><b>Units.</b> Keys are any 1 to 256 bytes, and values up to 1 MiB, unless the client has another
 * {@linkplain QuorateClientBuilder#policy policy}.
 *
 * <p><b>Allocation.</b> A blocking get, put or delete allocates its result and one object
 * of at most 64 bytes.
 *
 * <p><b>Errors.</b> Operations fail with a {@link io.quorate.error.QuorateException}; its {@code outcome()} says whether a failed write may have
 * been applied. Misuse throws {@link IllegalArgumentException}, {@link IndexOutOfBoundsException} or {@link NullPointerException} at once.
 * These are the usual failures:
 *
 * <ul>
 *   <li>{@link io.quorate.error.QuorumNotMetException}: too few replicas answered in time.
 *   <li>{@link io.quorate.error.OverloadedException}: the client has too many operations in flight, or the nodes are full or overloaded.
 *   <li>{@link io.quorate.error.ValidationException}: the key or the value is not allowed, for example because it is too long.
 *   <li>{@link io.quorate.error.NoNodesException}: the client is not connected yet, or the cluster has too few members.
 *   <li>{@link ClockSkewException}: the clocks of the client and the nodes are more than 10 s apart.
 *   <li>{@link io.quorate.error.ClientClosedException}: the client is closed.
 * </ul>
 *
 * <p><b>Guarantee.</b> Every operation ends by its deadline, plus the delay of a timer wake-up. {@link io.quorate.quorum.Consistency} defines
 * what reads and writes promise.
 *
 * <p><b>Ownership.</b> The client reads no key or value after a call has returned. Results belong to the caller.
 */
public final class QuorateClient implements AutoCloseable {

    private final Calls calls;
    private final FutureCalls futures;
    private final BlockingCalls blocking;
    private final AsyncQuorateClient async;
    private final CallbackQuorateClient callbacks;
    private final AtomicKeys atomic;

    static {
        ClientAccess.provide(client -> ((QuorateClient) client).calls, map -> ((AtomicKeyMap<?>) map).format());
        PrefixDeletion.provide((keys, prefix, onFull) -> keys instanceof AtomicKeys view
                ? view.deletion(prefix, onFull)
                : ((QuorateClient) keys).deletion(prefix, onFull));
    }

    QuorateClient(final Calls calls) {
        this.calls = calls;
        this.futures = new FutureCalls(calls, true);
        final FutureCalls neverBlocking = new FutureCalls(calls, false);
        this.blocking = new BlockingCalls(calls, BlockingCalls.MARGIN_NS);
        this.async = new AsyncQuorateClient(neverBlocking);
        this.callbacks = new CallbackQuorateClient(neverBlocking);
        this.atomic = new AtomicKeys(new AtomicCalls(
                calls, CallOptions.DEFAULT, Ttl.NONE, AtomicCalls.WhenFull.FAIL, null, AtomicCalls.Purpose.DATA));
    }

    /**
     * Connects to the cluster of a URL, and waits until a server has answered. This is the same as {@code builder(url).connect()}.
     *
     * @param url for example {@code quorate://a:7001,b:7001?timeout=500ms}; {@link #builder(String)} has the grammar
     * @return the client, which the caller closes
     * @throws IllegalArgumentException if the URL is malformed, an option is invalid, or the transport's artifact is missing
     * @throws io.quorate.error.ConnectionFailedException if no server answers within the dial timeout; the message has each server's cause
     * @throws io.quorate.error.RingMismatchException if the URL's options contradict the cluster's
     * @throws io.quorate.error.OperationCancelledException if the thread is interrupted
     */
    public static QuorateClient connect(final String url) {
        return builder(url).connect();
    }

    /**
     * Starts configuring a client from a URL.
     *
     * <pre>
     * url       = scheme "://" server *("," server) ["?" parameter *("&amp;" parameter)]
     * scheme    = "quorate" | "quorate+grpc" | "quorate+redis" | "quorate+embedded"
     * server    = host ":" port      an IPv6 host stands in brackets; Redis has the default port 6379
     * parameter = name "=" value     or the name alone, for true
     * </pre>
     *
     * <ul>
     *   <li>The scheme picks the transport, whose artifact must be on the class path. {@code quorate} needs {@code quorate-transport-direct}.
     *   <li>One running server is enough, since it names the others. {@code quorate+embedded://} takes none: it starts nodes in this JVM.
     *   <li>A parameter sets an option of the {@link QuorateClientBuilder}, and is mostly named after it: {@code read-quorum=2} is
     *       {@code readQuorum(2)}. The request timeout is {@code timeout}. The error for an unknown name lists or suggests the known ones.
     *   <li>{@code tls-ca}, {@code tls-cert}, {@code tls-key} and {@code token-file} name files. A URL never holds a secret itself.
     *   <li>Write durations as {@code 500ms} or {@code 2s}, and sizes as {@code 64MiB}. Percent-encode {@code % & #} and the at sign in values.
     * </ul>
     *
     * <p>Unless they are set, the client takes N, hash, virtual nodes and {@code LINEARIZABLE} from the cluster, and R and W are a majority of N.
     *
     * @param url for example {@code quorate://a:7001,b:7001?timeout=500ms&tls-ca=ca.pem}
     * @return a builder with the URL's options, which further calls override
     * @throws IllegalArgumentException if the URL is malformed, or has an unknown parameter
     */
    public static QuorateClientBuilder builder(final String url) {
        final ClientUrl parsed = ClientUrl.parse(url);
        return new UrlOptions(parsed).applyTo(new QuorateClientBuilder(parsed));
    }

    /**
     * Starts configuring a client without a URL.
     *
     * @return a builder with every option at its default
     */
    public static QuorateClientBuilder builder() {
        return new QuorateClientBuilder();
    }

    /** {@return this client with a future-based API; there is nothing more to close} */
    public AsyncQuorateClient async() {
        return async;
    }

    /** {@return this client with a callback-based API, which allocates nothing; there is nothing more to close} */
    public CallbackQuorateClient callbacks() {
        return callbacks;
    }

    /** {@return the cluster's atomic keys, a key space of their own with conditional writes, counters, expiry and leases} */
    public AtomicKeys atomic() {
        return atomic;
    }

    /**
     * Tells whether the client needs the calling thread, as in a callback or a continuation. It refuses blocking calls there.
     *
     * @return false if a blocking call is allowed
     * @since 0.7.0
     */
    public boolean needsCurrentThread() {
        return calls.engine().onTransportThread();
    }

    /**
     * Returns typed values under a key prefix, in plain keys. {@link AtomicKeys#map} does the same for atomic keys.
     *
     * @param <V> the values
     * @param name the prefix of the keys, without a {@code /}
     * @param codec turns values into bytes
     * @return a view; there is nothing to close
     */
    public <V> QuorateMap<V> map(final String name, final Codec<V> codec) {
        return new PlainKeyMap<>(this, new MapFormat<>(name, codec));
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
    public Watch watch(final String key, final WatchListener<? super GetResult> listener) {
        return watch(calls.encode("key", key), listener);
    }

    /**
     * Like {@link #watch(String, WatchListener)}, for bytes.
     *
     * @param key the key
     * @param listener may block
     * @return close it when it is no longer needed
     * @since 0.7.0
     */
    public Watch watch(final byte[] key, final WatchListener<? super GetResult> listener) {
        return WatchDelivery.start(calls, key.clone(), calls.requestTimeoutNs(), WatchDelivery.Subject.PLAIN, listener);
    }

    /**
     * Reads a key.
     *
     * @param key text, encoded as UTF-8
     * @return the value, if any, and its version
     */
    public GetResult get(final String key) {
        return get(key, CallOptions.DEFAULT);
    }

    /**
     * Reads a key.
     *
     * @param key text, encoded as UTF-8
     * @param options settings for this call
     * @return the value, if any, and its version
     */
    public GetResult get(final String key, final CallOptions options) {
        return blocking.call(
                "get", OperationKind.GET, Operands.TEXT, key, "", false, futures.timeoutNs(options), Results.GET);
    }

    /**
     * Reads a key.
     *
     * @param key bytes
     * @return the value, if any, and its version
     */
    public GetResult get(final byte[] key) {
        return get(key, CallOptions.DEFAULT);
    }

    /**
     * Reads a key.
     *
     * @param key bytes
     * @param options settings for this call
     * @return the value, if any, and its version
     */
    public GetResult get(final byte[] key, final CallOptions options) {
        return blocking.call(
                "get",
                OperationKind.GET,
                Operands.BYTES,
                key,
                Values.EMPTY,
                false,
                futures.timeoutNs(options),
                Results.GET);
    }

    /**
     * Writes a value.
     *
     * @param key text, encoded as UTF-8
     * @param value text, encoded as UTF-8
     * @return the new version and the previous state
     */
    public PutResult put(final String key, final String value) {
        return put(key, value, CallOptions.DEFAULT);
    }

    /**
     * Writes a value.
     *
     * @param key text, encoded as UTF-8
     * @param value text, encoded as UTF-8
     * @param options settings for this call
     * @return the new version and the previous state
     */
    public PutResult put(final String key, final String value, final CallOptions options) {
        return blocking.call(
                "put",
                OperationKind.PUT,
                Operands.TEXT,
                key,
                value,
                options.wantPrevious(),
                futures.timeoutNs(options),
                Results.put(options));
    }

    /**
     * Writes a value.
     *
     * @param key bytes
     * @param value bytes
     * @return the new version and the previous state
     */
    public PutResult put(final byte[] key, final byte[] value) {
        return put(key, value, CallOptions.DEFAULT);
    }

    /**
     * Writes a value.
     *
     * @param key bytes
     * @param value bytes
     * @param options settings for this call
     * @return the new version and the previous state
     */
    public PutResult put(final byte[] key, final byte[] value, final CallOptions options) {
        return blocking.call(
                "put",
                OperationKind.PUT,
                Operands.BYTES,
                key,
                value,
                options.wantPrevious(),
                futures.timeoutNs(options),
                Results.put(options));
    }

    /**
     * Writes bytes under a string key.
     *
     * @param key text, encoded as UTF-8
     * @param value the new value
     * @return the version, and what it has replaced
     * @since 0.7.0
     */
    public PutResult putBytes(final String key, final byte[] value) {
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
    public PutResult putBytes(final String key, final byte[] value, final CallOptions options) {
        return put(calls.encode("key", key), value, options);
    }

    /**
     * Deletes a key by writing a tombstone.
     *
     * @param key text, encoded as UTF-8
     * @return the tombstone's version and the previous state
     */
    public DeleteResult delete(final String key) {
        return delete(key, CallOptions.DEFAULT);
    }

    /**
     * Deletes a key by writing a tombstone.
     *
     * @param key text, encoded as UTF-8
     * @param options settings for this call
     * @return the tombstone's version and the previous state
     */
    public DeleteResult delete(final String key, final CallOptions options) {
        return blocking.call(
                "delete",
                OperationKind.DELETE,
                Operands.TEXT,
                key,
                "",
                options.wantPrevious(),
                futures.timeoutNs(options),
                Results.delete(options));
    }

    /**
     * Deletes a key by writing a tombstone.
     *
     * @param key bytes
     * @return the tombstone's version and the previous state
     */
    public DeleteResult delete(final byte[] key) {
        return delete(key, CallOptions.DEFAULT);
    }

    /**
     * Deletes a key by writing a tombstone.
     *
     * @param key bytes
     * @param options settings for this call
     * @return the tombstone's version and the previous state
     */
    public DeleteResult delete(final byte[] key, final CallOptions options) {
        return blocking.call(
                "delete",
                OperationKind.DELETE,
                Operands.BYTES,
                key,
                Values.EMPTY,
                options.wantPrevious(),
                futures.timeoutNs(options),
                Results.delete(options));
    }

    /**
     * Resolves an in-doubt put or delete: one that failed as {@link io.quorate.error.Outcome#INDETERMINATE}, in this client or any other. Reads
     * the key and confirms what it finds, whatever the consistency level.
     *
     * @param key text, encoded as UTF-8
     * @param version {@link io.quorate.error.QuorateException#version()} of the failure
     * @param options settings for this call
     * @return the write's fate
     * @throws IllegalArgumentException if no client can have created this version
     */
    public Fate fateOf(final String key, final Version version, final CallOptions options) {
        return fateOf(calls.encode("key", key), version, options);
    }

    /**
     * Retries an in-doubt put, one that failed as {@link io.quorate.error.Outcome#INDETERMINATE}, under its original version, so that it takes
     * effect at most once. Any process that kept the key, value and version can do this.
     *
     * @param key text, encoded as UTF-8
     * @param value the original value; a different one would give one version two values
     * @param version {@link io.quorate.error.QuorateException#version()} of the failure
     * @param options settings for this call; the result never has a previous value
     * @return the version and whether it was superseded
     * @throws IllegalArgumentException if no client can have created this version
     */
    public PutResult resume(final String key, final String value, final Version version, final CallOptions options) {
        return resume(calls.encode("key", key), calls.encode("value", value), version, options);
    }

    /**
     * Resolves an in-doubt put or delete: one that failed as {@link io.quorate.error.Outcome#INDETERMINATE}, in this client or any other. Reads
     * the key and confirms what it finds, whatever the consistency level.
     *
     * @param key bytes
     * @param version {@link io.quorate.error.QuorateException#version()} of the failure
     * @param options settings for this call
     * @return the write's fate
     * @throws IllegalArgumentException if no client can have created this version
     */
    public Fate fateOf(final byte[] key, final Version version, final CallOptions options) {
        return getConfirmed("fateOf", key, options, Results.fateOf(Calls.chosen(version)));
    }

    /**
     * Creates a version for a write that has not begun, so that you can log it first. Write by {@link #resume} or {@link #resumeDelete}, and use
     * the version for one value only. The write is ordered as if it had begun now.
     *
     * <p>This reads the key, as a put does, because the version must be above its present one. In {@linkplain WriteOrder#CLOCK
     * clock order} it sends nothing.
     *
     * @param key text, encoded as UTF-8
     * @return a version that no other write has
     */
    public Version newVersion(final String key) {
        return newVersion(calls.encode("key", key));
    }

    /**
     * Like {@link #newVersion(String)}, for bytes.
     *
     * @param key bytes
     * @return a version that no other write has
     */
    public Version newVersion(final byte[] key) {
        Objects.requireNonNull(key, "key");
        final Version present = futures.newVersionNeedsRead(key)
                ? getConfirmed("newVersion", key, CallOptions.DEFAULT, Results.VERSION)
                : Version.NONE;
        return futures.versionAbove(present, key);
    }

    private <T> T getConfirmed(
            final String what, final byte[] key, final CallOptions options, final ResultReader<T> reader) {
        return blocking.call(
                what, key.length, futures.timeoutNs(options), reader, (timeoutNs, handler, call) -> calls.engine()
                        .getConfirmed(key, timeoutNs, handler, call));
    }

    /**
     * Retries an in-doubt put, one that failed as {@link io.quorate.error.Outcome#INDETERMINATE}, under its original version, so that it takes
     * effect at most once. Any process that kept the key, value and version can do this.
     *
     * @param key bytes
     * @param value the original value; a different one would give one version two values
     * @param version {@link io.quorate.error.QuorateException#version()} of the failure
     * @param options settings for this call; the result never has a previous value
     * @return the version and whether it was superseded
     * @throws IllegalArgumentException if no client can have created this version
     */
    public PutResult resume(final byte[] key, final byte[] value, final Version version, final CallOptions options) {
        return blocking.resume(
                "resume",
                version,
                (long) key.length + value.length,
                futures.timeoutNs(options),
                Results.RESUMED_PUT,
                (timeoutNs, handler, call) -> calls.engine()
                        .resume(OperationKind.PUT, key, value, Calls.chosen(version), timeoutNs, handler, call));
    }

    /**
     * Retries an in-doubt delete, as {@link #resume} does for a put.
     *
     * @param key bytes
     * @param version {@link io.quorate.error.QuorateException#version()} of the failure
     * @param options settings for this call; the result never has a previous value
     * @return the version and whether it was superseded
     * @throws IllegalArgumentException if no client can have created this version
     */
    public DeleteResult resumeDelete(final byte[] key, final Version version, final CallOptions options) {
        return blocking.resume(
                "resumeDelete",
                version,
                key.length,
                futures.timeoutNs(options),
                Results.RESUMED_DELETE,
                (timeoutNs, handler, call) -> calls.engine()
                        .resume(
                                OperationKind.DELETE,
                                key,
                                Values.EMPTY,
                                Calls.chosen(version),
                                timeoutNs,
                                handler,
                                call));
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
     * @return the purged version
     * @throws IllegalArgumentException if no client can have created this version
     */
    public Version purge(final byte[] key, final Version version, final CallOptions options) {
        return blocking.call(
                "purge",
                key.length,
                futures.timeoutNs(options),
                Results.VERSION,
                (timeoutNs, handler, call) ->
                        calls.engine().purge(key, Calls.chosen(version), timeoutNs, handler, call));
    }

    /**
     * Reads many keys, a bounded number at a time. An interrupt makes it return at once: unfinished keys fail, and the thread stays interrupted.
     *
     * @param keys text, encoded as UTF-8; duplicates are read once
     * @return one result or error per key, in the order given; failed keys do not make it throw
     */
    public Map<String, KeyResult<GetResult>> getAll(final Collection<String> keys) {
        return getAll(keys, CallOptions.DEFAULT);
    }

    /**
     * Reads many keys, like {@link #getAll(Collection)}.
     *
     * @param keys text, encoded as UTF-8; duplicates are read once
     * @param options settings for this call; a timeout covers the whole batch, and without one each key has the request timeout
     * @return one result or error per key, in the order given; failed keys do not make it throw
     */
    public Map<String, KeyResult<GetResult>> getAll(final Collection<String> keys, final CallOptions options) {
        blocking.check("getAll");
        return blocking.await(futures.getAllText(keys, options), futures.timeoutNs(options), "getAll");
    }

    /**
     * Reads many keys, like {@link #getAll(Collection)}.
     *
     * @param keys bytes
     * @param options settings for this call; a timeout covers the whole batch, and without one each key has the request timeout
     * @return one result or error per key, in the order given; failed keys do not make it throw
     */
    public List<KeyResult<GetResult>> getAllBytes(final List<byte[]> keys, final CallOptions options) {
        blocking.check("getAllBytes");
        return blocking.await(futures.getAll(keys, options), futures.timeoutNs(options), "getAllBytes");
    }

    /**
     * Writes many keys, a bounded number at a time. Not atomic: each write succeeds or fails on its own, in any order. An interrupt
     * ends it at once: unfinished keys fail, and the thread stays interrupted.
     *
     * @param entries keys and values, encoded as UTF-8; if one is null, the call throws and writes nothing
     * @return one result per key, in the map's order
     * @throws io.quorate.error.BatchFailedException if any key fails; it has every key's result
     */
    public Map<String, KeyResult<PutResult>> putAll(final Map<String, String> entries) {
        return putAll(entries, CallOptions.DEFAULT);
    }

    /**
     * Writes many keys, like {@link #putAll(Map)}.
     *
     * @param entries keys and values, encoded as UTF-8; if one is null, the call throws and writes nothing
     * @param options settings for this call; a timeout covers the whole batch, and without one each key has the request timeout
     * @return one result per key, in the map's order
     * @throws io.quorate.error.BatchFailedException if any key fails; it has every key's result
     */
    public Map<String, KeyResult<PutResult>> putAll(final Map<String, String> entries, final CallOptions options) {
        blocking.check("putAll");
        return blocking.await(futures.putAllText(entries, options), futures.timeoutNs(options), "putAll");
    }

    /**
     * Writes many keys, like {@link #putAll(Map)}.
     *
     * @param keys bytes; if a key appears twice, either value may win
     * @param values one per key, in the same order
     * @param options settings for this call; a timeout covers the whole batch, and without one each key has the request timeout
     * @return one result per key, in the order given
     * @throws io.quorate.error.BatchFailedException if any key fails; it has every key's result
     */
    public List<KeyResult<PutResult>> putAllBytes(
            final List<byte[]> keys, final List<byte[]> values, final CallOptions options) {
        blocking.check("putAllBytes");
        return blocking.await(futures.putAll(keys, values, options), futures.timeoutNs(options), "putAllBytes");
    }

    /**
     * Deletes many keys, in the way that {@link #putAll(Map)} writes them.
     *
     * @param keys text, encoded as UTF-8; duplicates are deleted once
     * @return one result per key, in the order given
     * @throws io.quorate.error.BatchFailedException if any key fails; it has every key's result
     */
    public Map<String, KeyResult<DeleteResult>> deleteAll(final Collection<String> keys) {
        return deleteAll(keys, CallOptions.DEFAULT);
    }

    /**
     * Deletes many keys, like {@link #deleteAll(Collection)}.
     *
     * @param keys text, encoded as UTF-8; duplicates are deleted once
     * @param options settings for this call; a timeout covers the whole batch, and without one each key has the request timeout
     * @return one result per key, in the order given
     * @throws io.quorate.error.BatchFailedException if any key fails; it has every key's result
     */
    public Map<String, KeyResult<DeleteResult>> deleteAll(final Collection<String> keys, final CallOptions options) {
        blocking.check("deleteAll");
        return blocking.await(futures.deleteAllText(keys, options), futures.timeoutNs(options), "deleteAll");
    }

    /**
     * Deletes many keys, like {@link #deleteAll(Collection)}.
     *
     * @param keys bytes
     * @param options settings for this call; a timeout covers the whole batch, and without one each key has the request timeout
     * @return one result per key, in the order given
     * @throws io.quorate.error.BatchFailedException if any key fails; it has every key's result
     */
    public List<KeyResult<DeleteResult>> deleteAllBytes(final List<byte[]> keys, final CallOptions options) {
        blocking.check("deleteAllBytes");
        return blocking.await(futures.deleteAll(keys, options), futures.timeoutNs(options), "deleteAllBytes");
    }

    /**
     * Walks over the plain keys, by quorum. A key that exists during the whole scan appears exactly once, and one that was deleted before does not.
     * Each value is one that a get could have returned meanwhile. It is no snapshot. Memory is constant, except on Redis.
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
     * Deletes the plain keys that a {@linkplain #scan(String) scan} finds. It is no transaction, may miss keys that are created meanwhile, and can be
     * repeated. It blocks until it is done, and repeats a delete that fails: for ten seconds, or for six minutes while the nodes are full.
     *
     * @param prefix text that the keys begin with; it is no pattern
     * @return how many keys it has deleted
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
     * @return how many keys it has deleted
     * @since 0.11.0
     */
    public PrefixDeleteResult deletePrefix(final byte[] prefix) {
        return scans().deleteAll(prefix, deletion(prefix, () -> {}));
    }

    private PrefixDeletion deletion(final byte[] prefix, final Runnable onFull) {
        return new PrefixDeletion(
                calls, false, calls.requestTimeoutNs(), prefix, onFull, (key, version) -> async.delete(
                                key, PlainKeyMap.WITHOUT_PREVIOUS)
                        .thenApply(result -> LostWrites.isHidden(writeOrder(), result.superseded())));
    }

    ScanCalls scans() {
        return ScanCalls.ofPlainKeys(calls);
    }

    /**
     * Shows which replicas hold a key, and their health. Local: sends no request.
     *
     * @param key text, encoded as UTF-8
     * @return a snapshot
     */
    public Explanation explain(final String key) {
        return explain(calls.encode("key", key));
    }

    /**
     * Shows which replicas hold a key, and their health. Local: sends no request.
     *
     * @param key bytes
     * @return a snapshot
     */
    public Explanation explain(final byte[] key) {
        return calls.engine().explain(key);
    }

    /** {@return the health of every node, as this client sees it now; sends no request} */
    public List<NodeStatus> nodes() {
        return calls.engine().nodes();
    }

    /** {@return what decides between this client's writes and those of others; {@link WriteOrder#CLOCK} if that holds for any key} */
    public WriteOrder writeOrder() {
        return calls.engine().parts().newVersions().order();
    }

    /** {@return N, R, W and the level in use; what the cluster decides has its default until the client is connected} */
    public Replication replication() {
        return calls.engine().replication();
    }

    /** {@return whether this client's view of the ring can be trusted now; sends no request} */
    public RingHealth ringHealth() {
        return calls.engine().ringHealth();
    }

    /**
     * Counters and latencies since this client started. Still readable after {@link #close()}.
     *
     * @return a live view
     */
    public MetricsView metrics() {
        return calls.engine().metrics();
    }

    /** Closes the client like {@link #close(Duration)}, and waits at most its request timeout for operations in flight. */
    @Override
    public void close() {
        close(Duration.ofNanos(calls.requestTimeoutNs()));
    }

    /**
     * Closes the client: refuses new operations, waits for those in flight, fails the rest with {@link io.quorate.error.ClientClosedException},
     * and closes the transport unless {@link QuorateClientBuilder#closeTransport} says otherwise. Idempotent.
     * A batch is in flight up to its last key. Waits for leases fail at once, and leave their queues within the drain. Leases from {@code acquire} are not released.
     * Rate limiters give back their unused permits in what is left of the drain.
     *
     * <p>It first waits for work under {@code withLease}, unless this thread is running that work. Meanwhile it refuses only new leases.
     * Of several closes, the earliest deadline ends that wait.
     *
     * @param drain the longest wait for operations in flight, 0 to 24 hours; an interrupt ends it
     * @throws IllegalStateException on a thread that the client itself needs
     */
    public void close(final Duration drain) {
        final long drainNs = OptionChecks.durationOrZeroNs("drain", drain);
        blocking.refuseOnOwnThread("close");
        calls.engine().close(drainNs);
    }

    /** For the writes of a map, whose entries name their own keys in an error. */
    <R> void awaitBatch(final String what, final Function<FutureCalls, CallFuture<R>> start) {
        blocking.check(what);
        blocking.await(start.apply(futures), calls.requestTimeoutNs(), what);
    }
}
