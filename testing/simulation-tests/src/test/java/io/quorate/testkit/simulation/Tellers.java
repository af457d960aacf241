package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.TransactionClient.read;
import static io.quorate.testkit.simulation.TransactionClient.write;

import io.quorate.metrics.Counter;
import io.quorate.transactions.internal.Workspace;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Clients that move money between random accounts without a pause. Some of their transactions read all accounts. */
final class Tellers {
    private final Crowd crowd;
    private final List<TransactionClient> clients;
    private final List<String> accounts;
    private final double readShare;
    private final Random random;
    private final long[] commits;
    private long failures;
    private long longestNs;

    Tellers(final Crowd crowd, final int accountCount, final double readShare) {
        this.crowd = crowd;
        this.clients = crowd.clients.stream().map(TransactionClient::new).toList();
        this.accounts = IntStream.range(0, accountCount)
                .mapToObj(number -> Character.toString('a' + number))
                .toList();
        this.readShare = readShare;
        this.random = new Random(accountCount);
        this.commits = new long[clients.size()];
        crowd.await(clients.get(0).newRun(TransactionClient.TIMEOUT_NS).repeat(work -> {
            accounts.forEach(name -> write(work, name, "0"));
            return CompletableFuture.completedFuture(true);
        }));
        crowd.run(11 * Crowd.SECOND_NS);
    }

    Tellers workFor(final int seconds) {
        final long untilNs = crowd.world.nowNs() + seconds * Crowd.SECOND_NS;
        final List<CompletableFuture<Boolean>> ends = IntStream.range(0, clients.size())
                .mapToObj(client -> repeat(client, untilNs))
                .toList();
        crowd.await(() -> ends.stream().allMatch(CompletableFuture::isDone));
        System.out.println(this);
        return this;
    }

    private CompletableFuture<Boolean> repeat(final int client, final long untilNs) {
        final long beganNs = crowd.world.nowNs();
        final int from = random.nextInt(accounts.size());
        final int to = (from + 1 + random.nextInt(accounts.size() - 1)) % accounts.size();
        final boolean onlyReads = random.nextDouble() < readShare;
        return clients.get(client)
                .newRun(TransactionClient.TIMEOUT_NS)
                .repeat(work -> onlyReads ? sum(work) : move(work, accounts.get(from), accounts.get(to)))
                .handle((sum, failure) -> failure == null && sum == 0 ? commits[client]++ : failures++)
                .thenCompose(counted -> {
                    longestNs = Math.max(longestNs, crowd.world.nowNs() - beganNs);
                    return crowd.world.nowNs() < untilNs
                            ? repeat(client, untilNs)
                            : CompletableFuture.completedFuture(true);
                });
    }

    private CompletableFuture<Long> sum(final Workspace work) {
        return read(work, accounts)
                .thenApply(values -> values.stream().mapToLong(Long::parseLong).sum());
    }

    private static CompletableFuture<Long> move(final Workspace work, final String from, final String to) {
        return read(work, List.of(from, to)).thenApply(values -> {
            write(work, from, Long.toString(Long.parseLong(values.get(0)) - 1));
            write(work, to, Long.toString(Long.parseLong(values.get(1)) + 1));
            return 0L;
        });
    }

    /** Transactions that have failed, or have seen a wrong sum. */
    long failures() {
        return failures;
    }

    long fewestCommits() {
        return LongStream.of(commits).min().orElseThrow();
    }

    long longestNs() {
        return longestNs;
    }

    double retriesPerCommit() {
        return (double) IntStream.range(0, clients.size())
                        .mapToLong(client -> crowd.count(client, Counter.TRANSACTION_RETRIES))
                        .sum()
                / LongStream.of(commits).sum();
    }

    @Override
    public String toString() {
        return LongStream.of(commits).sum() + " commits " + Arrays.toString(commits) + ", " + failures + " failures, "
                + Math.round(100 * retriesPerCommit()) + "% retries, the longest in " + longestNs / 1_000_000 + " ms; "
                + crowd;
    }
}
