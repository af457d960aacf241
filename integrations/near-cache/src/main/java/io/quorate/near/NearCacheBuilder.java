package io.quorate.near;

import io.quorate.AtomicValue;
import io.quorate.Codec;
import io.quorate.GetResult;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.Values;
import io.quorate.engine.internal.feed.Staleness;
import io.quorate.engine.internal.local.KeyState;
import io.quorate.validation.internal.OptionChecks;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The options of a near cache. Not thread-safe.
 *
 * @since 0.7.0
 */
public final class NearCacheBuilder {
    private static final Duration SHORTEST_STALENESS = Duration.ofMillis(50);
    private static final Duration LONGEST_STALENESS = Duration.ofHours(24);
    private static final long DEFAULT_BYTES = 32 << 20;
    private static final long FEWEST_BYTES = 4 << 10;

    private final Calls calls;
    private final String prefix;
    private Duration maxStaleness = Duration.ofSeconds(1);
    private long maxBytes = DEFAULT_BYTES;
    private long timeoutNs;
    private boolean sharesResults;
    private boolean refreshesAhead;

    NearCacheBuilder(final Calls calls, final String prefix) {
        this.calls = calls;
        this.prefix = Objects.requireNonNull(prefix, "prefix");
        this.timeoutNs = calls.requestTimeoutNs();
    }

    /**
     * Sets how long ago a write that a read misses may have been acknowledged. Without failures, changes arrive far sooner.
     *
     * @param time 50 ms to 24 h; 1 s by default
     * @return this builder
     * @throws IllegalArgumentException if it is out of range
     */
    public NearCacheBuilder maxStaleness(final Duration time) {
        if (time.compareTo(SHORTEST_STALENESS) < 0 || time.compareTo(LONGEST_STALENESS) > 0) {
            throw new IllegalArgumentException(
                    "maxStaleness=" + time + " must be 50 ms to 24 h: for fresher reads, use the client's get");
        }
        maxStaleness = time;
        return this;
    }

    /**
     * Bounds the heap that the copies take. Each counts with its key, its value and its overhead. Shared results count as one more value.
     *
     * @param bytes 4 KiB or more; 32 MiB by default
     * @return this builder
     * @throws IllegalArgumentException if it is out of range
     */
    public NearCacheBuilder maxBytes(final long bytes) {
        if (bytes < FEWEST_BYTES) {
            throw new IllegalArgumentException(
                    "maxBytes=" + bytes + " must be " + FEWEST_BYTES + " or more: pass bytes, not a number of keys");
        }
        maxBytes = bytes;
        return this;
    }

    /**
     * Sets the timeout of a miss.
     *
     * @param time the client's request timeout by default
     * @return this builder
     * @throws IllegalArgumentException if it is out of range
     */
    public NearCacheBuilder timeout(final Duration time) {
        timeoutNs = OptionChecks.durationNs("timeout", time);
        return this;
    }

    /**
     * Gives all callers the same result, so that a hit copies, decodes and allocates nothing. No caller may then change it.
     *
     * @return this builder
     */
    public NearCacheBuilder shareResults() {
        sharesResults = true;
        return this;
    }

    /**
     * Keeps serving a copy that another client has outdated, while a get in the background replaces it. Readers of busy keys then rarely wait.
     * The guarantee is the same, but a change may take all of {@code maxStaleness} to arrive, even without failures.
     *
     * @return this builder
     * @since 0.8.0
     */
    public NearCacheBuilder refreshAhead() {
        refreshesAhead = true;
        return this;
    }

    /**
     * Builds a cache of plain keys.
     *
     * @return the cache
     * @throws IllegalStateException unless the client has R + W &gt; N
     */
    public NearCache build() {
        return new NearCache(copies(
                false,
                "",
                (key, state) -> new GetResult(
                        state.value() != null, state.copyOfValue(), state.version(), state.isConfirmed())));
    }

    /**
     * Builds a cache of atomic keys. A copy ends with its TTL.
     *
     * @return the cache
     */
    public NearView<AtomicValue> buildAtomic() {
        return new NearView<>(copies(
                true, "", (key, state) -> new AtomicValue(state.copyOfValue(), state.version(), state.expiresAt())));
    }

    /**
     * Builds a cache of {@code client.map(name, codec)}. The prefix is its name and {@code /}.
     *
     * @param <V> the type of the values
     * @param codec encodes and decodes the values
     * @return the cache
     * @throws IllegalStateException unless the client has R + W &gt; N
     */
    public <V> NearView<Optional<V>> buildMap(final Codec<V> codec) {
        return map(false, codec);
    }

    /**
     * Builds a cache of {@code client.atomic().map(name, codec)}. The prefix is its name and {@code /}.
     *
     * @param <V> the type of the values
     * @param codec encodes and decodes the values
     * @return the cache
     */
    public <V> NearView<Optional<V>> buildAtomicMap(final Codec<V> codec) {
        return map(true, codec);
    }

    private <V> NearView<Optional<V>> map(final boolean isAtomic, final Codec<V> codec) {
        Objects.requireNonNull(codec, "codec");
        if (prefix.length() < 2 || prefix.indexOf('/') != prefix.length() - 1) {
            throw new IllegalArgumentException(
                    "prefix=\"" + prefix + "\" must be the name of a map and one /: use a prefix like users/");
        }
        return new NearView<>(copies(isAtomic, prefix, (key, state) -> Optional.ofNullable(state.copyOfValue())
                .map(bytes -> Values.decode(() -> key, bytes, state.version(), codec::decode))));
    }

    private <R> LocalCopies<R> copies(
            final boolean isAtomic, final String impliedPrefix, final BiFunction<byte[], KeyState, R> reader) {
        final LocalCopies.Options options = new LocalCopies.Options(
                prefix,
                impliedPrefix,
                isAtomic,
                new Staleness(maxStaleness.toNanos(), refreshesAhead),
                maxBytes,
                timeoutNs,
                sharesResults);
        return new LocalCopies<>(calls, options, reader);
    }
}
