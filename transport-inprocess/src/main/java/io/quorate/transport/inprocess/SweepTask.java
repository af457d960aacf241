package io.quorate.transport.inprocess;

import io.quorate.node.StorageNode;
import io.quorate.node.internal.InProcessSweep;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a cluster's {@link InProcessSweep}, a page at a time so that delayed messages stay on time. */
final class SweepTask extends TimedTask {
    static final long PASS_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long PAGE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final EmbeddedCluster cluster;
    private final Scheduler scheduler;
    private final InProcessSweep sweep;

    SweepTask(final EmbeddedCluster cluster, final Scheduler scheduler, final InProcessSweep sweep) {
        this.cluster = cluster;
        this.scheduler = scheduler;
        this.sweep = sweep;
    }

    @Override
    void run() {
        final List<StorageNode> running = new ArrayList<>();
        boolean areAll = true;
        for (final EmbeddedNode node : cluster.nodes()) {
            final StorageNode storage = node.storage();
            if (storage != null) {
                running.add(storage);
            } else if (cluster.members().contains(node.descriptor())) {
                areAll = false;
            }
        }
        boolean hasMore = false;
        try {
            hasMore = sweep.step(running, areAll);
        } catch (final IllegalStateException e) {
            // A crash in the middle of a page is no fault.
            if (running.stream().allMatch(node -> node.notReady() == null)) {
                throw e;
            }
        } finally {
            scheduler.schedule(this, scheduler.nowNs() + (hasMore ? PAGE_PAUSE_NS : PASS_PAUSE_NS));
        }
    }
}
