package io.quorate.cache;

import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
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
        // A resource, since Spring copies and sorts all callbacks for whoever asks for them.
        if (TransactionSynchronizationManager.getResource(Callbacks.class) instanceof Callbacks own
                && !own.isCompleted) {
            return own.transaction.hasEnded() ? null : own.transaction;
        }
        final Transaction transaction =
                new Transaction(TransactionSynchronizationManager.isCurrentTransactionReadOnly(), false);
        final Callbacks callbacks = new Callbacks(transaction);
        TransactionSynchronizationManager.registerSynchronization(callbacks);
        callbacks.resume();
        return transaction;
    }

    private static final class Callbacks implements TransactionSynchronization, PriorityOrdered {
        private final Transaction transaction;

        /** JTA may complete a transaction on another thread, which cannot unbind the resource. */
        private volatile boolean isCompleted;

        Callbacks(final Transaction transaction) {
            this.transaction = transaction;
        }

        /** The application's callbacks may tell others of the commit, who then read the cache, or may begin a new transaction. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void suspend() {
            TransactionSynchronizationManager.unbindResourceIfPossible(Callbacks.class);
        }

        @Override
        public void resume() {
            suspend();
            TransactionSynchronizationManager.bindResource(Callbacks.class, this);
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
            isCompleted = true;
            if (equals(TransactionSynchronizationManager.getResource(Callbacks.class))) {
                suspend();
            }
            transaction.end(status == STATUS_COMMITTED);
        }
    }
}
