package io.quorate.ringsource.internal;

import io.quorate.node.NodeConfig;
import io.quorate.node.StorageNode;
import io.quorate.node.internal.HistoryRecord;
import io.quorate.node.internal.HistorySource;
import io.quorate.node.internal.MemberChange;
import io.quorate.node.internal.Nodes;
import io.quorate.ring.ClusterFacts;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingFingerprint;
import io.quorate.ring.RingState;
import io.quorate.ring.Standing;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a node follow the ring of a source, and keeps the cluster's history there.
 *
 * <p><b>Threads.</b> {@link #awaitMembership} blocks; after {@link #follow}, a thread of its own does the work. <b>Guarantee.</b> The node takes over
 * a ring soon after it was published: on a hint of the source, and without one after about 30 s. While the source is down, the node serves the
 * last ring.
 */
public final class RingFollower implements HistorySource, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RingFollower.class);
    private static final long MIN_PAUSE_MS = 24_000;
    private static final long MAX_PAUSE_MS = 36_000;
    private static final long RETRY_MS = 1_000;
    private static final long STOP_MS = 5_000;

    private final RingSource source;
    private final Semaphore hints = new Semaphore(0);
    private @Nullable Thread thread;
    private @Nullable String told;
    private volatile boolean closed;
    private volatile HistoryRecord latest = HistoryRecord.EMPTY;
    /** What the node wants the source to remember. It is written again if the source loses it. */
    private HistoryRecord wanted = HistoryRecord.EMPTY;
    /** Who waits for the next try to write that. */
    private final List<Runnable> waiting = new ArrayList<>();

    private boolean cannotRemember;

    /**
     * Creates a follower.
     *
     * @param source the source, watched from now on; the caller closes it after this follower
     */
    public RingFollower(final RingSource source) {
        this.source = source;
        source.watch(hints::release);
    }

    /**
     * Waits until the source has a ring in which this node is a member. A node must not serve before: it might not know of changes that were made
     * while it was down.
     *
     * @param config the node's name and settings; its members and epoch do not matter
     * @param tell hears what the node waits for, each time that this changes
     * @return the configuration with the ring's members and epoch
     * @throws IllegalArgumentException if the ring has other settings than the node
     * @throws InterruptedException if the thread is interrupted
     */
    public NodeConfig awaitMembership(final NodeConfig config, final Consumer<String> tell)
            throws InterruptedException {
        try {
            return awaitMembership(config, tell, ChronoUnit.FOREVER.getDuration());
        } catch (final TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * The same as {@link #awaitMembership(NodeConfig, Consumer)}, with a deadline.
     *
     * @param config the node's name and settings; its members and epoch do not matter
     * @param tell hears what the node waits for, each time that this changes
     * @param limit the longest wait; the source is read at least once
     * @return the configuration with the ring's members and epoch
     * @throws TimeoutException if the node is no member by then; the message says why
     * @throws InterruptedException if the thread is interrupted
     */
    public NodeConfig awaitMembership(final NodeConfig config, final Consumer<String> tell, final Duration limit)
            throws TimeoutException, InterruptedException {
        final long startNs = System.nanoTime();
        String before = null;
        while (true) {
            String obstacle;
            try {
                final RingState ring = source.read();
                obstacle = ring == null ? "there is no ring in " + source + " yet" : whyNotMember(ring, config);
                if (ring != null && obstacle == null) {
                    checkSettings(ring, config);
                    latest = source.readHistory();
                    return config.withRing(ring);
                }
            } catch (final IOException e) {
                obstacle = source + " cannot be read: " + e.getMessage();
            }
            if (!Objects.equals(obstacle, before)) {
                tell.accept(String.valueOf(obstacle));
                before = obstacle;
            }
            final Duration waited = Duration.ofNanos(System.nanoTime() - startNs);
            if (waited.compareTo(limit) >= 0) {
                throw new TimeoutException("after " + waited.toMillis() + " ms, " + obstacle);
            }
            await(RETRY_MS);
        }
    }

    private @Nullable String whyNotMember(final RingState ring, final NodeConfig config) {
        final boolean isMember = Stream.concat(ring.nodes().stream(), ring.former().stream())
                .map(NodeDescriptor::name)
                .anyMatch(config.selfName()::equals);
        return isMember ? null : config.selfName() + " is not a member of the ring in " + source;
    }

    private void checkSettings(final RingState ring, final NodeConfig config) {
        final String difference = ring.fingerprintWith(config.placement(), config.linearizablePuts())
                .differenceTo(RingFingerprint.parse(String.valueOf(ring.fingerprintText())));
        if (difference != null) {
            throw new IllegalArgumentException("the ring in " + source + " has other settings than this node: "
                    + difference.replace("client", "node").replace("cluster", "ring"));
        }
    }

    /**
     * Keeps the ring of a node up to date from now on.
     *
     * @param node the node; close this follower before the node
     */
    public synchronized void follow(final StorageNode node) {
        if (thread != null || closed) {
            throw new IllegalStateException("this follower has a node already, or is closed");
        }
        final Thread started = new Thread(() -> run(node), "quorate-ring-follower");
        started.setDaemon(true);
        started.start();
        thread = started;
    }

    @Override
    public HistoryRecord latest() {
        return latest;
    }

    @Override
    public void remember(final HistoryRecord more, final Runnable tried) {
        synchronized (this) {
            wanted = more.merge(wanted);
            waiting.add(tried);
        }
        hints.release();
    }

    @Override
    public String location() {
        return source.historyLocation();
    }

    /** Reads the history, and adds what it lacks. A node that may not write continues: it is then as safe as one without a source. */
    private void updateHistory() throws IOException {
        final HistoryRecord more;
        final List<Runnable> served;
        synchronized (this) {
            more = wanted;
            served = List.copyOf(waiting);
        }
        latest = source.readHistory();
        try {
            if (!latest.merge(more).equals(latest)) {
                latest = source.rememberHistory(more);
            }
            cannotRemember = false;
        } catch (final IOException e) {
            if (!cannotRemember && !closed) {
                LOG.warn(
                        "{} cannot be written, so empty disks could found this cluster again: {}; let the nodes write there",
                        location(),
                        e.toString());
            }
            cannotRemember = true;
        }
        synchronized (this) {
            waiting.subList(0, served.size()).clear();
        }
        served.forEach(Runnable::run);
    }

    private void run(final StorageNode node) {
        try {
            while (!closed) {
                await(update(node) ? ThreadLocalRandom.current().nextLong(MIN_PAUSE_MS, MAX_PAUSE_MS) : RETRY_MS);
            }
        } catch (final InterruptedException e) {
            LOG.debug("{} is followed no more", source);
        }
    }

    /** Returns false if the source should be asked again soon. */
    private boolean update(final StorageNode node) {
        try {
            final RingState ring = source.read();
            updateHistory();
            if (ring == null) {
                tell("the ring in " + source + " is gone; this node serves the last one");
                return true;
            }
            final RingState next = ring.reportedBy(node.config().selfName());
            final RingState served = node.ringState();
            if (isOfAnotherCluster(node)) {
                tell(location() + " is that of another cluster; this node serves the last ring of its own");
                return true;
            }
            if (!served.withRoster(null).withCluster(null).equals(next)) {
                checkSettings(ring, node.config());
                Nodes.partsOf(node).followRing(next);
                LOG.info(
                        "{} serves the ring of epoch {}, with {}{}",
                        next.selfName(),
                        next.epoch(),
                        next.nodes().stream().map(NodeDescriptor::name).toList(),
                        next.former().isEmpty() ? "" : ", which " + MemberChange.describe(next.former(), next.nodes()));
            }
            tell(null);
            return true;
        } catch (final IOException e) {
            if (closed) {
                return true;
            }
            tell(source + " cannot be read, so that members cannot change: " + e.getMessage());
            return false;
        } catch (final RuntimeException e) {
            tell("the ring in " + source + " cannot be served: " + e.getMessage());
            return true;
        }
    }

    private boolean isOfAnotherCluster(final StorageNode node) {
        final ClusterFacts cluster = node.ringState().cluster();
        return node.standing() == Standing.VOTES
                && cluster != null
                && cluster.history() != null
                && latest.history().isSettled()
                && !latest.history().id().equals(cluster.history());
    }

    private void tell(final @Nullable String problem) {
        if (!Objects.equals(problem, told)) {
            if (problem == null) {
                LOG.info("{} is followed again", source);
            } else {
                LOG.warn("{}", problem);
            }
            told = problem;
        }
    }

    private void await(final long longestMs) throws InterruptedException {
        if (hints.tryAcquire(longestMs, TimeUnit.MILLISECONDS)) {
            hints.drainPermits();
        }
    }

    /** Stops following, and waits up to 5 s for an update that is under way. Idempotent. */
    @Override
    public void close() {
        closed = true;
        final Thread running;
        synchronized (this) {
            running = thread;
        }
        if (running != null) {
            running.interrupt();
            try {
                running.join(STOP_MS);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
