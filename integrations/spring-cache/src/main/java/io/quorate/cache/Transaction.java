package io.quorate.cache;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * One of Spring's transactions, with its writes to all caches. It is thread-safe, since the result of a future may come on any thread. Only
 * {@link ThreadTransactions} and {@link ReactiveTransactions} touch {@code spring-tx}, which is optional.
 */
final class Transaction {
    static final boolean IS_POSSIBLE = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronization", Transaction.class.getClassLoader());

    private enum State {
        OPEN,
        COMMITTED,
        NOT_COMMITTED
    }

    private final Map<Object, DeferredWrites> byRegion = new LinkedHashMap<>();
    private final boolean isReadOnly;
    private final boolean isReactive;
    private volatile State state = State.OPEN;

    Transaction(final boolean isReadOnly, final boolean isReactive) {
        this.isReadOnly = isReadOnly;
        this.isReactive = isReactive;
    }

    /** An asynchronous call belongs to the transaction of its caller, whatever the thread of its result is doing. */
    static @Nullable Transaction current() {
        final AsyncCall call = AsyncCall.current();
        return call == null ? ofThisThread() : call.transaction();
    }

    static @Nullable Transaction ofThisThread() {
        return IS_POSSIBLE ? ThreadTransactions.current() : null;
    }

    boolean isReadOnly() {
        return isReadOnly;
    }

    boolean isReactive() {
        return isReactive;
    }

    boolean hasEnded() {
        return state != State.OPEN;
    }

    boolean isCommitted() {
        return state == State.COMMITTED;
    }

    synchronized DeferredWrites writesOf(final Object region, final Function<Transaction, DeferredWrites> create) {
        return byRegion.computeIfAbsent(region, same -> create.apply(this));
    }

    private synchronized List<DeferredWrites> all() {
        return List.copyOf(byRegion.values());
    }

    void rollBackToSavepoint() {
        all().forEach(DeferredWrites::dropValues);
    }

    /** Blocks for the writes. Only the first call decides the outcome. */
    void end(final boolean isCommitted) {
        if (!hasEnded()) {
            state = isCommitted ? State.COMMITTED : State.NOT_COMMITTED;
        }
        all().forEach(DeferredWrites::sendIfEnded);
    }
}
