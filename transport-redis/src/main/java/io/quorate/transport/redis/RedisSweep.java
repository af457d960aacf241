package io.quorate.transport.redis;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.time.Env;
import io.quorate.transport.redis.internal.AtomicVote;
import io.quorate.transport.redis.internal.DeadRecords;
import io.quorate.transport.redis.internal.ExpiredValues;
import io.quorate.transport.redis.internal.Marker;
import io.quorate.transport.redis.internal.NoVote;
import io.quorate.transport.redis.internal.Operator;
import io.quorate.transport.redis.internal.Placement;
import io.quorate.transport.redis.internal.Server;
import io.quorate.transport.redis.internal.Survey;
import io.quorate.version.internal.HybridLogicalClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * Frees the values of atomic keys that have expired, and that nobody reads again. It replaces each by the tombstone
 * that every client and node would write, and that any later write beats. If all members have their votes,
 * it then deletes the records of keys that have no value, and that nobody has written for a minute.
 *
 * <p>Clients that have the permissions sweep by themselves, one at a time.
 *
 * <p><b>Threads.</b> Immutable; methods block. Clients may keep working.
 *
 * <p><b>Guarantee.</b> A value has expired when the clocks of a majority of its replicas say so. So one wrong clock
 * frees nothing early, and that of this process does not matter.
 */
public final class RedisSweep {
    /** Rounds that take longer begin again. It is also how long a key remembers the fate of a change. */
    private static final long GRACE_MS = 60_000;

    private static final String FREED = "expired values freed: ";

    private final RingConfig placement;
    private final RedisTransportOptions options;
    private final Env env;
    private final boolean isAllUpgraded;

    /**
     * Prepares to sweep.
     *
     * @param placement hash, virtual nodes and replication factor of the cluster
     * @param options how clients connect to the servers
     * @param env provides the time by which records are told from other programs' keys
     */
    public RedisSweep(final RingConfig placement, final RedisTransportOptions options, final Env env) {
        this(placement, options, env, false);
    }

    private RedisSweep(
            final RingConfig placement,
            final RedisTransportOptions options,
            final Env env,
            final boolean isAllUpgraded) {
        this.placement = placement;
        this.options = options;
        this.env = env;
        this.isAllUpgraded = isAllUpgraded;
    }

    /**
     * Declares that no client or tool of release 3 or earlier is in use any more. Once one has used the servers, sweeps delete no record
     * without this, because its late write could bring a deleted value back. The servers remember it.
     *
     * @return a sweep that records this first
     */
    public RedisSweep withAllUpgraded() {
        return new RedisSweep(placement, options, env, true);
    }

    /**
     * Sweeps all members that have their votes. Can be repeated after an error.
     *
     * @param seeds some members, which know the others
     * @param progress is told what happens, a line at a time
     * @return how many keys had an expired value
     * @throws IOException if a server fails, or, after the others were swept, if a member does not answer or has no vote
     * @throws InterruptedException if the thread is interrupted
     */
    public long run(final Collection<NodeDescriptor> seeds, final Consumer<String> progress)
            throws IOException, InterruptedException {
        try (Operator operator = new Operator(options)) {
            final Marker newest = Survey.newest(operator, seeds);
            Placement.requireSettings(newest.requireRing(), placement);
            final Survey survey = Survey.of(operator, newest.members());
            survey.requireMembersOf(newest);
            final List<String> missing = new ArrayList<>(survey.problems());
            final List<Server> voters = new ArrayList<>();
            for (final Server server : survey.servers()) {
                final NoVote why = server.noVote(survey.markers());
                if (why == null) {
                    voters.add(server);
                    if (isAllUpgraded) {
                        server.noteUpgrade();
                    }
                } else {
                    missing.add(server.address() + ": " + why.text());
                }
            }
            // Without atomic keys, a name like that of a state is a plain key's.
            long freed = 0;
            if (AtomicVote.isInUse(survey.servers())) {
                freed = sweep(
                        new Placement(newest.requireRing(), placement, Survey.keyPrefix(voters, options, env)),
                        voters,
                        missing.isEmpty(),
                        progress);
            } else {
                progress.accept(FREED + 0);
            }
            if (!missing.isEmpty()) {
                throw new IOException("some members were not swept: sweep again when they have their votes ("
                        + String.join("; ", missing) + ")");
            }
            return freed;
        }
    }

    private long sweep(
            final Placement placed, final List<Server> voters, final boolean areAll, final Consumer<String> progress)
            throws IOException, InterruptedException {
        final ExpiredValues expired = new ExpiredValues(placed, voters);
        final long freed = expired.free();
        progress.accept(FREED + freed);
        if (areAll) {
            final long nowMs = expired.majorityTimeMs(
                    voters.stream().map(voter -> voter.node().name()).toList());
            if (DeadRecords.sweep(placed, voters, HybridLogicalClock.of(Math.max(0, nowMs - GRACE_MS), 0), progress)) {
                expired.noteSweep();
            }
        }
        return freed;
    }
}
