package io.quorate.load.internal.engine;

import io.quorate.load.internal.workload.Operations;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.Schedule;
import io.quorate.load.internal.workload.Workload;
import java.util.stream.IntStream;

/**
 * Describes a load.
 *
 * <p><b>Threads.</b> Immutable. <b>Units.</b> Nanoseconds; operations per second. <b>Errors.</b> {@link IllegalArgumentException} when it
 * is built, which names the value and the limit.
 */
public final class LoadPlan {
    private static final long SPARE_DRAWS = 100;

    private final Workload workload;
    private final Schedule schedule;
    private final long warmupNs;
    private final long durationNs;
    private final long drainNs;
    private final int maxInFlight;
    private final int askedInFlight;
    private final boolean closed;
    private final long operations;
    private final boolean isCutShort;
    private final Overload overload;
    private final int pacers;
    private final int clients;
    private final WaitStrategy waiting;
    private final int shard;
    private final int shards;

    private LoadPlan(final Builder builder) {
        builder.check();
        workload = builder.workload;
        final Replay replay = workload.replay();
        schedule = replay == null ? builder.schedule : replay.schedule(builder.schedule);
        warmupNs = builder.warmupNs;
        final boolean isCounted = !builder.closed && builder.operations != Long.MAX_VALUE;
        final long neededNs = isCounted ? neededNs(builder) : builder.durationNs;
        isCutShort = neededNs == Long.MAX_VALUE;
        durationNs = Math.min(
                Math.min(builder.durationNs, neededNs), replay == null ? Long.MAX_VALUE : leftNs(replay, builder));
        drainNs = builder.drainNs;
        maxInFlight = builder.maxInFlight;
        askedInFlight = builder.maxInFlight;
        closed = builder.closed;
        operations = builder.operations;
        overload = builder.overload;
        pacers = builder.pacers;
        clients = builder.clients;
        waiting = builder.waiting;
        shard = builder.shard;
        shards = builder.shards;
    }

    private LoadPlan(final LoadPlan other, final Workload workload, final int cap) {
        this.workload = workload;
        schedule = other.schedule;
        warmupNs = other.warmupNs;
        isCutShort = other.isCutShort;
        durationNs = other.durationNs;
        drainNs = other.drainNs;
        maxInFlight = Math.min(cap, other.maxInFlight);
        askedInFlight = other.askedInFlight;
        closed = other.closed;
        operations = other.operations;
        overload = other.overload;
        pacers = Math.min(cap, other.pacers);
        clients = Math.min(cap, other.clients);
        waiting = other.waiting;
        shard = other.shard;
        shards = other.shards;
    }

    /**
     * {@return the same load, to follow operations that the same check has seen}
     *
     * @param writeIds how many write ids those have used
     */
    public LoadPlan after(final long writeIds) {
        return new LoadPlan(this, workload.after(writeIds), maxInFlight);
    }

    /** {@return the same load with at most so many operations in flight, and so with no more pacers and clients} */
    public LoadPlan cappedAt(final int cap) {
        return new LoadPlan(this, workload, cap);
    }

    /** How many operations of a pacer may wait for a lowered cap before one is shed or the load aborts. */
    long backlogOf(final int pacer) {
        return overload == Overload.QUEUE ? 0 : partOf(askedInFlight - maxInFlight, pacer, pacers);
    }

    /** How long a trace continues after the warm-up. */
    private static long leftNs(final Replay replay, final Builder builder) {
        final long leftNs = replay.endNs(builder.schedule) - builder.warmupNs;
        if (leftNs <= 0) {
            throw new IllegalArgumentException("warmup takes all of the trace: shorten it, or leave it out");
        }
        return leftNs;
    }

    /** The time from the warm-up to the first arrival beyond the limit; {@link Long#MAX_VALUE} if the duration ends before the limit is reached. */
    private static long neededNs(final Builder builder) {
        try (Operations arrivals = builder.workload.operations(builder.schedule, 0, 1)) {
            return neededNs(builder, arrivals);
        }
    }

    private static long neededNs(final Builder builder, final Operations arrivals) {
        long lastNs = 0;
        long measured = 0;
        while (measured < builder.operations) {
            final long nextNs = arrivals.nextNs();
            if (nextNs == Operations.END && builder.workload.replay() != null) {
                return builder.durationNs;
            }
            lastNs = nextNs - builder.warmupNs;
            if (lastNs >= builder.durationNs) {
                return Long.MAX_VALUE;
            }
            measured += lastNs >= 0 ? 1 : 0;
        }
        return Math.min(builder.durationNs, Math.max(lastNs + 1, arrivals.nextNs() - builder.warmupNs));
    }

    /**
     * Starts to describe a load.
     *
     * @param schedule when each is due; of a closed loop nothing but its rate, which is the highest that it may reach
     * @return a builder with a default for everything else but the duration
     */
    public static Builder builder(final Workload workload, final Schedule schedule) {
        return new Builder(workload, schedule);
    }

    /** {@return the workload: what each operation does} */
    public Workload workload() {
        return workload;
    }

    /** {@return the schedule: when each operation is due} */
    public Schedule schedule() {
        return schedule;
    }

    /** {@return the duration of the warm-up, in nanoseconds, 0 for none} */
    public long warmupNs() {
        return warmupNs;
    }

    /** {@return the measured duration, in nanoseconds; of an open loop, no longer than its {@link #operations} take} */
    public long durationNs() {
        return durationNs;
    }

    /** {@return the longest wait for unfinished operations after the last arrival, in nanoseconds} */
    public long drainNs() {
        return drainNs;
    }

    /** {@return the most operations in flight; in a closed loop, always that many} */
    public int maxInFlight() {
        return maxInFlight;
    }

    /** {@return whether each operation starts when another has ended (a closed loop), not when it is due} */
    public boolean closed() {
        return closed;
    }

    /** {@return the limit of measured operations, {@link Long#MAX_VALUE} for none} */
    public long operations() {
        return operations;
    }

    /** {@return whether the duration of an open loop ends before all {@link #operations} are due} */
    public boolean isCutShort() {
        return isCutShort;
    }

    /** {@return what happens to an operation that is due while {@link #maxInFlight} are in flight} */
    public Overload overload() {
        return overload;
    }

    /** {@return the number of sending threads; it changes neither what is sent nor when} */
    public int pacers() {
        return pacers;
    }

    /** {@return the number of clients among which {@link #maxInFlight} is divided; all use the same keys} */
    public int clients() {
        return clients;
    }

    /** The client of one of a pacer's slots. All slots of the load are dealt out in turn, so the first clients have the remainder. */
    int clientOf(final int pacer, final int slot) {
        return (slot * pacers + pacer) % clients;
    }

    /** {@return how the sending threads wait} */
    public WaitStrategy waiting() {
        return waiting;
    }

    /** {@return this generator's number among {@link #shards}, from 0; it sends the operations on its own share of the keys} */
    public int shard() {
        return shard;
    }

    /** {@return the number of generators that share this load} */
    public int shards() {
        return shards;
    }

    /** {@return the duration of warm-up and measured load together, in nanoseconds} */
    public long totalNs() {
        return warmupNs + durationNs;
    }

    /** Which part of {@link #maxInFlight} a pacer has. */
    int capOf(final int pacer) {
        return (int) partOf(maxInFlight, pacer, pacers);
    }

    /** {@return one of so many even parts of a count; the first ones have the remainder} */
    public static long partOf(final long count, final int number, final int parts) {
        return count / parts + (number < count % parts ? 1 : 0);
    }

    /** {@return this shard's part of the {@link #operations} of a closed loop} */
    public long ownOperations() {
        return partOf(operations, shard, shards);
    }

    /** {@return the most operations that can insert keys, all shards together} */
    public long maxInsertingOperations() {
        if (!closed) {
            return schedule.maxArrivals(totalNs());
        }
        // A shard goes on until it has its part, so it may draw beyond the count.
        return operations == Long.MAX_VALUE ? 0 : shards == 1 ? operations : 2 * operations + SPARE_DRAWS * shards;
    }

    /** Describes a load. <b>Threads.</b> One. */
    public static final class Builder {

        private static final int DEFAULT_MAX_IN_FLIGHT = 200;

        private final Workload workload;
        private final Schedule schedule;
        private long warmupNs;
        private long durationNs;
        private long drainNs;
        private int maxInFlight = DEFAULT_MAX_IN_FLIGHT;
        private boolean closed;
        private long operations = Long.MAX_VALUE;
        private Overload overload = Overload.QUEUE;
        private int pacers = 1;
        private int clients = 1;
        private WaitStrategy waiting = WaitStrategy.HYBRID;
        private int shard;
        private int shards = 1;

        private Builder(final Workload workload, final Schedule schedule) {
            this.workload = workload;
            this.schedule = schedule;
        }

        /**
         * Sets the length of the warm-up.
         *
         * @param newWarmupNs at least 0 (default 0)
         */
        public Builder warmupNs(final long newWarmupNs) {
            warmupNs = newWarmupNs;
            return this;
        }

        /**
         * Sets the length of the measurement.
         *
         * @param newDurationNs more than 0
         */
        public Builder durationNs(final long newDurationNs) {
            durationNs = newDurationNs;
            return this;
        }

        /**
         * Sets how long to wait, after the last arrival, for operations that are due or in flight.
         *
         * @param newDrainNs at least 0 (default 0)
         */
        public Builder drainNs(final long newDrainNs) {
            drainNs = newDrainNs;
            return this;
        }

        /**
         * Sets the in-flight cap; a closed loop always has that many in flight.
         *
         * @param newMaxInFlight at least one for each pacer (default 200)
         */
        public Builder maxInFlight(final int newMaxInFlight) {
            maxInFlight = newMaxInFlight;
            return this;
        }

        /**
         * Sets whether an operation starts when another one completes, instead of when it is due.
         *
         * @param isClosed whether it is a closed loop (default false)
         */
        public Builder closed(final boolean isClosed) {
            closed = isClosed;
            return this;
        }

        /**
         * Limits the number of measured operations.
         *
         * @param most how many are measured at most, at least 1 (default no limit)
         */
        public Builder operations(final long most) {
            operations = most;
            return this;
        }

        /**
         * Sets what happens to due operations while the in-flight cap is reached.
         *
         * @param newOverload its fate (default: it waits)
         */
        public Builder overload(final Overload newOverload) {
            overload = newOverload;
            return this;
        }

        /**
         * Sets the threads that send.
         *
         * @param count how many, at least 1 (default 1)
         * @param newWaiting how they wait (default hybrid)
         */
        public Builder pacers(final int count, final WaitStrategy newWaiting) {
            pacers = count;
            waiting = newWaiting;
            return this;
        }

        /** Sets the number of clients. */
        public Builder clients(final int count) {
            clients = count;
            return this;
        }

        /**
         * Restricts the load to one of several generators.
         *
         * @param newShard which one, from 0 (default 0)
         * @param newShards how many there are (default 1)
         */
        public Builder shard(final int newShard, final int newShards) {
            shard = newShard;
            shards = newShards;
            return this;
        }

        /**
         * Makes the plan.
         *
         * @return a new one
         * @throws IllegalArgumentException if a value is out of range; the message names it and the limit
         */
        public LoadPlan build() {
            final LoadPlan plan = new LoadPlan(this);
            if (closed
                    && shards > 1
                    && !IntStream.range(0, pacers).allMatch(pacer -> new ClosedOperations(plan, pacer).hasAny())) {
                throw new IllegalArgumentException("shard=" + (shard + 1) + "/" + shards
                        + " owns none of the keys that the load uses: raise --keys, or use fewer shards");
            }
            return plan;
        }

        private void check() {
            if (warmupNs < 0 || durationNs <= 0 || drainNs < 0) {
                throw new IllegalArgumentException("warmupNs=" + warmupNs + " and drainNs=" + drainNs
                        + " must be at least 0, durationNs=" + durationNs + " more than 0");
            }
            if (pacers < 1 || maxInFlight < pacers) {
                throw new IllegalArgumentException("maxInFlight=" + maxInFlight
                        + " must be at least 1 for each of the pacers=" + pacers + ", which must be at least 1");
            }
            if (clients < 1 || clients > maxInFlight) {
                throw new IllegalArgumentException("clients=" + clients + " must be 1 to maxInFlight=" + maxInFlight);
            }
            if (closed && workload.replay() != null) {
                throw new IllegalArgumentException("a trace needs an open loop");
            }
            if (operations < 1) {
                throw new IllegalArgumentException("operations=" + operations + " must be at least 1");
            }
            if (shard < 0 || shard >= shards) {
                throw new IllegalArgumentException("shard=" + shard + " must be 0 to " + (shards - 1));
            }
        }
    }
}
