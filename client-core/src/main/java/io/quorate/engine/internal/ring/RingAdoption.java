package io.quorate.engine.internal.ring;

import io.quorate.engine.Replication;
import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.node.CurrentReplication;
import io.quorate.engine.internal.node.CurrentTopology;
import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Reach;
import io.quorate.engine.internal.node.StoreId;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.error.ErrorDetails;
import io.quorate.error.RingMismatchException;
import io.quorate.metrics.Counter;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ring.StoreRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the ring state that a node has sent: publishes a newer ring, and decides whether the node is trusted.
 *
 * <p><b>Threads.</b> Guarded by the lock of its {@link RingManager}, except for {@link #prepare}. What must happen
 * outside the lock is added to {@code afterwards}.
 */
final class RingAdoption {

    /*
     * The ring's members change only with a higher epoch from Quorate nodes. If no Quorate node has answered, they are
     * the user's own server list. A node that is down, missing from an answer or reported inactive is unhealthy, but
     * still a member: dropping it would move quorums and hide acknowledged writes.
     */

    private final EngineConfig config;
    private final ClientMetrics metrics;
    private final GuardedListener listener;
    private final CurrentTopology topology;
    private final Members members;
    private final RingTrust trust;
    private final ClusterStart start;
    private final Runnable onRingChanged;
    private final CurrentReplication replication;
    private final ReplicationChoice settings;
    private final ClusterChoice choice;
    private final Map<String, RingState> seedAnswers = new LinkedHashMap<>();

    /** Whether an address from the ring has ever led to its member. If not, those addresses may mean other machines here. */
    private boolean isInsideNetwork;

    /** The history that its forwarded ports led to first, once they have all led to another. */
    private @Nullable UUID firstHistory;

    RingAdoption(
            final EngineConfig config,
            final CurrentReplication replication,
            final ClientMetrics metrics,
            final GuardedListener listener,
            final CurrentTopology topology,
            final Members members,
            final RingTrust trust,
            final ClusterStart start,
            final Runnable onRingChanged) {
        this.config = config;
        this.metrics = metrics;
        this.listener = listener;
        this.topology = topology;
        this.members = members;
        this.trust = trust;
        this.start = start;
        this.onRingChanged = onRingChanged;
        this.replication = replication;
        this.choice = new ClusterChoice(config.start().followsNewHistory());
        this.settings =
                new ReplicationChoice(config.replication(), config.start().adopted());
    }

    /** Builds the ring of a state that is likely to be adopted, otherwise returns null. Needs no lock. */
    @Nullable
    RingSnapshot prepare(final RingState state) {
        final Replication own = replication.get();
        return !state.legacy()
                        && RingClaims.isNewer(state, topology.get())
                        && RingClaims.differenceOf(state, own) == null
                ? RingSnapshot.of(state, own.ring())
                : null;
    }

    /** Evaluates an answer. Returns why it does not support the current ring, or null if it does. */
    @Nullable
    String adopt(
            final Node node,
            final RingState state,
            final StoreId store,
            final @Nullable RingSnapshot prepared,
            final List<Runnable> afterwards) {
        if (isAtSeed(node)) {
            seedAnswers.put(node.descriptor().address(), state);
        } else if (!isInsideNetwork && (choice.isOfOtherHistory(state) || lacksKnownHistory(node, state))) {
            doubtSeedWithoutVote(state);
            return refuteNamesake(node, state, afterwards);
        } else if (mustUseSeed(node)) {
            final String problem = "node " + node.name()
                    + " is used only at an address of the URL, since that has led to another cluster before"
                    + ": restore its forwarded port, or restart this client";
            node.trust().noteVote(null);
            node.trust().refute(problem);
            return problem;
        } else if (!isInsideNetwork && bringsUnbackedHistory(state)) {
            final String problem = "no address of the URL has confirmed the history of node " + node.name();
            node.trust().distrust(problem);
            return problem;
        }
        if (takesSettingsOf(node, state)) {
            final String unfit = adoptSettings(state);
            if (unfit != null) {
                return refuteSettings(node, unfit, afterwards);
            }
        }
        return state.legacy() ? adoptLegacy(node, afterwards) : adoptQuorate(node, state, store, prepared, afterwards);
    }

    /** At the members' own addresses, it would never notice that its URL leads to the first cluster once more. */
    private boolean mustUseSeed(final Node node) {
        return isAway() && node.wasReached();
    }

    private boolean isAway() {
        return firstHistory != null && !firstHistory.equals(choice.history());
    }

    /** Most addresses are enough, since a member of its first cluster may be down. */
    private boolean leadsBack(final RingState state, final Topology current) {
        return isAway()
                && Objects.equals(firstHistory, ClusterChoice.historyOf(state))
                && ClusterChoice.vouches(state)
                && 2 * ClusterChoice.countVoters(current, firstHistory)
                        > Math.min(config.seeds().size(), state.nodes().size());
    }

    /** If the first seed has told no history, the other seeds decide it, not whoever answers at the members' names. */
    private boolean bringsUnbackedHistory(final RingState state) {
        final UUID history = ClusterChoice.historyOf(state);
        if (history == null || choice.history() != null) {
            return false;
        }
        final List<UUID> ofSeeds = seedAnswers.values().stream()
                .filter(ClusterChoice::votes)
                .flatMap(told -> Stream.ofNullable(ClusterChoice.historyOf(told)))
                .toList();
        return ofSeeds.isEmpty() ? !haveSeedsSettled() : !ofSeeds.contains(history);
    }

    /**
     * A load balancer may have led to a member that runs on a wrong directory. So that member is dialled by its name. If it answers there,
     * the names are valid here, and the members that vote may overrule it.
     */
    private void doubtSeedWithoutVote(final RingState objection) {
        if (choice.isConfirmed() || !ClusterChoice.votes(objection) || !haveSeedsSettled()) {
            return;
        }
        for (final Node first : members.all()) {
            if (isAtSeed(first) && first.isServing()) {
                first.trust().refute("it has no vote, and the other members' names lead to another history");
                first.trust().clearStores();
                first.askLater();
            }
        }
    }

    private boolean haveSeedsSettled() {
        return members.all().stream().filter(this::isAtSeed).allMatch(Node::isSettled);
    }

    /** A member of an older release has no history, but this member has shown it at a seed. */
    private boolean lacksKnownHistory(final Node node, final RingState state) {
        return !choice.isOfSameHistory(state)
                && seedAnswers.values().stream()
                        .anyMatch(told -> node.name().equals(told.selfName()) && choice.isOfSameHistory(told));
    }

    /** Tells the member that has answered at this node's seed where it can be reached. */
    private void offerSeed(final Node node, final RingState state, final @Nullable Topology current) {
        final Node named = members.named(state.selfName());
        if (named == null
                || named == node
                || current == null
                || !isAtSeed(node)
                || (state.epoch() == current.ring().epoch() && !current.ring().hasMembersOf(state))) {
            return;
        }
        if (!isInsideNetwork && named.isServing() && named.isAtUnprovenAddress() && choice.isOfSameHistory(state)) {
            named.trust().refute("a server without this cluster's history answers at its address");
            named.trust().clearStores();
            named.askLater();
        }
        named.offer(node.descriptor().address());
    }

    private boolean isAtSeed(final Node node) {
        return config.seeds().contains(node.descriptor().address());
    }

    /** Such a node has no say, even if all its members agree: the user has named another cluster. */
    private String refuteNamesake(final Node node, final RingState state, final List<Runnable> afterwards) {
        final String problem = "node " + node.name() + " belongs to another cluster: its history is "
                + Objects.toString(ClusterChoice.historyOf(state), "unknown") + ", not " + choice.history()
                + "; from outside the cluster's network, " + Reach.FORWARD + " in the URL";
        node.trust().noteForeign(true);
        node.trust().noteVote(null);
        node.trust().refute(problem);
        return contradiction(node, problem, afterwards);
    }

    boolean lacksForwardedMember() {
        final Topology current = topology.get();
        return current != null
                && !isInsideNetwork
                && members.all().stream().anyMatch(node -> current.includes(node) && !node.isServing());
    }

    FoundCluster found(final Topology current) {
        return new FoundCluster(
                current.ring(), choice.history(), config.seeds(), new LinkedHashMap<>(seedAnswers), haveSeedsSettled());
    }

    /** The first ring brings its settings. So does one that replaces it during the start: the first may be a stray node's. */
    private boolean takesSettingsOf(final Node node, final RingState state) {
        if (settings.adopted().isEmpty() || !start.isUnderWay()) {
            return false;
        }
        final Topology current = topology.get();
        return current == null || (!state.legacy() && (!current.quorate() || startsOver(node, state, current)));
    }

    /** Returns why the cluster's settings do not fit those that the client has of its own, or null. */
    private @Nullable String adoptSettings(final RingState state) {
        final Replication completed;
        try {
            completed = settings.of(state);
            QuorumRules.check(completed);
        } catch (final IllegalArgumentException e) {
            return e.getMessage();
        }
        final String difference = RingClaims.differenceOf(state, completed);
        if (difference == null) {
            replication.adopt(completed);
        }
        return difference;
    }

    private String refuteSettings(final Node node, final String difference, final List<Runnable> afterwards) {
        final String problem = "node " + node.name() + " belongs to a cluster with different settings: " + difference
                + (settings.adopted().isEmpty() || start.isUnderWay()
                        ? "; give client and nodes the same settings"
                        : "; if that is the right cluster, restart this client");
        node.trust().refute(problem);
        refuse(node, problem, afterwards);
        return problem;
    }

    private String refuteQuorums(final Node node, final String problem, final List<Runnable> afterwards) {
        node.trust().refute(problem);
        start.forbid(new RingMismatchException(problem, ErrorDetails.PERMANENT));
        if (topology.get() != null) {
            afterwards.add(() -> trust.problem(node.name(), problem));
        }
        return problem;
    }

    private boolean startsOver(final Node node, final RingState state, final Topology current) {
        return (node.name().equals(state.selfName()) || !current.includes(node))
                && (choice.startsOver(state, current) || leadsBack(state, current));
    }

    /** Whether a member with a vote has reported the ring in use. */
    boolean isConfirmed() {
        return choice.isConfirmed();
    }

    private @Nullable String adoptLegacy(final Node node, final List<Runnable> afterwards) {
        final Topology current = topology.get();
        if (current != null) {
            return current.quorate() ? "an older server cannot report the ring of this cluster" : null;
        }
        final String unsafe =
                QuorumRules.refusal(replication.get(), config.seeds().size(), null);
        if (unsafe != null && config.start().refusesUnsafeQuorums()) {
            return refuteQuorums(node, unsafe, afterwards);
        }
        publish(RingSnapshot.build(seedDescriptors(), replication.get().ring(), 0), false, afterwards);
        afterwards.add(() -> listener.onConfigurationWarning(
                "the servers know no ring epoch: keys are placed on the servers that this client was given, so"
                        + " give every client the same ones"));
        return null;
    }

    private @Nullable String adoptQuorate(
            final Node node,
            final RingState state,
            final StoreId store,
            final @Nullable RingSnapshot prepared,
            final List<Runnable> afterwards) {
        final Topology current = topology.get();
        node.trust().noteForeign(choice.isOfOtherHistory(state));
        final String difference = RingClaims.differenceOf(state, replication.get());
        if (difference != null) {
            return refuteSettings(node, difference, afterwards);
        }
        final boolean isThisMember = node.name().equals(state.selfName());
        final UUID history = ClusterChoice.historyOf(state);
        final boolean isNews = !node.trust().votesIn(history);
        node.trust().noteVote(isThisMember && ClusterChoice.votes(state) ? history : null);
        if (current != null && current.quorate()) {
            if (startsOver(node, state, current)) {
                startOver(node, state, afterwards);
            } else {
                final String objection = choice.objection(node, state, current);
                if (objection != null) {
                    if (isNews && node.trust().votesIn(history) && choice.isOfOtherHistory(state)) {
                        // If all members say the same, the cluster has been bootstrapped again.
                        askOthers(node, afterwards);
                    }
                    node.trust().roster(state.roster());
                    node.trust().clearStores();
                    if (choice.refuses(state)) {
                        node.trust().refute(objection);
                    }
                    return contradiction(node, objection, afterwards);
                }
                if (choice.mayFoundAnother(state)) {
                    return awaitHistory(node, state);
                }
            }
        } else {
            choice.start(state);
        }
        return adoptFromMember(node, state, store, prepared, afterwards);
    }

    /** No contradiction: a member that has lost its store learns its cluster's history before it takes any write. */
    private String awaitHistory(final Node node, final RingState state) {
        node.trust().roster(state.roster());
        final String problem = "it has no vote, and does not know its cluster yet: "
                + Objects.requireNonNull(state.roster()).progress();
        node.trust().distrust(problem);
        return problem;
    }

    /** Replaces the ring in use by this node's. Every other node has to prove again that it is a member. */
    private void startOver(final Node node, final RingState state, final List<Runnable> afterwards) {
        members.all().forEach(Node::startOver);
        if (choice.isOfOtherHistory(state)) {
            if (firstHistory == null
                    && !isInsideNetwork
                    && choice.isConfirmed()
                    && Objects.requireNonNull(topology.get()).ring().nodeCount() > 1) {
                firstHistory = choice.history();
            }
            final String text = "node " + node.name() + " belongs to a cluster of another history, "
                    + ClusterChoice.historyOf(state) + ", which this client uses from now on";
            afterwards.add(() -> listener.onConfigurationWarning(text));
        }
        choice.start(state);
        members.identify(node, state, afterwards);
        askOthers(node, afterwards);
        final RingSnapshot ring = RingSnapshot.of(state, replication.get().ring());
        final Topology next = new Topology(ring, join(ring, afterwards), true);
        for (final Node member : members.all()) {
            if (member.isServing()) {
                // It had left, and this ring has brought it back.
                member.startOver();
                afterwards.add(member::askAtOnce);
            }
        }
        final Topology before = Objects.requireNonNull(topology.get());
        publish(next, afterwards);
        before.withdraw();
    }

    private void askOthers(final Node node, final List<Runnable> afterwards) {
        for (final Node other : members.all()) {
            if (other != node && other.isConnected()) {
                afterwards.add(other::askAtOnce);
            }
        }
    }

    /** Whether this cluster has a later ring, and no member of the one in use serves any more. */
    boolean isLeftBehindBy(final RingState state) {
        final Topology current = topology.get();
        return current != null
                && state.epoch() > current.ring().epoch()
                && !choice.isOfOtherHistory(state)
                && hasLostAllMembers(current);
    }

    /**
     * Whether no member of the ring in use is serving. Only then does the same history identify the cluster, because a
     * copy of the cluster has it too.
     */
    private boolean hasLostAllMembers(final Topology current) {
        return members.all().stream().noneMatch(member -> current.includes(member) && member.isServing());
    }

    private @Nullable String adoptFromMember(
            final Node node,
            final RingState state,
            final StoreId store,
            final @Nullable RingSnapshot prepared,
            final List<Runnable> afterwards) {
        final Topology current = topology.get();
        final boolean continues = current != null && choice.continues(state, current) && hasLostAllMembers(current);
        offerSeed(node, state, current);
        final String wrong = RingClaims.contradiction(node, state, store, current, members, continues);
        if (wrong != null) {
            node.trust().refute(wrong);
            if (continues && trust.isFailing()) {
                // A lost member's address now leads to its successor. Send it no operations under the old name, but
                // adopt its ring, since no other node reports one.
                publish(RingSnapshot.of(state, replication.get().ring()), true, afterwards);
                return wrong;
            }
            return contradiction(node, wrong, afterwards);
        }
        // Before its ring is adopted: once that has grown, the members refuse operations by the one in use.
        final String unsafe = QuorumRules.refusal(replication.get(), state);
        if (unsafe != null && config.start().refusesUnsafeQuorums()) {
            return refuteQuorums(node, unsafe, afterwards);
        }
        members.identify(node, state, afterwards);
        if (RingClaims.isNewer(state, current)) {
            final RingConfig placement = replication.get().ring();
            final boolean fits = prepared != null && prepared.config().equals(placement);
            publish(fits ? Objects.requireNonNull(prepared) : RingSnapshot.of(state, placement), true, afterwards);
        }
        final Topology used = Objects.requireNonNull(topology.get());
        final String replaced = learnStores(node, state, store, used.ring().epoch(), afterwards);
        if (replaced != null) {
            return contradiction(node, "node " + node.name() + ": " + replaced, afterwards);
        }
        trust.agrees(node.name());
        if (state.epoch() == used.ring().epoch()) {
            choice.agreed(node, state, used.ring());
        }
        return state.epoch() < used.ring().epoch() ? "its ring is of the older epoch " + state.epoch() : null;
    }

    /**
     * Takes over what a node says of its own store and of others. Stores that were replaced lose their trust before the new roster number is used:
     * no operation that knows the number may count on them. Returns why the node itself is not trusted, or null.
     */
    private @Nullable String learnStores(
            final Node node,
            final RingState state,
            final StoreId store,
            final long epoch,
            final List<Runnable> afterwards) {
        final Roster roster = state.roster();
        for (final StoreRecord known : roster == null ? List.<StoreRecord>of() : roster.stores()) {
            final Node member = members.named(known.member());
            if (member == null || member == node) {
                continue;
            }
            final StoreRecord own = member.trust().own();
            if (own != null && !own.isSameStore(known) && known.isLaterThan(own)) {
                member.trust().suspend();
                afterwards.add(member::askAtOnce);
            }
        }
        if (node.trust().roster(roster)) {
            afterwards.add(onRingChanged);
        }
        final String problem =
                node.trust().agreed(store, Members.toldOf(node.name(), node), members.latestStoreOf(node), epoch);
        if (problem == null) {
            members.trusted(store);
            node.arrived(choice.history() == null || choice.isOfSameHistory(state));
            // The ring has no address for a node that has left.
            isInsideNetwork |= !isAway()
                    && node.wasReachedAtOwnAddress()
                    && Objects.requireNonNull(topology.get()).includes(node);
        }
        return problem;
    }

    /** Handles a node whose claims do not fit the expected member: it gets no operations. */
    private String contradiction(final Node node, final String problem, final List<Runnable> afterwards) {
        metrics.increment(Counter.RING_CONFLICTS);
        node.trust().distrust(problem);
        afterwards.add(() -> trust.problem(node.name(), problem));
        return problem;
    }

    private void refuse(final Node node, final String why, final List<Runnable> afterwards) {
        if (topology.get() == null) {
            start.refuse(new RingMismatchException(why, ErrorDetails.PERMANENT));
        } else {
            afterwards.add(() -> trust.problem(node.name(), why));
        }
    }

    private void publish(final RingSnapshot ring, final boolean quorate, final List<Runnable> afterwards) {
        final Topology before = topology.get();
        final Node[] byIndex = join(ring, afterwards);
        publish(
                before == null ? new Topology(ring, byIndex, quorate) : before.followedBy(ring, byIndex, quorate),
                afterwards);
    }

    private void publish(final Topology next, final List<Runnable> afterwards) {
        final Topology before = topology.get();
        final RingSnapshot ring = next.ring();
        if (before != null) {
            members.leave(before, ring);
        }
        topology.publish(next);
        trust.adopted(ring);
        metrics.increment(Counter.RING_CHANGES);
        final long epochBefore = before == null ? 0 : before.ring().epoch();
        afterwards.add(() -> listener.onRingChanged(epochBefore, ring.epoch(), RingClaims.names(ring.nodes())));
        afterwards.add(onRingChanged);
    }

    private Node[] join(final RingSnapshot ring, final List<Runnable> afterwards) {
        final Node[] byIndex = new Node[ring.nodeCount()];
        for (int i = 0; i < byIndex.length; i++) {
            byIndex[i] = members.join(ring.node(i), afterwards);
        }
        return byIndex;
    }

    private List<NodeDescriptor> seedDescriptors() {
        return config.seeds().stream().map(NodeDescriptor::of).toList();
    }
}
