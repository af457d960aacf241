package io.quorate.cache;

import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Follows the transactions that Spring binds to a thread. */
final class ThreadTransactions {
    private ThreadTransactions() {}

    /** Null unless one is open. A scope such as {@code SUPPORTS} has callbacks too, but its changes need no commit. */
    static @Nullable Transaction current() {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()) {
            return null;
        }
        // Spring sets the callbacks aside while their transaction is suspended.
        for (final TransactionSynchronization each : TransactionSynchronizationManager.getSynchronizations()) {
            if (each instanceof Callbacks own) {
                return own.transaction().hasEnded() ? null : own.transaction();
            }
        }
        final Transaction transaction =
                new Transaction(TransactionSynchronizationManager.isCurrentTransactionReadOnly(), false);
        TransactionSynchronizationManager.registerSynchronization(new Callbacks(transaction));
        return transaction;
    }

    private record Callbacks(Transaction transaction) implements TransactionSynchronization {
        /** The application's callbacks may tell others of the commit, who then read the cache. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void savepointRollback(final Object savepoint) {
            transaction.rollBackToSavepoint();
        }

        @Override
        public void afterCommit() {
            transaction.end(true);
        }

        /** Callbacks that were added during another's {@code afterCommit} get only this call. */
        @Override
        public void afterCompletion(final int status) {
            transaction.end(status == STATUS_COMMITTED);
        }
    }
}
