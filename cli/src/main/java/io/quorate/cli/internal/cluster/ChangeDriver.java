package io.quorate.cli.internal.cluster;

import io.quorate.cli.internal.members.MemberAnswer;
import io.quorate.cli.internal.options.RingSourceOption;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.node.internal.MemberChange;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ringsource.internal.RingSource;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Drives a membership change from its first step to its last. All state is in the ring source and in the nodes, so the
 * driver can be killed at any point and run again, or run twice at the same time.
 */
final class ChangeDriver {

    private static final long POLL_INTERVAL_MS = 500;

    private final RingSource source;
    private final Function<Collection<NodeDescriptor>, Map<String, MemberAnswer>> finder;
    private final ChangeCheck.Terms terms;
    private final PrintWriter out;
    private final WaitingChange unpublished;
    private final Semaphore ringChanges = new Semaphore(0);

    /** The members that the last question has not found. */
    private final Map<String, MemberAnswer.Missing> missing = new LinkedHashMap<>();

    private final List<String> stalled = new ArrayList<>();

    private String lastPrinted = "";

    ChangeDriver(
            final RingSource source,
            final Function<Collection<NodeDescriptor>, Map<String, MemberAnswer>> finder,
            final ChangeCheck.Terms terms,
            final PrintWriter out) {
        this.source = source;
        this.finder = finder;
        this.terms = terms;
        this.out = out;
        this.unpublished = new WaitingChange(source);
        source.watch(ringChanges::release);
    }

    /** Changes the members, in several steps if necessary. Resumes the change if it is already under way. */
    void change(final UnaryOperator<List<NodeDescriptor>> change) throws InterruptedException {
        // The last step that this driver has begun or resumed.
        RingState step = null;
        while (true) {
            final RingState ring = read();
            if (step != null && ring.epoch() > step.epoch() && !step.nodes().equals(ring.nodes())) {
                checkOutcome(step.nodes(), ring);
            }
            final boolean isUnderWay = !ring.former().isEmpty();
            final RingState before = isUnderWay ? MemberChange.undo(ring, 0) : ring;
            // Recomputed in each round, because another driver may have changed the members.
            final List<NodeDescriptor> after = change.apply(before.nodes());
            if (step != null && after.equals(before.nodes())) {
                // This change is done. If another driver has already begun the next one, do not wait for that.
                if (!isUnderWay) {
                    awaitServed(ring);
                }
                return;
            }
            if (isUnderWay) {
                if (!MemberChange.step(before, after).equals(ring.nodes())) {
                    throw new CommandFailure(
                            ExitCode.FAILED,
                            "another change is under way, which "
                                    + MemberChange.describe(ring.former(), ring.nodes())
                                    + ": let it end with 'quorate cluster resume', or take it back with 'quorate cluster"
                                    + " rollback'");
                }
                step = ring;
                awaitEnd(ring);
            } else if (after.equals(ring.nodes())) {
                printIfNew("nothing to change");
                unpublished.describe(ring).ifPresent(other -> printIfNew("another change waits, which " + other));
                awaitServed(ring);
                return;
            } else {
                final RingState begun = tryBegin(ring, MemberChange.step(ring, after));
                step = begun == null ? step : begun;
            }
        }
    }

    /** Returns null if the step has to wait, with nothing published. */
    private @Nullable RingState tryBegin(final RingState ring, final List<NodeDescriptor> members)
            throws InterruptedException {
        final RingState changing = changing(ring, members);
        final ChangeCheck check = check(ring, members);
        final String obstacle = check.obstacle();
        if (untilRead(() -> unpublished.isWithdrawn(ring, members))) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "somebody else has taken this change back, or replaced it: " + ClusterText.of(ring));
        }
        if (obstacle != null) {
            printIfNew("waits before it " + MemberChange.describe(ring.nodes(), members) + ", with nothing published: "
                    + obstacle + causes() + recordWait(ring, members));
            pause();
            return null;
        }
        printIfNew(MemberChange.describe(ring.nodes(), members));
        publish(changing);
        return changing;
    }

    /** Returns a further line if that fails. */
    private String recordWait(final RingState ring, final List<NodeDescriptor> members) {
        try {
            unpublished.record(ring, members);
            return "";
        } catch (final IOException e) {
            return System.lineSeparator() + "  resume and rollback cannot see this change yet: " + FileErrors.of(e);
        }
    }

    /** The members after the change that waits to follow this ring; null if none does. */
    @Nullable
    List<NodeDescriptor> findWaiting(final RingState ring) throws IOException {
        return unpublished.find(ring);
    }

    /** Begins a waiting change as soon as that does no harm, and finishes it. */
    void resumeWaiting(final RingState before, final List<NodeDescriptor> members) throws InterruptedException {
        unpublished.adopt(before);
        RingState ring = before;
        while (ring.equals(before)) {
            tryBegin(before, members);
            ring = read();
        }
        if (!ring.former().isEmpty() && ring.nodes().equals(members)) {
            ring = awaitEnd(ring);
        }
        checkOutcome(members, ring);
        awaitServed(ring);
    }

    /** Cancels a waiting change, also if it has just begun. */
    void undoWaiting(final RingState before, final List<NodeDescriptor> members)
            throws IOException, InterruptedException {
        unpublished.cancel();
        final RingState ring = read();
        if (!ring.former().isEmpty() && ring.nodes().equals(members)) {
            undo(ring);
            return;
        }
        checkOutcome(before.nodes(), ring);
        printIfNew(ClusterText.of(ring));
    }

    /** Asks the members. Fails if they are not those of this source. */
    ChangeCheck check(final RingState ring, final List<NodeDescriptor> members) throws InterruptedException {
        final Map<String, RingState> served = served(ring);
        if (served.isEmpty() && missing.values().stream().anyMatch(answer -> answer.stranger() != null)) {
            throw new CommandFailure(ExitCode.FAILED, "no member answers, and nothing was changed" + causes());
        }
        return new ChangeCheck(ring, members, served, stalled, terms);
    }

    /** Returns the ring that begins a change; a usage error if the change is not allowed. */
    static RingState changing(final RingState ring, final List<NodeDescriptor> members) {
        try {
            return MemberChange.begin(ring, members, System.currentTimeMillis());
        } catch (final IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    /** Waits for the keys of a change under way to move, and finishes the change. */
    void finish(final RingState changing) throws InterruptedException {
        final RingState ring = awaitEnd(changing);
        checkOutcome(changing.nodes(), ring);
        awaitServed(ring);
    }

    /** Returns the current ring once the change has been finished or rolled back, by this driver or another. */
    private RingState awaitEnd(final RingState changing) throws InterruptedException {
        RingState ring = changing;
        while (ring.epoch() == changing.epoch()) {
            final List<String> waiting = MemberChange.waitsFor(ring, served(ring), terms.leavingAreStopped());
            if (waiting.isEmpty()) {
                publish(MemberChange.finish(ring, System.currentTimeMillis()));
            } else {
                printIfNew("waits: " + String.join("; ", waiting) + causes());
                pause();
            }
            ring = read();
        }
        return ring;
    }

    /** Rolls a change back, unless it has finished meanwhile. */
    void undo(final RingState changing) throws InterruptedException {
        RingState ring = changing;
        while (ring.epoch() == changing.epoch()) {
            publish(MemberChange.undo(changing, System.currentTimeMillis()));
            ring = read();
        }
        checkOutcome(changing.former(), ring);
        awaitServed(ring);
    }

    /**
     * Fails if another driver has finished a change that this one rolls back, or the reverse. A false success could
     * make the operator wipe a node that is still a member.
     */
    private static void checkOutcome(final List<NodeDescriptor> wanted, final RingState ring) {
        if (!wanted.equals(ring.former().isEmpty() ? ring.nodes() : ring.former())) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "somebody else has changed the members too, and this change is not in force: "
                            + ClusterText.of(ring));
        }
    }

    /**
     * Waits until the members serve a ring. Silent members are skipped: they read the source before they serve again.
     */
    private void awaitServed(final RingState ring) throws InterruptedException {
        while (true) {
            final List<String> behind = served(ring).entrySet().stream()
                    .filter(member -> member.getValue().epoch() < ring.epoch())
                    .map(Map.Entry::getKey)
                    .toList();
            if (behind.isEmpty()) {
                printIfNew(ClusterText.of(ring));
                return;
            }
            printIfNew("waits for " + String.join(", ", behind) + " to serve epoch " + ring.epoch());
            pause();
        }
    }

    /** Returns the ring that each old or new member serves, leaving out members that do not answer. */
    private Map<String, RingState> served(final RingState ring) throws InterruptedException {
        final Map<String, NodeDescriptor> all = new LinkedHashMap<>();
        ring.former().forEach(node -> all.put(node.name(), node));
        ring.nodes().forEach(node -> all.put(node.name(), node));
        final Map<String, RingState> served = new LinkedHashMap<>();
        missing.clear();
        stalled.clear();
        finder.apply(all.values()).forEach((name, answer) -> {
            if (answer instanceof MemberAnswer.Found found) {
                served.put(name, found.ring());
                if (found.calls().isStalled()) {
                    stalled.add(name);
                }
            } else if (answer instanceof MemberAnswer.Missing cause) {
                missing.put(name, cause);
            }
        });
        for (final RingState other : served.values()) {
            // Read the source again, because another driver may just have published that ring.
            if (contradicts(other, ring) && contradicts(other, read())) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        other.selfName() + " serves a ring that " + source + " does not know (" + ClusterText.of(other)
                                + "). Either the node belongs to another cluster, or the source has gone back in time: then delete its ring, and create it again with"
                                + " 'quorate cluster init' and a higher --epoch");
            }
        }
        return served;
    }

    /** A further line for each member that was not found. */
    private String causes() {
        return missing.entrySet().stream()
                .map(member -> System.lineSeparator() + "  " + member.getKey() + ": "
                        + member.getValue().problem())
                .collect(Collectors.joining());
    }

    private static boolean contradicts(final RingState served, final RingState stored) {
        return served.epoch() > stored.epoch()
                || (served.epoch() == stored.epoch()
                        && !Objects.equals(served.fingerprintText(), stored.fingerprintText()));
    }

    /**
     * Returns the name of the node at an address if it differs from the given one; null if it is the same, or the node
     * does not answer.
     */
    @Nullable
    String otherNameOf(final NodeDescriptor node) {
        final RingState other = finder.apply(List.of(node)).get(node.name()) instanceof MemberAnswer.Missing answer
                ? answer.stranger()
                : null;
        return other == null || node.name().equals(other.selfName()) ? null : other.selfName();
    }

    /** Publishes a ring, unless another driver was faster. The next read shows which ring won. */
    private void publish(final RingState next) throws InterruptedException {
        try {
            if (source.publish(next) && !next.former().isEmpty()) {
                unpublished.onPublished();
            }
        } catch (final IOException e) {
            printIfNew(e.getMessage() + "; trying again");
            pause();
        }
    }

    RingState read() throws InterruptedException {
        return untilRead(() -> {
            final RingState ring = source.read();
            if (ring == null) {
                throw RingSourceOption.noRing(source);
            }
            return ring;
        });
    }

    private interface Read<T> {
        T get() throws IOException;
    }

    /** Retries while the source is unreachable. */
    private <T> T untilRead(final Read<T> read) throws InterruptedException {
        while (true) {
            try {
                return read.get();
            } catch (final IOException e) {
                printIfNew(e.getMessage() + "; waits until it is back, and the nodes serve on");
                pause();
            }
        }
    }

    /** Waits a little, or until the ring changes. */
    private void pause() throws InterruptedException {
        if (ringChanges.tryAcquire(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
            ringChanges.drainPermits();
        }
    }

    private void printIfNew(final String text) {
        if (!text.equals(lastPrinted)) {
            lastPrinted = text;
            out.println(text);
            out.flush();
        }
    }
}
