package io.quorate.cache;

import io.quorate.AtomicKeys;
import io.quorate.AtomicValue;
import io.quorate.KeyResult;
import io.quorate.QuorateClient;
import io.quorate.version.Version;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored entries of one cache.
 *
 * <p>An entry carries the <em>generation</em> of its cache, which is the version of one further key. A get reads both at once, and a
 * clear writes only that key. No version comes twice, so to delete it clears the cache too.
 *
 * <p>An entry also carries a hash of its key's fingerprint and of its <em>owner</em>, and is a miss for any other. So an application without
 * an owner misses the entries that have one, and the other way round. The owner is no part of the name, so evicts and clears reach every entry.
 *
 * <p>A load may replace only the version that its key had at the miss, so every write in between stops it. An absent key has no version, and what an
 * evict leaves soon expires. So a miss gives such a key a <em>reservation</em>, which all misses share until the key's next write.
 */
final class Entries {
    private static final byte FORMAT = 1;
    private static final int HASH_BYTES = 24;
    private static final int FINGERPRINT_BYTES = 16;
    private static final int HEADER_BYTES = 1 + 2 * Long.BYTES + FINGERPRINT_BYTES;
    private static final int MAX_VISIBLE_CHARS = 64;

    /** The name of a key's entry, and what tells it from other keys of that name. */
    record Address(String name, String fingerprint) {}

    /**
     * What a get has found.
     *
     * @param generation null if the cache has none
     * @param value null for a miss
     * @param version of whatever the key holds, or null
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Found(
            @Nullable Version generation,
            byte @Nullable [] value,
            @Nullable Version version) {
        /** Stands for a get that has failed, or that Spring has left out. */
        static final Found UNKNOWN = new Found(null, null, null);

        Found missIf(final boolean isMiss) {
            return isMiss ? withValue(null) : this;
        }

        Found withValue(final byte @Nullable [] other) {
            return new Found(generation, other, version);
        }

        /** Whether no put, evict or clear lies between the two gets. */
        boolean isOfSameWritesAs(final Found other) {
            return Objects.equals(generation, other.generation) && Objects.equals(version, other.version);
        }
    }

    /** What a put stores. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Content(byte[] bytes, Duration ttl) {}

    /** The two keys that a get reads. */
    record Stored(AtomicValue generation, AtomicValue entry) {
        static Stored of(final List<KeyResult<AtomicValue>> results) {
            return new Stored(results.get(0).orElseThrow(), results.get(1).orElseThrow());
        }
    }

    private final AtomicKeys keys;
    private final CacheWrites writes;
    private final PendingRemovals removals;
    private final KeyConverters converters;
    private final Duration reservationTtl;
    private final String identity;

    /** Empty for none. */
    private final String owner;

    /** Most keys have no fingerprint, and need no second hash. */
    private final byte[] tagOfPlainKeys;

    /** Only for operators: the hash has all that tells keys apart. */
    private final String visiblePrefix;

    private final String generationName;
    private final byte[] generationKey;

    private volatile @Nullable LocalEntries local;

    Entries(
            final QuorateClient client,
            final CacheWrites writes,
            final PendingRemovals removals,
            final String prefix,
            final String cache,
            final String owner,
            final QuorateCacheConfiguration configuration) {
        this.keys = client.atomic();
        this.writes = writes;
        this.removals = removals;
        this.converters = configuration.converters();
        this.reservationTtl = CacheLimits.reservationFor(configuration.fixedTtl());
        this.identity = CacheKey.join(Stream.of(prefix, cache));
        this.owner = owner;
        this.tagOfPlainKeys = owner.isEmpty() ? new byte[FINGERPRINT_BYTES] : tagOf("");
        final String visible = (prefix + cache).replaceAll("[^\\w.:-]", "_");
        this.visiblePrefix =
                "spring-cache/" + visible.substring(0, Math.min(visible.length(), MAX_VISIBLE_CHARS)) + "/";
        this.generationName = nameOf("") + ".generation";
        this.generationKey = bytesOf(generationName);
        final LocalLimits limits = configuration.local();
        this.local = limits == null ? null : new LocalEntries(client, visiblePrefix, generationName, limits);
    }

    String generationName() {
        return generationName;
    }

    /** Ask before a read: the removal may end during it. */
    private boolean isBeingRemoved(final Address address) {
        return removals.contains(address.name()) || removals.contains(generationName);
    }

    Address addressOf(final Object given) {
        final Object key = converters.convert(given);
        return new Address(
                nameOf(CacheKey.textOf(given, converters)),
                CacheKey.isPlain(key) ? "" : CacheKey.fingerprintOf(key, converters));
    }

    /** Null for a miss. It gives no generation: with a stale one, a put would be lost. */
    byte @Nullable [] localValue(final Address address) {
        final LocalEntries copies = local;
        return copies == null || isBeingRemoved(address) ? null : valueOf(address, copies.get(address.name()));
    }

    CompletableFuture<Optional<byte[]>> localValueLater(final Address address, final Executor executor) {
        final LocalEntries copies = local;
        if (copies == null || isBeingRemoved(address)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        final CompletableFuture<Stored> read = copies.getLater(address.name());
        return AsyncResults.moved(read, read.isDone() ? Runnable::run : executor)
                .thenApply(stored -> Optional.ofNullable(valueOf(address, stored)));
    }

    void endLocalHits() {
        final LocalEntries copies = local;
        local = null;
        if (copies != null) {
            copies.close();
        }
    }

    /** A miss reserves the key. */
    Found get(final Address address) {
        final boolean isMiss = isBeingRemoved(address);
        return foundOrReserved(address, Stored.of(keys.getAllBytes(keysOf(address))))
                .missIf(isMiss);
    }

    /**
     * A get whose miss is certain, for {@link #replace}. The two keys of a get are no snapshot: by a generation that was read
     * before the entry, a rival's new entry can look cleared. So a miss reads the generation once more, after the entry.
     */
    Found getToReplace(final Address address) {
        final Stored stored = Stored.of(keys.getAllBytes(keysOf(address)));
        final Version generation = stored.generation().version();
        return found(address, valueOf(address, stored) != null ? generation : generation(), stored.entry());
    }

    CompletableFuture<Found> getLater(final Address address, final Executor executor) {
        final boolean isMiss = isBeingRemoved(address);
        // Never on the caller's thread, since a miss writes.
        return read(address)
                .thenApplyAsync(stored -> foundOrReserved(address, stored).missIf(isMiss), executor)
                .exceptionallyComposeAsync(CompletableFuture::failedFuture, executor);
    }

    /** It may complete on a thread of the client. */
    CompletableFuture<Stored> read(final Address address) {
        // A plain future, since one of the client's ties its continuations to the client's threads.
        return CompletableFuture.completedFuture(keysOf(address))
                .thenCompose(keys.async()::getAllBytes)
                .thenApply(Stored::of);
    }

    private List<byte[]> keysOf(final Address address) {
        return List.of(generationKey, bytesOf(address.name()));
    }

    private Found foundOrReserved(final Address address, final Stored stored) {
        final Version read = stored.generation().version();
        // A missing one is created now, so that a clear during the caller's load ends what that puts.
        final Version generation = read == null ? newGeneration() : read;
        final AtomicValue entry = stored.entry();
        if (generation != null && needsReservation(entry, generation)) {
            return found(address, generation, writes.reserve(bytesOf(address.name()), entry, reservationTtl));
        }
        return found(address, generation, entry);
    }

    /** An entry that is not cleared stays, since it may be a hit for another owner or key. */
    private static boolean needsReservation(final AtomicValue entry, final Version generation) {
        final byte[] bytes = entry.bytes();
        if (bytes == null || bytes.length < HEADER_BYTES) {
            return !CacheWrites.isReservation(entry);
        }
        final ByteBuffer header = ByteBuffer.wrap(bytes);
        return header.get() == FORMAT && new Version(header.getLong(), header.getLong()).compareTo(generation) < 0;
    }

    private Found found(final Address address, final @Nullable Version generation, final AtomicValue entry) {
        return new Found(generation, valueOf(address, generation, entry.bytes()), entry.version());
    }

    private byte @Nullable [] valueOf(final Address address, final Stored stored) {
        return valueOf(address, stored.generation().version(), stored.entry().bytes());
    }

    private byte @Nullable [] valueOf(
            final Address address, final @Nullable Version generation, final byte @Nullable [] bytes) {
        if (generation != null
                && bytes != null
                && bytes.length >= HEADER_BYTES
                && Arrays.equals(bytes, 0, HEADER_BYTES, encode(address, generation, new byte[0]), 0, HEADER_BYTES)) {
            return Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length);
        }
        return null;
    }

    /** Null if the cache has none, and no space for one. */
    @Nullable
    Version generation() {
        final Version present = keys.get(generationKey).version();
        return present == null ? newGeneration() : present;
    }

    private @Nullable Version newGeneration() {
        return writes.create(generationKey);
    }

    /** Returns false if the key has lost its entry instead. */
    boolean put(final Address address, final Content content) {
        final Version generation = generation();
        if (generation == null) {
            evict(address);
            return false;
        }
        return writes.setOrRemove(
                bytesOf(address.name()), encode(address, generation, content.bytes()), content.ttl(), generationKey);
    }

    /** Puts a value unless the key has changed since a miss of {@link #getToReplace}. */
    CacheWrites.Replacement replace(
            final Address address, final Found miss, final Content content, final Consumer<Version> onDone) {
        return miss.generation() == null
                ? CacheWrites.Replacement.REFUSED
                : writes.replace(
                        bytesOf(address.name()),
                        encode(address, miss.generation(), content.bytes()),
                        content.ttl(),
                        miss.version(),
                        onDone);
    }

    /** Puts a value unless the key has been written since a {@link #get}. It refuses if that found no version, since an evict may leave none either. */
    CacheWrites.Replacement putUnlessWritten(
            final Address address, final Found basis, final Content content, final Consumer<Version> onDone) {
        return basis.version() == null ? CacheWrites.Replacement.REFUSED : replace(address, basis, content, onDone);
    }

    boolean holdsOtherThan(final Address address, final Content content) {
        final byte[] present = getToReplace(address).value();
        return present != null && !Arrays.equals(present, content.bytes());
    }

    void evict(final Address address) {
        writes.remove(bytesOf(address.name()), generationKey);
    }

    void clear() {
        writes.renewOrDelete(generationKey);
    }

    private byte[] encode(final Address address, final Version generation, final byte[] value) {
        return ByteBuffer.allocate(HEADER_BYTES + value.length)
                .put(FORMAT)
                .putLong(generation.timestamp())
                .putLong(generation.writerId())
                .put(address.fingerprint().isEmpty() ? tagOfPlainKeys : tagOf(address.fingerprint()))
                .put(value)
                .array();
    }

    /** No fingerprint begins with a length, as joined texts do, so none can pass for one with an owner. */
    private byte[] tagOf(final String fingerprint) {
        return hashOf(owner.isEmpty() ? fingerprint : CacheKey.join(Stream.of(owner, fingerprint)), FINGERPRINT_BYTES);
    }

    private String nameOf(final String text) {
        return visiblePrefix + Base64.getUrlEncoder().encodeToString(hashOf(identity + text, HASH_BYTES));
    }

    private static byte[] hashOf(final String text, final int length) {
        // By its chars, since a charset gives all lone surrogates the same bytes.
        final ByteBuffer chars = ByteBuffer.allocate(Character.BYTES * text.length());
        chars.asCharBuffer().put(text);
        try {
            return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(chars.array()), length);
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] bytesOf(final String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }
}
