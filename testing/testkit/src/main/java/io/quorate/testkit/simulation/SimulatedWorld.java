package io.quorate.testkit.simulation;

import io.quorate.testkit.internal.SeededRandom;
import io.quorate.version.Version;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Virtual time, and a queue of events that run one after the other.
 *
 * <p><b>Threads.</b> One, the simulation thread. <b>Units.</b> Nanoseconds since the start of the simulation.
 * <b>Guarantee.</b> The same seed gives the same events in the same order; {@link #hash()} is equal for equal runs.
 */
final class SimulatedWorld {

    private record Event(long timeNs, long tieBreak, long sequence, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(final Event other) {
            if (timeNs != other.timeNs) {
                return Long.compare(timeNs, other.timeNs);
            }
            return tieBreak != other.tieBreak
                    ? Long.compare(tieBreak, other.tieBreak)
                    : Long.compare(sequence, other.sequence);
        }
    }

    private static final long HASH_FACTOR = 0x9E3779B97F4A7C15L;
    private static final int HASH_ROTATION = 23;

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final SeededRandom seeds;
    private final SeededRandom tieBreaks;
    private final @Nullable Consumer<String> log;
    /** The latest purged tombstone of each key. Since the purge, an absent key stands for that version. */
    private final Map<String, Version> pastTombstones = new TreeMap<>();

    private long nowNs;
    private long lastStampNs;
    private long sequence;
    private long executed;
    private long hash;
    private @Nullable Throwable fault;

    SimulatedWorld(final long seed, final @Nullable Consumer<String> log) {
        this.seeds = new SeededRandom(seed);
        this.tieBreaks = seeds.split("tie-breaks");
        this.log = log;
    }

    long nowNs() {
        return nowNs;
    }

    /** Returns a unique time for a history, so that any two events are ordered. */
    long stampNs() {
        lastStampNs = Math.max(lastStampNs + 1, nowNs);
        return lastStampNs;
    }

    /** A stream of random numbers for one purpose. */
    SeededRandom random(final String purpose) {
        return seeds.split(purpose);
    }

    void at(final long timeNs, final Runnable action) {
        events.add(new Event(Math.max(timeNs, nowNs), tieBreaks.next(), sequence++, action));
    }

    void after(final long delayNs, final Runnable action) {
        at(nowNs + delayNs, action);
    }

    /** Runs the next event. If none is due by the given time, advances to that time and returns false. */
    boolean step(final long untilNs) {
        final Event next = events.peek();
        if (next == null || next.timeNs() > untilNs) {
            nowNs = Math.max(nowNs, untilNs);
            return false;
        }
        events.poll();
        nowNs = next.timeNs();
        executed++;
        mix(next.timeNs());
        mix(next.sequence());
        next.action().run();
        if (fault != null) {
            throw new IllegalStateException("the simulated program failed at " + nowNs + " ns", fault);
        }
        return true;
    }

    void runUntil(final long untilNs) {
        boolean more = true;
        while (more) {
            more = step(untilNs);
        }
    }

    void tombstonePurged(final String key, final Version version) {
        pastTombstones.merge(key, version, SimulatedWorld::later);
    }

    /**
     * Returns the version of a key that has no value, as if no tombstone had been purged. A late delete can bring back
     * a tombstone that is older than the purged one.
     *
     * @param tombstone the stored tombstone, or null
     * @return null if the key never had a tombstone
     */
    @Nullable
    Version versionOfDeleted(final String key, final @Nullable Version tombstone) {
        final Version past = pastTombstones.get(key);
        return past == null ? tombstone : tombstone == null ? past : later(past, tombstone);
    }

    private static Version later(final Version one, final Version other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /** Adds an event to the hash, and reports it to the log. */
    void trace(final TraceType type, final String who, final long detail) {
        mix(type.ordinal());
        mix(who.hashCode());
        mix(detail);
        if (log != null) {
            log.accept(nowNs + " " + type + " " + who + " " + Long.toHexString(detail));
        }
    }

    /** Writes a note to the log, without any effect on the run. */
    void note(final Supplier<String> text) {
        if (log != null) {
            log.accept(nowNs + " " + text.get());
        }
    }

    /** Ends the run with a failure that could not be thrown where it happened. */
    void fail(final Throwable cause) {
        if (fault == null) {
            fault = cause;
        }
    }

    /** The number of scheduled events. */
    int pendingCount() {
        return events.size();
    }

    long hash() {
        return hash;
    }

    long executedCount() {
        return executed;
    }

    private void mix(final long value) {
        hash = Long.rotateLeft((hash ^ value) * HASH_FACTOR, HASH_ROTATION);
    }
}
