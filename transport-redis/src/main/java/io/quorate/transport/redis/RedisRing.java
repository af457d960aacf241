package io.quorate.transport.redis;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import io.quorate.time.Env;
import io.quorate.transport.redis.internal.AtomicMove;
import io.quorate.transport.redis.internal.Census;
import io.quorate.transport.redis.internal.Facts;
import io.quorate.transport.redis.internal.Marker;
import io.quorate.transport.redis.internal.MarkerCommands.Step;
import io.quorate.transport.redis.internal.MemberChecks;
import io.quorate.transport.redis.internal.NoVote;
import io.quorate.transport.redis.internal.Operator;
import io.quorate.transport.redis.internal.OperatorLink;
import io.quorate.transport.redis.internal.Placement;
import io.quorate.transport.redis.internal.PlainMove;
import io.quorate.transport.redis.internal.RingChange;
import io.quorate.transport.redis.internal.Server;
import io.quorate.transport.redis.internal.ServerChecks;
import io.quorate.transport.redis.internal.StoreId;
import io.quorate.transport.redis.internal.Survey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes Redis or Valkey servers members of a ring. Clients never do that by themselves: a server without a ring may be one that lost its data.
 *
 * <p><b>Threads.</b> Immutable; methods block.
 */
public final class RedisRing {
    private static final Logger LOG = LoggerFactory.getLogger(RedisRing.class);

    private final RingState state;
    private final boolean linearizablePuts;
    private final RingConfig placement;

    /** {@link Facts#UNKNOWN_QUORUM} if the caller has named none. */
    private final int writeQuorum;

    /**
     * Describes a ring.
     *
     * @param members all members; each one's address is that of its server
     * @param placement hash, virtual nodes and replication factor, as all clients have them
     * @param linearizablePuts whether the cluster's clients use LINEARIZABLE puts
     * @param epoch 1 for a new ring; higher than before after each change
     * @param env provides the time of the change
     */
    public RedisRing(
            final List<NodeDescriptor> members,
            final RingConfig placement,
            final boolean linearizablePuts,
            final long epoch,
            final Env env) {
        if (epoch < 1) {
            throw new IllegalArgumentException("epoch=" + epoch + " must be 1 or higher");
        }
        this.linearizablePuts = linearizablePuts;
        this.placement = placement;
        this.writeQuorum = Facts.UNKNOWN_QUORUM;
        this.state = new RingState(
                false,
                epoch,
                null,
                members.stream().map(node -> new RingMember(node, true)).toList(),
                RingFingerprint.of(placement, members, linearizablePuts).text(),
                Math.max(0, env.wallMs()));
    }

    private RedisRing(final RedisRing ring, final int writeQuorum) {
        this.state = ring.state;
        this.linearizablePuts = ring.linearizablePuts;
        this.placement = ring.placement;
        this.writeQuorum = writeQuorum;
    }

    /**
     * Returns a copy that bootstraps a cluster with another smallest write quorum than a majority of the replicas.
     * Clients with a lower one are warned when they connect, and a rebuild reads enough replicas to find what was
     * written with this one.
     *
     * @param smallest the smallest W that any client will use
     * @return the changed copy
     * @throws IllegalArgumentException if it is not 1 to the replication factor
     */
    public RedisRing withWriteQuorum(final int smallest) {
        Facts.checkWriteQuorum(smallest, placement.replicationFactor());
        return new RedisRing(this, smallest);
    }

    /**
     * Gives this ring to servers. One that has a ring of a lower epoch keeps its data; one without a ring begins with an empty store. Does nothing to
     * servers that have this ring, so that it can be repeated after an error. Looks at all servers before it changes the first.
     *
     * <p>If no member has a store, this bootstraps a cluster: the servers record a new history ID, the smallest write
     * quorum, and the key prefix of the options unless it is the default. A new cluster has atomic keys.
     *
     * <p>If the members change, all keys move to their new replicas, and operations wait or time out until that is done. It needs as many of each
     * key's former replicas as a rebuild. If members leave, give the ring to all new members in one call. One current member must stay,
     * and be among the servers of the first call.
     *
     * @param servers members to write to, normally all
     * @param durability what to expect from the servers
     * @param options how clients connect to them
     * @param env draws the UUIDs of new stores
     * @return for each server, what it means for its vote when it restarts
     * @throws IOException if a server cannot be reached or cannot be a replica, has another ring of the same or a higher epoch, belongs to another
     *     cluster, has lost its data, or has records but no store; the message names the server and the fix
     * @throws InterruptedException if the thread is interrupted
     */
    public List<String> write(
            final Collection<NodeDescriptor> servers,
            final RedisDurability durability,
            final RedisTransportOptions options,
            final Env env)
            throws IOException, InterruptedException {
        try (Operator operator = new Operator(options)) {
            return write(operator, servers, durability, options, env);
        }
    }

    List<String> write(
            final Operator operator,
            final Collection<NodeDescriptor> servers,
            final RedisDurability durability,
            final RedisTransportOptions options,
            final Env env)
            throws IOException, InterruptedException {
        final Plan plan = plan(operator, servers, durability, options, env);
        warnOfLateBootstrap(plan.plain().change());
        for (final Server server : plan.fresh()) {
            server.claim(StoreId.draw(server.info(), durability, env), state, plan.facts());
        }
        return move(plan.plain(), plan.atomic(), plan.plain().change(), plan.placed());
    }

    /** {@code fresh} are the servers that get a store with these facts. */
    record Plan(List<Server> fresh, @Nullable Facts facts, PlainMove plain, AtomicMove atomic, Placement placed) {}

    /** Makes every check, and changes no server. */
    Plan plan(
            final Operator operator,
            final Collection<NodeDescriptor> servers,
            final RedisDurability durability,
            final RedisTransportOptions options,
            final Env env)
            throws IOException, InterruptedException {
        final List<Server> given = new ArrayList<>();
        for (final OperatorLink link : servers.stream().map(operator::dial).toList()) {
            final Server server = new Server(link);
            server.refuseIf(MemberChecks.unfit(server.info(), linearizablePuts, durability));
            server.refuseIf(conflict(server));
            given.add(server);
        }
        final List<Server> fresh =
                given.stream().filter(server -> isNew(server.marker())).toList();
        final List<Server> known = new ArrayList<>(given);
        if (!fresh.isEmpty()) {
            known.addAll(otherMembers(operator, servers));
        }
        Survey.requireOneCluster(known);
        for (final Server server : given) {
            server.refuseIf(lostVote(server, given, known));
        }
        final boolean mustKeepWrites = linearizablePuts
                || !MemberChecks.acceptsLoss(
                        known.stream().filter(server -> !isNew(server.marker())).toList());
        for (final Server server : fresh) {
            server.refuseIf(MemberChecks.unfitForNewStore(server.info(), mustKeepWrites, durability));
        }
        final Facts facts = facts(known, options, env);
        final String prefix = Facts.keyPrefix(facts, options);
        requireNoRecords(fresh, known, prefix, env);
        final RingChange change = RingChange.survey(operator, state, given);
        final AtomicMove atomic = AtomicMove.plan(change);
        final PlainMove plain = PlainMove.plan(change, facts);
        requirePrefix(plain.sources().isEmpty() ? atomic.sources() : plain.sources(), prefix, env);
        return new Plan(fresh, facts, plain, atomic, new Placement(state, placement, prefix));
    }

    /** Not an error, because programs may bootstrap at any epoch. */
    private void warnOfLateBootstrap(final RingChange change) {
        if (change.isOfNewCluster() && state.epoch() > 1) {
            LOG.warn(
                    "the ring of epoch {} begins a new cluster, and no keys move to it: to change the members of a"
                            + " cluster, one current member must stay and answer",
                    state.epoch());
        }
    }

    /** Fails if the records have another prefix, or the user may not list them: nothing would be copied. */
    private static void requirePrefix(final List<Server> sources, final String prefix, final Env env)
            throws IOException, InterruptedException {
        final String objection = Census.of(sources, prefix, env).objection();
        if (objection != null) {
            throw new IOException(objection);
        }
    }

    private List<String> move(
            final PlainMove plain, final AtomicMove atomic, final RingChange change, final Placement placed)
            throws IOException, InterruptedException {
        plain.rehearse(placed);
        final List<String> written;
        try {
            plain.copy(placed);
            atomic.copy(placed);
            written = giveVotes(change);
            atomic.giveVotes();
        } catch (final IOException e) {
            throw plain.sources().isEmpty()
                    ? e
                    : new IOException(
                            e.getMessage() + "; operations may time out until you write the same ring again", e);
        }
        plain.freeFormerReplicas(placed);
        return written;
    }

    /**
     * Comes after all servers have their stores: clients may use the first at once, and no server may then lack its
     * store.
     */
    private List<String> giveVotes(final RingChange change) throws IOException, InterruptedException {
        final List<Server> servers = change.given();
        final boolean areAll = servers.size() == state.members().size();
        for (final Server server : servers) {
            final boolean isVouchedFor =
                    areAll || server.marker().requireStore().epoch() == 0;
            server.note(isVouchedFor ? Step.MARK_AND_VOUCH : Step.MARK, List.of(), null);
        }
        Server.introduce(servers, state.epoch());
        for (final Server server : change.formerMembersFirst()) {
            server.raise(state);
        }
        final List<String> written = new ArrayList<>();
        for (final Server server : servers) {
            written.add(server.address() + ": "
                    + (server.marker().requireStore().isBound()
                            ? "a member, but loses its vote when it restarts ("
                                    + server.info().persistence() + ")"
                            : "a member"));
        }
        return written;
    }

    /** The members that are not written to, as far as they answer. They may know that a server which looks new is not. */
    private List<Server> otherMembers(final Operator operator, final Collection<NodeDescriptor> given)
            throws InterruptedException {
        final List<NodeDescriptor> others = new ArrayList<>(state.nodes());
        others.removeAll(given);
        return Survey.of(operator, others).servers();
    }

    /** Why only a rebuild can give a server its vote; null if it has one, or has never had one. */
    private @Nullable String lostVote(final Server server, final List<Server> given, final List<Server> known) {
        final Marker marker = server.marker();
        if (isBeginning(marker)) {
            return null;
        }
        if (isNew(marker)) {
            final String name = server.node().name();
            // The server looks new, but may have acknowledged writes as a member and then lost them.
            final boolean wasMember = Server.markers(given).stream().anyMatch(this::isMember)
                    || Server.markers(known).stream().anyMatch(other -> remembers(other, name));
            return wasMember ? ServerChecks.lostVote(marker.store(), server.info()) : null;
        }
        final NoVote own = server.ownNoVote();
        if (own != null) {
            return own.text();
        }
        final NoVote told = server.noVote(Server.markers(known));
        // A reason without a revocation is about addresses, which this ring may be about to change.
        return told == null || told.revocation() == null ? null : told.text();
    }

    /** Whether a server that has had a vote knows that a member has had one too. */
    private boolean remembers(final Marker marker, final String member) {
        final StoreId store = marker.store();
        return store != null
                && store.epoch() != 0
                && marker.addressOf(member) != null
                && (marker.sightingOf(member) != null || marker.requireRing().epoch() < state.epoch());
    }

    /** The facts for new stores: those of the cluster, which may have none, or new ones if it is being bootstrapped. */
    private @Nullable Facts facts(final List<Server> known, final RedisTransportOptions options, final Env env)
            throws IOException {
        final List<Server> initialised =
                known.stream().filter(server -> !isNew(server.marker())).toList();
        final Facts recorded = Survey.facts(initialised.isEmpty() ? known : initialised);
        final String conflict = Facts.prefixConflict(recorded, options);
        if (conflict != null) {
            throw new IOException(conflict);
        }
        final int before = recorded == null ? Facts.UNKNOWN_QUORUM : recorded.writeQuorum();
        if (writeQuorum != Facts.UNKNOWN_QUORUM
                && writeQuorum != before
                && (recorded != null || !initialised.isEmpty())) {
            throw new IOException("the cluster exists, and its smallest write quorum is not " + writeQuorum
                    + ": change it with quorate redis configure --write-quorum " + writeQuorum);
        }
        if (!initialised.isEmpty()) {
            return recorded;
        }
        final int majority = Placement.replicaCount(state) / 2 + 1;
        final int wanted = writeQuorum == Facts.UNKNOWN_QUORUM ? majority : writeQuorum;
        return new Facts(
                new UUID(env.random(), env.random()),
                recorded == null ? wanted : before,
                Facts.prefixToRecord(recorded, options));
    }

    /**
     * Empty servers beside one with records would call its keys absent. The exception: all members were restored, and the operator has deleted their
     * identities to say so.
     */
    private void requireNoRecords(
            final List<Server> fresh, final List<Server> known, final String prefix, final Env env)
            throws IOException, InterruptedException {
        final boolean areAllRestored = fresh.size() == state.members().size()
                && Server.markers(fresh).stream()
                        .allMatch(marker -> marker.store() == null
                                && marker.ring() != null
                                && state.fingerprintText() != null
                                && state.fingerprintText()
                                        .equals(marker.requireRing().fingerprintText()));
        for (final Server server : areAllRestored ? List.<Server>of() : fresh) {
            final long records = countRecords(server, prefix, env);
            if (records > 0) {
                server.refuseIf("it has " + records + " records of a cluster, so it cannot begin with an empty store."
                        + adviceOnRecords(server.marker(), known, prefix));
            }
        }
    }

    private static String adviceOnRecords(final Marker marker, final List<Server> known, final String prefix) {
        if (marker.ring() == null) {
            return " Start it on an empty directory, or choose another key prefix than " + prefix;
        }
        // A store that is revoked, being rebuilt (inactive) or restored with all others may have the last copy.
        final boolean hasOnlyCopies = marker.store() != null
                && marker.requireStore().revocation() == null
                && marker.requireRing().members().stream().allMatch(RingMember::active)
                && known.stream().anyMatch(RingChange::hasVoted);
        return hasOnlyCopies
                ? " They are copies from a change of members that was not finished: start it on an empty directory"
                : " To keep them: quorate redis rebuild --accept-loss. Otherwise start it on an empty directory";
    }

    /** A user with the rights of a client may bootstrap a cluster on servers that hold other programs' keys. */
    private static long countRecords(final Server server, final String prefix, final Env env)
            throws IOException, InterruptedException {
        try {
            return Census.of(List.of(server), prefix, env).inside();
        } catch (final IOException e) {
            if (server.marker().ring() != null || !Census.isDenied(e)) {
                throw e;
            }
            LOG.warn("{}: cannot check that it has no records yet: grant +scan", server.address());
            return 0;
        }
    }

    private boolean isMember(final Marker marker) {
        return marker.store() != null && marker.store().epoch() != 0 && marker.isOf(state);
    }

    /** Whether a server has a new store for this ring, but no vote yet, because an earlier call ended early. One that is being rebuilt is inactive. */
    private boolean isBeginning(final Marker marker) {
        return marker.store() != null
                && marker.store().epoch() == 0
                && marker.isOf(state)
                && marker.requireRing().members().stream().allMatch(RingMember::active);
    }

    private boolean isNew(final Marker marker) {
        return (marker.store() == null || marker.store().epoch() == 0) && !isBeginning(marker);
    }

    private @Nullable String conflict(final Server server) {
        final Marker marker = server.marker();
        final RingState found = marker.ring();
        if (found == null || marker.store() == null) {
            return null;
        }
        if (!server.node().name().equals(marker.name())) {
            return "it has the data of the member " + marker.name() + " (" + marker.cluster()
                    + "): name the servers of one cluster as its ring does, or start it on an empty directory";
        }
        if (marker.isOf(state) || found.epoch() < state.epoch()) {
            return null;
        }
        return "it has a ring of epoch " + found.epoch() + " with the members "
                + found.nodes().stream().map(NodeDescriptor::name).toList()
                + ". If that is the cluster that you mean, use it as it is; quorate redis rebuild refills servers that"
                + " have lost their data. To change its members, use quorate redis add or remove, or give a higher epoch (RedisRing)";
    }
}
