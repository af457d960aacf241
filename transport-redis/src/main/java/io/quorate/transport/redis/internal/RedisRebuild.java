package io.quorate.transport.redis.internal;

import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingMember;
import io.quorate.ring.RingState;
import io.quorate.time.Env;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.transport.redis.internal.MarkerCommands.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refills servers that have lost their data, and so their vote, from the other replicas. Then they vote again.
 *
 * <p><b>Threads.</b> Immutable; methods block. Clients may keep working.
 *
 * <p><b>Guarantee.</b> A server that was rebuilt has every write that it had acknowledged before, as long as the others have kept theirs. So a
 * quorum of reads still meets every quorum of writes. It deletes only what a sweep has deleted on the others. It gets a vote on atomic keys only if at least half of the
 * replicas have one, whatever the quorums are.
 */
public final class RedisRebuild {

    /*
     * An operation that is under way when a server loses its data may count an acknowledgement that is worth nothing any more. So the others get a
     * ring of a higher epoch before the first record is read: they refuse what was sent under the old one, and clients start those operations again.
     * What they have acknowledged until then is copied.
     */
    private final RingConfig placement;
    private final int readQuorum;
    private final RedisDurability durability;
    private final RedisTransportOptions options;
    private final Env env;

    /**
     * Prepares to rebuild servers.
     *
     * @param placement hash, virtual nodes and replication factor of the cluster
     * @param readQuorum the R of the cluster's clients: at least so many of a key's other replicas must have their data, and more if the cluster's
     *     smallest write quorum needs that; 0 to go by that quorum alone, or by a majority if the cluster has recorded none
     * @param durability what to expect from the servers
     * @param options how clients connect to the servers
     * @param env draws UUIDs
     */
    public RedisRebuild(
            final RingConfig placement,
            final int readQuorum,
            final RedisDurability durability,
            final RedisTransportOptions options,
            final Env env) {
        this.placement = placement;
        this.readQuorum = readQuorum;
        this.durability = durability;
        this.options = options;
        this.env = env;
    }

    /**
     * What a rebuild has found.
     *
     * @param ring the ring that it leads to
     * @param voters the members that have their data
     * @param lost the members to fill
     * @param retired the servers that are being replaced, as far as they answer
     * @param complete those of them that have all writes of their members
     * @param missing a line about each member that is no voter
     * @param hasAllAnswers whether all members answer
     */
    private record Plan(
            RingState ring,
            List<Server> voters,
            List<Server> lost,
            List<Server> retired,
            List<Server> complete,
            List<String> missing,
            boolean hasAllAnswers) {

        /** Whether each lost member gets all its data from its former server. A majority must learn of that, or another rebuild could miss it. */
        boolean isHandover() {
            final List<String> handedOver =
                    complete.stream().map(old -> old.node().name()).toList();
            return lost.stream()
                            .allMatch(
                                    server -> handedOver.contains(server.node().name()))
                    && 2 * (voters.size() + complete.size()) > ring.members().size();
        }

        List<Server> members() {
            return Stream.concat(voters.stream(), lost.stream()).toList();
        }

        /** The servers without a vote that may have records. Each may be the last that has one. */
        List<Server> remnants() {
            return Stream.concat(retired.stream(), lost.stream())
                    .filter(server -> !server.wasEmpty())
                    .toList();
        }

        List<Server> sources() {
            return Stream.concat(voters.stream(), remnants().stream()).toList();
        }
    }

    /**
     * Rebuilds all members that have no vote, or none on atomic keys. Can be repeated after an error.
     *
     * @param seeds some members, which know the others
     * @param moved new addresses of members, by name or present address: servers that replace them
     * @param acceptLoss whether to continue although too few of the others have their data, so that acknowledged writes
     *     may be lost
     * @param progress is told what happens, a line at a time
     * @throws IOException if a server fails, or too few others have their data; the message names the cause and the fix
     * @throws InterruptedException if the thread is interrupted
     */
    public void run(
            final Collection<NodeDescriptor> seeds,
            final Map<String, String> moved,
            final boolean acceptLoss,
            final Consumer<String> progress)
            throws IOException, InterruptedException {
        try (Operator operator = new Operator(options)) {
            // A member's new address is no forwarded port.
            final List<NodeDescriptor> unmoved = seeds.stream()
                    .filter(seed -> !moved.containsValue(seed.address()))
                    .toList();
            final Plan plan =
                    plan(operator, Survey.newest(operator, unmoved, Survey.of(operator, seeds)), moved, progress);
            if (!acceptLoss) {
                RingChange.requireFinished(plan.ring, plan.voters);
            }
            final AtomicRebuild atomic = AtomicRebuild.plan(
                    plan.ring,
                    plan.voters,
                    plan.lost,
                    plan.retired,
                    plan.isHandover() ? plan.complete : List.of(),
                    acceptLoss);
            final boolean isIdle = plan.lost.isEmpty() && atomic.granted().isEmpty();
            if (isIdle && !plan.hasAllAnswers) {
                throw new IOException(
                        "cannot rebuild a server that does not answer: " + String.join("; ", plan.missing));
            }
            if (isIdle && !atomic.denied().isEmpty()) {
                throw new IOException(atomic.denial());
            }
            if (isIdle) {
                progress.accept("nothing to do: every server has its vote");
                moved.forEach((old, fresh) -> progress.accept(fresh + ": is the member " + old + " already"));
                return;
            }
            final Facts facts = facts(plan);
            final String prefix = keyPrefix(plan, facts);
            if (!acceptLoss && !plan.lost.isEmpty()) {
                requireQuorum(plan, facts);
                requireKnownRecords(plan, prefix);
            }
            final List<Server> witnesses = Stream.concat(plan.voters.stream(), plan.complete.stream())
                    .filter(server -> server.atomicVote().isComplete())
                    .toList();
            if (acceptLoss
                    && plan.members().stream()
                                    .map(server -> server.marker().ledger().floor())
                                    .distinct()
                                    .count()
                            > 1) {
                // Nothing proves that a server without its identity is complete, so the absence of a key says nothing.
                progress.accept(
                        "a server has missed a sweep: if it has atomic keys that were deleted since, or while it was down, they come back. Delete revoked tokens and sessions again");
            }
            fence(plan, facts);
            final Placement placed = new Placement(plan.ring, placement, prefix);
            DeadRecords.catchUp(
                    placed,
                    acceptLoss || !atomic.denied().isEmpty() ? List.of() : witnesses,
                    Stream.concat(plan.members().stream(), plan.retired.stream())
                            .toList());
            final Refill refill = new Refill(placed, RecordNames.ALL, progress);
            // Copy from the servers without a vote first, or they would pass on again what they have just got from the
            // voters.
            refill.copy(plan.remnants(), plan.lost);
            refill.copy(plan.voters, plan.lost);
            new Refill(placed, RecordNames.ATOMIC, progress).copy(plan.sources(), atomic.behind());
            for (final Server source : witnesses) {
                // Fails if it has evicted keys while it was read.
                source.refresh();
            }
            atomic.giveVotes(progress);
            giveVotes(plan, progress);
        }
    }

    private Plan plan(
            final Operator operator,
            final Marker newest,
            final Map<String, String> moved,
            final Consumer<String> progress)
            throws IOException, InterruptedException {
        final Map<String, String> addresses = byName(newest, moved);
        Placement.requireSettings(newest.requireRing(), placement);
        final List<NodeDescriptor> members = newest.members().stream()
                .map(node -> node.withAddress(addresses.getOrDefault(node.name(), node.address())))
                .toList();
        final Survey survey = Survey.of(operator, members);
        final RingState ring = next(newest.requireRing(), members, survey.markers());
        survey.requireMembersOf(newest);
        for (final String name : addresses.keySet()) {
            if (survey.named(name) == null) {
                throw new IOException("cannot replace " + name + " by " + addresses.get(name)
                        + ": start a server there that can be a replica (" + String.join("; ", survey.problems())
                        + ")");
            }
        }
        final List<Marker> markers = survey.markers();
        final List<Server> voters = new ArrayList<>();
        final List<Server> lost = new ArrayList<>();
        final List<String> missing = new ArrayList<>(survey.problems());
        final List<Server> staying = survey.servers().stream()
                .filter(server ->
                        server.address().equals(newest.addressOf(server.node().name())))
                .toList();
        final List<Server> keeping = staying.stream()
                .filter(server -> server.noVote(markers) == null)
                .toList();
        for (final Server server : survey.servers()) {
            final boolean isNewcomer = !staying.contains(server);
            // Even with a copy of the old server's files: nobody knows what that one has acknowledged since.
            final NoVote why = isNewcomer ? NoVote.because("it is new in the ring") : server.noVote(markers);
            if (why == null) {
                voters.add(server);
                continue;
            }
            server.refuseIf(why.equals(NoVote.FOREIGN_STORE) ? why.text() : null);
            if (why.revocation() != null) {
                server.revoke(why.revocation());
            }
            // A server without a vote may have been reinstalled with Redis's defaults, so its settings do not show what
            // the operator has accepted. But if none has a vote, as after a restart of all, there is nothing else to go
            // by.
            final boolean mustKeepWrites = Placement.fingerprint(ring).linearizablePuts()
                    || (keeping.isEmpty()
                            ? isNewcomer && !MemberChecks.acceptsLoss(staying)
                            : !MemberChecks.acceptsLoss(keeping));
            server.refuseIf(MemberChecks.unfitForNewStore(server.info(), mustKeepWrites, durability));
            lost.add(server);
            missing.add(server.address() + ": " + why.text());
        }
        final Survey leaving = Survey.of(operator, leaving(newest, ring, lost));
        leaving.problems().forEach(problem -> progress.accept("not read: " + problem));
        final List<Server> retired = leaving.servers().stream()
                .filter(old -> old.node().name().equals(old.marker().name())
                        && !old.marker().isForeignTo(newest)
                        && survey.servers().stream().noneMatch(old::isSameAs))
                .toList();
        final List<Server> complete =
                retired.stream().filter(old -> isComplete(old, markers)).toList();
        return new Plan(
                ring,
                voters,
                lost,
                retired,
                complete,
                missing,
                survey.problems().isEmpty());
    }

    /** The members at the addresses that they give up, now or in an attempt that ended early. */
    private static List<NodeDescriptor> leaving(final Marker newest, final RingState ring, final List<Server> lost) {
        final Map<String, NodeDescriptor> leaving = new LinkedHashMap<>();
        newest.members().stream()
                .filter(node -> !ring.nodes().contains(node))
                .forEach(node -> leaving.put(node.name(), node));
        // The former members of an unfinished rebuild take precedence: the server that it was filling has nothing that
        // they lack.
        final Stream<Marker> unfinished = Stream.concat(Stream.of(newest), Server.markers(lost).stream());
        unfinished
                .filter(marker -> marker.ring() != null)
                .flatMap(marker -> marker.requireRing().former().stream())
                .forEach(node -> leaving.put(node.name(), node));
        return List.copyOf(leaving.values());
    }

    /** Whether a server that is being replaced has every write that its member has acknowledged. */
    private static boolean isComplete(final Server old, final List<Marker> markers) {
        final StoreId store = old.marker().store();
        if (store == null || store.revocation() != Revocation.HANDED_OVER) {
            return old.noVote(markers) == null;
        }
        // Unless a successor has had the vote since.
        return markers.stream()
                .map(marker -> marker.sightingOf(old.node().name()))
                .noneMatch(seen -> seen != null && seen.tag() != store.tag() && seen.epoch() > store.epoch());
    }

    /** The new addresses by member name. After a replacement, an operator may know a member only by its address. */
    private static Map<String, String> byName(final Marker newest, final Map<String, String> moved) throws IOException {
        final Map<String, String> addresses = new LinkedHashMap<>();
        for (final Map.Entry<String, String> move : moved.entrySet()) {
            final String old = move.getKey();
            final String name = newest.addressOf(old) != null
                    ? old
                    : newest.members().stream()
                            .filter(member -> member.address().equals(old))
                            .map(NodeDescriptor::name)
                            .findFirst()
                            .orElseThrow(() -> new IOException("there is no member " + old + " to replace, only "
                                    + newest.members().stream()
                                            .map(NodeDescriptor::name)
                                            .toList()));
            addresses.put(name, move.getValue());
        }
        return addresses;
    }

    /** The same ring with the new addresses, under an epoch that no change of members has used. */
    private RingState next(final RingState ring, final List<NodeDescriptor> members, final List<Marker> markers) {
        final long epoch = markers.stream()
                .filter(Marker::isFenced)
                .mapToLong(marker -> marker.requireStore().epoch())
                .reduce(ring.epoch(), Math::max);
        return new RingState(
                false,
                epoch + 1,
                null,
                members.stream().map(node -> new RingMember(node, true)).toList(),
                ring.fingerprintText(),
                Math.max(0, env.wallMs()));
    }

    /** The cluster's facts, null if it has none. Those of a server without a vote may be old, so the one that has come furthest counts. */
    private static @Nullable Facts facts(final Plan plan) throws IOException {
        final Facts ofVoters = Survey.facts(plan.voters);
        return ofVoters != null
                ? ofVoters
                : Server.markers(plan.remnants()).stream()
                        .filter(marker -> marker.facts() != null)
                        .max(Comparator.comparingLong(Marker::markCount))
                        .map(Marker::facts)
                        .orElse(null);
    }

    /** With a wrong prefix, nothing would be copied, and an empty server would vote. The records decide: not all clients read the facts. */
    private String keyPrefix(final Plan plan, final @Nullable Facts facts) throws IOException, InterruptedException {
        final String prefix = Facts.isPrefixTold(options) ? options.keyPrefix() : Facts.keyPrefix(facts, options);
        final Census census = Census.of(plan.sources(), prefix, env);
        final String conflict = Facts.prefixConflict(facts, options);
        final String objection = census.objection();
        if (conflict != null && (objection != null || census.inside() == 0)) {
            throw new IOException(conflict);
        }
        if (objection != null) {
            throw new IOException(objection);
        }
        return prefix;
    }

    /** Every write has W acknowledgements, one of them perhaps by the lost server: n - W + 1 of the others meet the rest. */
    private void requireQuorum(final Plan plan, final @Nullable Facts facts) throws IOException {
        final int replicas = Placement.replicaCount(plan.ring);
        final int recorded = facts == null ? Facts.UNKNOWN_QUORUM : facts.writeQuorum();
        final int needed = recorded == Facts.UNKNOWN_QUORUM && readQuorum > 0
                ? readQuorum
                : Math.max(readQuorum, Facts.sourcesNeeded(replicas, recorded));
        final int available = replicas - (plan.ring.members().size() - plan.voters.size());
        if (available < needed && !plan.isHandover()) {
            throw new IOException("too few servers have their data: a server is rebuilt from " + needed
                    + " other replicas of each key"
                    + (recorded == Facts.UNKNOWN_QUORUM ? "" : " (the smallest write quorum is " + recorded + ")")
                    + ", and without " + plan.missing.size() + " servers some keys have only "
                    + Math.max(0, available) + ". Bring them back with their data, or add --accept-loss: it keeps every"
                    + " record that is left, but acknowledged writes may be lost (" + String.join("; ", plan.missing)
                    + ")");
        }
    }

    /** Records on a server without any marker may be another cluster's, and newer than this one's. */
    private void requireKnownRecords(final Plan plan, final String prefix) throws IOException, InterruptedException {
        for (final Server server : plan.lost) {
            final Marker marker = server.marker();
            if (marker.store() == null && marker.ring() == null && marker.facts() == null) {
                final long records = Census.of(List.of(server), prefix, env).inside();
                server.refuseIf(
                        records == 0
                                ? null
                                : "it has " + records + " records, and nothing says of which cluster: start it on an"
                                        + " empty directory, or add --accept-loss to make them this cluster's");
            }
        }
    }

    /** Afterwards, no server that is read takes a write that was sent before. */
    private void fence(final Plan plan, final @Nullable Facts facts) throws IOException, InterruptedException {
        // The ring stays on the servers, which may be the only ones that have it. As inactive, they are never taken
        // for the empty servers of a new cluster. Its former members tell a later attempt where else to read.
        final RingState filling = new RingState(
                false,
                plan.ring.epoch(),
                null,
                plan.ring.nodes().stream()
                        .map(node -> new RingMember(node, false))
                        .toList(),
                plan.retired.stream().map(Server::node).toList(),
                plan.ring.fingerprintText(),
                plan.ring.updatedAtMs(),
                null);
        for (final Server server : plan.lost) {
            server.claim(StoreId.draw(server.info(), durability, env), filling, facts);
        }
        for (final Server old : plan.retired) {
            final StoreId store = Objects.requireNonNullElseGet(
                    old.marker().store(), () -> StoreId.draw(old.info(), durability, env));
            // With the new ring, so that a rebuild which starts from the old one finds the successor.
            old.claim(
                    store.revoked(plan.complete.contains(old) ? Revocation.HANDED_OVER : Revocation.REPLACED),
                    plan.ring,
                    null);
        }
        for (final Server voter : plan.voters) {
            voter.raise(plan.ring);
        }
    }

    private static void giveVotes(final Plan plan, final Consumer<String> progress)
            throws IOException, InterruptedException {
        for (final Server voter : plan.voters) {
            voter.note(Step.MARK, List.of(), null);
        }
        for (final Server server : plan.lost) {
            server.note(Step.MARK_AND_VOUCH, List.of(), null);
        }
        Server.introduce(plan.members(), plan.ring.epoch());
        for (final Server server : plan.lost) {
            server.raise(plan.ring);
            progress.accept(server.address() + ": has its vote again");
        }
    }
}
