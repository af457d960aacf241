package io.quorate.comparison.internal.atomic;

import io.quorate.AsyncAtomicKeys;
import io.quorate.comparison.internal.peers.Program;
import io.quorate.comparison.internal.results.Results;
import io.quorate.comparison.internal.rounds.Cell;
import io.quorate.comparison.internal.rounds.Rounds;
import io.quorate.etcd.internal.rpc.StatusResponse;
import io.quorate.testkit.contract.target.TargetServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Measures conditional writes on both clusters in turn, and then kills a member of each.
 *
 * <p><b>Threads.</b> One. Use it once.
 */
public final class AtomicComparison {

    /** The side of atomic keys. */
    public static final String QUORATE = "quorate";

    /** The side of etcd's transactions with a condition, one for each attempt. */
    public static final String ETCD = "etcd";

    /** The side on which the callers of an etcd client share such transactions. */
    public static final String ETCD_SHARED = "etcd-shared";

    /** The side on which the counter is the version of a key in etcd. */
    public static final String ETCD_VERSION = "etcd-version";

    /** The load that claims a new key each time. */
    public static final String NEW_KEYS = "new-keys";

    /** The load in which each caller writes its own key again and again. */
    public static final String OWN_KEYS = "own-keys";

    private static final String COUNTER = "counter";
    private static final int MANY = 128;
    private static final int CLIENTS = 8;
    private static final int CALLERS = 16;
    private static final Duration WARM_UP_STEP = Duration.ofMillis(600);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A member holds a write for seconds if it has passed it to a dead leader. A new attempt is faster. */
    private static final Duration TIMEOUT_AT_KILL = Duration.ofMillis(200);

    private final FreshKeys keys = new FreshKeys();
    private final List<Cell<Tally>> cells = new ArrayList<>();
    private final Rounds rounds;

    private record Kill(String side, int inFlight, Tally before, Tally after) {}

    /** Starts nothing yet. */
    public AtomicComparison(final Rounds rounds) {
        this.rounds = rounds;
    }

    /**
     * Starts the servers, measures, and stops them.
     *
     * @param program runs the nodes
     * @return the sections {@code writes}, {@code counter} and {@code kills}
     * @throws IOException if a server does not start
     * @throws InterruptedException if the thread is interrupted
     */
    public Results measure(final Program program) throws IOException, InterruptedException {
        try (Clusters clusters = new Clusters()) {
            clusters.start(program);
            final TargetServer leader = clusters.etcdLeader();
            final StatusResponse first = clusters.status(leader);
            final List<AsyncAtomicKeys> quorate = new ArrayList<>();
            final List<EtcdCallers> etcd = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                quorate.add(clusters.newQuorateClient());
                etcd.add(new EtcdCallers(clusters.newEtcdClient(leader), TIMEOUT));
            }
            planWrites(quorate.get(0), etcd.get(0));
            planCounter(quorate, etcd);
            System.out.println(rounds.warmUp(cells, WARM_UP_STEP));
            rounds.measure(cells, round -> System.out.println("round " + round));
            if (clusters.status(leader).getLeader() != first.getLeader()) {
                throw new IOException("etcd has changed its leader, which is a disadvantage: use an idle machine");
            }
            final EtcdCallers ofAll = new EtcdCallers(clusters.newEtcdClient(clusters.etcd()), TIMEOUT_AT_KILL);
            final List<Kill> kills = List.of(
                    kill(
                            QUORATE,
                            () -> QuorateCallers.ofOwnKey(quorate.get(0), keys.next()),
                            clusters.nodes().member(0)),
                    kill(ETCD, () -> ofAll.ofOwnKey(keys.next()), leader));
            return results(kills).about("etcd", first.getVersion());
        }
    }

    private void planWrites(final AsyncAtomicKeys quorate, final EtcdCallers etcd) {
        for (final int inFlight : List.of(MANY, 1)) {
            planWrites(OWN_KEYS, QUORATE, inFlight, () -> QuorateCallers.ofOwnKey(quorate, keys.next()));
            planWrites(OWN_KEYS, ETCD, inFlight, () -> etcd.ofOwnKey(keys.next()));
            planWrites(NEW_KEYS, QUORATE, inFlight, () -> QuorateCallers.ofNewKeys(quorate, keys));
            planWrites(NEW_KEYS, ETCD, inFlight, () -> etcd.ofNewKeys(keys));
        }
    }

    private void planWrites(final String op, final String side, final int inFlight, final Supplier<Caller> caller) {
        plan(op, side, inFlight, () -> List.of(several(inFlight, caller)));
    }

    private void planCounter(final List<AsyncAtomicKeys> quorate, final List<EtcdCallers> etcd) {
        planCounter(QUORATE, quorate, (client, key) -> several(CALLERS, () -> QuorateCallers.ofCounter(client, key)));
        planCounter(ETCD_SHARED, etcd, (client, key) -> Collections.nCopies(CALLERS, client.ofSharedCounter(key)));
        planCounter(ETCD_VERSION, etcd, (client, key) -> several(CALLERS, () -> client.ofVersionCounter(key)));
    }

    private <C> void planCounter(
            final String side, final List<C> clients, final BiFunction<C, byte[], List<Caller>> callers) {
        final Supplier<List<List<Caller>>> onOneKey = () -> {
            final byte[] key = keys.next();
            return clients.stream().map(client -> callers.apply(client, key)).toList();
        };
        plan(COUNTER, side, CLIENTS * CALLERS, onOneKey);
    }

    private static List<Caller> several(final int count, final Supplier<Caller> caller) {
        return Stream.generate(caller).limit(count).toList();
    }

    /** Each measurement gets new callers, grouped by client, on keys of their own. */
    private void plan(
            final String op, final String side, final int inFlight, final Supplier<List<List<Caller>>> callers) {
        cells.add(new Cell<>(op, side, inFlight, length -> {
            final CallerLoop loop = CallerLoop.start(callers.get());
            final Tally tally = loop.after(length);
            loop.stop();
            if (tally.failed() > 0) {
                throw new Cell.Failed(tally.failed() + " attempts failed");
            }
            return tally;
        }));
    }

    private Kill kill(final String side, final Supplier<Caller> caller, final TargetServer victim)
            throws IOException, InterruptedException {
        final CallerLoop loop = CallerLoop.start(List.of(several(CALLERS, caller)));
        final Tally before = loop.after(rounds.length());
        victim.kill();
        final Tally after = loop.after(rounds.length());
        loop.stop();
        System.out.printf(
                Locale.ROOT,
                "kill %s: slowest %,.0f ms before, %,.0f ms after%n",
                side,
                before.slowestMs(),
                after.slowestMs());
        return new Kill(side, CALLERS, before, after);
    }

    private Results results(final List<Kill> kills) {
        final boolean succeeded = cells.stream().noneMatch(Cell::hasFailed);
        return new Results()
                .about("turns", rounds.count())
                .about("seconds", rounds.seconds())
                .section(
                        "writes",
                        cells.stream()
                                .filter(cell -> !cell.op().equals(COUNTER))
                                .map(Cell::row)
                                .toList(),
                        succeeded)
                .section(
                        COUNTER,
                        cells.stream()
                                .filter(cell -> cell.op().equals(COUNTER))
                                .map(Cell::row)
                                .toList(),
                        succeeded)
                .section("kills", kills, true);
    }
}
