package io.quorate.transport.redis.internal;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingFingerprint;
import io.quorate.time.Env;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.transport.redis.internal.MarkerCommands.Step;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Changes what the servers of a cluster tell every client and command: the key prefix and the smallest write quorum. A cluster that has no history
 * ID gets one.
 *
 * <p><b>Threads.</b> Immutable; methods block. Clients may keep working.
 */
public final class RedisSettings {
    private final RedisTransportOptions options;
    private final Env env;
    private final boolean turnsAtomicKeysOn;

    /**
     * Prepares to change settings.
     *
     * @param options how clients connect to the servers
     * @param env provides the time
     */
    public RedisSettings(final RedisTransportOptions options, final Env env) {
        this(options, env, false);
    }

    private RedisSettings(final RedisTransportOptions options, final Env env, final boolean turnsAtomicKeysOn) {
        this.options = options;
        this.env = env;
        this.turnsAtomicKeysOn = turnsAtomicKeysOn;
    }

    /**
     * Returns a copy that also turns atomic keys on, in a cluster that a release without them has bootstrapped.
     *
     * @return the changed copy
     */
    public RedisSettings withAtomicKeys() {
        return new RedisSettings(options, env, true);
    }

    /**
     * Writes the settings to all members, which must have their votes. Can be repeated after an error.
     *
     * @param seeds some members, which know the others
     * @param keyPrefix the prefix that the records have; null for the recorded one, or else that of the options unless it is the default
     * @param writeQuorum the smallest W that any client uses or has used; null to leave it as it is
     * @return the settings that the cluster has now, a line for each
     * @throws IOException if a member has no vote, the records have another prefix, or the write quorum would grow; the message names the fix
     * @throws IllegalArgumentException if the prefix is malformed, or the write quorum is not 1 to the replication factor
     * @throws InterruptedException if the thread is interrupted
     */
    public List<String> change(
            final Collection<NodeDescriptor> seeds,
            final @Nullable String keyPrefix,
            final @Nullable Integer writeQuorum)
            throws IOException, InterruptedException {
        try (Operator operator = new Operator(options)) {
            final Marker newest = Survey.newest(operator, seeds);
            final List<Server> servers = voters(Survey.of(operator, newest.members()), newest);
            final List<Facts> recorded = Server.markers(servers).stream()
                    .map(Marker::facts)
                    .filter(Objects::nonNull)
                    .toList();
            final Facts facts = new Facts(
                    recorded.isEmpty() ? history(servers) : recorded.get(0).history(),
                    writeQuorum(recorded, writeQuorum, newest),
                    keyPrefix(servers, recorded, keyPrefix));
            if (turnsAtomicKeysOn) {
                ReservedNames.requireUnused(servers, facts, options);
                turnAtomicKeysOn(servers);
            }
            for (final Server server : servers) {
                server.note(Step.MARK_AND_VOUCH, List.of(), facts);
            }
            for (final Server server : servers) {
                server.note(Step.NEWS_ONLY, server.marker().newsFrom(Server.markers(servers)), null);
            }
            return List.of(
                    "history: " + facts.history(),
                    "key prefix: " + Objects.requireNonNullElse(facts.keyPrefix(), "not recorded"),
                    "smallest write quorum: "
                            + (facts.writeQuorum() == Facts.UNKNOWN_QUORUM ? "not recorded" : facts.writeQuorum()),
                    "atomic keys: " + atomicKeys(servers));
        }
    }

    /** In two steps, so that a later call can tell a store that this one has not reached from one that has lost its vote. */
    private static void turnAtomicKeysOn(final List<Server> servers) throws IOException, InterruptedException {
        final boolean isInUse = AtomicVote.isInUse(servers);
        for (final Server server : servers) {
            if (!isInUse) {
                server.setAtomicVote(AtomicVote.READY);
            }
            server.refuseIf(
                    server.atomicVote() == AtomicVote.MOVING
                            ? "its atomic keys are moving to other members: write that ring again (by quorate redis add or remove, or RedisRing)"
                            : null);
            server.refuseIf(
                    server.atomicVote().isComplete()
                            ? null
                            : "the cluster has atomic keys, and this server has lost its vote on them: run "
                                    + AtomicVote.REBUILD);
        }
        for (final Server server : servers) {
            server.setAtomicVote(AtomicVote.VOTING);
        }
    }

    private static String atomicKeys(final List<Server> servers) {
        if (!AtomicVote.isInUse(servers)) {
            return "off";
        }
        final List<String> without = servers.stream()
                .filter(server -> server.atomicVote() != AtomicVote.VOTING)
                .map(Server::address)
                .toList();
        return without.isEmpty() ? "on" : "on, but without a vote of " + String.join(", ", without);
    }

    private static List<Server> voters(final Survey survey, final Marker newest) throws IOException {
        if (!survey.problems().isEmpty()) {
            throw new IOException("all members must answer: start them, or replace them with quorate redis rebuild ("
                    + String.join("; ", survey.problems()) + ")");
        }
        survey.requireMembersOf(newest);
        for (final Server server : survey.servers()) {
            final NoVote why = server.noVote(survey.markers());
            server.refuseIf(why == null ? null : why.text());
        }
        return survey.servers();
    }

    /**
     * Takes the history ID from a store's UUID instead of drawing one, so that two concurrent calls choose the same.
     */
    private static UUID history(final List<Server> servers) {
        final StoreId store = servers.get(0).marker().requireStore();
        return new UUID(store.high(), store.low());
    }

    private static int writeQuorum(final List<Facts> recorded, final @Nullable Integer wanted, final Marker newest)
            throws IOException {
        final int before = recorded.stream()
                .mapToInt(Facts::writeQuorum)
                .filter(quorum -> quorum != Facts.UNKNOWN_QUORUM)
                .min()
                .orElse(Facts.UNKNOWN_QUORUM);
        if (wanted == null) {
            return before;
        }
        final String fingerprint = String.valueOf(newest.requireRing().fingerprintText());
        Facts.checkWriteQuorum(wanted, RingFingerprint.parse(fingerprint).replicationFactor());
        if (before != Facts.UNKNOWN_QUORUM && wanted > before) {
            throw new IOException("the smallest write quorum cannot grow from " + before + " to " + wanted
                    + ", since earlier writes may be on only " + before + " of their replicas: leave it as it is;"
                    + " clients may use a higher one anyway");
        }
        return wanted;
    }

    private @Nullable String keyPrefix(
            final List<Server> servers, final List<Facts> recorded, final @Nullable String wanted)
            throws IOException, InterruptedException {
        final String prefix = wanted == null
                ? Facts.prefixToRecord(recorded.isEmpty() ? null : recorded.get(0), options)
                : options.withKeyPrefix(wanted).keyPrefix();
        if (recorded.isEmpty() || recorded.stream().anyMatch(facts -> !Objects.equals(facts.keyPrefix(), prefix))) {
            final String objection = Census.of(servers, prefix == null ? options.keyPrefix() : prefix, env)
                    .objection();
            if (objection != null) {
                throw new IOException(objection);
            }
        }
        return prefix;
    }
}
