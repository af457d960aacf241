package io.quorate.cli.internal.data;

import io.quorate.AsyncAtomicKeys;
import io.quorate.AtomicValue;
import io.quorate.CallOptions;
import io.quorate.GetResult;
import io.quorate.KeyResult;
import io.quorate.PutResult;
import io.quorate.QuorateClient;
import io.quorate.call.internal.ClientAccess;
import io.quorate.error.BatchFailedException;
import io.quorate.scan.internal.BulkCalls;
import io.quorate.scan.internal.LostWrites;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What an import does about one key, as any client would. */
final class KeyWrites {
    static final String REWIND = "--rewind-atomic-keys";

    /** A write in doubt ends the import, so it gets the time that a retry would have had. */
    private static final Duration SHORTEST_TIMEOUT = Duration.ofNanos(Pipeline.RETRY_NS);

    private static final int FIRST_REPLY_BYTES = 256 << 10;
    private static final int DECAY = 64;

    /** Redis tells a TTL, and the time of its reply is not known exactly. */
    private static final Duration EXPIRY_TOLERANCE = Duration.ofSeconds(2);

    /** What becomes of a key that the cluster has. */
    enum Mode {
        /** It stays. */
        CREATE,
        /** A plain key is replaced. No other key is written at all. */
        OVERWRITE_PLAIN,
        OVERWRITE,
        /** It is replaced if it differs. */
        CATCH_UP,
        /** It stays, and so does its absence. */
        COMPARE
    }

    private final QuorateClient client;
    private final CallOptions options;
    private final Mode mode;
    private final Batcher<byte[], GetResult> gets;
    private final Batcher<byte[], AtomicValue> atomicGets;
    private final Batcher<Item, PutResult> puts;
    private final BulkCalls atomicWrites;
    private final TransactionalWrites transactions;

    /** Replies bring the stored values, which may be far larger than the file's. This follows the largest of late. */
    private final AtomicInteger replyBytes = new AtomicInteger(FIRST_REPLY_BYTES);

    /** The members' clocks decide what has expired, since this machine's may be wrong. */
    private final long clusterAheadMs;

    KeyWrites(final QuorateClient client, final Duration timeout, final Mode mode) {
        this.client = client;
        this.options = CallOptions.DEFAULT.withWantPrevious(false).withTimeoutPerKey(timeoutOf(timeout));
        this.atomicWrites =
                new BulkCalls(ClientAccess.callsOf(client), timeoutOf(timeout).toNanos());
        this.transactions = new TransactionalWrites(client);
        this.mode = mode;
        this.clusterAheadMs = clusterAheadMs(client);
        this.atomicGets = new Batcher<>(keys -> client.atomic().async().getAllBytes(keys));
        this.gets = new Batcher<>(keys -> client.async().getAllBytes(keys, CallOptions.DEFAULT));
        this.puts = new Batcher<>(items -> client.async()
                .putAllBytes(
                        items.stream().map(Item::key).toList(),
                        items.stream().map(Item::value).toList(),
                        options)
                .exceptionallyCompose(KeyWrites::resultsOf));
    }

    /** Each line is retried or reported by its own error. */
    private static CompletableFuture<List<KeyResult<PutResult>>> resultsOf(final Throwable error) {
        return (error instanceof CompletionException ? error.getCause() : error) instanceof BatchFailedException failed
                ? CompletableFuture.completedFuture(KeyResult.listOf(failed, PutResult.class))
                : CompletableFuture.failedFuture(error);
    }

    static Duration timeoutOf(final Duration asked) {
        return Collections.max(List.of(asked, SHORTEST_TIMEOUT));
    }

    static long clusterAheadMs(final QuorateClient client) {
        final long[] offsetsMs = client.nodes().stream()
                .flatMapToLong(node -> node.clockOffsetMs().stream())
                .sorted()
                .toArray();
        return offsetsMs.length == 0 ? 0 : offsetsMs[(offsetsMs.length - 1) / 2];
    }

    long clusterAheadMs() {
        return clusterAheadMs;
    }

    /** How much memory the calls for a key may take. */
    int bytesFor(final Item item) {
        return Math.max(item.value().length, replyBytes.updateAndGet(last -> last - last / DECAY));
    }

    CompletableFuture<Effect> write(final Item item) {
        if (expiresWithin(item, Duration.ZERO)) {
            return CompletableFuture.completedFuture(Effect.EXPIRED);
        }
        final boolean isPlain = item.kind() == Item.Kind.PLAIN;
        return switch (mode) {
            case CREATE -> isPlain ? writeIf(item, found -> found == Effect.MISSING) : store(item, false);
            // Even an absent key stays absent: it may be a token that was revoked since the export.
            case OVERWRITE_PLAIN -> isPlain ? put(item) : CompletableFuture.completedFuture(Effect.LEFT_OUT);
            case OVERWRITE -> store(item, true);
            case CATCH_UP -> writeIf(item, Effect::isDifference);
            case COMPARE ->
                writeIf(item, found -> false)
                        .thenApply(found -> found == Effect.MISSING && expiresWithin(item, EXPIRY_TOLERANCE)
                                ? Effect.EXPIRED
                                : found);
        };
    }

    private boolean expiresWithin(final Item item, final Duration time) {
        final Instant expires = item.expires();
        return expires != null
                && expires.isBefore(Instant.now().plusMillis(clusterAheadMs).plus(time));
    }

    private CompletableFuture<Effect> writeIf(final Item item, final Predicate<Effect> condition) {
        return read(item)
                .thenApply(stored -> compare(item, stored.orElse(null)))
                .thenCompose(
                        found -> condition.test(found) ? store(item, true) : CompletableFuture.completedFuture(found));
    }

    /** For a plain or an atomic key. */
    private CompletableFuture<Optional<Item>> read(final Item item) {
        final byte[] key = item.key();
        return item.kind() == Item.Kind.PLAIN
                ? gets.call(key).thenApply(found -> Optional.ofNullable(Item.of(key, found)))
                : atomicGets.call(key).thenApply(found -> Optional.ofNullable(Item.of(key, found)));
    }

    /** A plain key has no condition, so it is always replaced. */
    private CompletableFuture<Effect> store(final Item item, final boolean replaces) {
        return switch (item.kind()) {
            case PLAIN -> put(item);
            case ATOMIC -> atomicWrites.write(sizeOf(item), () -> storeAtomic(item, replaces));
            case TRANSACTIONAL ->
                atomicWrites
                        .write(
                                sizeOf(item),
                                () -> transactions.writeIf(
                                        item.key(), item.value(), stored -> replaces || stored == null))
                        .thenApply(
                                result -> result.isWritten() ? Effect.WRITTEN : compareValues(item, result.before()));
        };
    }

    private static long sizeOf(final Item item) {
        return (long) item.key().length + item.value().length;
    }

    private CompletableFuture<Effect> storeAtomic(final Item item, final boolean replaces) {
        final Instant expires = item.expires();
        final AsyncAtomicKeys lasting = client.atomic().async().with(options);
        final AsyncAtomicKeys keys = expires == null ? lasting : lasting.withExpiry(expires);
        return (replaces ? keys.put(item.key(), item.value()) : keys.putIfAbsent(item.key(), item.value()))
                .thenApply(result ->
                        result.applied() ? Effect.WRITTEN : compare(item, Item.of(item.key(), result.value())));
    }

    private CompletableFuture<Effect> put(final Item item) {
        return LostWrites.orIfBlocked(
                puts.call(item)
                        .thenCompose(put -> LostWrites.isHidden(client.writeOrder(), put.superseded())
                                ? causeOfLoss(item)
                                : CompletableFuture.completedFuture(Effect.WRITTEN)),
                Effect.FROM_THE_FUTURE);
    }

    /** A put that does not ask for the previous value does not learn its version either. */
    private CompletableFuture<Effect> causeOfLoss(final Item item) {
        return gets.call(item.key())
                .thenApply(found ->
                        FutureVersions.isFromTheFuture(found.version()) ? Effect.FROM_THE_FUTURE : Effect.HIDDEN);
    }

    private Effect compare(final Item item, final @Nullable Item stored) {
        if (stored == null) {
            return Effect.MISSING;
        }
        final Effect values = compareValues(item, stored.value());
        final Duration apart = Duration.between(
                Objects.requireNonNullElse(item.expires(), Instant.MAX),
                Objects.requireNonNullElse(stored.expires(), Instant.MAX));
        // A comparison measures anew, and must not find what the pass before it has just let through.
        final Duration tolerance = mode == Mode.CATCH_UP ? EXPIRY_TOLERANCE.dividedBy(2) : EXPIRY_TOLERANCE;
        return values == Effect.EQUAL && apart.abs().compareTo(tolerance) > 0 ? Effect.OTHER_EXPIRY : values;
    }

    private Effect compareValues(final Item item, final byte @Nullable [] stored) {
        replyBytes.accumulateAndGet(stored == null ? 0 : stored.length, Math::max);
        return Arrays.equals(item.value(), stored) ? Effect.EQUAL : Effect.DIFFERENT;
    }

    /** For a plain or an atomic key that the source lacks. It only looks, unless it {@code deletes}. */
    CompletableFuture<Effect> remove(final Item key, final Predicate<Item> isCopy, final boolean deletes) {
        return read(key).thenCompose(found -> {
            final Item stored = found.orElse(null);
            if (stored == null || stored.isLease() || (!deletes && expiresWithin(stored, EXPIRY_TOLERANCE))) {
                return CompletableFuture.completedFuture(Effect.ABSENT);
            }
            replyBytes.accumulateAndGet(stored.size(), Math::max);
            if (!isCopy.test(stored)) {
                return CompletableFuture.completedFuture(Effect.FOREIGN);
            }
            return deletes ? delete(stored) : CompletableFuture.completedFuture(Effect.SURPLUS);
        });
    }

    private CompletableFuture<Effect> delete(final Item stored) {
        if (stored.kind() == Item.Kind.ATOMIC) {
            return atomicWrites
                    .write(
                            sizeOf(stored),
                            () -> client.atomic().async().with(options).delete(stored.key()))
                    .thenApply(result -> Effect.DELETED);
        }
        return LostWrites.orIfBlocked(
                client.async()
                        .delete(stored.key(), options)
                        .thenCompose(delete -> LostWrites.isHidden(client.writeOrder(), delete.superseded())
                                ? causeOfLoss(stored)
                                : CompletableFuture.completedFuture(Effect.DELETED)),
                Effect.FROM_THE_FUTURE);
    }
}
