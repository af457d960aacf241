package io.quorate.cli.internal.cluster;

import io.quorate.cli.support.internal.option.FailureTolerance;
import io.quorate.engine.internal.ring.FoundCluster;
import io.quorate.internal.files.ShellWord;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingSnapshot;
import io.quorate.ring.RingState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Whether one step of a change of members can begin without harm, by who answers now. */
final class ChangeCheck {

    /**
     * What the operator has said.
     *
     * @param leavingAreStopped by {@code --stopped}
     * @param isForced by {@code --force}
     * @param access the options that lead to the cluster, for advice
     */
    record Terms(boolean leavingAreStopped, boolean isForced, String access) {}

    private final Terms terms;
    private final List<String> before;
    private final List<String> joining;
    private final List<String> leaving;
    private final List<String> silent;
    private final List<String> withoutVote;
    private final List<String> stalled;
    private final RingState ring;
    private final RingSnapshot placement;

    /** {@code served} has the ring of each present member that answers. */
    ChangeCheck(
            final RingState ring,
            final List<NodeDescriptor> members,
            final Map<String, RingState> served,
            final List<String> stalled,
            final Terms terms) {
        final List<String> after = members.stream().map(NodeDescriptor::name).toList();
        this.terms = terms;
        this.ring = ring;
        this.before = ring.nodes().stream().map(NodeDescriptor::name).toList();
        this.joining = without(after, before);
        this.leaving = without(before, after);
        this.silent = without(before, served.keySet());
        this.withoutVote = without(before, silent).stream()
                .filter(name -> !FoundCluster.votes(Objects.requireNonNull(served.get(name))))
                .toList();
        this.stalled = without(before.stream().filter(stalled::contains).toList(), withoutVote);
        this.placement = FailureTolerance.place(ring, members);
    }

    private static List<String> without(final List<String> names, final Collection<String> others) {
        return names.stream().filter(name -> !others.contains(name)).toList();
    }

    /** Why it has to wait, and what to do; null if it may begin. */
    @Nullable
    String obstacle() {
        // To take out dead members is the remedy, so no further absent one holds that up.
        final boolean removesTheDead = terms.leavingAreStopped() && !leaving.isEmpty() && silent.containsAll(leaving);
        if (terms.isForced() || (removesTheDead && leaving.equals(before))) {
            return null;
        }
        if (silent.equals(before)) {
            return "no member answers. Start them, or from outside their network, add --target";
        }
        final String loss = removesTheDead ? null : loss();
        return loss == null ? null : loss + ". " + advice();
    }

    /** Null unless an absent member costs keys a quorum that they would otherwise keep. */
    private @Nullable String loss() {
        final double share = new FailureTolerance(placement, absent()).shareLostBeside(joining);
        return share == 0 ? null : "without " + String.join(", ", absent()) + ", " + withoutQuorum(share);
    }

    private static String withoutQuorum(final double share) {
        return String.format(Locale.ROOT, "about %.1f%% of the keys have no quorum during the change", 100 * share);
    }

    private List<String> absent() {
        return without(notVoting(), leaving);
    }

    private List<String> notVoting() {
        return Stream.of(silent, withoutVote, stalled).flatMap(List::stream).toList();
    }

    private String advice() {
        if (!stalled.isEmpty()) {
            return "Stalled: " + String.join(", ", stalled)
                    + ", see 'quorate ring'. It begins once they all serve, or with --force";
        }
        final String waits = "It begins once they vote, or with --force";
        if (silent.size() != 1
                || !withoutVote.isEmpty()
                || placement.config().replicationFactor() <= 2
                || before.size() <= 2) {
            return waits;
        }
        final String dead = terms.access() + " --stopped " + silent.get(0);
        return waits + ". If that member is stopped for good, end this command, and run:" + System.lineSeparator()
                + "  quorate cluster "
                + (joining.isEmpty() ? "remove " + dead : "replace " + dead + " " + withZone(joining.get(0)));
    }

    private String withZone(final String member) {
        final String zone = placement.node(placement.indexOf(member)).zone();
        return zone.isEmpty() ? member : member + " --zone=" + ShellWord.of(zone);
    }

    /** For a dry run. */
    List<String> report() {
        final List<String> lines = new ArrayList<>();
        addLine(lines, "answer", without(before, silent));
        addLine(lines, "do not answer", silent);
        addLine(lines, "have no vote", withoutVote);
        addLine(lines, "are stalled", stalled);
        addLine(lines, "new in the ring", joining);
        final String obstacle = obstacle();
        lines.add(
                obstacle == null
                        ? "quorums: " + Objects.requireNonNullElseGet(loss(), this::otherQuorums)
                        : "would wait: " + obstacle);
        return lines;
    }

    private String otherQuorums() {
        final double lostAlready = new FailureTolerance(FailureTolerance.place(ring, ring.nodes()), notVoting())
                .shareLostBeside(List.of());
        if (lostAlready > 0) {
            return "as now, " + withoutQuorum(lostAlready);
        }
        final double share = new FailureTolerance(placement, joining).shareLostBeside(List.of());
        return share == 0
                ? "no key loses them during the change"
                : "since new members cannot vote, " + withoutQuorum(share);
    }

    private static void addLine(final List<String> lines, final String title, final List<String> names) {
        if (!names.isEmpty()) {
            lines.add(title + ": " + String.join(", ", names));
        }
    }
}
