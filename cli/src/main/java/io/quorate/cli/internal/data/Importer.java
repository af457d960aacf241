package io.quorate.cli.internal.data;

import io.quorate.AsyncAtomicKeys;
import io.quorate.CallOptions;
import io.quorate.GetResult;
import io.quorate.KeyResult;
import io.quorate.PutResult;
import io.quorate.QuorateClient;
import io.quorate.call.internal.ClientAccess;
import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.BatchFailedException;
import io.quorate.scan.internal.BulkCalls;
import io.quorate.scan.internal.LostWrites;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Writes keys as any client would, many at a time, and counts what became of them. */
final class Importer {
    static final int IN_FLIGHT = 512;
    static final String REWIND = "--rewind-atomic-keys";
    private static final long MAX_BYTES_IN_FLIGHT = 4 << 20;

    /** A write in doubt ends the import, so it gets the time that a retry would have had. */
    private static final Duration SHORTEST_TIMEOUT = Duration.ofNanos(Pipeline.RETRY_NS);

    private static final int FIRST_REPLY_BYTES = 256 << 10;
    private static final int DECAY = 64;

    private enum Effect {
        WRITTEN,
        EQUAL,
        DIFFERENT,
        HIDDEN,
        FROM_THE_FUTURE,
        EXPIRED,
        LEFT_OUT
    }

    private final QuorateClient client;
    private final CallOptions options;
    private final boolean overwrites;
    private final boolean rewindsAtomicKeys;
    private final Batcher<byte[], GetResult> gets;
    private final Batcher<Item, PutResult> puts;
    private final BulkCalls atomicWrites;
    private final TransactionalWrites transactions;
    private final Pipeline writes = new Pipeline(IN_FLIGHT);
    private final Set<ByteBuffer> keysInFlight = new HashSet<>();
    private final Map<Effect, Long> counts = new EnumMap<>(Effect.class);
    private long bytesInFlight;
    private long doneLine;

    /** Replies bring the stored values, which may be far larger than the file's. This follows the largest of late. */
    private final AtomicInteger replyBytes = new AtomicInteger(FIRST_REPLY_BYTES);

    /** The members' clocks decide what has expired, since this machine's may be wrong. */
    private final long clusterAheadMs;

    Importer(
            final QuorateClient client,
            final Duration timeout,
            final boolean overwrites,
            final boolean rewindsAtomicKeys) {
        this.client = client;
        final Duration longTimeout = Collections.max(List.of(timeout, SHORTEST_TIMEOUT));
        this.options = CallOptions.DEFAULT.withWantPrevious(false).withTimeoutPerKey(longTimeout);
        this.atomicWrites = new BulkCalls(ClientAccess.callsOf(client), longTimeout.toNanos());
        this.transactions = new TransactionalWrites(client);
        this.overwrites = overwrites;
        this.clusterAheadMs = medianOffsetMs(client);
        this.rewindsAtomicKeys = rewindsAtomicKeys;
        this.gets = new Batcher<>(keys -> client.async().getAllBytes(keys, CallOptions.DEFAULT));
        this.puts = new Batcher<>(items -> client.async()
                .putAllBytes(
                        items.stream().map(Item::key).toList(),
                        items.stream().map(Item::value).toList(),
                        options)
                .exceptionallyCompose(Importer::resultsOf));
    }

    /** Each line is retried or reported by its own error. */
    private static CompletableFuture<List<KeyResult<PutResult>>> resultsOf(final Throwable error) {
        return (error instanceof CompletionException ? error.getCause() : error) instanceof BatchFailedException failed
                ? CompletableFuture.completedFuture(KeyResult.listOf(failed, PutResult.class))
                : CompletableFuture.failedFuture(error);
    }

    void add(final Item item, final long line) {
        final ByteBuffer key = ByteBuffer.wrap(item.key());
        // Two lines with one key apply in their order.
        while (bytesInFlight > MAX_BYTES_IN_FLIGHT || !keysInFlight.add(key)) {
            writes.finishOldest();
        }
        final int bytes = Math.max(item.value().length, replyBytes.updateAndGet(last -> last - last / DECAY));
        bytesInFlight += bytes;
        writes.start(() -> write(item), effect -> {
            keysInFlight.remove(key);
            bytesInFlight -= bytes;
            counts.merge(effect, 1L, Long::sum);
            doneLine = line;
        });
    }

    void finish() {
        writes.finishAll();
    }

    private CompletableFuture<Effect> write(final Item item) {
        return switch (item.kind()) {
            case PLAIN -> writePlain(item);
            case ATOMIC -> writeAtomic(item);
            case TRANSACTIONAL -> writeTransactional(item);
        };
    }

    /** As with atomic keys, an overwrite would take a balance back, or a deleted record would return. */
    private CompletableFuture<Effect> writeTransactional(final Item item) {
        if (overwrites && !rewindsAtomicKeys) {
            return CompletableFuture.completedFuture(Effect.LEFT_OUT);
        }
        return atomicWrites
                .write(
                        (long) item.key().length + item.value().length,
                        () -> transactions.writeIf(item.key(), item.value(), stored -> overwrites || stored == null))
                .thenApply(result -> result.isWritten() ? Effect.WRITTEN : compare(item, result.before()));
    }

    private CompletableFuture<Effect> writePlain(final Item item) {
        return overwrites
                ? put(item)
                : gets.call(item.key())
                        .thenCompose(found -> found.found()
                                ? CompletableFuture.completedFuture(compare(item, found.value()))
                                : put(item));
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

    /** Fails if a line was left out, or a newer version has kept its write from taking effect. */
    void requireEffect() {
        FutureVersions.requireNone(counts.getOrDefault(Effect.FROM_THE_FUTURE, 0L));
        HiddenWrites.requireNone(counts.getOrDefault(Effect.HIDDEN, 0L));
        final Long leftOutCount = counts.get(Effect.LEFT_OUT);
        if (leftOutCount != null) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "all plain keys are imported, but " + Numbers.counted(leftOutCount, "atomic or transactional key")
                            + " stayed unchanged, so that no counter goes back and no deleted token returns; if you want that to happen, add "
                            + REWIND);
        }
    }

    private static long medianOffsetMs(final QuorateClient client) {
        final long[] offsetsMs = client.nodes().stream()
                .flatMapToLong(node -> node.clockOffsetMs().stream())
                .sorted()
                .toArray();
        return offsetsMs.length == 0 ? 0 : offsetsMs[(offsetsMs.length - 1) / 2];
    }

    private CompletableFuture<Effect> writeAtomic(final Item item) {
        final Instant expires = item.expires();
        if (expires != null && expires.isBefore(Instant.now().plusMillis(clusterAheadMs))) {
            return CompletableFuture.completedFuture(Effect.EXPIRED);
        }
        if (overwrites && !rewindsAtomicKeys) {
            // Even an absent key stays absent: it may be a token that was revoked since the export.
            return CompletableFuture.completedFuture(Effect.LEFT_OUT);
        }
        final AsyncAtomicKeys lasting = client.atomic().async().with(options);
        final AsyncAtomicKeys keys = expires == null ? lasting : lasting.withExpiry(expires);
        return atomicWrites
                .write(
                        (long) item.key().length + item.value().length,
                        () -> overwrites
                                ? keys.put(item.key(), item.value())
                                : keys.putIfAbsent(item.key(), item.value()))
                .thenApply(result -> result.applied()
                        ? Effect.WRITTEN
                        : compare(item, result.value().bytes()));
    }

    private Effect compare(final Item item, final byte @Nullable [] stored) {
        replyBytes.accumulateAndGet(stored == null ? 0 : stored.length, Math::max);
        return Arrays.equals(item.value(), stored) ? Effect.EQUAL : Effect.DIFFERENT;
    }

    /** The number of the last line that {@link #result} counts. */
    long doneLine() {
        return doneLine;
    }

    String result() {
        return "wrote " + Numbers.counted(counts.getOrDefault(Effect.WRITTEN, 0L), "key")
                + part(Effect.EQUAL, "had that value already")
                + part(
                        Effect.DIFFERENT,
                        "kept another value, which --overwrite would replace even if it is newer (an atomic key only with "
                                + REWIND + ")")
                + part(Effect.HIDDEN, "kept a newer version")
                + part(Effect.FROM_THE_FUTURE, "kept a version from the future") + part(Effect.EXPIRED, "had expired")
                + part(Effect.LEFT_OUT, "needed " + REWIND);
    }

    private String part(final Effect effect, final String words) {
        final Long count = counts.get(effect);
        return count == null ? "" : "; " + Numbers.counted(count, "key") + " " + words;
    }
}
