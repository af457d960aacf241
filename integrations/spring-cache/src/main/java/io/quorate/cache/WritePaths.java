package io.quorate.cache;

import java.util.function.Consumer;

/** Chooses the {@link WritePath} of each call of one {@link Region}. */
final class WritePaths {
    private final WritePath.Direct direct;
    private final LateFailures failures;
    private final boolean isTransactionAware;

    WritePaths(final WritePath.Direct direct, final LateFailures failures, final boolean isTransactionAware) {
        this.direct = direct;
        this.failures = failures;
        this.isTransactionAware = isTransactionAware;
    }

    /** Ask on the thread of the call. */
    WritePath current() {
        final Transaction transaction = isTransactionAware ? Transaction.current() : null;
        return transaction == null ? direct : writesOf(transaction);
    }

    /** Spring evicts before a reactive method when that is called, but its transaction shows only at the subscription. */
    void repeatInSubscribersTransaction(final Consumer<DeferredWrites> removal) {
        final AsyncCall call = AsyncCall.current();
        if (isTransactionAware && call != null && call.transaction() == null) {
            call.onSubscriptionInTransaction(transaction -> removal.accept(writesOf(transaction)));
        }
    }

    private DeferredWrites writesOf(final Transaction transaction) {
        return transaction.writesOf(this, same -> new DeferredWrites(same, direct, failures));
    }
}
