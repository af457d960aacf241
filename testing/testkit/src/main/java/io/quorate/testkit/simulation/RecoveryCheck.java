package io.quorate.testkit.simulation;

import io.quorate.engine.OperationView;
import io.quorate.error.QuorateException;
import io.quorate.metrics.OperationKind;
import io.quorate.testkit.check.Violation;
import io.quorate.testkit.internal.SeededRandom;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no trouble outlasts its cause. A client with default options starts a burst of operations into a fault,
 * and a few more when that ends. All must succeed within {@value #ROUND_TRIPS} round trips of the end. If requests have
 * failed, the client's backoff comes on top.
 *
 * <p><b>Threads.</b> The simulation thread.
 */
final class RecoveryCheck {

    /** The largest burst fills the send window twice. Each operation has two phases, and may wait for one of another. */
    private static final int ROUND_TRIPS = 6;

    /** Two periods in which a node proves its recovery, and two of the longest pauses between retries. */
    private static final long BACKOFF_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long MAX_FAULT_NS = TimeUnit.SECONDS.toNanos(7);
    private static final long REDIAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int MAX_USUAL_BURST = 250;
    private static final int LARGE_BURST = 1_500;
    private static final double LARGE_BURST_PROBABILITY = 0.02;
    private static final int LATER_OPERATIONS = 4;
    private static final int KEYS = 8;

    /** The second fault meets whatever the first has left in the client. */
    private static final int FAULTS = 2;

    enum Fault {
        NODE_PAUSE,
        CLIENT_PAUSE,
        OVERLOAD,
        DISCONNECT
    }

    private final SimulatedWorld world;
    private final SimulatedCluster cluster;
    private final ClientProcess client;
    private final SeededRandom random;
    private int undecided;
    private @Nullable QuorateException failure;

    RecoveryCheck(final SimulatedWorld world, final SimulatedCluster cluster, final ClientProcess client) {
        this.world = world;
        this.cluster = cluster;
        this.client = client;
        this.random = world.random("recovery");
    }

    /** Runs on a cluster that has healed. */
    List<Violation> run() {
        startClient();
        final List<Violation> violations = new ArrayList<>();
        final List<Fault> faults = new ArrayList<>();
        for (int i = 0; i < FAULTS; i++) {
            awaitAllNodes();
            final Fault fault = Fault.values()[random.below(Fault.values().length)];
            faults.add(fault);
            final int burst = random.chance(LARGE_BURST_PROBABILITY) ? LARGE_BURST : 1 + random.below(MAX_USUAL_BURST);
            final String problem = problemAfter(burst, () -> injectAtRandom(fault));
            if (problem != null) {
                violations.add(new Violation(
                        Violation.Rule.NOT_RECOVERED,
                        "(any)",
                        "after " + faults + ", the last under a burst of " + burst + ", " + problem,
                        List.of()));
            }
        }
        client.close();
        return violations;
    }

    void startClient() {
        client.start(() -> {});
        cluster.runUntil("a new client has started", SimulatedCluster.STEP_TIMEOUT_NS, client::hasStarted);
    }

    /** For scripts: one burst into a fault of all nodes. Returns null if the client has recovered in time. */
    @Nullable
    String problemAfter(final Fault fault, final int burst, final long durationNs) {
        awaitAllNodes();
        return problemAfter(burst, () -> inject(fault, cluster.nodes(), durationNs));
    }

    private void awaitAllNodes() {
        pass(REDIAL_NS + ROUND_TRIPS * cluster.roundTripNs());
    }

    private @Nullable String problemAfter(final int burst, final LongSupplier fault) {
        failure = null;
        start(burst);
        final long allowedNs = fault.getAsLong() + ROUND_TRIPS * cluster.roundTripNs();
        final long endedNs = world.nowNs();
        start(LATER_OPERATIONS);
        cluster.runUntil("the burst has ended", SimulatedCluster.STEP_TIMEOUT_NS, () -> undecided == 0);
        final long tookNs = world.nowNs() - endedNs;
        if (failure != null) {
            return failure.getMessage();
        }
        return tookNs <= allowedNs
                ? null
                : "the last operation took " + tookNs + " ns more, of " + allowedNs + " allowed";
    }

    private long injectAtRandom(final Fault fault) {
        final boolean hitsAll = random.below(2) == 0;
        final List<SimulatedNode> hit = cluster.nodes().stream()
                .filter(node -> hitsAll || random.below(2) == 0)
                .toList();
        return inject(fault, hit, random.between(0, Math.min(MAX_FAULT_NS, cluster.maxWriteDelayNs())));
    }

    /** Runs until the fault has ended. Returns the backoff that it justifies. */
    private long inject(final Fault fault, final List<SimulatedNode> hit, final long durationNs) {
        return switch (fault) {
            case NODE_PAUSE -> pause(hit.stream().map(SimulatedNode::process).toList(), durationNs);
            case CLIENT_PAUSE -> pause(List.of(client.process()), durationNs);
            case OVERLOAD -> {
                hit.forEach(node -> node.overload(true));
                pass(durationNs);
                hit.forEach(node -> node.overload(false));
                // An operation fails when all its retries were refused, and the last refusals are still on their way.
                pass(cluster.roundTripNs());
                failure = null;
                yield BACKOFF_NS;
            }
            case DISCONNECT -> {
                hit.forEach(node -> node.breakConnections("the connection was reset"));
                yield BACKOFF_NS;
            }
        };
    }

    private long pause(final List<SimulatedProcess> processes, final long durationNs) {
        processes.forEach(SimulatedProcess::pause);
        pass(durationNs);
        processes.forEach(SimulatedProcess::resume);
        return 0;
    }

    private void pass(final long durationNs) {
        world.runUntil(world.nowNs() + durationNs);
    }

    private void start(final int count) {
        for (int i = 0; i < count; i++) {
            final byte[] key = ("burst-" + random.below(KEYS)).getBytes(StandardCharsets.US_ASCII);
            final boolean isGet = random.below(2) == 0;
            undecided++;
            client.engine()
                    .begin(
                            isGet ? OperationKind.GET : OperationKind.PUT,
                            key,
                            0,
                            key.length,
                            key,
                            0,
                            isGet ? 0 : key.length,
                            false,
                            TIMEOUT_NS,
                            (view, attachment) -> onDecided(view),
                            this);
        }
    }

    private void onDecided(final OperationView view) {
        undecided--;
        if (failure == null) {
            failure = view.error();
        }
    }
}
