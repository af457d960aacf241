package io.quorate.testkit.simulation;

import io.quorate.AtomicFate;
import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.error.InDoubtException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.quorum.Consistency;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.transactions.internal.Futures;
import io.quorate.transactions.internal.Run;
import io.quorate.transactions.internal.Workspace;
import io.quorate.validation.KeyValuePolicy;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Transactions, gets and scans on a few keys, while clients die and stall at any step, and nodes fail and change. */
final class TransactionSimulation {
    private static final long RUN_NS = 3 * Crowd.SECOND_NS;

    final List<String> violations = new ArrayList<>();
    final Map<String, Long> counts = new TreeMap<>();
    final SimulatedCluster cluster;

    private final SimulatedWorld world;
    private final SeededRandom random;
    private final List<String> keys;
    private final List<SerialOrder.Call> history = new ArrayList<>();
    private final Set<Call> open = new LinkedHashSet<>();
    private final double thinkNs;
    private final double deleteShare;
    private int newClientCount;
    private long valueCount;

    /** Without faults of the nodes, far more transactions meet. */
    TransactionSimulation(final long seed, final boolean hasNodeFaults) {
        world = new SimulatedWorld(seed, null);
        random = world.random("transactions");
        keys = IntStream.range(0, 2 + random.below(4))
                .mapToObj(i -> "k" + seed % 100 + "/" + i)
                .toList();
        thinkNs = random.logUniform(20e6, 200e6);
        deleteShare = random.chance(0.5) ? 0.4 : 0.05;
        final SimulationOptions.Builder all = SimulationOptions.builder(seed).consistency(Consistency.LINEARIZABLE);
        final Set<FaultClass> faults = EnumSet.of(FaultClass.SLOW_MESSAGE);
        // With all faults at once, few transactions would end.
        all.build().faults().stream()
                .filter(fault -> hasNodeFaults && (fault == FaultClass.MEMBER_CHANGE || random.chance(0.5)))
                .forEach(faults::add);
        cluster = new SimulatedCluster(
                world,
                all.load(2, 64, 1, 1).faults(faults).build(),
                keys,
                KeyValuePolicy.original(),
                EngineConfig.Reads.DEFAULT,
                Protocol.QUORATE);
    }

    TransactionSimulation run() {
        cluster.startFaults();
        for (final ClientProcess process : cluster.clients()) {
            process.start(() -> {
                final TransactionClient client = new TransactionClient(process);
                next(client, false);
                next(client, false);
            });
        }
        startMortal();
        startMortal();
        world.runUntil(RUN_NS);
        final String unrest = cluster.heal();
        if (unrest != null) {
            violations.add(unrest);
        } else if (!cluster.await(60 * Crowd.SECOND_NS, open::isEmpty)) {
            violations.add("a transaction does not end");
        } else {
            readEverything();
        }
        if (!SerialOrder.exists(history)) {
            violations.add(0, "no serial order explains " + history.size() + " calls");
        }
        return this;
    }

    private void startMortal() {
        final ClientProcess process = cluster.newDefaultClient("mortal-" + newClientCount++);
        process.start(() -> next(new TransactionClient(process), true));
    }

    private void next(final TransactionClient client, final boolean isMortal) {
        client.process.process().after(random.exponential(thinkNs), () -> {
            if (world.nowNs() < RUN_NS) {
                final Call call = new Call(client);
                open.add(call);
                then(call.start(), (result, failure) -> {
                    open.remove(call);
                    next(client, isMortal);
                });
                world.after((long) random.logUniform(1e5, 2e8), () -> strike(call, isMortal));
            }
        });
    }

    private void strike(final Call call, final boolean isMortal) {
        final SimulatedProcess process = call.client.process.process();
        if (!isMortal || !open.contains(call) || process.isPaused()) {
            return;
        }
        process.pause();
        if (random.chance(0.3)) {
            count("deaths");
            open.remove(call);
            call.leaveOpen();
            startMortal();
        } else {
            count("stalls");
            world.after((long) random.logUniform(5e6, 1e9), process::resume);
        }
    }

    /** A future would swallow a fault of the simulated code. */
    private <T> void then(final CompletableFuture<T> future, final BiConsumer<T, Throwable> action) {
        final var unused = future.whenComplete((result, failure) -> {
            if (failure != null && !(Futures.causeOf(failure) instanceof QuorateException)) {
                world.fail(failure);
            }
            action.accept(result, failure);
        });
    }

    private void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }

    private List<String> someKeys(final double share) {
        return keys.stream().filter(key -> random.chance(share)).toList();
    }

    private void noteRead(final long beganNs, final String key, final String value) {
        history.add(new SerialOrder.Call(beganNs, world.stampNs(), Map.of(key, value), Map.of()));
    }

    private CompletableFuture<Boolean> scan(final TransactionClient client) {
        final long beganNs = world.stampNs();
        return client.scan().thenApply(found -> {
            keys.forEach(key -> noteRead(beganNs, key, found.getOrDefault(key, SerialOrder.ABSENT)));
            count("scans");
            return true;
        });
    }

    private void readEverything() {
        if (cluster.faultCounts().keySet().stream().anyMatch(FaultClass::setsClocksApart)) {
            // No call on an atomic key gets past a ballot from the future.
            cluster.moveAllClocks(TimeUnit.HOURS.toNanos(2));
        }
        // The last commits settle in the background, and stalled clients return.
        world.runUntil(world.nowNs() + Crowd.TIMEOUT_NS + Crowd.SECOND_NS);
        final ClientProcess process = cluster.newDefaultClient("last");
        final CompletableFuture<TransactionClient> started = new CompletableFuture<>();
        process.start(() -> process.process().after(0, () -> started.complete(new TransactionClient(process))));
        final CompletableFuture<List<String>> left =
                started.thenCompose(client -> scan(client).thenCompose(done -> client.unsettled()));
        cluster.runUntil("the last scan has ended", 60 * Crowd.SECOND_NS, left::isDone);
        then(left, (names, failure) -> {
            if (failure != null || !names.isEmpty()) {
                violations.add("after one scan, these keys are not settled: " + (failure == null ? names : failure));
            }
        });
    }

    /** One call of a client. Each run of its function writes values of its own, so a run that applies by mistake shows. */
    private final class Call {
        private final TransactionClient client;
        private final long beganNs = world.stampNs();
        private final List<String> together = someKeys(random.chance(0.3) ? 1 : 0.5);
        private final List<String> later = someKeys(0.2);
        private final double writeShare = random.chance(0.35) ? 0 : 0.5;
        private final boolean throwsAtItsEnd = random.chance(0.1);
        private final Run run;
        private Map<String, String> reads = Map.of();
        private Map<String, String> writes = Map.of();

        Call(final TransactionClient client) {
            this.client = client;
            // A short timeout leaves commits in doubt, and aborts slow rivals.
            this.run = client.newRun((long) random.logUniform(1e7, 3e9));
        }

        CompletableFuture<Boolean> start() {
            if (random.chance(0.2)) {
                final String key = keys.get(random.below(keys.size()));
                return client.get(key).thenApply(value -> {
                    noteRead(beganNs, key, value);
                    return true;
                });
            }
            return random.chance(0.03) ? scan(client) : attempt().exceptionallyCompose(this::afterFailure);
        }

        private CompletableFuture<Boolean> attempt() {
            writes = Map.of();
            return run.begin()
                    .thenCompose(work -> function(work).whenComplete((done, failure) -> {
                        if (failure != null) {
                            run.abandon();
                        }
                    }))
                    .thenCompose(done -> run.end(!throwsAtItsEnd))
                    .thenCompose(isOver -> {
                        count(isOver ? "commits" : "retries");
                        return isOver ? CompletableFuture.completedFuture(note(world.stampNs())) : attempt();
                    });
        }

        private CompletableFuture<Boolean> function(final Workspace work) {
            // Some runs use other keys than the one before.
            final List<String> second = random.chance(0.2) ? someKeys(0.3) : later;
            return TransactionClient.read(work, together)
                    .thenCompose(first -> TransactionClient.read(work, second))
                    .thenApply(read -> {
                        reads = new TreeMap<>();
                        Stream.concat(together.stream(), second.stream())
                                .forEach(key -> reads.put(
                                        key, TransactionClient.text(work.valueOf(TransactionClient.key(key)))));
                        final Map<String, String> wanted = new TreeMap<>();
                        someKeys(writeShare).stream()
                                .filter(key -> reads.containsKey(key) || random.chance(0.3))
                                .forEach(key -> wanted.put(
                                        key, random.chance(deleteShare) ? SerialOrder.ABSENT : "v" + ++valueCount));
                        wanted.forEach((key, value) -> TransactionClient.write(work, key, value));
                        writes = throwsAtItsEnd ? Map.of() : wanted;
                        return true;
                    });
        }

        private CompletableFuture<Boolean> afterFailure(final Throwable failure) {
            if (!(Futures.causeOf(failure) instanceof InDoubtException doubt)) {
                if (Futures.causeOf(failure) instanceof QuorateException error
                        && error.outcome() != Outcome.NOT_APPLIED) {
                    violations.add("a transaction has no outcome: " + error);
                }
                count("failures");
                return CompletableFuture.failedFuture(failure);
            }
            count("doubts");
            return client.cells
                    .fateOf(doubt, client.cells.newDeadline())
                    .handle((fate, error) -> fate != AtomicFate.NOT_APPLIED
                            && note(fate == AtomicFate.APPLIED ? world.stampNs() : SerialOrder.NEVER));
        }

        void leaveOpen() {
            note(SerialOrder.NEVER);
        }

        private boolean note(final long endedNs) {
            return history.add(new SerialOrder.Call(beganNs, endedNs, reads, writes));
        }
    }
}
