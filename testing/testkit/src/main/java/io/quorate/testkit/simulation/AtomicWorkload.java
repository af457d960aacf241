package io.quorate.testkit.simulation;

import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Ttl;
import io.quorate.testkit.check.AtomicOperation;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Chooses the operations on atomic keys, by seed. Threads: the simulation thread. */
final class AtomicWorkload {

    /**
     * What to call.
     *
     * @param key the key
     * @param kind the operation
     * @param written the value to write, or null
     * @param expected the version of its condition, or null
     * @param ttlMs the TTL, 0 for none
     */
    record Call(
            String key,
            AtomicOperation.Kind kind,
            @Nullable String written,
            @Nullable Version expected,
            long ttlMs) {

        static Call of(final String key, final AtomicOperation.Kind kind) {
            return new Call(key, kind, null, null, 0);
        }

        Change change() {
            final Change put = Changes.put(String.valueOf(written).getBytes(StandardCharsets.US_ASCII), Ttl.of(ttlMs));
            return switch (kind) {
                case GET -> Changes.GET;
                // Every other one runs like an update.
                case PUT -> Objects.hashCode(written) % 2 == 0 ? put : Changes.as(Change.Kind.UPDATING, put);
                case PUT_IF_ABSENT -> Changes.ifAbsent(put);
                case REPLACE -> Changes.ifVersion(Objects.requireNonNull(expected), put);
                case DELETE -> Changes.DELETE;
                case DELETE_IF -> Changes.ifVersion(Objects.requireNonNull(expected), Changes.DELETE);
                case SET -> Changes.set(String.valueOf(written).getBytes(StandardCharsets.US_ASCII), Ttl.of(ttlMs));
                case INCREMENT -> Changes.increment(1, Ttl.NONE);
            };
        }
    }

    private static final String COUNTER = "counter-";
    private static final long LONGEST_TTL_MS = 3_000;
    private static final double[] TTL_SHARES = {0, 0.3, 0.3, 0.9};

    /** The short ones end amid a round. */
    private static final long[] TIMEOUTS_NS = {8_000_000, 30_000_000, 200_000_000, 200_000_000, 1_000_000_000};

    private static final long LONGEST_MEAN_THINK_NS = 20_000_000;
    private static final long MEAN_THINK_AFTER_FAILURE_NS = 60_000_000;
    private static final long BURST_NS = 400_000_000;
    private static final int ERAS = 3;
    private static final int MAX_WEIGHT = 4;

    private final SimulatedWorld world;
    private final List<String> keys = new ArrayList<>();

    /** Each kind as often as its weight says. */
    private final List<AtomicOperation.Kind> mix = new ArrayList<>();

    private final Map<String, Version> lastSeen = new TreeMap<>();
    private final Map<Version, Long> releasedNs = new TreeMap<>();
    private final double ttlShare;
    private final double meanThinkNs;

    /** Clients work only at the start of the first eras, so that nodes purge in between; 0 if they work all the time. */
    private final long eraNs;

    private int valueCount;

    AtomicWorkload(final SimulatedWorld world, final SimulationOptions options, final boolean hasHorizon) {
        this.world = world;
        final SeededRandom random = world.random("atomic workload");
        for (int i = 0; i < options.keyCount(); i++) {
            keys.add((random.below(MAX_WEIGHT) == 0 && !hasHorizon ? COUNTER : "register-")
                    + i
                    + '-'
                    + random.below(1 << 16));
        }
        mix.addAll(Collections.nCopies(1 + random.below(2 * MAX_WEIGHT), AtomicOperation.Kind.GET));
        for (final AtomicOperation.Kind kind :
                EnumSet.range(AtomicOperation.Kind.GET, AtomicOperation.Kind.DELETE_IF)) {
            mix.addAll(Collections.nCopies(random.below(MAX_WEIGHT), kind));
        }
        mix.add(AtomicOperation.Kind.PUT_IF_ABSENT);
        if (hasHorizon) {
            mix.addAll(Collections.nCopies(2, AtomicOperation.Kind.DELETE));
        }
        this.ttlShare = TTL_SHARES[random.below(TTL_SHARES.length)];
        this.meanThinkNs = random.fraction() * LONGEST_MEAN_THINK_NS;
        final long graceNs = TimeUnit.MILLISECONDS.toNanos(SimulatedCluster.TOMBSTONE_GRACE_MS);
        this.eraNs = options.endsTombstones() || hasHorizon ? random.between(graceNs, 2 * graceNs) : 0;
    }

    /** From a few of the calls to most of them. */
    void addSets() {
        mix.addAll(Collections.nCopies(
                (int) world.random("sets").logUniform(1, 2.0 * mix.size()), AtomicOperation.Kind.SET));
    }

    List<String> keys() {
        return keys;
    }

    /** Runs an action early in each pause of the clients. */
    void inEachPause(final Runnable action) {
        for (int era = 0; era < ERAS; era++) {
            world.at(era * eraNs + 2 * BURST_NS, action);
        }
    }

    Call next(final SeededRandom random) {
        final String key = keys.get(random.below(keys.size()));
        final AtomicOperation.Kind kind = mix.get(random.below(mix.size()));
        if (kind == AtomicOperation.Kind.SET && key.startsWith(COUNTER)) {
            return new Call(key, kind, ++valueCount + "000000", null, 0);
        }
        if (kind == AtomicOperation.Kind.GET || key.startsWith(COUNTER)) {
            return kind == AtomicOperation.Kind.GET ? Call.of(key, kind) : write(key);
        }
        final Version expected = lastSeen.get(key);
        final long ttlMs = random.chance(ttlShare) ? (long) random.logUniform(1, LONGEST_TTL_MS) : 0;
        return switch (kind) {
            case DELETE -> Call.of(key, kind);
            case DELETE_IF -> expected == null ? write(key) : new Call(key, kind, null, expected, 0);
            case REPLACE -> expected == null ? write(key) : new Call(key, kind, newValue(), expected, ttlMs);
            default -> new Call(key, kind, newValue(), null, ttlMs);
        };
    }

    /** A change without a condition. */
    Call write(final String key) {
        return key.startsWith(COUNTER)
                ? Call.of(key, AtomicOperation.Kind.INCREMENT)
                : new Call(key, AtomicOperation.Kind.PUT, newValue(), null, 0);
    }

    private String newValue() {
        return "value-" + ++valueCount;
    }

    /** Conditions use the version that any client has seen last, so that several of them compete for it. */
    void saw(final String key, final Version version) {
        lastSeen.put(key, version);
    }

    void onReleased(final Version value) {
        releasedNs.putIfAbsent(value, world.stampNs());
    }

    /** A release has no result, so the checker takes it for a delete in doubt. This checks that it has taken effect. */
    void checkNotReleased(final AtomicOperation operation) {
        final AtomicOperation.Seen found = operation.before();
        if (found != null && releasedNs.getOrDefault(found.version(), Long.MAX_VALUE) < operation.invokedNs()) {
            throw new IllegalStateException("a value is found after its release: " + operation);
        }
    }

    long timeoutNs(final SeededRandom random) {
        return TIMEOUTS_NS[random.below(TIMEOUTS_NS.length)];
    }

    long thinkNs(final boolean afterFailure, final SeededRandom random) {
        final long thinkNs = random.exponential(afterFailure ? MEAN_THINK_AFTER_FAILURE_NS : meanThinkNs);
        final long inEraNs = world.nowNs() >= ERAS * eraNs ? 0 : world.nowNs() % eraNs;
        return inEraNs > BURST_NS ? eraNs - inEraNs + thinkNs : thinkNs;
    }
}
