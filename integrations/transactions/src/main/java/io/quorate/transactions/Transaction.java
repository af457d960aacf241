package io.quorate.transactions;

import io.quorate.call.internal.Calls;
import io.quorate.transactions.internal.Key;
import io.quorate.transactions.internal.Workspace;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The reads and writes of one run of a transaction's function. It sees its own writes, and a key that it reads twice has the same value. Writes stay
 * in the client until the function has returned.
 *
 * <p>Past a limit, a method throws a {@link io.quorate.error.ValidationException}: a transaction may use 100 keys and write 4 MiB, and a value may
 * have three eighths of the client's limit.
 *
 * <p><b>Threads.</b> Calls from several threads take turns.
 *
 * @since 0.11.0
 */
public final class Transaction {
    private final Calls calls;
    private final Workspace work;
    private final Blocking blocking;
    private final TransactionTimes times;

    /** No monitor, which would pin a virtual thread while it waits. */
    private final Lock lock = new ReentrantLock();

    private final Set<Key> gotten = new HashSet<>();
    private @Nullable RuntimeException failedRead;
    private boolean hasEnded;

    Transaction(final Calls calls, final Workspace work, final Blocking blocking, final TransactionTimes times) {
        this.calls = calls;
        this.work = work;
        this.blocking = blocking;
        this.times = times;
    }

    /**
     * Reads a key, in one round trip.
     *
     * @param <V> the values
     * @param map a map of the same client
     * @param key within the map
     * @return a value of the caller's own; empty if the key has none
     */
    public <V> Optional<V> get(final TransactionalMap<V> map, final String key) {
        return Optional.ofNullable(getAll(map, List.of(key)).get(key));
    }

    /**
     * Reads keys side by side, in one round trip.
     *
     * @param <V> the values
     * @param map a map of the same client
     * @param keys within the map
     * @return those that have a value, in the order given
     */
    public <V> Map<String, V> getAll(final TransactionalMap<V> map, final Collection<String> keys) {
        final Map<String, Key> wanted = new LinkedHashMap<>();
        keys.forEach(key -> wanted.put(key, map.keyFor(calls, key)));
        final Map<String, V> values = new LinkedHashMap<>();
        inTurn(() -> {
            read(wanted.values());
            wanted.forEach(
                    (name, key) -> map.decode(name, work.valueOf(key)).ifPresent(value -> values.put(name, value)));
        });
        return values;
    }

    private void read(final Collection<Key> keys) {
        work.use(keys);
        times.bookFunction();
        try {
            blocking.await(() -> work.read(keys));
        } catch (final RuntimeException e) {
            failedRead = e;
            throw e;
        } finally {
            times.bookReads();
        }
        gotten.addAll(keys);
    }

    /**
     * Gives a key a value. If the transaction has read the key, the codec keeps what its class does not know of the stored value, as in an update.
     *
     * @param <V> the values
     * @param map a map of the same client
     * @param key within the map
     * @param value it is encoded at once
     */
    public <V> void put(final TransactionalMap<V> map, final String key, final V value) {
        Objects.requireNonNull(value, "value is null: to remove a value, call delete");
        final Key whole = map.keyFor(calls, key);
        inTurn(() -> work.write(whole, map.encode(key, gotten.contains(whole) ? work.valueOf(whole) : null, value)));
    }

    /**
     * Removes the value of a key, if it has one.
     *
     * @param map a map of the same client
     * @param key within the map
     */
    public void delete(final TransactionalMap<?> map, final String key) {
        final Key whole = map.keyFor(calls, key);
        inTurn(() -> work.write(whole, null));
    }

    private void inTurn(final Runnable call) {
        lock.lock();
        try {
            if (hasEnded) {
                throw new IllegalStateException(
                        "the function of this transaction has ended: use its parameter only within it");
            }
            call.run();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the error of a read that has failed, even if the function has caught it. */
    @Nullable
    RuntimeException end() {
        inTurn(() -> hasEnded = true);
        return failedRead;
    }
}
