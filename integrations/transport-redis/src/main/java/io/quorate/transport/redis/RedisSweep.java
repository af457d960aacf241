package io.quorate.transport.redis;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.time.Env;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/**
 * Frees the values of atomic keys that have expired, and that nobody reads again. It replaces each by the tombstone
 * that every client and node would write, and that any later write beats. It never deletes a record: that would
 * uncover an older value on another server.
 *
 * <p><b>Threads.</b> Immutable; methods block. Clients may go on working.
 *
 * <p><b>Guarantee.</b> A value has expired when the clocks of a majority of its replicas say so. So one wrong clock
 * frees nothing early, and that of this process does not matter.
 */
public final class RedisSweep {
    private final RingConfig placement;
    private final RedisTransportOptions options;
    private final Env env;

    /**
     * Prepares to sweep.
     *
     * @param placement hash, virtual nodes and replication factor of the cluster
     * @param options how clients connect to the servers
     * @param env provides the time by which records are told from other programs' keys
     */
    public RedisSweep(final RingConfig placement, final RedisTransportOptions options, final Env env) {
        this.placement = placement;
        this.options = options;
        this.env = env;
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
                } else {
                    missing.add(server.address() + ": " + why.text());
                }
            }
            // Without atomic keys, a name like that of a state is a plain key's.
            final long freed = AtomicVote.isInUse(survey.servers())
                    ? new ExpiredValues(new Placement(newest.requireRing(), placement, keyPrefix(voters)), voters)
                            .free()
                    : 0;
            progress.accept("expired values freed: " + freed);
            if (!missing.isEmpty()) {
                throw new IOException("some members were not swept: sweep again when they have their votes ("
                        + String.join("; ", missing) + ")");
            }
            return freed;
        }
    }

    /** With a wrong prefix, the sweep would seem to work and free nothing. */
    private String keyPrefix(final List<Server> voters) throws IOException, InterruptedException {
        final Facts facts = Survey.facts(voters);
        final String prefix = Facts.keyPrefix(facts, options);
        final String problem = facts != null && facts.keyPrefix() != null
                ? Facts.prefixConflict(facts, options)
                : Census.of(voters, prefix, env).objection();
        if (problem != null) {
            throw new IOException(problem);
        }
        return prefix;
    }
}
