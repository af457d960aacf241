package io.quorate.cli.internal.members;

import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.option.TargetCluster;
import io.quorate.cli.support.internal.option.TlsOptions;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.engine.internal.node.ProvenMembers;
import io.quorate.engine.internal.node.Reach;
import io.quorate.engine.internal.ring.FoundCluster;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ring.Roster;
import io.quorate.ringsource.internal.RingSource;
import io.quorate.server.grpc.internal.calls.RestoreCalls;
import io.quorate.transport.grpc.GrpcTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The one way in which commands reach the nodes of a cluster. A node counts as a member if it tells that member's name, and no other history
 * than the cluster's. Each member is looked for at its advertised address, and then at the addresses that the user gave.
 *
 * <p>It keeps the connections, because each new one delays a node's clients.
 *
 * <p><b>Threads.</b> One at a time; methods block.
 */
public final class MemberFinder implements AutoCloseable {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final GrpcTransport transport;
    private final List<NodeDescriptor> seeds;
    private final String option;
    private final Duration timeout;
    private final Set<RestoreCalls> opened = new HashSet<>();
    private final Map<NodeDescriptor, RestoreCalls> kept = new HashMap<>();
    private @Nullable UUID history;
    private boolean isInsideNetwork;

    /** The members of the last ring, for when all seeds have left. */
    private List<NodeDescriptor> lastMembers = List.of();

    /**
     * Takes ownership of the transport.
     *
     * @param seeds the addresses that the user gave by {@code option}
     * @param history the cluster's, or null to take it from the seeds
     */
    public MemberFinder(
            final GrpcTransport transport,
            final List<NodeDescriptor> seeds,
            final String option,
            final @Nullable UUID history,
            final Duration timeout) {
        this.transport = transport;
        this.seeds = seeds;
        this.option = option;
        this.history = history;
        this.timeout = timeout;
    }

    /** For the very cluster that a client uses. */
    public static MemberFinder beside(
            final QuorateClient client, final GrpcTransport transport, final Duration timeout) {
        final FoundCluster cluster = TargetCluster.of(client);
        final MemberFinder finder = new MemberFinder(
                transport,
                cluster.seeds().stream().map(NodeDescriptor::of).toList(),
                "--target",
                cluster.history(),
                timeout);
        finder.lastMembers = ProvenMembers.of(TargetCluster.membersOf(client));
        return finder;
    }

    /** {@return the history that a ring's source records, or null} */
    public static @Nullable UUID historyIn(final RingSource source) {
        try {
            final ClusterHistory recorded = source.readHistory().history();
            return recorded.isSettled() ? recorded.id() : null;
        } catch (final IOException e) {
            // A login may have the permission only for the ring.
            LoggerFactory.getLogger(MemberFinder.class)
                    .warn("members are verified only by their names: {}", e.getMessage());
            return null;
        }
    }

    /** {@return how long one call may take} */
    public Duration timeout() {
        return timeout;
    }

    /** {@return the option that names the cluster} */
    public String option() {
        return option;
    }

    /** {@return the cluster's ring} Fails with a {@link CommandFailure}. */
    public RingState ring() {
        final List<Question> asked = Stream.concat(seeds.stream(), lastMembers.stream())
                .distinct()
                .map(this::dial)
                .toList();
        await(asked, () -> asked.stream().anyMatch(this::isOfCluster));
        final RingState told = chooseAmong(asked)
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.CANNOT_CONNECT,
                        "no node of " + option + " tells its ring: "
                                + asked.stream()
                                        .map(question -> question.node.name() + ": " + problemOf(question))
                                        .collect(Collectors.joining("; "))));
        closeUnused();

        final RingState ring = FoundCluster.votes(told) ? told : ringOfMembers(told);
        lastMembers = ring.nodes();
        return ring;
    }

    /** The most credible of the seeds' answers. It fixes the history, unless that is known. */
    private Optional<RingState> chooseAmong(final List<Question> asked) {
        final Map<String, RingState> answers = new LinkedHashMap<>();
        asked.stream()
                .filter(this::isOfCluster)
                .forEach(question -> answers.put(question.node.address(), Objects.requireNonNull(question.ring)));
        final Optional<RingState> best = answers.values().stream()
                .max(Comparator.comparing(FoundCluster::votes)
                        .thenComparingLong(ring -> TargetCluster.countOf(FoundCluster.historyOf(ring), answers))
                        .thenComparingLong(RingState::epoch)
                        .thenComparingInt(ring -> ring.nodes().size()));
        if (history == null && best.isPresent()) {
            history = FoundCluster.historyOf(best.get());
            TargetCluster.requireMeant(history, best.get().nodes(), answers, option);
        }
        return best;
    }

    /** A node that has left, or has no vote, may tell an outdated ring. */
    private RingState ringOfMembers(final RingState told) {
        return find(told.nodes()).values().stream()
                .flatMap(
                        answer -> answer instanceof MemberAnswer.Found found ? Stream.of(found.ring()) : Stream.empty())
                .filter(FoundCluster::votes)
                .max(Comparator.comparingLong(RingState::epoch))
                .orElse(told);
    }

    /** Asks all members at once. The answers are by name, in the same order. */
    public Map<String, MemberAnswer> find(final Collection<NodeDescriptor> members) {
        final Map<NodeDescriptor, Question> asked = new HashMap<>();
        for (final NodeDescriptor member : members) {
            final RestoreCalls calls = kept.remove(member);
            if (calls != null) {
                asked.put(member, new Question(member, calls).ask());
            }
        }
        await(asked.values(), () -> false);
        // A connection that has ended since the last question says nothing about its member.
        asked.values().removeIf(question -> !proves(question, question.node));
        asked.putAll(search(
                members.stream().filter(member -> !asked.containsKey(member)).toList()));

        final Map<String, MemberAnswer> answers = new LinkedHashMap<>();
        members.forEach(
                member -> answers.put(member.name(), answerOf(member, Objects.requireNonNull(asked.get(member)))));
        closeUnused();
        return answers;
    }

    private Map<NodeDescriptor, Question> search(final List<NodeDescriptor> members) {
        final Map<NodeDescriptor, Question> asked = new HashMap<>();
        if (members.isEmpty()) {
            return asked;
        }
        members.forEach(member -> asked.put(member, dial(member)));
        final List<Question> scouts = seeds.stream()
                .filter(seed -> !kept.containsKey(seed))
                .map(seed -> asked.containsKey(seed) ? Objects.requireNonNull(asked.get(seed)) : dial(seed))
                .toList();
        await(asked.values(), () -> asked.values().stream()
                .allMatch(own -> own.isDone || scoutOf(own.node, scouts).isPresent()));
        if (history == null || !asked.values().stream().allMatch(this::isCertain)) {
            await(scouts, () -> Stream.concat(scouts.stream(), asked.values().stream())
                    .anyMatch(this::isOfCluster));
        }
        if (history == null) {
            chooseAmong(scouts);
        }
        isInsideNetwork |= asked.values().stream().anyMatch(this::isCertain);
        // A new connection, so that the certificate has to name the member too.
        asked.replaceAll((member, own) -> isCertain(own)
                ? own
                : scoutOf(member, scouts)
                        .map(scout -> dial(member.withAddress(scout.node.address())))
                        .orElse(own));
        await(asked.values(), () -> false);
        return asked;
    }

    private Optional<Question> scoutOf(final NodeDescriptor member, final List<Question> scouts) {
        return scouts.stream().filter(scout -> proves(scout, member)).findFirst();
    }

    private boolean isOfCluster(final Question question) {
        final RingState told = question.ring;
        return told != null && !TargetCluster.isForeign(told, history);
    }

    private boolean proves(final Question question, final NodeDescriptor member) {
        final RingState told = question.ring;
        return told != null && isOfCluster(question) && member.name().equals(told.selfName());
    }

    /** Whether the node has the very history of the cluster, instead of just no other one. */
    private boolean isCertain(final Question question) {
        final RingState told = question.ring;
        return told != null && proves(question, question.node) && Objects.equals(history, FoundCluster.historyOf(told));
    }

    private MemberAnswer answerOf(final NodeDescriptor member, final Question question) {
        final RingState told = question.ring;
        // A node without an identity is a member only where the advertised names are known to mean this cluster.
        final boolean isPlausible = isCertain(question)
                || isInsideNetwork
                || seeds.isEmpty()
                || seeds.stream().anyMatch(seed -> seed.address().equals(question.node.address()));
        if (told != null && proves(question, member) && isPlausible) {
            kept.put(member, question.calls);
            return new MemberAnswer.Found(told, question.calls);
        }
        final String problem = problemOf(question);
        final String advice = adviceOn(problem);
        return new MemberAnswer.Missing(advice == null ? problem : problem + " (" + advice + ")", told);
    }

    private @Nullable String adviceOn(final String problem) {
        final String onTls = TlsOptions.adviceOn(problem);
        return onTls != null || isInsideNetwork
                ? onTls
                : "from outside the cluster's network, " + Reach.FORWARD + " in " + option;
    }

    private String problemOf(final Question question) {
        final RingState told = question.ring;
        if (told == null) {
            return question.problem;
        }
        if (isOfCluster(question) && !question.node.name().equals(told.selfName())) {
            return "at its address answers " + told.selfName();
        }
        final Roster roster = told.roster();
        return "at its address answers a node of another cluster, whose history is "
                + Objects.toString(FoundCluster.historyOf(told), "unknown") + ", not "
                + Objects.toString(history, "unknown")
                + (roster == null || roster.progress().isEmpty() ? "" : ": " + roster.progress());
    }

    /** Waits for all answers, but only briefly once there are enough. Each question has a deadline of its own. */
    private static void await(final Collection<Question> questions, final BooleanSupplier areEnough) {
        long lackedNs = System.nanoTime();
        while (!questions.stream().allMatch(question -> question.isDone)) {
            if (!areEnough.getAsBoolean()) {
                lackedNs = System.nanoTime();
            } else if (System.nanoTime() - lackedNs > TargetCluster.GRACE.toNanos()) {
                return;
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted while waiting for the members");
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private Question dial(final NodeDescriptor node) {
        final RestoreCalls calls = new RestoreCalls(transport, node, timeout);
        opened.add(calls);
        return new Question(node, calls).ask();
    }

    private void closeUnused() {
        opened.stream().filter(calls -> !kept.containsValue(calls)).forEach(RestoreCalls::close);
        opened.retainAll(kept.values());
    }

    @Override
    public void close() {
        kept.clear();
        closeUnused();
        transport.close();
    }

    /** A request for the ring, on a thread of its own. Closing its calls ends it. */
    private static final class Question {
        private final NodeDescriptor node;
        private final RestoreCalls calls;
        private volatile @Nullable RingState ring;
        private volatile String problem = "no answer in time";
        private volatile boolean isDone;

        Question(final NodeDescriptor node, final RestoreCalls calls) {
            this.node = node;
            this.calls = calls;
        }

        Question ask() {
            final Thread thread = new Thread(this::run, "quorate-members");
            thread.setDaemon(true);
            thread.start();
            return this;
        }

        private void run() {
            try {
                ring = calls.ringOnce();
            } catch (final IOException e) {
                problem = String.valueOf(e.getMessage());
            } finally {
                isDone = true;
            }
        }
    }
}
