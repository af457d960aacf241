package io.quorate.load.cli.cluster;

import io.quorate.load.cli.option.node.RingSourceOption;
import io.quorate.load.cli.program.CommandFailure;
import io.quorate.load.cli.program.ExitCode;
import io.quorate.node.MemberChange;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ringsource.RingSource;
import io.quorate.transport.Transport;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Takes a change of members from its first step to its last. All that it knows is in the ring's source and in the nodes. So it can be killed anywhere
 * and run again, or run twice at the same time.
 */
final class ChangeDriver {

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(3);
    private static final long PAUSE_MS = 500;

    private final RingSource source;
    private final MemberRings rings;
    private final boolean leavingAreStopped;
    private final PrintWriter out;
    private final Semaphore hints = new Semaphore(0);
    private String told = "";

    ChangeDriver(
            final RingSource source,
            final Transport transport,
            final boolean leavingAreStopped,
            final PrintWriter out) {
        this.source = source;
        this.rings = new MemberRings(transport);
        this.leavingAreStopped = leavingAreStopped;
        this.out = out;
        source.watch(hints::release);
    }

    /** Changes the members, in several steps if need be. Goes on with the same change if it is under way already. */
    void change(final UnaryOperator<List<NodeDescriptor>> change) throws InterruptedException {
        // The last step that this driver has begun, or gone on with.
        RingState step = null;
        while (true) {
            final RingState ring = read();
            if (step != null && ring.epoch() > step.epoch() && !step.nodes().equals(ring.nodes())) {
                checkOutcome(step.nodes(), ring);
            }
            final boolean isUnderWay = !ring.former().isEmpty();
            final RingState before = isUnderWay ? MemberChange.undo(ring, 0) : ring;
            // Computed anew each time, since somebody else may have changed the members meanwhile.
            final List<NodeDescriptor> after = change.apply(before.nodes());
            if (step != null && after.equals(before.nodes())) {
                // Somebody else may have begun another change meanwhile.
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
                end(ring);
            } else if (after.equals(ring.nodes())) {
                tell("nothing to change");
                awaitServed(ring);
                return;
            } else {
                step = begin(ring, MemberChange.step(ring, after));
            }
        }
    }

    private RingState begin(final RingState ring, final List<NodeDescriptor> members) throws InterruptedException {
        final RingState changing = changing(ring, members);
        // Fails if the nodes have left this ring behind.
        served(ring);
        tell(MemberChange.describe(ring.nodes(), members));
        publish(changing);
        return changing;
    }

    /** The ring that begins a change; a usage error if there can be none. */
    static RingState changing(final RingState ring, final List<NodeDescriptor> members) {
        try {
            return MemberChange.begin(ring, members, System.currentTimeMillis());
        } catch (final IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    /** Waits for a change that is under way, and ends it. */
    void finish(final RingState changing) throws InterruptedException {
        final RingState ring = end(changing);
        checkOutcome(changing.nodes(), ring);
        awaitServed(ring);
    }

    /** Returns the ring that is in force when the change has ended in one way or another. */
    private RingState end(final RingState changing) throws InterruptedException {
        RingState ring = changing;
        while (ring.epoch() == changing.epoch()) {
            final List<String> waiting = MemberChange.waitsFor(ring, served(ring), leavingAreStopped);
            if (waiting.isEmpty()) {
                publish(MemberChange.finish(ring, System.currentTimeMillis()));
            } else {
                tell("waits: " + String.join("; ", waiting));
                pause();
            }
            ring = read();
        }
        return ring;
    }

    /** Takes a change back, unless it has ended meanwhile. */
    void undo(final RingState changing) throws InterruptedException {
        RingState ring = changing;
        while (ring.epoch() == changing.epoch()) {
            publish(MemberChange.undo(changing, System.currentTimeMillis()));
            ring = read();
        }
        checkOutcome(changing.former(), ring);
        awaitServed(ring);
    }

    /** Another driver may have ended the change in the other way. Who relies on this one must not, for example, wipe a node that is still a member. */
    private static void checkOutcome(final List<NodeDescriptor> wanted, final RingState ring) {
        if (!wanted.equals(ring.former().isEmpty() ? ring.nodes() : ring.former())) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "somebody else has changed the members too, and this change is not in force: "
                            + ClusterText.of(ring));
        }
    }

    /** Waits until the members serve a ring. One that does not answer reads the source before it serves again. */
    private void awaitServed(final RingState ring) throws InterruptedException {
        while (true) {
            final List<String> behind = served(ring).entrySet().stream()
                    .filter(member -> member.getValue().epoch() < ring.epoch())
                    .map(Map.Entry::getKey)
                    .toList();
            if (behind.isEmpty()) {
                tell(ClusterText.of(ring));
                return;
            }
            tell("waits for " + String.join(", ", behind) + " to serve epoch " + ring.epoch());
            pause();
        }
    }

    /** The rings that the members serve, old and new ones; without those that do not answer. */
    private Map<String, RingState> served(final RingState ring) throws InterruptedException {
        final Map<String, NodeDescriptor> all = new LinkedHashMap<>();
        ring.former().forEach(node -> all.put(node.name(), node));
        ring.nodes().forEach(node -> all.put(node.name(), node));
        final Map<String, RingState> served = new LinkedHashMap<>();
        rings.ask(all.values(), ANSWER_LIMIT).forEach((name, answer) -> {
            if (answer.ring() != null) {
                served.put(name, answer.ring());
            }
        });
        for (final RingState other : served.values()) {
            // The source is read again, since somebody else may just have published that ring.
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

    private static boolean contradicts(final RingState served, final RingState kept) {
        return served.epoch() > kept.epoch()
                || (served.epoch() == kept.epoch()
                        && !Objects.equals(served.fingerprintText(), kept.fingerprintText()));
    }

    /** The other name of the node at an address; null if it has none, or does not answer. */
    @Nullable
    String otherNameOf(final NodeDescriptor node) throws InterruptedException {
        return Objects.requireNonNull(rings.ask(List.of(node), ANSWER_LIMIT).get(node.name()))
                .otherName();
    }

    /** Publishes a ring, unless somebody else has published one meanwhile: the next look tells. */
    private void publish(final RingState next) throws InterruptedException {
        try {
            source.publish(next);
        } catch (final IOException e) {
            tell(e.getMessage() + "; trying again");
            pause();
        }
    }

    /** Reads the ring in force; waits while the source is away. */
    private RingState read() throws InterruptedException {
        while (true) {
            try {
                final RingState ring = source.read();
                if (ring == null) {
                    throw RingSourceOption.noRing(source);
                }
                return ring;
            } catch (final IOException e) {
                tell(e.getMessage() + "; waits until it is back, and the nodes serve on");
                pause();
            }
        }
    }

    /** Waits a little, or until the ring changes. */
    private void pause() throws InterruptedException {
        if (hints.tryAcquire(PAUSE_MS, TimeUnit.MILLISECONDS)) {
            hints.drainPermits();
        }
    }

    private void tell(final String text) {
        if (!text.equals(told)) {
            told = text;
            out.println(text);
            out.flush();
        }
    }
}
