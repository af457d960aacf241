package io.quorate.transactions;

import io.quorate.MapEntry;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.MapCoding;
import io.quorate.ring.internal.CellNames;
import io.quorate.scan.internal.FoundKey;
import io.quorate.scan.internal.ScanQuery;
import io.quorate.scan.internal.TokenSpan;
import io.quorate.scan.internal.Walk;
import io.quorate.transactions.internal.Cells;
import io.quorate.transactions.internal.Claims;
import io.quorate.transactions.internal.Key;
import io.quorate.transactions.internal.SettlingWalk;
import io.quorate.transport.internal.fields.PageTerms;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Typed values that only {@linkplain Transactions#run transactions} change. Its keys are separate from plain and atomic keys of the same name.
 *
 * <p><b>Threads.</b> Immutable and thread-safe. Calls block.
 *
 * @param <V> the values
 * @since 0.11.0
 */
public final class TransactionalMap<V> {
    /** A step ends by the timeouts of its parts, but they wait while the link carries other bulk work. */
    private static final long LONGEST_STEP_NS = TimeUnit.HOURS.toNanos(1);

    private final Cells cells;
    private final MapCoding<V> coding;

    TransactionalMap(final Cells cells, final MapCoding<V> coding) {
        this.cells = cells;
        this.coding = coding;
    }

    /**
     * Reads the committed value of a key, as a transaction of its own. It waits for no other transaction, and has the client's timeout.
     *
     * @param key within the map
     * @return empty if the key has no value
     * @throws IllegalStateException within the function of a transaction, which has {@link Transaction#get} for that
     */
    public Optional<V> get(final String key) {
        final Key whole = keyFor(cells.calls(), key);
        final Blocking blocking =
                new Blocking(cells.calls(), "get", cells.calls().requestTimeoutNs());
        return decode(
                key,
                blocking.await(() -> new Claims(cells).read(whole, blocking.deadline()))
                        .cell()
                        .value());
    }

    /**
     * Walks over the committed values. It is no snapshot: each key is read at its own instant. It also clears the claims of dead clients.
     *
     * @return a lazy stream, in no order. It blocks for each page, and throws what a get throws. Close it
     */
    public Stream<MapEntry<V>> entries() {
        final Calls calls = cells.calls();
        final ScanQuery query =
                new ScanQuery(coding.key(""), PageTerms.ATOMIC | PageTerms.VALUES, calls.requestTimeoutNs());
        final Walk walk = new SettlingWalk(Walk.start(calls, query, TokenSpan.ALL), cells, query.timeoutNs());
        final Spliterator<MapEntry<V>> entries =
                new Spliterators.AbstractSpliterator<>(Long.MAX_VALUE, Spliterator.NONNULL) {
                    private Iterator<MapEntry<V>> page = Collections.emptyIterator();
                    private boolean isAtLastStep;

                    @Override
                    public boolean tryAdvance(final Consumer<? super MapEntry<V>> action) {
                        while (!page.hasNext()) {
                            if (isAtLastStep) {
                                return false;
                            }
                            final Walk.Step step = new Blocking(calls, "entries", LONGEST_STEP_NS).await(walk::next);
                            isAtLastStep = step.isLast();
                            page = step.keys().stream()
                                    .flatMap(TransactionalMap.this::entryOf)
                                    .iterator();
                        }
                        action.accept(page.next());
                        return true;
                    }
                };
        return StreamSupport.stream(entries, false).onClose(walk::close);
    }

    private Stream<MapEntry<V>> entryOf(final FoundKey found) {
        return Stream.ofNullable(found.isCell() ? coding.textOf(CellNames.keyOf(found.key())) : null)
                .map(key -> new MapEntry<>(key, () -> decode(key, found.value()).orElseThrow(), found.version(), null));
    }

    Key keyFor(final Calls user, final String key) {
        if (!user.equals(cells.calls())) {
            throw new IllegalArgumentException(
                    "the map belongs to another client than the transaction: take both from the same one");
        }
        return cells.limits().keyOf(coding.key(key));
    }

    /** A copy each time, since a codec may keep its array. */
    Optional<V> decode(final String key, final byte @Nullable [] bytes) {
        return coding.decode(key, bytes == null ? null : bytes.clone(), null);
    }

    byte[] encode(final String key, final byte @Nullable [] stored, final V value) {
        return coding.encodeUpdate(key, stored == null ? null : stored.clone(), value)
                .bytes();
    }
}
