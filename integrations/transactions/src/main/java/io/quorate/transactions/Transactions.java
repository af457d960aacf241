package io.quorate.transactions;

import io.quorate.AtomicFate;
import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.call.internal.Calls;
import io.quorate.call.internal.ClientAccess;
import io.quorate.call.internal.MapCoding;
import io.quorate.call.internal.Values;
import io.quorate.error.InDoubtException;
import io.quorate.transactions.internal.Cells;
import io.quorate.transactions.internal.Key;
import io.quorate.validation.internal.OptionChecks;
import io.quorate.version.Version;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Transactions over any keys of a cluster, without a leader.
 *
 * <pre>{@code
 * Transactions store = Transactions.on(client);
 * TransactionalMap<Long> coins = store.map("coins", Codec.LONG);
 * long left = store.run(tx -> {
 *     long ada = tx.get(coins, "ada").orElse(0L);
 *     tx.put(coins, "ada", ada - 5);
 *     tx.put(coins, "bob", tx.get(coins, "bob").orElse(0L) + 5);
 *     return ada - 5;
 * });
 * }</pre>
 *
 * <p><b>Guarantee.</b> Transactions are strictly serializable: each takes effect at one instant during its call, wholly and at most once. It needs a
 * majority of the replicas of each key.
 *
 * <p><b>Threads.</b> Immutable and thread-safe. Calls block. There is nothing to close.
 *
 * @since 0.11.0
 */
public final class Transactions {
    /** A transaction makes several calls in a row, and may have to wait for others. */
    private static final int REQUEST_TIMEOUTS = 5;

    private final QuorateClient client;
    private final Cells cells;
    private final long timeoutNs;

    private Transactions(final QuorateClient client, final Cells cells, final long timeoutNs) {
        this.client = client;
        this.cells = cells;
        this.timeoutNs = timeoutNs;
    }

    /**
     * Returns the transactions of a client. Each has five times the client's timeout for all its attempts.
     *
     * @param client its transport must carry atomic keys
     * @return a view of the client
     */
    public static Transactions on(final QuorateClient client) {
        final Calls calls = ClientAccess.callsOf(Objects.requireNonNull(client, "client"));
        return new Transactions(client, new Cells(calls), REQUEST_TIMEOUTS * calls.requestTimeoutNs());
    }

    /**
     * Returns a view with another timeout.
     *
     * @param timeout for all attempts of a transaction together. A commit that has begun in time may take longer
     * @return the view; this one stays as it is
     * @throws IllegalArgumentException if the timeout is out of range
     */
    public Transactions withTimeout(final Duration timeout) {
        return new Transactions(client, cells, OptionChecks.durationNs("timeout", timeout));
    }

    /**
     * Returns typed values under a key prefix.
     *
     * @param <V> the values
     * @param name the prefix of the keys, without a {@code /}
     * @param codec turns values into bytes
     * @return a view; there is nothing to close
     */
    @SuppressWarnings("unchecked") // the coding is that of this codec
    public <V> TransactionalMap<V> map(final String name, final Codec<V> codec) {
        return new TransactionalMap<>(
                cells, (MapCoding<V>) ClientAccess.codingOf(client.atomic().map(name, codec)));
    }

    /**
     * Runs a function on this thread, and commits its writes. After a conflict with another transaction, it runs the function again.
     *
     * <p>A run may see values that never stood together. Its result and its exception are dropped then, so the caller sees neither.
     *
     * @param <T> the result of the function
     * @param <E> its checked exception
     * @param function must be quick, and have no other effects
     * @return what the function has returned in the run that has committed
     * @throws E if the function throws it; nothing is written then
     * @throws InDoubtException if the transaction may have committed. Do not repeat it before you have asked {@link #fateOf}
     * @throws io.quorate.error.QuorateException with the outcome {@code NOT_APPLIED} if it has not committed, and never will
     * @throws IllegalStateException within the function of another transaction
     */
    public <T extends @Nullable Object, E extends Exception> T run(final TransactionWork<T, E> function) throws E {
        Objects.requireNonNull(function, "function");
        return new BlockingRun(cells, timeoutNs).repeat(function);
    }

    /**
     * Like {@link #run}, for a function without a result.
     *
     * @param function must be quick, and have no other effects
     */
    public void execute(final Consumer<Transaction> function) {
        Objects.requireNonNull(function, "function");
        run(tx -> {
            function.accept(tx);
            return true;
        });
    }

    /**
     * Settles a transaction that was in doubt. Ask within a minute; if this call fails, repeat it.
     *
     * @param doubt what {@link #run} has thrown
     * @return what became of the transaction
     */
    public AtomicFate fateOf(final InDoubtException doubt) {
        final Blocking blocking =
                new Blocking(cells.calls(), "fateOf", cells.calls().requestTimeoutNs());
        return blocking.await(() -> cells.fateOf(doubt, blocking.deadline()));
    }

    /**
     * Like {@link #fateOf(InDoubtException)}, for a transaction of any process. The method of atomic keys would ask another key.
     *
     * @param key {@link InDoubtException#key()} of the failure
     * @param attempts {@link InDoubtException#attempts()} of the failure
     * @return what became of the transaction
     */
    public AtomicFate fateOf(final String key, final List<Version> attempts) {
        final Key primary = cells.limits().keyOf(Values.encode("key", key));
        final Blocking blocking =
                new Blocking(cells.calls(), "fateOf", cells.calls().requestTimeoutNs());
        return blocking.await(() -> cells.fateOf(primary, attempts, blocking.deadline()));
    }
}
