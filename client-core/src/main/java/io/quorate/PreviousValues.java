package io.quorate;

import io.quorate.call.internal.BatchEntries;
import io.quorate.error.QuorateException;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Keeps the previous values of a batch's writes, unless they would exhaust the heap. Only the collector knows how much of the heap is free.
 * So beyond a first MiB they are softly reachable until the batch ends, and a result that loses its value says that it is unknown.
 *
 * @param <T> result of one key
 * @param <R> result of the whole batch
 */
final class PreviousValues<T, R> implements BatchEntries<T, R> {

    private static final long SEGMENT_BYTES = 1 << 20;

    /** The caller needs the rest for its own work. */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 4 * 3;

    private record Kept<T>(int index, T result) {}

    private final BatchEntries<T, R> entries;
    private final Function<T, Previous> previousOf;
    private final UnaryOperator<T> withoutPrevious;
    private final AtomicLong bytes = new AtomicLong();
    private volatile boolean isExhausted;

    // Guarded by this.
    private final List<SoftReference<List<Kept<T>>>> segments = new ArrayList<>();
    private List<Kept<T>> filling = new ArrayList<>();
    private long fillingBytes;

    private PreviousValues(
            final BatchEntries<T, R> entries,
            final Function<T, Previous> previousOf,
            final UnaryOperator<T> withoutPrevious) {
        this.entries = entries;
        this.previousOf = previousOf;
        this.withoutPrevious = withoutPrevious;
    }

    static <R> BatchEntries<PutResult, R> ofPuts(final BatchEntries<PutResult, R> entries) {
        return new PreviousValues<>(
                entries, PutResult::previous, put -> new PutResult(put.version(), Previous.UNKNOWN, put.superseded()));
    }

    static <R> BatchEntries<DeleteResult, R> ofDeletes(final BatchEntries<DeleteResult, R> entries) {
        return new PreviousValues<>(
                entries,
                DeleteResult::previous,
                delete -> new DeleteResult(delete.version(), Previous.UNKNOWN, delete.superseded()));
    }

    @Override
    public boolean wantsPrevious() {
        return !isExhausted;
    }

    @Override
    public void succeeded(final int index, final T result) {
        final byte[] value = previousOf.apply(result).value();
        if (value == null || bytes.addAndGet(value.length) <= SEGMENT_BYTES) {
            entries.succeeded(index, result);
        } else {
            entries.succeeded(index, withoutPrevious.apply(result));
            keep(new Kept<>(index, result), value.length);
        }
    }

    private synchronized void keep(final Kept<T> kept, final int length) {
        // A key that has not asked for its value shows an empty one.
        if (isExhausted) {
            return;
        }
        filling.add(kept);
        fillingBytes += length;
        if (fillingBytes >= SEGMENT_BYTES) {
            segments.add(new SoftReference<>(filling));
            filling = new ArrayList<>();
            fillingBytes = 0;
            // Reading each reference also keeps the collector from clearing it for its age.
            if (bytes.get() > MAX_BYTES || segments.stream().anyMatch(segment -> segment.get() == null)) {
                isExhausted = true;
                segments.clear();
            }
        }
    }

    @Override
    public synchronized R result() {
        segments.forEach(segment -> restore(Objects.requireNonNullElse(segment.get(), List.of())));
        restore(filling);
        return entries.result();
    }

    @Override
    public void checkWrites() {
        entries.checkWrites();
    }

    private void restore(final List<Kept<T>> segment) {
        segment.forEach(kept -> entries.succeeded(kept.index(), kept.result()));
    }

    @Override
    public int size() {
        return entries.size();
    }

    @Override
    public long length(final int index) {
        return entries.length(index);
    }

    @Override
    public byte[] key(final int index) {
        return entries.key(index);
    }

    @Override
    public byte[] value(final int index) {
        return entries.value(index);
    }

    @Override
    public void failed(final int index, final QuorateException error) {
        entries.failed(index, error);
    }
}
