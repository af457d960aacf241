package io.quorate.testkit.simulation;

import io.quorate.AtomicValue;
import io.quorate.GetResult;
import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.engine.internal.local.KeyState;
import io.quorate.error.ClockSkewException;
import io.quorate.metrics.OperationKind;
import io.quorate.near.NearCacheBuilder;
import io.quorate.near.NearView;
import io.quorate.near.SimulatedCaches;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.transport.AtomicStates;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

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
    private final Map<User, KeyState> watched = new LinkedHashMap<>();
    private final Map<User, Throwable> watchErrors = new LinkedHashMap<>();

    private static final class Write {
        User writer;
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
                        && missedBy(last.getKey(), last.getValue().version(), world.nowNs(), world.nowNs()) == null));
    }

    /** A ballot from the future fails every get that needs a round, until its time has come. */
    private boolean outlivesFutureBallots() {
        final boolean isBlocked = watchErrors.values().stream().anyMatch(ClockSkewException.class::isInstance);
        cluster.moveAllClocks(TimeUnit.HOURS.toNanos(2));
        return isBlocked;
    }

    private void watch(final User user) {
        watched.put(user, null);
        final Consumer<KeyState> onState = state -> {
            watched.put(user, state);
            watchErrors.remove(user);
        };
        user.client
                .engine()
                .parts()
                .watches()
                .add(
                        key,
                        user.isAtomic,
                        Crowd.TIMEOUT_NS,
                        NearReader.handler(onState, error -> watchErrors.put(user, error)));
    }

    private void begin(final ClientProcess client) {
        for (final boolean isAtomic : List.of(false, true)) {
            final User reader = new User(client, isAtomic);
            final NearCacheBuilder chosen =
                    SimulatedCaches.builder(client.calls(4), "k").maxStaleness(Duration.ofNanos(stalenessNs));
            // Every seed has both kinds of cache, for both kinds of key.
            if ((cluster.clients().indexOf(client) % 2 == 0) == isAtomic) {
                chosen.refreshAhead();
            }
            final Cache<?> cache = isAtomic
                    ? new Cache<>(reader, chosen.buildAtomic(), AtomicValue::version)
                    : new Cache<>(reader, chosen.build(), GetResult::version);
            repeat(client, stalenessNs / 8.0, cache::read);
            repeat(client, stalenessNs * 20.0, cache::invalidate);
            repeat(client, stalenessNs * random.logUniform(2, 20), () -> write(reader));
            client.process().after(random.between(0, RUN_NS), () -> watch(reader));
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

    private record User(ClientProcess client, boolean isAtomic) {}

    private final class Cache<R> {
        private final User reader;
        private final NearView<R> view;
        private final Function<R, Version> versionOf;
        private final String name = new String(key, StandardCharsets.US_ASCII);
        private long invalidatedNs;
        private long loads;
        private long loadedNs;

        Cache(final User reader, final NearView<R> view, final Function<R, Version> versionOf) {
            this.reader = reader;
            this.view = view;
            this.versionOf = versionOf;
        }

        void invalidate() {
            invalidatedNs = world.nowNs();
            view.invalidate(key);
        }

        void read() {
            final long beganNs = world.nowNs();
            final long dueNs = Math.max(invalidatedNs, beganNs - stalenessNs);
            final var unused = get().thenApply(versionOf).thenAccept(version -> {
                reads++;
                final Write missed = missedBy(reader, version, beganNs, dueNs);
                if (missed != null) {
                    violations.add(reader.client.name() + " reads " + version + (reader.isAtomic ? " (atomic) " : " ")
                            + (beganNs - missed.acknowledgedNs) + " ns after " + missed.writer.client.name()
                            + " wrote " + missed.floor + "; promised: " + (beganNs - dueNs));
                }
            });
            loadedNs = view.stats().loads() == loads ? loadedNs : beganNs;
            loads = view.stats().loads();
            witnessedReads += beganNs - loadedNs > stalenessNs ? 1 : 0;
        }

        private CompletableFuture<R> get() {
            if (random.chance(0.7)) {
                return view.async().get(name);
            }
            // Only two misses make a chunk.
            if (!reader.isAtomic && random.chance(0.1)) {
                view.invalidateAll();
            }
            return view.async().getAll(List.of(name, name + "+")).thenApply(all -> all.get(name)
                    .orElseThrow());
        }
    }

    /** The reader's own writes are due when the read begins, and all others at {@code dueNs}. */
    private Write missedBy(final User reader, final Version version, final long beganNs, final long dueNs) {
        for (final Write write : writes) {
            final boolean isDue = write.writer.isAtomic == reader.isAtomic
                    && write.acknowledgedNs < (write.writer.equals(reader) ? beganNs : dueNs);
            final boolean isSeen = version != null
                    ? version.compareTo(write.floor) >= 0
                    : reader.isAtomic
                            && writes.stream().anyMatch(other -> other.mayEnd && other.acknowledgedNs >= write.beganNs);
            if (isDue && !isSeen) {
                return write;
            }
        }
        return null;
    }

    private void write(final User writer) {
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
            floor = Crowd.call(writer.client.engine().parts().atomic(), key, null, change, Crowd.TIMEOUT_NS)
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
