package io.quorate.testkit.simulation;

import io.quorate.testkit.internal.SeededRandom;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/**
 * Decides which faults hit individual messages, and counts all faults. Each fault class has its own random stream, so
 * that disabling one class does not affect the others.
 *
 * <p><b>Threads.</b> The simulation thread.
 */
final class FaultPlan {

    private static final double MIN_PROBABILITY = 0.001;
    private static final double MAX_PROBABILITY = 0.04;
    private static final double MAX_DISRUPTIVE_PROBABILITY = 0.005;
    private static final long MAX_SLOW_DELAY_NS = 200_000_000;
    private static final long MIN_SLOW_DELAY_NS = 2_000_000;
    private static final long DUPLICATE_WITHIN_NS = 5_000_000;
    private static final long MIN_LATE_DELAY_NS = 1_000_000_000;
    private static final long MAX_LATE_DELAY_NS = 60_000_000_000L;
    private static final long HEALED_JITTER_NS = 200_000;
    private static final long MIN_MEAN_DELAY_NS = 50_000;
    private static final long MAX_MEAN_DELAY_NS = 2_000_000;

    private final SimulatedWorld world;
    private final SeededRandom delays;
    private final long minDelayNs;
    private final double meanExtraDelayNs;
    private final double[] probabilities = new double[FaultClass.values().length];
    private final SeededRandom[] streams = new SeededRandom[probabilities.length];
    private final Map<FaultClass, Long> counts = new EnumMap<>(FaultClass.class);
    private boolean healed;
    private long healedJitterNs = HEALED_JITTER_NS;

    FaultPlan(final SimulatedWorld world, final Set<FaultClass> faults, final long minDelayNs) {
        this.world = world;
        this.delays = world.random("delays");
        this.minDelayNs = minDelayNs;
        this.meanExtraDelayNs = delays.between(MIN_MEAN_DELAY_NS, MAX_MEAN_DELAY_NS);
        for (final FaultClass fault : FaultClass.values()) {
            final SeededRandom random = world.random("fault/" + fault.name());
            streams[fault.ordinal()] = random;
            final boolean disruptive = fault == FaultClass.RESTART
                    || fault == FaultClass.POWER_LOSS
                    || fault == FaultClass.SYNC_FAILURE
                    || fault == FaultClass.DISCONNECT;
            final double max = disruptive ? MAX_DISRUPTIVE_PROBABILITY : MAX_PROBABILITY;
            final double probability = MIN_PROBABILITY + random.fraction() * (max - MIN_PROBABILITY);
            probabilities[fault.ordinal()] = faults.contains(fault) ? probability : 0;
        }
    }

    /** Whether a fault happens now; if so, it is counted. */
    boolean strikes(final FaultClass fault, final String where) {
        final double probability = probabilities[fault.ordinal()];
        final boolean strikes = probability > 0 && !healed && random(fault).chance(probability);
        if (strikes) {
            happened(fault, where);
        }
        return strikes;
    }

    /** Counts a fault that was injected elsewhere. */
    void happened(final FaultClass fault, final String where) {
        counts.merge(fault, 1L, Long::sum);
        world.trace(TraceType.FAULT, where, fault.ordinal());
    }

    boolean isOn(final FaultClass fault) {
        return probabilities[fault.ordinal()] > 0;
    }

    /** The random stream of one fault class. */
    SeededRandom random(final FaultClass fault) {
        return streams[fault.ordinal()];
    }

    /** Stops injecting faults; messages in flight still arrive. */
    void heal() {
        healed = true;
    }

    boolean isHealed() {
        return healed;
    }

    long delayNs(final String where) {
        if (healed) {
            return minDelayNs + delays.between(0, healedJitterNs);
        }
        final long usualNs = minDelayNs + delays.exponential(meanExtraDelayNs);
        return strikes(FaultClass.SLOW_MESSAGE, where)
                ? usualNs + random(FaultClass.SLOW_MESSAGE).between(MIN_SLOW_DELAY_NS, MAX_SLOW_DELAY_NS)
                : usualNs;
    }

    /** The longest delay of a message once the faults have ended. */
    long healedDelayNs() {
        return minDelayNs + healedJitterNs;
    }

    /** Ends all faults. Messages then take their minimum, and up to this much more. */
    void heal(final long jitterNs) {
        heal();
        healedJitterNs = jitterNs;
    }

    long duplicateDelayNs() {
        return random(FaultClass.DUPLICATE).between(0, DUPLICATE_WITHIN_NS);
    }

    long lateDelayNs() {
        return random(FaultClass.LATE_DUPLICATE).between(MIN_LATE_DELAY_NS, MAX_LATE_DELAY_NS);
    }

    Map<FaultClass, Long> counts() {
        return Collections.unmodifiableMap(new EnumMap<>(counts));
    }
}
