package io.quorate.comparison.internal.jobs;

import com.google.common.io.Closer;
import io.quorate.bench.internal.ChildJvm;
import io.quorate.bench.internal.Logs;
import io.quorate.comparison.internal.atomic.Clusters;
import io.quorate.comparison.internal.peers.Program;
import io.quorate.comparison.internal.peers.QuorumServers;
import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.rounds.Cell;
import io.quorate.comparison.internal.rounds.Rounds;
import io.quorate.testkit.server.internal.ServerGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;

/** Measures transfers between random accounts on durable Quorate, etcd and ZooKeeper in turn. Each client has a JVM of its own. */
public final class TransferComparison {
    /** The sides, as the results name them. */
    public static final List<String> SIDES = List.of("Quorate", "etcd", "ZooKeeper");

    private static final String SIDE = "quorate.bench.client";
    private static final String ADDRESS = "quorate.bench.address";
    private static final String KEYS = "quorate.bench.keys";
    private static final int ACCOUNTS = 20_000;

    private TransferComparison() {}

    /** {@return rate and p99, with one thread and with many} The peers' clients talk to their leaders. */
    public static Results measure(final Program program, final Rounds rounds) throws IOException, InterruptedException {
        final int accountCount = rounds.equals(Rounds.SMOKE) ? JobComparison.FEW_KEYS : ACCOUNTS;
        try (Clusters clusters = new Clusters();
                ServerGroup ensemble = QuorumServers.zooKeeper(Files.createDirectory(program.newPath("servers")));
                Closer clients = Closer.create()) {
            clusters.start(program);
            final List<String> addresses = List.of(
                    "quorate://" + String.join(",", clusters.nodes().addresses()),
                    clusters.etcdLeader().addresses().get(0),
                    ZooKeeperBank.leaderOf(ensemble.addresses()));
            final List<Cell<?>> cells = new ArrayList<>();
            for (int i = 0; i < SIDES.size(); i++) {
                final ChildJvm jvm = ChildJvm.start(
                        List.of(
                                "-D" + SIDE + "=" + SIDES.get(i),
                                "-D" + ADDRESS + "=" + addresses.get(i),
                                "-D" + KEYS + "=" + accountCount),
                        System.getProperty("java.class.path"),
                        TransferComparison.class);
                clients.register(jvm::close);
                TimedCells.awaitReady(jvm);
                for (final int lanes : List.of(1, JobComparison.MANY_THREADS)) {
                    cells.add(TimedCells.cell("transfer", SIDES.get(i), lanes, jvm));
                }
            }
            return new JobRounds(rounds).measureAfterWarmingEachSide(cells).results();
        }
    }

    /** The JVM of a client. */
    public static void main(final String[] args) throws Exception {
        Logs.onlyWarnings();
        final String address = System.getProperty(ADDRESS);
        final int accountCount = Integer.getInteger(KEYS);
        try (Bank bank =
                switch (System.getProperty(SIDE)) {
                    case "Quorate" -> new QuorateBank(address);
                    case "etcd" -> new EtcdBank(address);
                    default -> new ZooKeeperBank(address);
                }) {
            Lanes.forEach(
                    accountCount,
                    number -> repeat(() -> {
                        bank.open("account-" + number);
                        return true;
                    }));
            TimedCells.serve((job, lanes, length) -> TimedRate.of(lanes, length, lane -> {
                final int from = ThreadLocalRandom.current().nextInt(accountCount);
                final int to = (from + ThreadLocalRandom.current().nextInt(1, accountCount)) % accountCount;
                repeat(() -> bank.tryTransfer("account-" + from, "account-" + to));
            }));
        }
    }

    private static void repeat(final Callable<Boolean> attempt) {
        try {
            boolean isDone = false;
            while (!isDone) {
                isDone = attempt.call();
            }
        } catch (final Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
