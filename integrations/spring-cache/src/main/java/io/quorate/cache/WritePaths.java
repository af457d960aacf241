package io.quorate.cache;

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
        return transaction == null
                ? direct
                : transaction.writesOf(this, same -> new DeferredWrites(same, direct, failures, System::nanoTime));
    }
}
