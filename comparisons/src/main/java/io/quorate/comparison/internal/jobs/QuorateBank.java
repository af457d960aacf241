package io.quorate.comparison.internal.jobs;

import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.transactions.TransactionalMap;
import io.quorate.transactions.Transactions;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Quorate's transactions, with default options. */
final class QuorateBank implements Bank {
    private final QuorateClient client;
    private final Transactions store;
    private final TransactionalMap<Long> accounts;

    QuorateBank(final String url) {
        client = QuorateClient.connect(url);
        store = Transactions.on(client);
        accounts = store.map("accounts", Codec.LONG);
    }

    @Override
    public void open(final String account) {
        store.execute(tx -> tx.put(accounts, account, 0L));
    }

    @Override
    public boolean tryTransfer(final String from, final String to) {
        return store.run(tx -> {
            final Map<String, Long> both = tx.getAll(accounts, List.of(from, to));
            tx.put(accounts, from, Objects.requireNonNull(both.get(from)) - 1);
            tx.put(accounts, to, Objects.requireNonNull(both.get(to)) + 1);
            return true;
        });
    }

    @Override
    public void close() {
        client.close();
    }
}
