package io.quorate.transactions.internal;

import io.quorate.transactions.internal.Cell.Write;
import io.quorate.transactions.internal.Claims.Reading;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What one run of a transaction's function has read and wants to write.
 *
 * <p><b>Threads.</b> One call at a time.
 */
public final class Workspace {
    private final Claims claims;
    private final Limits limits;
    private final Deadline deadline;
    private final NavigableSet<Key> keys = new TreeSet<>();
    private final Map<Key, Reading> readings = new ConcurrentHashMap<>();
    private final NavigableMap<Key, Write> writes = new TreeMap<>();
    private long nameBytes;
    private long writtenBytes;

    Workspace(final Claims claims, final Limits limits, final Deadline deadline) {
        this.claims = claims;
        this.limits = limits;
        this.deadline = deadline;
    }

    /** Reads those of the keys that it does not know yet, side by side. */
    public CompletableFuture<Boolean> read(final Collection<Key> wanted) {
        use(wanted);
        return fetch(wanted.stream().filter(key -> !writes.containsKey(key)).toList());
    }

    /** The value of a key that it has read or written; null if that has none. The array must not change. */
    public byte @Nullable [] valueOf(final Key key) {
        final Write write = writes.get(key);
        return write == null ? readingOf(key).cell().value() : write.value();
    }

    /** Null deletes the key. It keeps the array. */
    public void write(final Key key, final byte @Nullable [] value) {
        if (value != null) {
            limits.checkValue(key, value);
        }
        final long bytes = writtenBytes + sizeOf(new Write(value)) - sizeOf(writes.get(key));
        limits.checkWritten(bytes);
        use(List.of(key));
        writtenBytes = bytes;
        writes.put(key, new Write(value));
    }

    private static int sizeOf(final @Nullable Write write) {
        return write == null || write.value() == null ? 0 : write.value().length;
    }

    /** Throws if these keys take the transaction past a limit. */
    public void use(final Collection<Key> used) {
        final List<Key> added =
                used.stream().distinct().filter(key -> !keys.contains(key)).toList();
        final long bytes = nameBytes
                + added.stream()
                        .mapToLong(key -> CellFormat.sizeOf(key.bytes()))
                        .sum();
        limits.checkKeys(keys.size() + added.size(), bytes);
        nameBytes = bytes;
        keys.addAll(added);
    }

    /** A key that it writes without having read it is read too, since a step needs its stamp. */
    CompletableFuture<Boolean> readRest() {
        return fetch(keys);
    }

    private CompletableFuture<Boolean> fetch(final Collection<Key> wanted) {
        return Futures.each(
                        wanted.stream()
                                .distinct()
                                .filter(key -> !readings.containsKey(key))
                                .toList(),
                        key -> claims.read(key, deadline).thenApply(reading -> know(key, reading)))
                .thenApply(all -> true);
    }

    Reading know(final Key key, final Reading reading) {
        readings.put(key, reading);
        return reading;
    }

    /** After an exception of the function. Its reads still have to be confirmed. */
    void dropWrites() {
        writes.clear();
        keys.retainAll(readings.keySet());
    }

    public NavigableSet<Key> keys() {
        return keys;
    }

    public NavigableMap<Key, Write> writes() {
        return writes;
    }

    Reading readingOf(final Key key) {
        return Objects.requireNonNull(readings.get(key));
    }
}
