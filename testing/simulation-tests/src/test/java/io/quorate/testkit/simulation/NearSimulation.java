package io.quorate.testkit.simulation;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.engine.internal.feed.Feed;
import io.quorate.engine.internal.local.KeyState;
import io.quorate.error.ClockSkewException;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.testkit.SeededRandom;
import io.quorate.transport.AtomicStates;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Near caches and watches of a plain key and an atomic one, amid the faults of one seed. */
final class NearSimulation {
    private static final long RUN_NS = 5 * Crowd.SECOND_NS;

    final List<String> violations = new ArrayList<>();
    final SimulatedCluster cluster;
    long reads;

    /** Reads of copies that only their witnesses have kept fresh. */
    long witnessedReads;

    private final SimulatedWorld world;
    private final SeededRandom random;
    private final long stalenessNs;
    private final byte[] key;
    private final List<Write> writes = new ArrayList<>();
    private final Map<NearReader, KeyState> watched = new LinkedHashMap<>();

    private static final class Write {
        NearReader writer;
        long beganNs;
        long acknowledgedNs = Long.MAX_VALUE;

        /** Whether an atomic key may be absent after it: a delete, or a value with a TTL. */
        boolean mayEnd;

        /** A read that does not miss it finds this version or a later one. */
        Version floor = Version.NONE;
    }

    NearSimulation(final long seed) {
        world = new SimulatedWorld(seed, null);
        random = world.random("near");
        stalenessNs = (long) random.logUniform(100e6, 800e6);
        key = ("k" + seed).getBytes(StandardCharsets.US_ASCII);
        final SimulationOptions drawn = SimulationOptions.builder(seed)
                .consistency(Consistency.LINEARIZABLE)
                .build();
        // With all faults at once, few copies would live long enough to need their witnesses.
        final Set<FaultClass> faults = EnumSet.noneOf(FaultClass.class);
        drawn.faults().stream().filter(fault -> random.chance(0.5)).forEach(faults::add);
        final SimulationOptions options = SimulationOptions.builder(seed)
                .quorums(drawn.replicationFactor(), drawn.readQuorum(), drawn.writeQuorum())
                .consistency(Consistency.values()[random.below(Consistency.values().length)])
                .load(2 + random.below(2), 16, 1, 1)
                .faults(faults)
                .build();
        cluster = new SimulatedCluster(
                world,
                options,
                List.of("k" + seed),
                KeyValuePolicy.original(),
                EngineConfig.Reads.DEFAULT,
                Protocol.QUORATE);
        if (random.chance(0.1)) {
            cluster.nodes().get(0).ignoreConditions();
        }
    }

    NearSimulation run() {
        cluster.startFaults();
        cluster.clients().forEach(client -> client.start(() -> begin(client)));
        for (int cuts = random.below(10); cuts > 0; cuts--) {
            final SimulatedNetwork.Route route = cluster.network()
                    .routes()
                    .get(random.below(cluster.network().routes().size()));
            world.at(
                    random.between(0, RUN_NS),
                    () -> route.holdStores(world.nowNs() + random.between(0, 4 * stalenessNs)));
            world.at(random.between(0, RUN_NS), () -> route.hold(world.nowNs() + random.between(0, 4 * stalenessNs)));
        }
        world.runUntil(RUN_NS + Crowd.TIMEOUT_NS);
        final String unrest = cluster.heal();
        if (unrest != null) {
            violations.add(unrest);
        } else if (!awaitWatches() && !(outlivesFutureBallots() && awaitWatches())) {
            violations.add("a watch does not end on the last value: " + watched.values());
        }
        return this;
    }

    private boolean awaitWatches() {
        return cluster.await(60 * Crowd.SECOND_NS, () -> watched.entrySet().stream()
                .allMatch(last -> last.getValue() != null
                        && missedBy(last.getKey(), last.getValue(), world.nowNs() + stalenessNs) == null));
    }

    /** A ballot from the future fails every get that needs a round, until its time has come. */
    private boolean outlivesFutureBallots() {
        final CompletableFuture<Verdict> round = Crowd.call(
                watched.keySet().iterator().next().client.engine().part(AtomicEngine.class),
                key,
                Changes.SETTLE,
                Crowd.TIMEOUT_NS);
        cluster.await(2 * Crowd.TIMEOUT_NS, round::isDone);
        cluster.moveAllClocks(TimeUnit.HOURS.toNanos(2));
        return round.handle((verdict, error) -> error instanceof ClockSkewException)
                .getNow(false);
    }

    private void begin(final ClientProcess client) {
        final Feed feed = NearReader.subscribe(client, stalenessNs);
        for (final boolean isAtomic : List.of(false, true)) {
            final NearReader reader = new NearReader(client, feed, key, isAtomic);
            final long[] loadedNs = new long[1];
            repeat(client, stalenessNs / 8.0, () -> read(reader, loadedNs));
            repeat(client, stalenessNs * random.logUniform(2, 20), () -> write(reader));
            client.process().after(random.between(0, RUN_NS), () -> {
                watched.put(reader, null);
                NearReader.watch(client, key, isAtomic, state -> watched.put(reader, state));
            });
        }
    }

    private void repeat(final ClientProcess client, final double meanNs, final Runnable action) {
        client.process().after(random.exponential(meanNs), () -> {
            if (world.nowNs() < RUN_NS) {
                action.run();
                repeat(client, meanNs, action);
            }
        });
    }

    private void read(final NearReader reader, final long[] loadedNs) {
        final long beganNs = world.nowNs();
        loadedNs[0] = reader.isFresh() ? loadedNs[0] : beganNs;
        witnessedReads += beganNs - loadedNs[0] > stalenessNs ? 1 : 0;
        final var unused = reader.get().thenAccept(state -> {
            reads++;
            final Write missed = missedBy(reader, state, beganNs);
            if (missed != null) {
                violations.add(reader.client.name() + " reads " + state.version()
                        + (reader.isAtomic ? " (atomic) " : " ") + (beganNs - missed.acknowledgedNs) + " ns after "
                        + missed.writer.client.name() + " wrote " + missed.floor + "; promised: " + stalenessNs);
            }
        });
    }

    private Write missedBy(final NearReader reader, final KeyState state, final long beganNs) {
        for (final Write write : writes) {
            final boolean isDue = write.writer.isAtomic == reader.isAtomic
                    && write.acknowledgedNs < beganNs - (write.writer == reader ? 0 : stalenessNs);
            final boolean isSeen = state.version() != null
                    ? state.version().compareTo(write.floor) >= 0
                    : reader.isAtomic
                            && writes.stream().anyMatch(other -> other.mayEnd && other.acknowledgedNs >= write.beganNs);
            if (isDue && !isSeen) {
                return write;
            }
        }
        return null;
    }

    private void write(final NearReader writer) {
        final Write write = new Write();
        write.writer = writer;
        write.beganNs = world.nowNs();
        writes.add(write);
        final boolean deletes = random.chance(0.2);
        final CompletableFuture<Version> floor;
        if (writer.isAtomic) {
            final Ttl ttl = random.chance(0.3) ? Ttl.of(random.between(10, 2_000)) : Ttl.NONE;
            write.mayEnd = deletes || ttl.ms() > 0;
            final Change change =
                    deletes ? Changes.DELETE : random.chance(0.5) ? Changes.put(key, ttl) : Changes.set(key, ttl);
            floor = Crowd.call(writer.client.engine().part(AtomicEngine.class), key, change, Crowd.TIMEOUT_NS)
                    .thenApply(NearSimulation::floorOf);
        } else {
            floor = NearReader.write(writer.client, deletes ? OperationKind.DELETE : OperationKind.PUT, key);
        }
        final var unused = floor.thenAccept(version -> {
            write.floor = version;
            write.acknowledgedNs = world.nowNs();
        });
    }

    private static Version floorOf(final Verdict verdict) {
        if (verdict.after() != null) {
            return verdict.after().version();
        }
        return verdict.before() == null
                ? Version.NONE
                : AtomicStates.afterExpiry(verdict.before().version());
    }
}
