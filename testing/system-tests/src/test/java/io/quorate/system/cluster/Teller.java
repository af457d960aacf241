package io.quorate.system.cluster;

import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.error.InDoubtException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.transactions.TransactionalMap;
import io.quorate.transactions.Transactions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** A program that moves money until it is killed. It checks the sum, and counts its own commits in a key that they change too. */
public final class Teller {
    static final List<String> ACCOUNTS =
            IntStream.range(0, 12).mapToObj(Integer::toString).toList();
    static final long SUM = 1_200;

    private final Transactions store;
    private final TransactionalMap<Long> accounts;
    private final TransactionalMap<Long> counts;
    private final String name;
    private final SeededRandom random;
    private long fewestCommits;
    private long mostCommits;

    private Teller(final QuorateClient client, final long seed) {
        this.store = Transactions.on(client);
        this.accounts = store.map("accounts", Codec.LONG);
        this.counts = store.map("counts", Codec.LONG);
        this.name = Long.toString(seed);
        this.random = new SeededRandom(seed);
    }

    /** Takes a URL and a seed. It ends only if a result is wrong, or with its parent. */
    public static void main(final String[] args) throws InterruptedException {
        final ProcessHandle parent = ProcessHandle.current().parent().orElseThrow();
        try (QuorateClient client = QuorateClient.connect(args[0])) {
            final Teller teller = new Teller(client, Long.parseLong(args[1]));
            while (parent.isAlive()) {
                teller.step();
                // The pause leaves processor time to the processes that start.
                TimeUnit.MILLISECONDS.sleep(teller.random.between(0, 100));
            }
        }
    }

    static long sumOf(final Transactions store) {
        final TransactionalMap<Long> accounts = store.map("accounts", Codec.LONG);
        return store.run(tx -> tx.getAll(accounts, ACCOUNTS).values().stream()
                .mapToLong(Long::longValue)
                .sum());
    }

    private void step() {
        try {
            if (random.chance(0.2)) {
                final long sum = sumOf(store);
                check(sum == SUM, "the sum is " + sum);
                System.out.println("read");
            } else {
                transfer();
                System.out.println("moved");
            }
        } catch (final InDoubtException doubt) {
            System.out.println("in doubt");
            mostCommits++;
        } catch (final QuorateException e) {
            check(e.outcome() == Outcome.NOT_APPLIED && e.retryable(), e.toString());
            System.out.println("failed: " + e);
        }
    }

    private void transfer() {
        final int first = random.below(ACCOUNTS.size());
        final String from = ACCOUNTS.get(first);
        final String to = ACCOUNTS.get((first + 1 + random.below(ACCOUNTS.size() - 1)) % ACCOUNTS.size());
        final long amount = random.between(1, 10);
        final long before = store.run(tx -> {
            final Map<String, Long> both = tx.getAll(accounts, List.of(from, to));
            final long count = tx.get(counts, name).orElse(0L);
            tx.put(accounts, from, both.get(from) - amount);
            tx.put(accounts, to, both.get(to) + amount);
            tx.put(counts, name, count + 1);
            return count;
        });
        check(
                before >= fewestCommits && before <= mostCommits,
                before + " commits, not " + fewestCommits + " to " + mostCommits);
        fewestCommits = before + 1;
        mostCommits = fewestCommits;
    }

    private static void check(final boolean isRight, final String problem) {
        if (!isRight) {
            throw new AssertionError("wrong: " + problem);
        }
    }
}
