package io.quorate.testkit.simulation;

import io.quorate.call.internal.Values;
import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.scan.PageAnswer;
import io.quorate.engine.internal.scan.PageSource;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.scan.internal.FoundKey;
import io.quorate.scan.internal.RingWalk;
import io.quorate.scan.internal.ScanQuery;
import io.quorate.scan.internal.TokenSpan;
import io.quorate.scan.internal.Walk;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.transport.internal.fields.PageTerms;
import io.quorate.validation.KeyValuePolicy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Clients write, get and scan amid faults. A scan must show of each key what a get could have shown while it ran, and no key twice. */
final class ScanSimulation {
    private static final long RUN_NS = 4 * Crowd.SECOND_NS;
    private static final long TIMEOUT_NS = Crowd.SECOND_NS / 2;
    private static final int KEYS = 16;
    private static final byte[] PREFIX = {'k'};

    final List<String> violations = new ArrayList<>();
    final SimulatedCluster cluster;
    long scanCount;
    long resumeCount;
    long entryCount;

    private final SimulatedWorld world;
    private final SeededRandom random;
    private final boolean purgesAtomicKeys;
    private final List<Key> keys = new ArrayList<>();
    private final int pageBytes;
    private long valueCount;

    /** A lasting key is never deleted and never expires, so no write in doubt excuses a scan that misses it. */
    private record Key(String name, boolean isAtomic, boolean isLasting, KeyWrites history) {
        byte[] bytes() {
            return name.getBytes(StandardCharsets.US_ASCII);
        }
    }

    ScanSimulation(final long seed) {
        world = new SimulatedWorld(seed, null);
        random = world.random("scans");
        pageBytes = (int) random.logUniform(200, 2_000);
        purgesAtomicKeys = seed % 3 == 1;
        for (int i = 0; i < 2 * KEYS; i++) {
            keys.add(new Key((i < 4 ? "other" : "k") + seed + "/" + i / 2, i % 2 == 0, i % 4 < 2, new KeyWrites()));
        }
        final SimulationOptions.Builder all = SimulationOptions.builder(seed).consistency(Consistency.LINEARIZABLE);
        final SimulationOptions drawn = (seed % 3 == 2 ? all.endsTombstones() : all).build();
        // With all faults at once, few scans would end.
        final Set<FaultClass> faults = EnumSet.noneOf(FaultClass.class);
        drawn.faults().stream()
                .filter(fault -> fault == FaultClass.MEMBER_CHANGE || random.chance(0.5))
                .forEach(faults::add);
        cluster = new SimulatedCluster(
                world,
                all.load(2, 16, 1, 1).faults(faults).build(),
                keys.stream().map(Key::name).distinct().toList(),
                KeyValuePolicy.original(),
                EngineConfig.Reads.DEFAULT,
                Protocol.QUORATE);
        if (purgesAtomicKeys) {
            final long horizonMs = (long) random.logUniform(100, 2_000);
            cluster.nodes().forEach(node -> node.setAtomicHorizonMs(horizonMs));
        }
    }

    ScanSimulation run() {
        cluster.startFaults();
        cluster.clients()
                .forEach(client -> client.start(() -> {
                    repeat(client, random.logUniform(10e6, 100e6), () -> write(client, anyKey()));
                    repeat(client, 100e6, () -> get(client, anyKey()));
                    repeat(client, 400e6, () -> new Scan(1 + random.below(3)).step(client));
                }));
        for (int leap = 0; purgesAtomicKeys && leap < 3; leap++) {
            world.at(random.between(0, RUN_NS), () -> cluster.moveAllClocks(AtomicSimulation.LEAP_NS));
        }
        world.runUntil(RUN_NS + TIMEOUT_NS);
        final String unrest = cluster.heal();
        if (unrest != null) {
            violations.add(unrest);
            return this;
        }
        if (cluster.faultCounts().keySet().stream().anyMatch(FaultClass::setsClocksApart)) {
            // No get of an atomic key gets past a ballot from the future.
            cluster.moveAllClocks(TimeUnit.HOURS.toNanos(2));
        }
        final ClientProcess client = cluster.clients().get(0);
        cluster.runUntil("the client has started", SimulatedCluster.STEP_TIMEOUT_NS, client::hasStarted);
        for (final int kinds : List.of(PageTerms.PLAIN, PageTerms.ATOMIC)) {
            final Scan last = new Scan(kinds);
            client.process().after(0, () -> last.step(client));
            if (!cluster.await(60 * Crowd.SECOND_NS, () -> last.isDone)) {
                violations.add("a scan does not end although all is well: " + last.error);
            }
        }
        return this;
    }

    long purgedAtomicKeys() {
        return cluster.nodes().stream()
                .mapToLong(node -> node.storage().purgedAtomicKeys())
                .sum();
    }

    private Key anyKey() {
        return keys.get(random.below(keys.size()));
    }

    private void repeat(final ClientProcess client, final double meanNs, final Runnable action) {
        client.process().after(random.exponential(meanNs), () -> {
            if (world.nowNs() < RUN_NS) {
                action.run();
                repeat(client, meanNs, action);
            }
        });
    }

    private void write(final ClientProcess client, final Key key) {
        // Some values are too large for a page.
        final String value = !key.isLasting && random.chance(0.5)
                ? null
                : ++valueCount + "v".repeat(random.chance(0.1) ? pageBytes / 3 : 1);
        final byte[] bytes = value == null ? new byte[0] : value.getBytes(StandardCharsets.US_ASCII);
        final Ttl ttl = key.isAtomic && !key.isLasting && value != null && random.chance(0.3)
                ? Ttl.of(random.between(10, 2_000))
                : Ttl.NONE;
        final KeyWrites.Write write = key.history.begin(value, ttl.ms() > 0, world.stampNs());
        // A short timeout leaves the write in doubt.
        final long timeoutNs = Math.min(
                cluster.maxWriteDelayNs(), random.chance(0.2) ? (long) random.logUniform(1e5, 2e7) : TIMEOUT_NS);
        final CompletableFuture<?> done = key.isAtomic
                ? atomic(client, key, value == null ? Changes.DELETE : Changes.put(bytes, ttl), timeoutNs)
                : client.calls(1)
                        .begin(
                                value == null ? OperationKind.DELETE : OperationKind.PUT,
                                key.bytes(),
                                bytes,
                                false,
                                timeoutNs,
                                null,
                                view -> true);
        final var unused = done.thenRun(() -> write.acknowledge(world.stampNs()));
    }

    private static CompletableFuture<Verdict> atomic(
            final ClientProcess client, final Key key, final Change change, final long timeoutNs) {
        return Crowd.call(client.engine().parts().atomic(), key.bytes(), null, change, timeoutNs);
    }

    private void get(final ClientProcess client, final Key key) {
        final long beganNs = world.stampNs();
        final CompletableFuture<Optional<byte[]>> value = key.isAtomic
                ? atomic(client, key, Changes.GET, TIMEOUT_NS).thenApply(verdict -> Optional.ofNullable(verdict.after())
                        .map(entry -> entry.value()))
                : client.calls(1)
                        .begin(
                                OperationKind.GET,
                                key.bytes(),
                                new byte[0],
                                false,
                                TIMEOUT_NS,
                                null,
                                view -> view.exists() ? Optional.of(Values.copyOf(view)) : Optional.empty());
        final var unused = value.thenAccept(found -> check("a get", key, found.orElse(null), beganNs));
    }

    private void check(final String what, final Key key, final byte[] value, final long beganNs) {
        final String text = value == null ? null : new String(value, StandardCharsets.US_ASCII);
        if (!key.history.accepts(text, beganNs, world.stampNs())) {
            violations.add(what + " from " + beganNs + " to " + world.nowNs() + " ns shows " + text + " for " + key.name
                    + (key.isAtomic ? " (atomic)" : ""));
        }
    }

    /** Reads its parts one after the other. Now and then, any client takes it over by its cursor. */
    private final class Scan {
        private final ScanQuery query;
        private final int partCount = 1 + random.below(3);
        private final long beganNs = world.stampNs();
        private final Set<Key> seen = new HashSet<>();
        private int part;
        private String cursor;
        private Walk walk;
        private int failureCount;
        private Throwable error;
        private boolean isDone;

        Scan(final int kinds) {
            this.query = new ScanQuery(PREFIX, kinds | PageTerms.VALUES, TIMEOUT_NS);
        }

        void step(final ClientProcess client) {
            if (walk == null) {
                final TokenSpan span = TokenSpan.ofPart(part, partCount);
                walk = new RingWalk(
                        client.calls(1 + random.below(4)),
                        smallPages(client),
                        query,
                        cursor == null ? span : span.from(TokenSpan.tokenOf(cursor)));
            }
            final var unused = walk.next().handle((step, failure) -> {
                error = failure;
                if (failure == null) {
                    take(step);
                }
                if (!isDone && (failure == null || ++failureCount < 100)) {
                    goOn(client, failure == null ? random.exponential(5e6) : Crowd.SECOND_NS / 4);
                }
                return true;
            });
        }

        private void goOn(final ClientProcess client, final long delayNs) {
            final ClientProcess other =
                    cluster.clients().get(random.below(cluster.clients().size()));
            final boolean resumes = other.hasStarted() && (error != null || random.chance(0.3));
            if (resumes) {
                walk = null;
                resumeCount += cursor == null ? 0 : 1;
            }
            final ClientProcess next = resumes ? other : client;
            next.process().after(delayNs, () -> step(next));
        }

        private void take(final Walk.Step step) {
            for (final FoundKey found : step.keys()) {
                final String name = new String(found.key(), StandardCharsets.US_ASCII);
                final Optional<Key> key = wanted().filter(
                                known -> known.name.equals(name) && known.isAtomic == found.isAtomic())
                        .findAny();
                if (key.isEmpty() || !seen.add(key.get())) {
                    violations.add("a scan shows " + name + " twice, or was not asked for it");
                } else {
                    check("a scan", key.get(), found.value(), beganNs);
                    entryCount++;
                }
            }
            cursor = step.cursor();
            if (step.isLast()) {
                walk = null;
                isDone = ++part == partCount;
            }
            if (isDone) {
                wanted().filter(key -> !seen.contains(key)).forEach(key -> check("a scan", key, null, beganNs));
                scanCount++;
            }
        }

        private Stream<Key> wanted() {
            return keys.stream()
                    .filter(key -> (query.wants() & (key.isAtomic ? PageTerms.ATOMIC : PageTerms.PLAIN)) != 0
                            && key.name.startsWith("k"));
        }
    }

    private PageSource smallPages(final ClientProcess client) {
        final PageSource pages = client.engine().parts().scans().pages();
        return new PageSource() {
            @Override
            public int maxBytes() {
                return pageBytes;
            }

            @Override
            public void read(
                    final Topology ring,
                    final Node member,
                    final byte[] prefix,
                    final PageTerms terms,
                    final long timeoutNs,
                    final Consumer<PageAnswer> onAnswer) {
                pages.read(ring, member, prefix, terms, timeoutNs, onAnswer);
            }
        };
    }
}
