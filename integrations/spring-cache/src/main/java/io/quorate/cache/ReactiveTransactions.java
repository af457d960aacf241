package io.quorate.cache;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Follows the transactions that Spring keeps in the context of a subscriber, such as those of R2DBC. */
final class ReactiveTransactions {
    private ReactiveTransactions() {}

    /** Null unless one is open. Its writes will block a thread of the executor. */
    static @Nullable Transaction in(final ContextView context, final Executor executor) {
        if (!context.hasKey(TransactionContext.class)) {
            return null;
        }
        final TransactionContext shared = context.get(TransactionContext.class);
        final TransactionSynchronizationManager manager = new TransactionSynchronizationManager(shared);
        // The calls of one transaction may subscribe on several threads at once.
        synchronized (shared) {
            if (!manager.isActualTransactionActive() || !manager.isSynchronizationActive()) {
                return null;
            }
            final Transaction transaction = remembered(shared, manager, executor);
            return transaction.hasEnded() ? null : transaction;
        }
    }

    /** Spring gives the context a new set of callbacks whenever a transaction begins or resumes, so each set needs only one search. */
    @SuppressWarnings("ReferenceEquality") // to compare the sets' content would take as long as the search
    private static Transaction remembered(
            final TransactionContext shared, final TransactionSynchronizationManager manager, final Executor executor) {
        final Set<TransactionSynchronization> callbacks = shared.getSynchronizations();
        if (shared.getResources().get(Known.class) instanceof Known known && known.callbacks() == callbacks) {
            return known.transaction();
        }
        final Transaction transaction = findOrRegister(manager, executor);
        shared.getResources().put(Known.class, new Known(callbacks, transaction));
        return transaction;
    }

    private static Transaction findOrRegister(
            final TransactionSynchronizationManager manager, final Executor executor) {
        for (final TransactionSynchronization each : manager.getSynchronizations()) {
            if (each instanceof Callbacks own) {
                return own.transaction();
            }
        }
        final Transaction transaction = new Transaction(manager.isCurrentTransactionReadOnly(), true);
        manager.registerSynchronization(new Callbacks(transaction, executor));
        return transaction;
    }

    private record Known(@Nullable Set<TransactionSynchronization> callbacks, Transaction transaction) {}

    /** As those of {@link ThreadTransactions}. */
    private record Callbacks(Transaction transaction, Executor executor)
            implements TransactionSynchronization, Ordered {
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public Mono<Void> afterCommit() {
            return end(true);
        }

        @Override
        public Mono<Void> afterCompletion(final int status) {
            return end(status == STATUS_COMMITTED);
        }

        /** A cancellation must not skip the writes. */
        private Mono<Void> end(final boolean isCommitted) {
            return Mono.defer(() -> transaction.hasEnded()
                    ? Mono.empty()
                    : Mono.fromFuture(CompletableFuture.runAsync(() -> transaction.end(isCommitted), executor), true));
        }
    }
}
