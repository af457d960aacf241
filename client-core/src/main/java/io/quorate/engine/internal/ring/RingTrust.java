package io.quorate.engine.internal.ring;

import io.quorate.engine.RingHealth;
import io.quorate.engine.internal.node.Reach;
import io.quorate.engine.internal.node.Topology;
import io.quorate.engine.internal.observe.GuardedListener;
import io.quorate.metrics.Counter;
import io.quorate.metrics.internal.ClientMetrics;
import io.quorate.ring.RingSnapshot;
import io.quorate.time.Env;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the current ring can be trusted: when it was last confirmed, and which nodes contradict it.
 *
 * <p><b>Threads.</b> Thread-safe, with a briefly held lock of its own.
 */
final class RingTrust {

    private static final long STALE_NS = TimeUnit.MINUTES.toNanos(5);
    private static final int FAILURES_UNTIL_UNHEALTHY = 3;

    private final Env env;
    private final ClientMetrics metrics;
    private final GuardedListener listener;
    private long adoptedWallMs;
    private long lastSuccessNs;
    private int failuresInRow;
    private @Nullable String lastFailure;
    /** Contradictions to the ring, by reporting node. */
    private final Map<String, String> problems = new LinkedHashMap<>();
    /** Nodes that must not be used whatever the ring is. */
    private final Set<String> unfit = new TreeSet<>();
    /** What operators should know of members that work, by member. */
    private final Map<String, String> warnings = new TreeMap<>();

    private boolean isLastFailureExcused;
    private boolean isClockBehind;

    RingTrust(final Env env, final ClientMetrics metrics, final GuardedListener listener) {
        this.env = env;
        this.metrics = metrics;
        this.listener = listener;
    }

    /** Records a new ring, confirmed by the node that reported it. */
    synchronized void adopted(final RingSnapshot ring) {
        lastSuccessNs = env.nowNs();
        adoptedWallMs = env.wallMs();
        unfit.removeIf(node -> ring.indexOf(node) < 0);
        problems.keySet().retainAll(unfit);
        warnings.keySet().removeIf(node -> ring.indexOf(node) < 0);
    }

    /** Records that a node answers, but must not be used. It stands until that node agrees, or is no member any more. */
    void unfit(final String node, final String text) {
        synchronized (this) {
            unfit.add(node);
        }
        problem(node, text);
    }

    /** Records what operators should know of a node that has connected, or that there is nothing any more. */
    synchronized void warned(final String node, final @Nullable String text) {
        if (text == null) {
            warnings.remove(node);
        } else {
            warnings.put(node, "node " + node + ": " + text);
        }
    }

    /** Warns when this machine falls behind the members' clocks. No error would tell that TTLs may last too long. */
    void checkClocks(final Topology topology) {
        final String warning = ClockHealth.of(topology).ownWarning();
        synchronized (this) {
            if (isClockBehind == (warning != null)) {
                return;
            }
            isClockBehind = warning != null;
        }
        if (warning != null) {
            listener.onConfigurationWarning(warning);
        }
    }

    synchronized void confirmed(final long nowNs) {
        lastSuccessNs = nowNs;
        failuresInRow = 0;
    }

    /** Refreshes time out while nodes answer late. That harms no health, since those answers confirm the epoch. */
    void refreshFailed(final String cause, final boolean isServedSlowly) {
        metrics.increment(Counter.RING_REFRESH_FAILURES);
        synchronized (this) {
            failuresInRow++;
            isLastFailureExcused = isServedSlowly;
            lastFailure = cause;
        }
    }

    /** Whether the last refresh has failed. */
    synchronized boolean isFailing() {
        return failuresInRow > 0;
    }

    /** Records a contradiction. It stands until that node agrees or another ring is adopted. */
    void problem(final String node, final String text) {
        synchronized (this) {
            if (text.equals(problems.put(node, text))) {
                return;
            }
        }
        listener.onRingProblem(text);
    }

    /** Clears the contradiction of a node. */
    synchronized void agrees(final String node) {
        unfit.remove(node);
        problems.remove(node);
    }

    synchronized RingHealth health(
            final @Nullable Topology topology, final int quorum, final boolean isServedSlowly, final long nowNs) {
        if (topology == null) {
            return new RingHealth(false, "no ring yet", null, 0, 0, 0, 0, failuresInRow);
        }
        final long agoNs = nowNs - lastSuccessNs;
        String why = problems.isEmpty() ? null : problems.values().iterator().next();
        if (why == null && !isLastFailureExcused && failuresInRow >= FAILURES_UNTIL_UNHEALTHY) {
            why = failuresInRow + " refreshes in a row failed: " + lastFailure;
        }
        if (why == null && !isServedSlowly && agoNs > STALE_NS) {
            why = "last confirmed " + TimeUnit.NANOSECONDS.toSeconds(agoNs) + " s ago, more than "
                    + TimeUnit.NANOSECONDS.toSeconds(STALE_NS) + " s";
        }
        final String unreached = Reach.problemOf(topology, quorum);
        final boolean isCutOff = unreached != null && Reach.isCutOff(topology, quorum);
        if (unreached != null && isCutOff) {
            why = why == null || unreached.contains(why) ? unreached : why + "; " + unreached;
        }
        final ClockHealth clocks = ClockHealth.of(topology);
        why = why == null ? clocks.problem() : why;
        final List<String> all = new ArrayList<>(warnings.values());
        if (unreached != null && !isCutOff) {
            all.add(unreached);
        }
        all.addAll(clocks.warnings());
        all.addAll(SpaceWatch.warningsOf(topology));
        return new RingHealth(
                why == null,
                why,
                all.isEmpty() ? null : String.join("; ", all),
                topology.ring().epoch(),
                topology.ring().nodeCount(),
                adoptedWallMs,
                agoNs,
                failuresInRow);
    }
}
