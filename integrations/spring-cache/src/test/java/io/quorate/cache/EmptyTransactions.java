package io.quorate.cache;

import org.springframework.transaction.SavepointManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import reactor.core.publisher.Mono;

/** Spring's transactions with all their callbacks, but without a database. */
@SuppressWarnings("serial") // never stored
final class EmptyTransactions {
    private EmptyTransactions() {}

    private static final class Savepoints implements SavepointManager {
        @Override
        public Object createSavepoint() {
            return this;
        }

        @Override
        public void rollbackToSavepoint(final Object savepoint) {}

        @Override
        public void releaseSavepoint(final Object savepoint) {}
    }

    static final class OfThreads extends AbstractPlatformTransactionManager {
        OfThreads() {
            setNestedTransactionAllowed(true);
        }

        @Override
        protected Object doGetTransaction() {
            return new Savepoints();
        }

        @Override
        protected boolean isExistingTransaction(final Object transaction) {
            return org.springframework.transaction.support.TransactionSynchronizationManager
                    .isActualTransactionActive();
        }

        @Override
        protected void doBegin(final Object transaction, final TransactionDefinition definition) {}

        @Override
        protected Object doSuspend(final Object transaction) {
            return transaction;
        }

        @Override
        protected void doResume(final Object transaction, final Object suspended) {}

        @Override
        protected void doCommit(final DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(final DefaultTransactionStatus status) {}
    }

    static final class Reactive extends AbstractReactiveTransactionManager {
        @Override
        protected Object doGetTransaction(final TransactionSynchronizationManager manager) {
            return manager;
        }

        @Override
        protected boolean isExistingTransaction(final Object transaction) {
            return ((TransactionSynchronizationManager) transaction).isActualTransactionActive();
        }

        @Override
        protected Mono<Object> doSuspend(final TransactionSynchronizationManager manager, final Object transaction) {
            return Mono.just(transaction);
        }

        @Override
        protected Mono<Void> doResume(
                final TransactionSynchronizationManager manager, final Object transaction, final Object suspended) {
            return Mono.empty();
        }

        @Override
        protected Mono<Void> doBegin(
                final TransactionSynchronizationManager manager,
                final Object transaction,
                final TransactionDefinition definition) {
            return Mono.empty();
        }

        @Override
        protected Mono<Void> doCommit(
                final TransactionSynchronizationManager manager, final GenericReactiveTransaction status) {
            return Mono.empty();
        }

        @Override
        protected Mono<Void> doRollback(
                final TransactionSynchronizationManager manager, final GenericReactiveTransaction status) {
            return Mono.empty();
        }
    }
}
